/**
 * The ways in which a check judges an answer. Each returns what it found instead of throwing, with the smallest run
 * that shows what is wrong.
 */
import { sameData } from "../../model/data";
import type { Data } from "../../model/data";
import type { Millis } from "../../protocol";
import { checkSeedsWithin } from "../../seeds/check-seeds";
import type { CheckSeedsOptions, ScheduledRun, SeedsReport } from "../../seeds";
import { simulate as simulateRun } from "../../sim";
import type { Run, SimulateOptions } from "../../sim";
import type { Traced } from "../../trace/replay";
import { traceText } from "../../trace/text";
import { OutOfMemory, unread } from "../../verify/counted";
import { explore } from "../../verify/explore";
import { counted } from "../../verify/explore/limits";
import type { Counterexample, Exploration, ExploreOptions } from "../../verify/explore";
import type { Answer } from "../realm/answer";
import { callLog } from "../feedback/call-log";
import { dataText, differenceOf } from "../feedback/difference";
import { otherForm, Wrong } from "../exercise";
import type { Check, FailingRun, Outcome, Setting, SmallCase } from "../exercise";
import { endingOf, statesNote } from "../feedback/run-ending";
import { plural } from "../../text/plural";

/** The options that all kinds of checks share. */
export interface CheckOptions {
  /** The check's name, worded as a claim: "a repeated request is answered and not performed again". */
  readonly name: string;
  readonly points: number;
  /** Where to look when it fails. */
  readonly hint?: string;
  /** A small case that is shown instead of a total or a long run, if the answer fails there too. */
  readonly smallCase?: SmallCase;
  /** Tried once the rest of the check has passed: more requests, keys or time than a fixed window would hold. */
  readonly largeCase?: (answer: Answer) => void;
}

/** Options of `example`. */
export interface ExampleOptions extends CheckOptions {
  /**
   * Tests the answer, and throws if it is wrong; `expectEqual` and the like give readable messages. It may return a
   * summary of what was covered, such as "12 requests".
   */
  readonly run: (answer: Answer, setting: Setting) => string | void;
}

/** A check that tests the answer on hand-written cases. */
export function example({ run, ...check }: ExampleOptions): Check {
  return {
    ...check,
    kind: "example",
    run(answer, setting) {
      const coverage = run(answer, setting);
      return { passed: true, message: "as expected", ...(typeof coverage === "string" ? { coverage } : {}) };
    },
  };
}

/** @throws Wrong that says what was expected and what happened, unless the two are equal as plain data */
export function expectEqual(happened: Data, expected: Data, what: string): void {
  const log = callLog();
  if (sameData(happened, expected)) return log?.met();
  if (log !== undefined) log.compared = { expected, happened };
  const { place, ...texts } = differenceOf(expected, happened);
  throw new Wrong({ message: `${what}${place}: expected ${texts.expected}, got ${texts.happened}`, ...texts });
}

/** @throws Wrong unless `happened` is from `least` to `most`, inclusive */
export function expectBetween(happened: Data, least: number, most: number, what: string): void {
  if (typeof happened === "number" && happened >= least && happened <= most) return callLog()?.met();
  const expected = `from ${least} to ${most}`;
  const got = dataText(happened);
  throw new Wrong({ message: `${what}: expected ${expected}, got ${got}`, expected, happened: got });
}

/** @throws Wrong unless `holds` */
export function expectTrue(holds: boolean, message: string, more: Omit<Outcome, "passed" | "message"> = {}): void {
  if (!holds) throw new Wrong({ message, ...more });
  callLog()?.met();
}

/** As `simulate`, for an example: if an expectation fails next, this run is shown with it. */
export function simulation(options: SimulateOptions): Run {
  const run = simulateRun(options);
  const log = callLog();
  if (log !== undefined && options.trace !== false) log.run = run;
  return run;
}

/** Options of `seeds`. */
export interface SeedsOptions extends CheckOptions {
  /** How many seeds. Default 200. */
  readonly seeds?: number;
  /** Builds the options of `checkSeeds` from the answer. */
  readonly simulate: (answer: Answer) => Omit<CheckSeedsOptions, "seeds" | "onProgress">;
  /** The time at which a failing run went wrong; later events are not shown. Default, and if undefined: at its end. */
  readonly wrongAtMs?: (run: Run) => Millis | undefined;
}

