/** Formats a result as plain text, for terminals and other outputs without pictures. */
import type { CheckResult, ExerciseResult, ShownRun } from "../result";
import { evidenceLines } from "../../labs/story/text";
import { counted } from "../../text/plural";
import { isStopped, stageResults, scoreSummary, startedFromText } from "../stages";
import { measureHistories, measureText } from "./measures";

export { evidenceLines };

/** Text styles, such as terminal colours; plain by default. */
export interface Emphasis {
  /** Styles a success. */
  good(text: string): string;
  /** Styles a failure. */
  bad(text: string): string;
  /** Styles secondary text, such as an id. */
  quiet(text: string): string;
  /** Styles a heading. */
  strong(text: string): string;
}

const identity = (text: string): string => text;
const noEmphasis: Emphasis = { good: identity, bad: identity, quiet: identity, strong: identity };

/** Options of `explainResult` and `explainCheck`. */
export interface ExplainOptions {
  /** The text styles. Default: plain text. */
  readonly emphasis?: Emphasis;
  /** Whether long runs are printed in full, instead of their beginning and their end. Default false. */
  readonly full?: boolean;
  /** Whether diagrams are drawn as text. Default true. */
  readonly diagram?: boolean;
  /** The advice on how to see all of a truncated run. Default: the command that prints it. */
  readonly seeAll?: string;
}

type Settings = Required<ExplainOptions>;

/** Formats an exercise's result: a line for each check, and the first that failed in full. */
export function explainResult(result: ExerciseResult, options: ExplainOptions = {}): string {
  const { id, title, checks, problems, typeErrors, printed, difference } = result;
  const settings = withDefaults(options, `distlab check ${id} --full`);
  const { emphasis } = settings;
  const heading = `${emphasis.strong(title)}  ${scoreSummary(result)}  ${emphasis.quiet(id)}`;
  const lines = [heading, ...problems.map((problem) => `  ${emphasis.bad("!")} ${problem}`)];
  lines.push(...startedFromText(result).map((line) => `  ${line}`));
  // Skip checks that did not run because of a problem listed above.
  const failures = failuresToExplain(checks).filter(({ message }) => !problems.includes(message));
  // A lab's storyboard (the key steps of its failing run) goes first, so that it is visible without scrolling.
  const leadingFailure = failures[0]?.evidence?.storyboard ? failures.shift() : undefined;
  if (leadingFailure) lines.push(...failureLines(leadingFailure, settings), "");
  lines.push(...(result.stages ? stageLines(result, emphasis) : checks.map((check) => checkLine(check, emphasis))));
  const metricLines = measureHistories(result).map((history) => `  ${measureText(history)}`);
  if (metricLines.length > 0) lines.push("", ...metricLines);
  for (const check of failures) lines.push("", ...failureLines(check, settings));
  if (typeErrors.length > 0) lines.push("", "TypeScript says:", ...typeErrors.slice(0, 5).map((error) => `  ${error}`));
  if (printed.length > 0) lines.push("", "Your code printed:", ...truncateOutput(printed).map((line) => `  ${line}`));
  // `difference` is the closing note after a pass, such as how the reference solution differs from other answers.
  const lead = predictionVerdict(result) ?? emphasis.quiet("And then:");
  if (difference !== undefined) lines.push("", `${lead} ${difference}`);
  return lines.join("\n");
}

/** Formats each checked stage with its checks, and only the titles of later stages. */
function stageLines(result: ExerciseResult, emphasis: Emphasis): readonly string[] {
  return stageResults(result).flatMap(({ number, title, state, checks }) => {
    const heading = `  Stage ${number}: ${title}`;
    if (state === "ahead") return [emphasis.quiet(`${heading} · not checked yet`)];
    const checkLines = checks.flatMap((check) => [
      isStopped(check)
        ? emphasis.quiet(`    – ${check.name}  stopped`)
        : `  ${checkLine(check, emphasis, result.isQuick !== true)}`,
      ...(check.passed && check.note !== undefined ? [`      ${check.note}`] : []),
    ]);
    return [emphasis.strong(heading), ...checkLines];
  });
}

/** Says whether a prediction was right, as the lead-in to its explanation. Null for other results. */
export function predictionVerdict({ prediction }: Pick<ExerciseResult, "prediction">): string | null {
  if (prediction === undefined) return null;
  const { chosen, right } = prediction;
  if (chosen === right) return "Your prediction was right.";
  return `Your prediction was wrong, which costs no points. You chose “${chosen}”, and the answer is “${right}”.`;
}

