/**
 * Finds unusually similar answers, and shows them side by side. It compares k-grams of tokens ("runs"), ignoring names,
 * comments and formatting. Source: Schleimer, Wilkerson, Aiken, "Winnowing", 2003.
 */
import { digest } from "../../work/disk/files";
import type { AnswerFile } from "../judge";
import { xml } from "../../course/xml";
import { page } from "./frame";

interface Side {
  readonly learner: string;
  readonly text: string;
  /** The lines that the other answer has as well; the first is 0. */
  readonly shared: ReadonlySet<number>;
}

export interface Pair {
  readonly id: string;
  /** The fraction of the shorter answer's distinctive k-grams that the other has too: 0.6 to 1. */
  readonly share: number;
  readonly sides: readonly [Side, Side];
}

/** Tokens per k-gram. At this length, only idioms match by chance. */
const runWords = 12;
/** An answer with fewer distinctive k-grams is too short to compare. */
const ownRunsLeast = 25;
const shareLeast = 0.6;

interface Read {
  readonly learner: string;
  readonly text: string;
  /** The normalised tokens, joined by spaces. */
  readonly words: string;
  /** The line on which each k-gram first begins. */
  readonly runs: ReadonlyMap<string, number>;
}

/** Deduplicates the answers that a group submitted together. Its members' individual answers stay. */
export function oncePerGroup(
  answers: ReadonlyMap<string, readonly AnswerFile[]>,
): ReadonlyMap<string, readonly AnswerFile[]> {
  const seen = new Set<string>();
  const isFirst = ({ id, source, group }: AnswerFile): boolean => {
    if (group === undefined) return true;
    const key = JSON.stringify([id, group, digest(source)]);
    if (seen.has(key)) return false;
    seen.add(key);
    return true;
  };
  return new Map([...answers].map(([learner, files]) => [learner, files.filter(isFirst)]));
}

/** @param stubOf returns an exercise's stub */
export function similarAnswers(
  answers: ReadonlyMap<string, readonly AnswerFile[]>,
  stubOf: (id: string) => string,
): readonly Pair[] {
  const ids = [...new Set([...answers.values()].flatMap((files) => files.map(({ id }) => id)))].toSorted();
  const pairs = ids.flatMap((id) => {
    const given = [...answers].flatMap(([learner, files]) =>
      files.filter((file) => file.id === id).map(({ source }) => read(learner, Buffer.from(source).toString("utf8"))),
    );
    return pairsOf(id, given, read("", stubOf(id)));
  });
  return pairs.toSorted((a, b) => b.share - a.share);
}

function pairsOf(id: string, given: readonly Read[], stub: Read): readonly Pair[] {
  const often = new Map<string, number>();
  // Identical answers count once, so that a much-copied text is not mistaken for an idiom.
  const different = [...new Map(given.map((one) => [one.words, one])).values()];
  for (const { runs } of different) for (const run of runs.keys()) often.set(run, (often.get(run) ?? 0) + 1);
  // A k-gram that many answers have is an idiom, and is ignored.
  const most = Math.max(3, different.length / 5);
  const own = given.map(({ runs }) => [...runs.keys()].filter((run) => !stub.runs.has(run) && often.get(run)! <= most));
  return given.flatMap((a, first) =>
    given.slice(first + 1).flatMap((b, index): readonly Pair[] => {
      const second = first + 1 + index;
      const least = Math.min(own[first]!.length, own[second]!.length);
      if (least < ownRunsLeast) return [];
      const common = own[first]!.filter((run) => b.runs.has(run));
      const share = Math.min(1, common.length / least);
      if (share < shareLeast) return [];
      return [{ id, share, sides: [side(a, common), side(b, common)] }];
    }),
  );
}

function side({ learner, text, runs }: Read, common: readonly string[]): Side {
  return { learner, text, shared: new Set(common.map((run) => runs.get(run) ?? -1)) };
}

