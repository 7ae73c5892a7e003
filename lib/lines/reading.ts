/** Maps a step's hits to the functions (rules) and lines that ran. */
import type { CodeFile, Hit, RunLines, Site, StepLines } from "./model";

/** A line of a file. */
export interface Line {
  /** Counted from 1. */
  readonly number: number;
  /** Its offset in the file. */
  readonly start: number;
  readonly text: string;
  /** The line ran if one of these sites did: those that begin in it, or else the innermost one that spans it. */
  readonly sites: readonly number[];
}

const known = new WeakMap<CodeFile, readonly Line[]>();

export function linesOf(file: CodeFile): readonly Line[] {
  let [start, next] = [0, 0];
  const lines =
    known.get(file) ??
    file.text.split("\n").map((text, index): Line => {
      const begun: number[] = [];
      while (next < file.sites.length && file.sites[next]!.start < start + text.length) begun.push(next++);
      const line = { number: index + 1, start, text, sites: sitesIn(file, index + 1, start, text, begun) };
      start += text.length + 1;
      return line;
    });
  known.set(file, lines);
  return lines;
}

function sitesIn(
  { sites, rules }: CodeFile,
  line: number,
  start: number,
  text: string,
  begun: readonly number[],
): readonly number[] {
  if (/^\s*(?:$|\/\/|\/?\*)/.test(text)) return [];
  if (begun.length > 0) return begun;
  // A statement that makes a function does not run that function's lines.
  const rule = rules.findLastIndex(({ from, to }) => from <= line && line <= to);
  const continued = sites.findLastIndex((site) => site.rule === rule && site.start < start && site.end > start);
  return continued < 0 ? [] : [continued];
}

/** A rule that ran in a step: indexes into the files and their rules, and the numbers of its lines that ran. */
export interface RuleRun {
  readonly file: number;
  readonly rule: number;
  readonly lines: readonly number[];
}

/**
 * The rules that ran in a step, in the order in which they began, except that a rule comes before those that override
 * it. Those at the beginning that only pass the event on are left out.
 */
export function rulesOf(files: readonly CodeFile[], { hits }: StepLines): readonly RuleRun[] {
  const sitesByRule = new Map<string, Set<number>>();
  for (const [file, site] of hits) {
    const key = `${file} ${files[file]!.sites[site]!.rule}`;
    sitesByRule.set(key, (sitesByRule.get(key) ?? new Set<number>()).add(site));
  }
  const rules = [...sitesByRule].map(([key, ran]): RuleRun => {
    const [file, rule] = key.split(" ").map(Number) as [number, number];
    const lines = linesOf(files[file]!).filter(({ sites }) => sites.some((site) => ran.has(site)));
    return { file, rule, lines: lines.map(({ number }) => number) };
  });
  const first = rules.findIndex((rule, at) => !passesOn(files, rule, rules[at + 1]));
  const ordered: RuleRun[] = [];
  for (const run of rules.slice(first)) {
    const overriding = ordered.findIndex((other) => overrides(files, other, run));
    ordered.splice(overriding < 0 ? ordered.length : overriding, 0, run);
  }
  return ordered;
}

function overrides(files: readonly CodeFile[], one: RuleRun, other: RuleRun): boolean {
  const { name, from } = files[one.file]!.rules[one.rule]!;
  if (name !== files[other.file]!.rules[other.rule]!.name) return false;
  return linesOf(files[one.file]!)[from - 1]!.text.trimStart().startsWith("override ");
}

/** Whether a rule only forwards to the next one. */
function passesOn(files: readonly CodeFile[], { file, rule }: RuleRun, next: RuleRun | undefined): boolean {
  const { sites, text } = files[file]!;
  const [only, ...more] = sites.filter((site) => site.rule === rule);
  if (next === undefined || more.length > 0) return false;
  const { name } = files[next.file]!.rules[next.rule]!;
  return text
    .slice(only!.start, only!.end)
    .replace(/\([^()]*\);?$/, "")
    .endsWith(name);
}

/**
 * The first guard that refused, or else the last `if` of the first rule that has one.
 * @deprecated That `if` need not be the cause of anything. Use `keyLinesOf` in effects.ts.
 */
export function decisionOf(files: readonly CodeFile[], step: StepLines): Hit | undefined {
  const siteOf = ([file, site]: Hit): Site => files[file]!.sites[site]!;
  const refusal = step.hits.find((hit) => hit[2] === 0 && siteOf(hit).guard !== undefined);
  if (refusal) return refusal;
  const tested = step.hits.filter((hit) => siteOf(hit).kind === "if");
  return rulesOf(files, step)
    .map(({ file, rule }) => tested.findLast((hit) => hit[0] === file && siteOf(hit).rule === rule))
    .find((hit) => hit !== undefined);
}

/** The steps in which a line ran. */
export function momentsOf({ files, steps }: RunLines, file: number, line: number): readonly StepLines[] {
  const { sites } = linesOf(files[file]!)[line - 1]!;
  return steps.filter(({ hits }) => hits.some((hit) => hit[0] === file && sites.includes(hit[1])));
}
