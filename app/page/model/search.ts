/**
 * Searches the text and the names of chapters, sections, exercises, terms and functions. MiniSearch scores the matches
 * (BM25); this file does the tokenizing and weights each kind of result.
 */
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";
import { nearest } from "../../../lib/base/options/nearest";
import type { SearchIndexEntry } from "../../course/api-types";

/** Splits text into lower-case words without accents. "Two-phase" is two words; "serialisable" is "serializable". */
function tokenize(text: string): readonly string[] {
  return (
    text
      .normalize("NFKD")
      .replaceAll(/\p{Mark}|['’]s?/gu, "")
      .toLowerCase()
      .replaceAll(/(?<=\w{3})is(?=(?:e[sdr]?|ing|ations?|able|ability)\b)/g, "iz")
      .match(/[\p{Letter}\p{Number}]+/gu) ?? []
  );
}

const stopWords = new Set(
  tokenize(`a about an and are as at be between by can could did difference do does explain for from how i if in is it
    its me mean means my of on or should so that the their there this to versus vs was we what when where which who why
    will with would you your`),
);

/** Stems that readers and chapters use for the same thing. */
const synonyms = new Map([
  ["server", "node"],
  ["machin", "node"],
  ["postgr", "postgresql"],
]);

/** Query expansions: terms that readers type, with the words that the chapters use. */
const expansions = new Map([
  ["backpressure", ["back", "pressure"]],
  ["bft", ["byzantine", "fault"]],
  ["dlq", ["dead", "letter"]],
  ["k8s", ["kubernetes"]],
  // `tokenize` turns "practise" into "practize".
  ["practize", ["practice"]],
  ["quiz", ["practice"]],
  ["p99", ["99th", "percentile"]],
]);

/** Rewrites "double charge" or "thundering herd" as the chapters say it. "Double spend" is a term of its own. */
const inCourseWords = (query: string): string =>
  query.replaceAll(/\bdouble[ -](?!spen)(\w+)/gi, "$1 twice").replaceAll(/\bthundering(?:[ -]herds?)?/gi, "stampede");

const stemCache = new Map<string, string>();

/** A word without its ending, so that "safely" finds "safe". */
function stemOf(word: string): string {
  let stem = stemCache.get(word);
  if (stem === undefined) {
    stem = stemmer(word);
    stem = synonyms.get(stem) ?? stem;
    stemCache.set(word, stem);
  }
  return stem;
}

/** Removes stop words, unless there are no others. */
function withoutStopWords(words: readonly string[]): readonly string[] {
  const contentWords = words.filter((word) => !stopWords.has(word));
  return contentWords.length > 0 ? contentWords : words;
}

/** The normalized form of a text: its stems without stop words, delimited by spaces. */
const phraseOf = (words: readonly string[]): string => ` ${withoutStopWords(words).map(stemOf).join(" ")} `;

/** An entry's fields, each as a phrase. A paragraph has a heading instead of a name. */
interface IndexedDocument {
  /** The entry's index in the list of search entries. */
  readonly id: number;
  readonly name: string;
  readonly heading: string;
  /** The entry's description, or a paragraph's text. */
  readonly detail: string;
  readonly chapter: string;
}

interface SearchIndex {
  readonly engine: MiniSearch<IndexedDocument>;
  readonly documents: readonly IndexedDocument[];
  /** The course's words, the most frequent first. */
  readonly words: readonly string[];
  readonly stems: ReadonlySet<string>;
}

function buildIndex(entries: readonly SearchIndexEntry[]): SearchIndex {
  const counts = new Map<string, number>();
  const indexText = (text: string): string => {
    const words = tokenize(text);
    for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
    return phraseOf(words);
  };
  const documents = entries.map(({ kind, name, detail, chapter }, id): IndexedDocument => {
    // "checkLinearizable" is also found by each of its words.
    const nameParts = kind === "function" ? name.replaceAll(/(?=\p{Lu})/gu, " ") : "";
    const title = indexText(name.replace(/ · \d+ points?$/, ""));
    const [ownName, heading] = kind === "text" ? ["", title] : [title, indexText(nameParts)];
    return { id, name: ownName, heading, detail: indexText(detail), chapter: indexText(chapter.replace(/^\d+/, "")) };
  });
  const engine = new MiniSearch<IndexedDocument>({
    fields: ["name", "heading", "detail", "chapter"],
    tokenize: (phrase) => phrase.split(" ").filter((stem) => stem !== ""),
    searchOptions: { boost: { name: 1, heading: 0.6, chapter: 0.4 }, bm25: { k: 1.2, b: 0.4, d: 0.5 } },
  });
  engine.addAll(documents);
  const words = [...counts].toSorted(([, first], [, second]) => second - first).map(([word]) => word);
  return { engine, documents, words, stems: new Set(words.map(stemOf)) };
}

const indexCache = new WeakMap<readonly SearchIndexEntry[], SearchIndex>();

/** The minimum word length for typo correction. Shorter words are too similar to each other. */
const minTypoLength = 5;
/** Further words of a query are ignored, in case a whole text was pasted. */
const maxQueryWords = 20;

/** Maps a typed word to a word of the course: itself, a completion of it, or a typo correction. */
function resolveWord(word: string, index: SearchIndex): string | undefined {
  if (index.stems.has(stemOf(word))) return word;
  const completion = index.words.find((candidate) => candidate.startsWith(word));
  if (completion !== undefined || word.length < minTypoLength) return completion;
  const candidates = index.words.filter((candidate) => Math.abs(candidate.length - word.length) <= 2);
  return nearest(word, candidates);
}

/** Score multipliers by kind of entry. Code ranks low, as does "Further reading": a query is seldom about either. */
const weights: Record<SearchIndexEntry["kind"], number> = {
  chapter: 1.2,
  question: 1.2,
  term: 1,
  section: 1.2,
  text: 1,
  exercise: 0.7,
  problems: 0.7,
  function: 0.5,
  protocol: 0.5,
};

/**
 * The entries that match any word, by score. Exact matches go first (`exactNameRank`): the title of the short answer
 * whose id is the query (q-zookeeper for "zookeeper"), then terms with that name, then other entries with it. Terms
 * with that name are in reading order, since the first chapter that has a term teaches it.
 */
function rankEntries(
  entries: readonly SearchIndexEntry[],
  { engine, documents }: SearchIndex,
  phrase: string,
): readonly SearchIndexEntry[] {
  const queryStems = phrase.trim().split(" ");
  const pairs = queryStems.slice(1).map((stem, position) => ` ${queryStems[position]} ${stem} `);
  const hits = engine.search([...new Set(queryStems)].join(" ")).flatMap(({ id, score, match }) => {
    const entry = entries[id as number]!;
    const { name, heading, detail, chapter } = documents[id as number]!;
    // A match in the chapter's name alone is not enough; it only affects ranking.
    if (Object.values(match).every((fields) => fields.join() === "chapter")) return [];
    const adjacentPairCount = pairs.filter((pair) => `${name}|${heading}|${detail}`.includes(pair)).length;
    // A short answer's first entry is its title, and its id is "q-" and its topic, as in q-zookeeper.
    const isTitle = entry.kind === "question" && entries[(id as number) - 1]?.chapter !== entry.chapter;
    const nameRank = name === phrase ? (entry.kind === "term" ? 2 : 1) : 0;
    const exactNameRank = isTitle && chapter === ` q${phrase}` ? 3 : nameRank;
    const weight = entry.name === "Further reading" ? weights.function : weights[entry.kind];
    // Finding the query's words next to each other, in their order, up to doubles the score.
    const relevance = score * weight * (1 + adjacentPairCount / Math.max(1, pairs.length));
    return [{ entry, exactNameRank, score: exactNameRank === 2 ? -(id as number) : relevance }];
  });
  return hits.toSorted((a, b) => b.exactNameRank - a.exactNameRank || b.score - a.score).map(({ entry }) => entry);
}

export interface SearchOutcome {
  readonly entries: readonly SearchIndexEntry[];
  /** The words that were looked for. */
  readonly words: readonly string[];
  /** The words that are corrections of typos. */
  readonly corrections: readonly string[];
  /** Typed words that the course does not have. */
  readonly missing: readonly string[];
}

export function search(entries: readonly SearchIndexEntry[], query: string, maxResults = 30): SearchOutcome {
  // Build the index even for an empty query, so that it is ready for the first keystroke.
  const index = indexCache.get(entries) ?? buildIndex(entries);
  indexCache.set(entries, index);
  const queryWords = withoutStopWords(
    tokenize(inCourseWords(query)).flatMap((word) => expansions.get(word) ?? word),
  ).slice(0, maxQueryWords);
  if (queryWords.length === 0) {
    return { entries: entries.filter(({ kind }) => kind === "chapter"), words: [], corrections: [], missing: [] };
  }
  if (queryWords.join() === "glossary") {
    const terms = entries.filter(({ kind }) => kind === "term");
    const sorted = terms.toSorted((first, second) => first.name.localeCompare(second.name, "en"));
    return { entries: sorted, words: [], corrections: [], missing: [] };
  }
  const problems = entries.filter(({ kind }) => kind === "problems");
  if (problems.length > 0 && queryWords.every((word) => /^(?:practice|problems?)$/.test(word)))
    return { entries: problems, words: [], corrections: [], missing: [] };
  const resolvedWords = queryWords.map((word) => resolveWord(word, index));
  const words = resolvedWords.filter((word) => word !== undefined);
  return {
    entries: dropDuplicates(rankEntries(entries, index, phraseOf(words))).slice(0, maxResults),
    words,
    corrections: words.filter((word) => !queryWords.some((prefix) => word.startsWith(prefix))),
    missing: queryWords.filter((_, position) => resolvedWords[position] === undefined),
  };
}

/** A note about the results: which words were corrected, and which were ignored. */
export function formatSearchNote({ entries, corrections, missing }: SearchOutcome): string {
  const quoteAll = (words: readonly string[], separator: string): string =>
    words.map((word) => `“${word}”`).join(separator);
  const rest = entries.length > 0 ? " These results are for the other words." : "";
  return [
    ...(missing.length > 0 ? [`The search does not know ${quoteAll(missing, " or ")}.${rest}`] : []),
    ...(corrections.length > 0 ? [`Showing results for ${quoteAll(corrections, " and ")}.`] : []),
  ].join(" ");
}

/** Drops paragraphs whose heading or cell already has a better result, and all but the best question of a short answer. */
function dropDuplicates(entries: readonly SearchIndexEntry[]): readonly SearchIndexEntry[] {
  const seen = new Set<string>();
  return entries.filter(({ kind, chapter, name, cell }) => {
    if (kind === "question") return !seen.has(chapter) && seen.add(chapter);
    const keys = [`${chapter} heading ${name.replace(/ · \d+ points?$/, "")}`, `${chapter} cell ${cell}`];
    if (kind === "text" && keys.some((key) => seen.has(key))) return false;
    for (const key of keys) seen.add(key);
    return true;
  });
}

export interface SnippetWord {
  readonly text: string;
  readonly isMatch: boolean;
}

/** A snippet's length in words: before the first match, and in total. */
const snippetWords = { before: 7, all: 28 };

/** The excerpt of a paragraph that contains the most search words, split into words for highlighting. */
export function snippetOf(paragraph: string, searchWords: SearchOutcome["words"]): readonly SnippetWord[] {
  const queryStems = new Set(searchWords.map(stemOf));
  const texts = paragraph.split(" ");
  const matchedStems = texts.map((text) =>
    tokenize(text).flatMap((word) => (queryStems.has(stemOf(word)) ? [stemOf(word)] : [])),
  );
  const lastStart = texts.length - snippetWords.all;
  const starts = matchedStems.flatMap((wordStems, position) =>
    wordStems.length > 0 ? [Math.max(0, Math.min(position - snippetWords.before, lastStart))] : [],
  );
  const matchCountAt = (start: number): number =>
    new Set(matchedStems.slice(start, start + snippetWords.all).flat()).size;
  const [from = 0] = starts.toSorted((first, second) => matchCountAt(second) - matchCountAt(first));
  const to = from + snippetWords.all;
  const pieces = texts.map((text, position) => ({ text, isMatch: matchedStems[position]!.length > 0 }));
  const ellipsis = { text: "…", isMatch: false };
  return [...(from > 0 ? [ellipsis] : []), ...pieces.slice(from, to), ...(to < texts.length ? [ellipsis] : [])];
}