const word =
  /\/\/.*|\/\*[\s\S]*?\*\/|`(?:[^`\\]|\\[\s\S])*`|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\.?[A-Za-z_$][\w$]*|[\d.]+|[^\s\w]/g;
const kept = new Set(
  (
    "await break case catch class const continue default delete do else export extends finally for from function if " +
    "import in instanceof let new of return static super switch this throw try typeof var while yield"
  ).split(" "),
);

function read(learner: string, text: string): Read {
  const words: string[] = [];
  const lines: number[] = [];
  let [line, at] = [0, 0];
  for (const { 0: found, index } of text.matchAll(word)) {
    line += text.slice(at, index).split("\n").length - 1;
    at = index;
    if (found.startsWith("//") || found.startsWith("/*")) continue;
    words.push(plainWord(found));
    lines.push(line);
  }
  const runs = new Map<string, number>();
  for (let from = 0; from + runWords <= words.length; from += 1) {
    const run = words.slice(from, from + runWords).join(" ");
    if (!runs.has(run)) runs.set(run, lines[from]!);
  }
  return { learner, text, words: words.join(" "), runs };
}

/** Normalises strings and identifiers, which are easy to change. Property names belong to the exercise, and stay. */
function plainWord(found: string): string {
  if (/^["'`]/.test(found)) return '""';
  return /^[A-Za-z_$]/.test(found) && !kept.has(found) ? "x" : found;
}

/** Answers to one exercise, each like at least one other. */
interface Cluster {
  readonly id: string;
  readonly pairs: readonly Pair[];
}

function clustersOf(pairs: readonly Pair[]): readonly Cluster[] {
  const clusters: { readonly id: string; readonly pairs: Pair[]; readonly learners: Set<string> }[] = [];
  for (const pair of pairs) {
    const learners = pair.sides.map(({ learner }) => learner);
    const near = clusters.filter((one) => one.id === pair.id && learners.some((learner) => one.learners.has(learner)));
    const [first = { id: pair.id, pairs: [], learners: new Set<string>() }, ...others] = near;
    if (near.length === 0) clusters.push(first);
    first.pairs.push(pair, ...others.flatMap((other) => other.pairs));
    for (const learner of [...learners, ...others.flatMap((other) => [...other.learners])]) first.learners.add(learner);
    for (const other of others) clusters.splice(clusters.indexOf(other), 1);
  }
  return clusters;
}

/** The most answers that are readable side by side. */
const columnsMost = 4;

function clusterHtml({ id, pairs }: Cluster): string {
  const texts = new Map<string, { readonly learners: Set<string>; readonly shared: Set<number> }>();
  for (const { learner, text, shared } of pairs.flatMap(({ sides }) => sides)) {
    const version = texts.get(text) ?? { learners: new Set<string>(), shared: new Set<number>() };
    version.learners.add(learner);
    for (const line of shared) version.shared.add(line);
    texts.set(text, version);
  }
  const names = [...texts.values()].map(({ learners }) => [...learners].join(", "));
  const columns = [...texts].slice(0, columnsMost).map(([text, { shared }], index) => {
    const lines = text.split("\n").map((line, at) => (shared.has(at) ? `<mark>${xml(line)}</mark>` : xml(line)));
    return `<div><h3>${xml(names[index]!)}</h3><pre>${lines.join("\n")}</pre></div>\n`;
  });
  const shares = pairs.map(({ share }) => Math.round(share * 100));
  const [least, most] = [Math.min(...shares), Math.max(...shares)];
  const alike = least === most ? `${most}%` : `${least} to ${most}%`;
  const answers = [...texts.values()].reduce((sum, { learners }) => sum + learners.size, 0);
  const rest = names.slice(columnsMost);
  return (
    `<h2>${xml(id)}: ${answers} answers, ${alike} alike</h2>\n<div class="columns">${columns.join("")}</div>\n` +
    (rest.length === 0 ? "" : `<p>Also alike, but not shown: ${xml(rest.join(", "))}</p>\n`)
  );
}

export function similarHtml(pairs: readonly Pair[]): string {
  const parts = clustersOf(pairs).map(clusterHtml);
  const none = "<p>No two answers are unusually similar.</p>\n";
  const intro =
    "<h1>Similar answers</h1>\n<p>Answers that are like one another stand together; equal ones are shown once. Names, " +
    "comments and formatting are ignored. Each marked line begins a passage that another answer has, too. " +
    "A passage is ignored if it is in more than three answers and in more than a fifth of all answers; equal answers " +
    "count as one here. Learners may have worked together, or from the same source: ask them to explain their " +
    "answers.</p>\n";
  return page("Similar answers", intro + (parts.length === 0 ? none : parts.join("")));
}