/** Every move costs the answer some of its steps: shrinking must not use them up. */
const shrinkMovesMax = 100_000;

/** Simulates the answer under many seeds; a failure shows the smallest run that fails in the same way. */
export function seeds({ seeds: count = 200, simulate, wrongAtMs, ...check }: SeedsOptions): Check {
  return {
    ...check,
    kind: "seeds",
    run(answer, { seedOffset, isBrief = false }) {
      const list = Array.from({ length: count }, (_, index) => seedOffset + index + 1);
      const { check: claim, ...given } = simulate(answer);
      const told = claim && ((run: Run) => verdictOf(() => claim(run)));
      const searched = told && ((run: Run) => unread(() => told(run)));
      // An exercise with a `check` takes points only for the properties that it names.
      const options = {
        ...given,
        ...(searched ? { check: searched, properties: given.properties ?? [] } : {}),
        seeds: list,
        onProgress: () => undefined,
      };
      const brief = isBrief ? { shrink: false, failuresMax: 1 } : {};
      return seedsOutcome(checkSeedsWithin({ ...options, ...brief }, shrinkMovesMax), told, wrongAtMs);
    },
  };
}

/** Turns a `Wrong` from `expectBetween` and the like into the run's verdict, so that the run is shown as failing. */
function verdictOf<Verdict>(judge: () => Verdict): Verdict | string {
  try {
    return judge();
  } catch (error) {
    if (error instanceof Wrong) return error.message;
    throw error;
  }
}

function seedsOutcome(
  report: SeedsReport,
  check: CheckSeedsOptions["check"],
  wrongAtMs: SeedsOptions["wrongAtMs"],
): Outcome {
  const coverage = `${report.passed} of ${report.total} seeds passed`;
  const [first] = report.failing;
  const never = report.neverHeld[0];
  if (!first && never !== undefined) {
    const unseen = `${neverText(never)} any of ${report.total} runs`;
    return { passed: false, coverage: unseen, message: unseen };
  }
  if (!first) return { passed: true, coverage, message: coverage };
  const run = failingSeed(report, first.sentence, check, wrongAtMs);
  const said = bare(run?.sentence ?? first.sentence);
  const { smallest, fewestFaults } = report;
  const isWhole = fewestFaults !== undefined && run?.traced === fewestFaults;
  const ending = smallest ? endingOf(smallest) : isWhole ? statesNote(fewestFaults, fewestFaults.states) : {};
  return { passed: false, coverage, message: said, ...(run ? { run } : {}), ...ending };
}

function failingSeed(
  { smallest, fewestFaults }: SeedsReport,
  firstSentence: string,
  check: CheckSeedsOptions["check"],
  wrongAtMs: SeedsOptions["wrongAtMs"],
): FailingRun | undefined {
  if (smallest) return shown(smallest);
  if (!fewestFaults) return undefined;
  // With fewer faults it may fail with other figures than the first run did; the sentence is about the run that is
  // shown.
  const verdict = check?.(fewestFaults);
  const sentence = typeof verdict === "string" ? verdict : firstSentence;
  const endMs = wrongAtMs?.(fewestFaults);
  return simulated(endMs === undefined ? fewestFaults : upTo(fewestFaults, endMs), sentence);
}

/** Converts a simulation into a `FailingRun` for feedback. */
export function simulated(traced: Traced, sentence: string): FailingRun {
  const lines = traceText(traced.trace, { withoutSaves: true, arrivalsOnly: true }).trimEnd().split("\n");
  return { traced, sentence, lines, size: lines.length };
}

const neverText = (goal: string): string => `the goal "${goal}" is not reached in`;

/** The beginning of a run. */
function upTo({ trace, protocols }: Run, endMs: Millis): Traced {
  return { protocols, trace: { ...trace, events: trace.events.filter(({ at }) => at <= endMs) } };
}