/** The longest run that is shown as a second failure. A longer one adds nothing to the first failure's message. */
const maxRunEvents = 60;
/** The same limit if the first failure already lists its calls step by step. */
const maxRunEventsAfterCase = 12;

/**
 * Selects the failures to show in full: the first, since checks go from simple to hard, and the first with a short
 * drawn run.
 */
export function failuresToExplain(checks: readonly CheckResult[]): readonly CheckResult[] {
  const failures = checks.filter(({ passed }) => !passed);
  // An exception fails every check of a lab's stage, and is reported once.
  const errorFailure = failures.find(({ evidence }) => evidence?.kind === "error");
  if (errorFailure !== undefined) return [errorFailure];
  const maxEvents = failures[0]?.calls === undefined ? maxRunEvents : maxRunEventsAfterCase;
  // `bundle` holds a run's drawings, and `size` counts its events.
  const failureWithRun = failures.find(({ run }) => run?.bundle !== undefined && run.size <= maxEvents);
  return failures.filter((check) => check === failures[0] || check === failureWithRun);
}

const maxPrintedLines = 20;

function truncateOutput(printed: readonly string[]): readonly string[] {
  return printed.length <= maxPrintedLines ? printed : [...printed.slice(0, maxPrintedLines), "… and more"];
}

/** Formats one check's result. */
export function explainCheck(check: CheckResult, options: ExplainOptions = {}): string {
  const settings = withDefaults(options, "");
  if (!check.passed) return failureLines(check, settings).join("\n");
  const { run } = check;
  const seedRunLines =
    run === undefined || check.seed === undefined
      ? []
      : ["", ...runLines(run, `The run of seed ${check.seed}:`, settings)];
  const noteLines = check.note === undefined ? [] : [`    ${check.note}`];
  return [checkLine(check, settings.emphasis), ...noteLines, ...seedRunLines].join("\n");
}

function withDefaults(options: ExplainOptions, seeAll: string): Settings {
  return { emphasis: noEmphasis, full: false, diagram: true, seeAll, ...options };
}

function checkLine(
  { passed, name, points, maxPoints, coverage, message, unjudged }: CheckResult,
  emphasis: Emphasis,
  hasPoints = true,
): string {
  if (unjudged) return emphasis.quiet(`  – ${name}  not judged`);
  const mark = passed ? emphasis.good("✓") : emphasis.bad("✗");
  const detail = coverage ?? (passed && message !== "as expected" ? message : undefined);
  const facts = [...(hasPoints ? [`${points}/${maxPoints}`] : []), ...(detail === undefined ? [] : [detail])];
  return `  ${mark} ${name}  ${emphasis.quiet(facts.join(" · "))}`.trimEnd();
}

function failureLines(check: CheckResult, settings: Settings): readonly string[] {
  // Only a lab's failure has `evidence`.
  if (check.evidence) return labFailureLines(check, settings);
  const { name, message, run, replay, hint } = check;
  const { emphasis } = settings;
  const lines = [`${emphasis.bad("✗")} ${emphasis.strong(name)}`, `  ${message}`];
  lines.push(...expectation(check).map((line) => `  ${line}`));
  lines.push(...caseLines(check).map((line) => (line === "" ? line : `  ${line}`)));
  if (run !== undefined) {
    lines.push("", ...runLines(run, runTitle(run, check.kind), settings));
    if (replay !== undefined) {
      lines.push("", "  To replay it in a notebook cell:", ...replay.split("\n").map((line) => `    ${line}`));
    }
  }
  if (hint !== undefined) lines.push("", `  ${emphasis.quiet("Hint:")} ${plainHint(hint)}`);
  return lines;
}

