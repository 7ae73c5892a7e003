/**
 * Searches the text and the names of chapters, sections, exercises, terms and functions. MiniSearch scores the matches
 * (BM25); this file does the tokenizing and weights each kind of result.
 */
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";
import { nearest } from "../../../lib/options/nearest";
import type { Findable } from "../../course/contract";

/** Splits text into lower-case words without accents. "Two-phase" is two words; "serialisable" is "serializable". */
function wordsOf(text: string): readonly string[] {
  return (
    text
      .normalize("NFKD")
      .replaceAll(/\p{Mark}|['’]s?/gu, "")
      .toLowerCase()
      .replaceAll(/(?<=\w{3})is(?=(?:e[sdr]?|ing|ations?|able|ability)\b)/g, "iz")
      .match(/[\p{Letter}\p{Number}]+/gu) ?? []
  );
}

/** Stop words. */
const fillers = new Set(
  wordsOf(`a about an and are as at be between by can could did difference do does explain for from how i if in is it
    its me mean means my of on or should so that the their there this to versus vs was we what when where which who why
    will with would you your`),
);

/** Stems that readers and chapters use for the same thing. */
const synonyms = new Map([
  ["server", "node"],
  ["machin", "node"],
]);

/** Query expansions: terms that readers type, with the words that the chapters use. */
const spelledOut = new Map([
  ["backpressure", ["back", "pressure"]],
  ["bft", ["byzantine", "fault"]],
  ["dlq", ["dead", "letter"]],
  ["p99", ["99th", "percentile"]],
]);

const stems = new Map<string, string>();

/** A word without its ending, so that "safely" finds "safe". */
function stemOf(word: string): string {
  let stem = stems.get(word);
  if (stem === undefined) {
    stem = stemmer(word);
    stem = synonyms.get(stem) ?? stem;
    stems.set(word, stem);
  }
  return stem;
}

/** Removes stop words, unless there are no others. */
function telling(words: readonly string[]): readonly string[] {
  const kept = words.filter((word) => !fillers.has(word));
  return kept.length > 0 ? kept : words;
}

/** The normalized form of a text: its stems without stop words, delimited by spaces. */
const phraseOf = (words: readonly string[]): string => ` ${telling(words).map(stemOf).join(" ")} `;

/** An entry's fields, each as a phrase. A paragraph has a heading instead of a name. */
interface Indexed {
  readonly id: number;
  readonly name: string;
  readonly heading: string;
  readonly detail: string;
  readonly chapter: string;
}

interface Index {
  readonly engine: MiniSearch<Indexed>;
  readonly documents: readonly Indexed[];
  /** The course's words, the most frequent first. */
  readonly words: readonly string[];
  readonly stems: ReadonlySet<string>;
}

function indexOf(entries: readonly Findable[]): Index {
  const counts = new Map<string, number>();
  const read = (text: string): string => {
    const words = wordsOf(text);
    for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
    return phraseOf(words);
  };
  const documents = entries.map(({ kind, name, detail, chapter }, id): Indexed => {
    // "checkLinearizable" is also found by each of its words.
    const parts = kind === "function" ? name.replaceAll(/(?=\p{Lu})/gu, " ") : "";
    const title = read(name.replace(/ · \d+ points?$/, ""));
    const [own, heading] = kind === "text" ? ["", title] : [title, read(parts)];
    return { id, name: own, heading, detail: read(detail), chapter: read(chapter.replace(/^\d+/, "")) };
  });
  const engine = new MiniSearch<Indexed>({
    fields: ["name", "heading", "detail", "chapter"],
    tokenize: (phrase) => phrase.split(" ").filter((stem) => stem !== ""),
    searchOptions: { boost: { name: 1, heading: 0.6, chapter: 0.4 }, bm25: { k: 1.2, b: 0.4, d: 0.5 } },
  });
  engine.addAll(documents);
  const words = [...counts].toSorted(([, one], [, other]) => other - one).map(([word]) => word);
  return { engine, documents, words, stems: new Set(words.map(stemOf)) };
}

const indexes = new WeakMap<readonly Findable[], Index>();

/** The minimum word length for typo correction. Shorter words are too similar to each other. */
const shortestTypo = 5;
/** Further words of a query are ignored, in case a whole text was pasted. */
const mostWords = 20;

/** The course's word for one that was typed: itself, the word that it begins, or the one that it is a typo of. */
function understood(word: string, index: Index): string | undefined {
  if (index.stems.has(stemOf(word))) return word;
  const whole = index.words.find((known) => known.startsWith(word));
  if (whole !== undefined || word.length < shortestTypo) return whole;
  const alike = index.words.filter((known) => Math.abs(known.length - word.length) <= 2);
  return nearest(word, alike);
}

/** Code is seldom what a question asks for, and neither is the title of a paper. */
const weights: Record<Findable["kind"], number> = {
  chapter: 1.2,
  question: 1.2,
  term: 1,
  section: 1.2,
  text: 1,
  exercise: 0.7,
  function: 0.5,
  protocol: 0.5,
};

/** The entries that match any word: exact name matches first, then by score. */
function ranked(entries: readonly Findable[], { engine, documents }: Index, phrase: string): readonly Findable[] {
  const asked = phrase.trim().split(" ");
  const pairs = asked.slice(1).map((stem, at) => ` ${asked[at]} ${stem} `);
  const hits = engine.search([...new Set(asked)].join(" ")).flatMap(({ id, score, match }) => {
    const [entry, { name, heading, detail }] = [entries[id as number]!, documents[id as number]!];
    // A match in the chapter's name alone is not enough; it only affects ranking.
    if (Object.values(match).every((fields) => fields.join() === "chapter")) return [];
    const together = pairs.filter((pair) => `${name}|${heading}|${detail}`.includes(pair)).length;
    const naming = name === phrase ? (entry.kind === "term" ? 2 : 1) : 0;
    const weight = entry.name === "Further reading" ? weights.function : weights[entry.kind];
    return [{ entry, naming, score: score * weight * (1 + together / Math.max(1, pairs.length)) }];
  });
  return hits.toSorted((a, b) => b.naming - a.naming || b.score - a.score).map(({ entry }) => entry);
}

export interface Found {
  readonly entries: readonly Findable[];
  /** The words that were looked for. */
  readonly words: readonly string[];
  /** The words that are corrections of typos. */
  readonly meant: readonly string[];
  /** Typed words that the course does not have. */
  readonly missing: readonly string[];
}

export function search(entries: readonly Findable[], typed: string, most = 30): Found {
  // Build the index even for an empty query, so that it is ready for the first keystroke.
  const index = indexes.get(entries) ?? indexOf(entries);
  indexes.set(entries, index);
  const asked = telling(wordsOf(typed).flatMap((word) => spelledOut.get(word) ?? word)).slice(0, mostWords);
  if (asked.length === 0) {
    return { entries: entries.filter(({ kind }) => kind === "chapter"), words: [], meant: [], missing: [] };
  }
  const known = asked.map((word) => understood(word, index));
  const words = known.filter((word) => word !== undefined);
  return {
    entries: onceEach(ranked(entries, index, phraseOf(words))).slice(0, most),
    words,
    meant: words.filter((word) => !asked.some((begun) => word.startsWith(begun))),
    missing: asked.filter((_, at) => known[at] === undefined),
  };
}

/** A note about the results: which words were corrected, and which were ignored. */
export function noteOf({ entries, meant, missing }: Found): string {
  const quoted = (words: readonly string[], joint: string): string => words.map((word) => `“${word}”`).join(joint);
  const rest = entries.length > 0 ? " These results are for the other words." : "";
  return [
    ...(missing.length > 0 ? [`The search does not know ${quoted(missing, " or ")}.${rest}`] : []),
    ...(meant.length > 0 ? [`Showing results for ${quoted(meant, " and ")}.`] : []),
  ].join(" ");
}

/** Drops paragraphs whose heading or cell already has a better result. */
function onceEach(entries: readonly Findable[]): readonly Findable[] {
  const seen = new Set<string>();
  return entries.filter(({ kind, chapter, name, cell }) => {
    const keys = [`${chapter} heading ${name.replace(/ · \d+ points?$/, "")}`, `${chapter} cell ${cell}`];
    if (kind === "text" && keys.some((key) => seen.has(key))) return false;
    for (const key of keys) seen.add(key);
    return true;
  });
}

export interface Piece {
  readonly text: string;
  readonly isFound: boolean;
}

/** A snippet's length in words: before the first match, and in total. */
const snippetWords = { before: 7, all: 28 };

/** The part of a paragraph that has the most of the words that were looked for, word by word. */
export function snippetOf(paragraph: string, wanted: Found["words"]): readonly Piece[] {
  const asked = new Set(wanted.map(stemOf));
  const texts = paragraph.split(" ");
  const found = texts.map((text) => wordsOf(text).flatMap((word) => (asked.has(stemOf(word)) ? [stemOf(word)] : [])));
  const last = texts.length - snippetWords.all;
  const starts = found.flatMap((own, at) =>
    own.length > 0 ? [Math.max(0, Math.min(at - snippetWords.before, last))] : [],
  );
  const worth = (start: number): number => new Set(found.slice(start, start + snippetWords.all).flat()).size;
  const [from = 0] = starts.toSorted((one, other) => worth(other) - worth(one));
  const to = from + snippetWords.all;
  const pieces = texts.map((text, at) => ({ text, isFound: found[at]!.length > 0 }));
  const dots = { text: "…", isFound: false };
  return [...(from > 0 ? [dots] : []), ...pieces.slice(from, to), ...(to < texts.length ? [dots] : [])];
}