/** Converts a scheduled run or a counterexample into a `FailingRun` for feedback. */
export function shown(run: ScheduledRun | Counterexample): FailingRun {
  // That a run is stuck shows only in what still happens afterwards.
  const after = linesAfter(run);
  const size = ("size" in run ? run.size : run.steps) + after.length;
  return { traced: run, sentence: bare(asMistake(run)), lines: [...run.lines, ...after], size };
}

const linesAfter = (run: ScheduledRun | Counterexample): readonly string[] => ("size" in run ? [] : run.linesAfter);

/** Words the run's sentence as a violation: a property's name alone would read as if it held. */
function asMistake(run: ScheduledRun | Counterexample): string {
  const { property, sentence, lines } = run;
  if (property === undefined) return sentence;
  if (sentence === property) return `the rule "${property}" is broken`;
  if (sentence.startsWith(`${property}: `))
    return `${sentence.slice(property.length + 2)}; this breaks the rule "${property}"`;
  const stuck = /^from here this can (no longer|only) be reached/.exec(sentence)?.[1];
  if (stuck === undefined) return sentence;
  const way = stuck === "only" ? "only another fault could still lead" : "nothing that can still happen leads";
  if (linesAfter(run).length === 0)
    return `the run below is stuck: after its last event, ${way} to the goal "${property}"`;
  const when = lines.length === 0 ? "from the start" : `after event ${lines.length}`;
  return `the run below is stuck: ${when}, ${way} to the goal "${property}"; the remaining events show one way the run could continue`;
}

/** Removes internal details from a message: the name `AnswerError`, and a check's TypeError on a malformed result. */
function bare(sentence: string): string {
  return sentence.replace(/threw (?:AnswerError: |(TypeError: .*))/s, (_all, ofCheck: string | undefined) =>
    ofCheck === undefined ? "failed: " : `failed: the answer returned ${otherForm}`,
  );
}

/** Options of `exhaustive`. */
export interface ExhaustiveOptions extends CheckOptions {
  /** Builds the options of `explore` from the answer. Bounds should keep the right answer under a second. */
  readonly explore: (answer: Answer) => ExploreOptions;
}

/** Goes through every run within bounds; a failure shows a shortest one. */
export function exhaustive({ explore: options, ...check }: ExhaustiveOptions): Check {
  return {
    ...check,
    kind: "exhaustive",
    run: (answer) =>
      explorationOutcome(explore({ ...options(answer), onFailure: "report", onProgress: () => undefined })),
  };
}

/** @throws OutOfMemory if the search ran out of memory */
function explorationOutcome(found: Exploration): Outcome {
  if (found.stoppedBy === "memory") throw new OutOfMemory("took more memory than there is");
  const { counterexample, failure, distinct } = found;
  const held = `holds in all ${distinct} states`;
  if (nothingWentWrong(found)) return { passed: true, coverage: held, message: held };
  const wrong = found.verdicts.find(({ outcome }) => outcome !== "held");
  const run = counterexample ? shown(counterexample) : undefined;
  const unseen =
    wrong?.kind === "sometimes"
      ? `${neverText(wrong.property)} any run (${counted(distinct, "state")} checked)`
      : `${wrong?.property ?? "the exploration"}: ${wrong?.text ?? "unknown"}`;
  const message = bare(failure?.error.message ?? run?.sentence ?? unseen);
  // An unreached goal has no failing step.
  const where = run || failure ? `violated ${whereWrong(found)}, ${counted(distinct, "state")} checked` : unseen;
  const instead = wrong?.instead && { ...shown(wrong.instead), sentence: message };
  const told = run ?? instead;
  return { passed: false, coverage: where, message, ...(told ? { run: told, ...endingOf(told.traced) } : {}) };
}

/** Bounds may leave open whether a run that ends at them could go on to its goal: that is no mistake of the answer. */
function nothingWentWrong({ complete, verdicts }: Exploration): boolean {
  return (
    complete &&
    verdicts.every(({ kind, outcome }) => outcome === "held" || (kind === "canAlwaysReach" && outcome === "unknown"))
  );
}

/** Describes the depth of the violation, in steps of the run that is shown. */
function whereWrong({ counterexample, depth }: Exploration): string {
  const steps = counterexample?.steps ?? depth;
  if (steps === 0) return "at the start";
  return `after ${steps} ${plural(steps, "step")}`;
}
