/** Formats a result as plain text, for terminals and other outputs without pictures. */
import type { CheckResult, ExerciseResult, ShownRun } from "../result";
import { evidenceLines } from "../../labs/story/text";
import { counted } from "../../text/plural";
import { isStopped, stageResults, standing, startedFromText } from "../stages";
import { measureHistories, measureText } from "./measures";

export { evidenceLines };

/** Text styles, such as terminal colours; plain by default. */
export interface Emphasis {
  good(text: string): string;
  bad(text: string): string;
  quiet(text: string): string;
  strong(text: string): string;
}

const same = (text: string): string => text;
const plain: Emphasis = { good: same, bad: same, quiet: same, strong: same };

/** Options of `explainResult` and `explainCheck`. */
export interface ExplainOptions {
  /** Default: none. */
  readonly emphasis?: Emphasis;
  /** Whether long runs are printed in full, instead of their beginning and their end. Default false. */
  readonly full?: boolean;
  /** Whether diagrams are drawn as text. Default true. */
  readonly diagram?: boolean;
  /** The advice on how to see all of a truncated run. Default: the command that prints it. */
  readonly seeAll?: string;
}

type Manner = Required<ExplainOptions>;

/** Formats an exercise's result: a line for each check, and the first that failed in full. */
export function explainResult(result: ExerciseResult, options: ExplainOptions = {}): string {
  const { id, title, checks, problems, typeErrors, printed, difference } = result;
  const manner = mannerOf(options, `distlab check ${id} --full`);
  const { emphasis } = manner;
  const head = `${emphasis.strong(title)}  ${standing(result)}  ${emphasis.quiet(id)}`;
  const lines = [head, ...problems.map((problem) => `  ${emphasis.bad("!")} ${problem}`)];
  lines.push(...startedFromText(result).map((line) => `  ${line}`));
  // Skip checks that did not run because of a problem listed above.
  const failures = tellingFailures(checks).filter(({ message }) => !problems.includes(message));
  // A storyboard goes first, so that it is visible without scrolling.
  const opening = failures[0]?.evidence?.storyboard ? failures.shift() : undefined;
  if (opening) lines.push(...failureLines(opening, manner), "");
  lines.push(...(result.stages ? stageLines(result, emphasis) : checks.map((check) => checkLine(check, emphasis))));
  const measured = measureHistories(result).map((history) => `  ${measureText(history)}`);
  if (measured.length > 0) lines.push("", ...measured);
  for (const check of failures) lines.push("", ...failureLines(check, manner));
  if (typeErrors.length > 0) lines.push("", "TypeScript says:", ...typeErrors.slice(0, 5).map((error) => `  ${error}`));
  if (printed.length > 0) lines.push("", "Your code printed:", ...beginning(printed).map((line) => `  ${line}`));
  const lead = predictionVerdict(result) ?? emphasis.quiet("And then:");
  if (difference !== undefined) lines.push("", `${lead} ${difference}`);
  return lines.join("\n");
}

/** The stages that were checked, each with its checks, and the titles of those ahead. */
function stageLines(result: ExerciseResult, emphasis: Emphasis): readonly string[] {
  return stageResults(result).flatMap(({ number, title, state, checks }) => {
    const head = `  Stage ${number}: ${title}`;
    if (state === "ahead") return [emphasis.quiet(`${head} · not checked yet`)];
    const told = checks.flatMap((check) => [
      isStopped(check)
        ? emphasis.quiet(`    – ${check.name}  stopped`)
        : `  ${checkLine(check, emphasis, result.isQuick !== true)}`,
      ...(check.passed && check.note !== undefined ? [`      ${check.note}`] : []),
    ]);
    return [emphasis.strong(head), ...told];
  });
}

/** Whether a prediction was right, in words that its explanation can follow. Null for other results. */
export function predictionVerdict({ prediction }: Pick<ExerciseResult, "prediction">): string | null {
  if (prediction === undefined) return null;
  const { chosen, right } = prediction;
  if (chosen === right) return "Your prediction was right.";
  return `Your prediction was wrong, which costs no points. You chose “${chosen}”, and the answer is “${right}”.`;
}

/** A longer run explains nothing that the first failure does not say in a sentence. */
const eventsReadMost = 60;
/** After a case that can be followed by hand, only a very short run adds something. */
const eventsAddedMost = 12;

/**
 * The failures that are shown in full: the first, since checks go from simple to hard, and the first with a run that
 * can be read.
 */
