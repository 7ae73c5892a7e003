/** Finds what was typed among the names of chapters, sections, exercises, terms and functions, and in the text. */
import { nearest } from "../../../lib/options/nearest";
import type { Findable } from "../../course/contract";

/**
 * Lower case, without accents, words parted by single spaces: "Two-phase" is found as "two phase". And "serialisable"
 * finds "serializable".
 */
export function folded(text: string): string {
  return text
    .normalize("NFKD")
    .replace(/\p{Mark}/gu, "")
    .toLowerCase()
    .replaceAll("z", "s")
    .replace(/[^\p{Letter}\p{Number}]+/gu, " ")
    .trim();
}

const startsWord = (text: string, word: string): boolean => ` ${text}`.includes(` ${word}`);

const foldedTexts = new WeakMap<Findable, readonly [title: string, more: string]>();

function foldedOf(entry: Findable): readonly [title: string, more: string] {
  const texts = foldedTexts.get(entry) ?? [folded(entry.name), folded(entry.detail)];
  foldedTexts.set(entry, texts);
  return texts;
}

/** Words of a question that say nothing about its subject. */
const fillers = new Set(
  "a an and are be can do does for how i in is it my of on or should the to what when where which why with".split(" "),
);

/** What to look for in sentences: the words that matter, without their endings, so that "safely" finds "safe". */
function stemsOf(query: string): readonly string[] {
  const words = query.split(" ");
  const telling = words.filter((word) => !fillers.has(word));
  return (telling.length > 0 ? telling : words).map((word) =>
    word.replace(/(?<=\w{4})(?:ies|ied|ing|ly|ed|es|s|y|e)$/, ""),
  );
}

/**
 * How well a paragraph fits: the very words before single ones, and a paragraph that repeats them before others. A
 * question is seldom answered in its own words, so there half of them are enough.
 */
function rankOfText(entry: Findable, query: string, stems: readonly string[]): number | null {
  const [heading, text] = foldedOf(entry);
  const missing = stems.filter((stem) => !startsWord(text, stem)).length;
  const isQuestion = query.split(" ").length > stems.length;
  if (missing > (isQuestion ? stems.length / 2 : 0)) return null;
  const mentions = stems.reduce((sum, stem) => sum + ` ${heading} ${text}`.split(` ${stem}`).length - 1, 0);
  return (startsWord(text, query) ? 5 : 6) + missing + 1 / (1 + mentions);
}

/** How well an entry fits, the lower the better; null when a word of the query is missing. */
function rankOf(entry: Findable, query: string, stems: readonly string[]): number | null {
  const { kind } = entry;
  if (kind === "text") return rankOfText(entry, query, stems);
  const [title, more] = foldedOf(entry);
  if (title === query) return 0;
  if (title.startsWith(query)) return 1;
  const words = query.split(" ");
  if (words.every((word) => startsWord(title, word))) return 2;
  // The middle of a word: "shared" in "sharedFate", "balance" in "rebalance".
  if (words.every((word) => word.length > 2 && title.includes(word))) return 3;
  // "What is a quorum?" asks for the term.
  if (stems.every((stem) => startsWord(title, stem))) return title.split(" ").length === stems.length ? 2 : 4;
  // The sentence around a term is found as text.
  if (kind === "term") return null;
  const all = `${title} ${more}`;
  return words.every((word) => startsWord(all, word)) ? (kind === "chapter" ? 3 : 4) : null;
}

const order = ["chapter", "exercise", "term", "function", "section", "protocol", "text"] as const;

export interface Found {
  readonly entries: readonly Findable[];
  /** What was probably meant, where nothing has what was typed. */
  readonly meant: string | null;
}

export function search(entries: readonly Findable[], typed: string, most = 30): Found {
  const query = folded(typed);
  if (query === "") return { entries: entries.filter(({ kind }) => kind === "chapter"), meant: null };
  const stems = stemsOf(query);
  const ranked = entries.flatMap((entry) => {
    const rank = rankOf(entry, query, stems);
    return rank === null ? [] : [{ entry, rank }];
  });
  if (ranked.length === 0) {
    const meant = nearest(typed.trim(), [
      ...new Set(entries.flatMap(({ kind, name }) => (kind === "text" || kind === "protocol" ? [] : [name]))),
    ]);
    return meant === undefined ? { entries: [], meant: null } : { ...search(entries, meant, most), meant };
  }
  // The sort is stable: equals stay in the course's order.
  ranked.sort((a, b) => a.rank - b.rank || order.indexOf(a.entry.kind) - order.indexOf(b.entry.kind));
  return { entries: onceEach(ranked.map(({ entry }) => entry)).slice(0, most), meant: null };
}

/** Of the paragraphs below one heading the first, and none where its cell or its heading was found already. */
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

/** So many words stand before the first one that was found, and so many are shown in all. */
const snippetWords = { before: 7, all: 28 };

/** The part of a paragraph around what was typed, word by word. */
export function snippetOf(paragraph: string, typed: string): readonly Piece[] {
  const stems = stemsOf(folded(typed));
  const words = paragraph
    .split(" ")
    .map((text) => ({ text, isFound: stems.some((stem) => startsWord(folded(text), stem)) }));
  const first = words.findIndex(({ isFound }) => isFound);
  const from = Math.max(0, Math.min(first - snippetWords.before, words.length - snippetWords.all));
  const to = from + snippetWords.all;
  const dots = { text: "…", isFound: false };
  return [...(from > 0 ? [dots] : []), ...words.slice(from, to), ...(to < words.length ? [dots] : [])];
}