/** Formats a lab's failure: its key steps, and with `full` also the whole run. */
function labFailureLines(check: CheckResult, settings: Settings): readonly string[] {
  const { name, stage, message, evidence, seed, run, hint, replay } = check;
  const { emphasis, full, seeAll } = settings;
  const lines = [
    `${emphasis.bad("✗")} ${emphasis.strong(`Stage ${stage}: ${name}`)}`,
    ...(check.note === undefined ? [] : [`  ${check.note}`]),
    ...evidenceLines(evidence!, message, seed),
  ];
  if (hint !== undefined) lines.push(`  ${emphasis.quiet("Hint:")} ${plainHint(hint)}`);
  if (run === undefined) return lines;
  if (full) return [...lines, "", ...runLines(run, "The whole run:", { ...settings, diagram: false })];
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
    .map((segment, index) => (index % 2 === 1 ? segment : segment.replaceAll(/\*(\S[^*]*?)\*(?!\w)/g, "$1")))
    .join("`");

/** The "expected:" and "happened:" lines of a failure; none if its message already has both values. */
export function expectation({ message, expected, happened }: CheckResult): readonly string[] {
  if (message.includes(`expected ${expected}, got ${happened}`)) return [];
  return [
    ...(expected === undefined ? [] : [`expected: ${expected}`]),
    ...(happened === undefined ? [] : [`happened: ${happened}`]),
  ];
}

function runLines(run: ShownRun, title: string, { full, diagram, seeAll }: Settings): readonly string[] {
  const lines = [
    `  ${title}`,
    // With `isLaidOut`, the lines are already numbered and formatted.
    ...(run.isLaidOut === true ? run.lines : full ? numberLines(run.lines) : condenseRunLines(run.lines, seeAll)),
  ];
  const printed = printedLines(run).map((line) => `  ${line}`);
  if (printed.length > 0) lines.push("", ...(full ? printed : cutInTheMiddle(printed, seeAll)));
  if (!diagram || run.diagram === "") return lines;
  const rows = run.diagram.split("\n").map((line) => `  ${line}`);
  return [...lines, "", ...(full ? rows : cutInTheMiddle(rows, seeAll))];
}

/** Formats the nodes' console output in a run, grouped by step. */
export function printedLines({ printed = [] }: Pick<ShownRun, "printed">): readonly string[] {
  const steps = printed.flatMap(({ step, lines }) => [`  ${step}`, ...lines.map((line) => `    > ${line}`)]);
  return steps.length === 0 ? [] : ["Your code printed in this run:", ...steps];
}

/** The heading of a failing run. A learner's own schedule is never shrunk, so it is not called the smallest run. */
export function runTitle({ size }: Pick<ShownRun, "size">, kind: CheckResult["kind"]): string {
  const events = counted(size, "event");
  if (kind === "schedule") return `Your schedule, ${events}:`;
  if (size === 0) return "It fails at start-up, before any message arrives or timer fires.";
  return `The ${kind === "example" ? "" : "smallest "}run that shows the problem, ${events}:`;
}

const numberLines = (lines: readonly string[]): readonly string[] =>
  lines.map((line, index) => `  ${String(index + 1).padStart(3)}. ${line}`);

const maxLineLength = 320;
/** The longest cycle of lines that is collapsed, such as a request, its reply and a timer. */
const maxCycleLength = 8;

/** The numbered lines of a run. Cycles that differ only in their times are collapsed into a count. */
export function condenseRunLines(lines: readonly string[], seeAll = ""): readonly string[] {
  const linesWithoutTimes = lines.map((line) => line.replaceAll(/^\s*\d+\.\d+|[\d.,]+ ms\b/g, "").trim());
  const numberedLines = numberLines(lines).map((line) =>
    line.length > maxLineLength ? `${line.slice(0, maxLineLength - 1)}…` : line,
  );
  const output: string[] = [];
  for (let index = 0; index < numberedLines.length; index++) {
    let [cycleLength, repeatedLines] = [0, 0];
    for (let length = 1; length <= Math.min(maxCycleLength, index); length++) {
      let end = index;
      while (end < numberedLines.length && linesWithoutTimes[end] === linesWithoutTimes[end - length]) end += 1;
      const span = end - index - ((end - index) % length);
      if (span >= Math.max(4, 2 * length) && span > repeatedLines) [cycleLength, repeatedLines] = [length, span];
    }
    const subject =
      cycleLength === 1 ? `event ${index} happens` : `events ${index - cycleLength + 1} to ${index} happen`;
    output.push(
      repeatedLines === 0
        ? numberedLines[index]!
        : `       … ${subject} ${repeatedLines / cycleLength} more times …${seeAllSuffix(seeAll)}`,
    );
    index += Math.max(0, repeatedLines - 1);
  }
  return cutInTheMiddle(output, seeAll);
}

const seeAllSuffix = (seeAll: string): string => (seeAll === "" ? "" : ` (${seeAll} shows all)`);

const headLineCount = 25;
const tailLineCount = 15;

/** Keeps the first and the last lines of a long list: the start of a run, and its failure. */
export function cutInTheMiddle(lines: readonly string[], seeAll = ""): readonly string[] {
  const omittedCount = lines.length - headLineCount - tailLineCount;
  // Omitting only a few lines saves nothing.
  if (omittedCount < 5) return lines;
  return [
    ...lines.slice(0, headLineCount),
    `       … ${omittedCount} more lines …${seeAllSuffix(seeAll)}`,
    ...lines.slice(-tailLineCount),
  ];
}