export function tellingFailures(checks: readonly CheckResult[]): readonly CheckResult[] {
  const wrong = checks.filter(({ passed }) => !passed);
  // An exception fails every check of a lab's stage, and is reported once.
  const thrown = wrong.find(({ evidence }) => evidence?.kind === "error");
  if (thrown !== undefined) return [thrown];
  const most = wrong[0]?.calls === undefined ? eventsReadMost : eventsAddedMost;
  const shown = wrong.find(({ run }) => run?.bundle !== undefined && run.size <= most);
  return wrong.filter((check) => check === wrong[0] || check === shown);
}

const printedShown = 20;

function beginning(printed: readonly string[]): readonly string[] {
  return printed.length <= printedShown ? printed : [...printed.slice(0, printedShown), "… and more"];
}

/** Formats one check's result. */
export function explainCheck(check: CheckResult, options: ExplainOptions = {}): string {
  const manner = mannerOf(options, "");
  if (!check.passed) return failureLines(check, manner).join("\n");
  const { run } = check;
  const shown =
    run === undefined || check.seed === undefined
      ? []
      : ["", ...runLines(run, `The run of seed ${check.seed}:`, manner)];
  return [checkLine(check, manner.emphasis), ...shown].join("\n");
}

function mannerOf(options: ExplainOptions, seeAll: string): Manner {
  return { emphasis: plain, full: false, diagram: true, seeAll, ...options };
}

function checkLine(
  { passed, name, points, maxPoints, coverage, message, unjudged }: CheckResult,
  emphasis: Emphasis,
  hasPoints = true,
): string {
  if (unjudged) return emphasis.quiet(`  – ${name}  not judged`);
  const mark = passed ? emphasis.good("✓") : emphasis.bad("✗");
  const more = coverage ?? (passed && message !== "as expected" ? message : undefined);
  const facts = [...(hasPoints ? [`${points}/${maxPoints}`] : []), ...(more === undefined ? [] : [more])];
  return `  ${mark} ${name}  ${emphasis.quiet(facts.join(" · "))}`.trimEnd();
}

function failureLines(check: CheckResult, manner: Manner): readonly string[] {
  if (check.evidence) return labFailureLines(check, manner);
  const { name, message, run, replay, hint } = check;
  const { emphasis } = manner;
  const lines = [`${emphasis.bad("✗")} ${emphasis.strong(name)}`, `  ${message}`];
  lines.push(...expectation(check).map((line) => `  ${line}`));
  lines.push(...caseLines(check).map((line) => (line === "" ? line : `  ${line}`)));
  if (run !== undefined) {
    lines.push("", ...runLines(run, runTitle(run, check.kind), manner));
    if (replay !== undefined) {
      lines.push("", "  To replay it in a notebook cell:", ...replay.split("\n").map((line) => `    ${line}`));
    }
  }
  if (hint !== undefined) lines.push("", `  ${emphasis.quiet("Hint:")} ${plainHint(hint)}`);
  return lines;
}

/** The storyboard, and only on request the whole run. */
function labFailureLines(check: CheckResult, manner: Manner): readonly string[] {
  const { name, stage, message, evidence, seed, run, hint, replay } = check;
  const { emphasis, full, seeAll } = manner;
  const lines = [
    `${emphasis.bad("✗")} ${emphasis.strong(`Stage ${stage}: ${name}`)}`,
    ...evidenceLines(evidence!, message, seed),
  ];
  if (hint !== undefined) lines.push(`  ${emphasis.quiet("Hint:")} ${plainHint(hint)}`);
  if (run === undefined) return lines;
  if (full) return [...lines, "", ...runLines(run, "The whole run:", { ...manner, diagram: false })];
  lines.push(...cutInTheMiddle(printedLines(run), seeAll).map((line) => `  ${line}`));
  if (seeAll !== "") lines.push(`  ${emphasis.quiet("The whole run:")} ${seeAll}`);
  if (replay !== undefined)
    lines.push("  To replay it in a notebook cell:", ...replay.split("\n").map((line) => `    ${line}`));
  return lines;
}

/** The heading above the calls of a failing case. */
export const callsTitle = "The case, step by step";

/** A failure's note, and the calls that lead to it. */
export function caseLines({ calls, note }: CheckResult): readonly string[] {
  return [...(note === undefined ? [] : [note]), ...(calls === undefined ? [] : ["", `${callsTitle}:`, ...calls])];
}

/** A hint without the asterisks around stressed words, for readers of plain text. Code stays as it is. */
export const plainHint = (hint: string): string =>
  hint
    .split("`")
    .map((words, at) => (at % 2 === 1 ? words : words.replaceAll(/\*(\S[^*]*?)\*(?!\w)/g, "$1")))
    .join("`");

/** What was expected and what happened, unless the sentence says both already. */
export function expectation({ message, expected, happened }: CheckResult): readonly string[] {
  if (message.includes(`expected ${expected}, got ${happened}`)) return [];
  return [
    ...(expected === undefined ? [] : [`expected: ${expected}`]),
    ...(happened === undefined ? [] : [`happened: ${happened}`]),
  ];
}

function runLines(run: ShownRun, title: string, { full, diagram, seeAll }: Manner): readonly string[] {
  const lines = [
    `  ${title}`,
    ...(run.isLaidOut === true ? run.lines : full ? numbered(run.lines) : shortened(run.lines, seeAll)),
  ];
  const printed = printedLines(run).map((line) => `  ${line}`);
  if (printed.length > 0) lines.push("", ...(full ? printed : cutInTheMiddle(printed, seeAll)));
  if (!diagram || run.diagram === "") return lines;
  const rows = run.diagram.split("\n").map((line) => `  ${line}`);
  return [...lines, "", ...(full ? rows : cutInTheMiddle(rows, seeAll))];
}

/** What the nodes printed in a run, below the steps in which they did. */
export function printedLines({ printed = [] }: Pick<ShownRun, "printed">): readonly string[] {
  const steps = printed.flatMap(({ step, lines }) => [`  ${step}`, ...lines.map((line) => `    > ${line}`)]);
  return steps.length === 0 ? [] : ["Your code printed in this run:", ...steps];
}

/** The heading of a failing run. A schedule was the learner's choice: it is played as it is, right or wrong. */
export function runTitle({ size }: Pick<ShownRun, "size">, kind: CheckResult["kind"]): string {
  const events = counted(size, "event");
  if (kind === "schedule") return `Your schedule, ${events}:`;
  if (size === 0) return "It fails at start-up, before any message arrives or timer fires.";
  return `The ${kind === "example" ? "" : "smallest "}run that shows the problem, ${events}:`;
}

const numbered = (lines: readonly string[]): readonly string[] =>
  lines.map((line, index) => `  ${String(index + 1).padStart(3)}. ${line}`);

const lineMost = 320;
/** The longest cycle of lines that is collapsed, such as a request, its reply and a timer. */
const roundMost = 8;

/** The numbered lines of a run. Cycles that differ only in their times are collapsed into a count. */
export function shortened(lines: readonly string[], seeAll = ""): readonly string[] {
  const timeless = lines.map((line) => line.replaceAll(/^\s*\d+\.\d+|[\d.,]+ ms\b/g, "").trim());
  const all = numbered(lines).map((line) => (line.length > lineMost ? `${line.slice(0, lineMost - 1)}…` : line));
  const kept: string[] = [];
  for (let at = 0; at < all.length; at++) {
    let [round, repeated] = [0, 0];
    for (let length = 1; length <= Math.min(roundMost, at); length++) {
      let end = at;
      while (end < all.length && timeless[end] === timeless[end - length]) end += 1;
      const whole = end - at - ((end - at) % length);
      if (whole >= Math.max(4, 2 * length) && whole > repeated) [round, repeated] = [length, whole];
    }
    const what = round === 1 ? `event ${at} happens` : `events ${at - round + 1} to ${at} happen`;
    kept.push(repeated === 0 ? all[at]! : `       … ${what} ${repeated / round} more times …${whereAll(seeAll)}`);
    at += Math.max(0, repeated - 1);
  }
  return cutInTheMiddle(kept, seeAll);
}

const whereAll = (seeAll: string): string => (seeAll === "" ? "" : ` (${seeAll} shows all)`);

const firstKept = 25;
const lastKept = 15;

/** Keeps the first and the last lines of a long list: the start of a run, and its failure. */
export function cutInTheMiddle(lines: readonly string[], seeAll = ""): readonly string[] {
  const left = lines.length - firstKept - lastKept;
  // Omitting only a few lines saves nothing.
  if (left < 5) return lines;
  return [...lines.slice(0, firstKept), `       … ${left} more lines …${whereAll(seeAll)}`, ...lines.slice(-lastKept)];
}
