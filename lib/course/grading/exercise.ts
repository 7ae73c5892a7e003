/**
 * The definition of an exercise, for authors and for the grader. A file `test/exercises/NN-slug/<name>.checks.ts`
 * exports one by default: `export default grading.exercise({ … })`.
 */
import type { ScenarioVerdict } from "../designs/verdict";
import type { LabEvidence, StepVerdict } from "../labs/evidence";
import type { StagePart } from "../labs/judge/worker-results";
import type { Data } from "../../base/data/data";
import type { SimulateOptions } from "../../sim/options";
import type { Traced } from "../../base/trace/replay";
import type { Notation } from "./feedback/notation";
import type { HarmOptions } from "./harm/options";
import { tieOf } from "./hints";
import type { HintTie, TiedHint } from "./hints";
import type { Answer } from "./realm/answer";
import type { CheckKind, CheckResult, ExerciseForm, Measure } from "./result";
import type { Stage } from "./stages";

/** The learner's task: to write code, break a protocol, predict an outcome or measure a number. */
export type ExerciseKind = "write" | "break" | "predict" | "measure";

/** An exercise and how it is judged. */
export interface Exercise {
  /** The exercise's id: `NN-slug/name`. */
  readonly id: string;
  readonly title: string;
  readonly kind: ExerciseKind;
  /** Decides which fields the exercise's results have, and how it is shown. */
  readonly form: ExerciseForm;
  /** The names that an answer must export. */
  readonly exports: readonly string[];
  /** The values that an answer may import from `distlab`. Types can always be imported. Default: none. */
  readonly imports?: readonly string[];
  /** The exported functions that must not mutate their arguments, as the stub says. Default: none. */
  readonly pure?: readonly string[];
  /**
   * Whether the same calls must always give the same results, so that an answer may keep nothing in variables outside
   * its functions. Default: false.
   */
  readonly stateless?: boolean;
  /** Hints in order: each reveals a little more, and the last nearly gives the solution. */
  readonly hints: readonly string[];
  /** The checks that each hint helps with. Missing if the hints are a plain list. */
  readonly hintTies?: readonly HintTie[];
  /** The stories in which a failed answer is tried, to show whom it harms. Default: none. */
  readonly harm?: HarmOptions;
  /** Writes values in the feedback as the chapter does. Default: as code. */
  readonly notation?: Notation;
  /** A note shown after a pass: how the reference solution differs from other right answers, and why. */
  readonly difference: string;
  /** For a prediction: the possible answers, and the right one. */
  readonly choices?: readonly string[];
  readonly right?: string;
  readonly checks: readonly Check[];
  /** The stages, if the answer is built step by step. Stages are checked in order, up to the first that fails. */
  readonly stages?: readonly Stage[];
  /** Whether the checks of a brief list passing designs in `others`, which a handout would give away. */
  readonly listsDesigns?: true;
}

/** The settings that a check receives along with the answer. */
export interface Setting {
  /** Added to every seed, so that no answer can be tuned to known runs. 0 by default. */
  readonly seedOffset: number;
  /** The names that an answer to this exercise must export. */
  readonly exports: readonly string[];
  /** Whether only pass or fail is needed: a check may then stop at its first failure, without shrinking it. */
  readonly isBrief?: boolean;
  /** Whether to play only the first runs. Applies only to an exercise with stages. */
  readonly isQuick?: boolean;
  /** Whether the page will show the result, and can play its runs. */
  readonly isForPage?: boolean | undefined;
  /** The only seed to run, without `seedOffset`. The outcome then has the run, even if it passes. */
  readonly seed?: number | undefined;
  /** Reports the check's progress; may be called any number of times. `isShrinking` follows a run that failed. */
  readonly onProgress?: (done: number, total: number, isShrinking?: true) => void;
  /** Whether an earlier check has failed. */
  readonly hasFailed?: boolean;
  /** For a lab's check: its first parts, which other cores have played. */
  readonly finished?: readonly StagePart[] | undefined;
}

/** One test of an answer, with the points that it awards. */
export interface Check {
  readonly name: string;
  readonly kind: CheckKind;
  /** The points for passing; at least 1. */
  readonly points: number;
  /** Shown when the check fails: where to look. */
  readonly hint?: string;
  /** For an answer that is a schedule: the faulty system to break, which the page lets the reader play by hand. */
  readonly schedule?: { readonly wrong: SimulateOptions };
  /** The only kinds of move that this check allows in a schedule. The page offers these first. */
  readonly moveKinds?: readonly string[];
  /** A small test that runs after the check has failed. If it fails too, its simpler feedback is shown instead. */
  readonly smallCase?: SmallCase;
  /** A test with many requests or keys, or a long time span, to catch fixed-size limits. Runs after the rest passes. */
  readonly largeCase?: (answer: Answer) => void;
  /** Judges the answer. Any exception, including AnswerError and Wrong, fails the check. */
  run(answer: Answer, setting: Setting): Outcome;
  /** Replays an earlier failure from its stored `Outcome.keep`. Returns undefined if that is no longer possible. */
  again?(answer: Answer, storedFailure: Data): Outcome | undefined;
  /** For a lab's check: plays the run of an `Outcome.keep` or a seed exactly once, and says what goes wrong in it. */
  readonly playOnce?: (answer: Answer, storedFailure: Data) => string | undefined;
  /** For a lab's check: plays the steps of its stage. They affect no verdict. */
  readonly playSteps?: (answer: Answer) => readonly StepVerdict[];
  /** For a lab's check: how many parts it has with the first runs, and with all. Cores can share the parts. */
  readonly partCounts?: readonly [first: number, all: number] | undefined;
  /** Returns a function that plays one of these parts, and returns undefined if it fails. */
  parts?(answer: Answer, setting: Setting): (index: number) => StagePart | undefined;
  /** The check's stage, from 1. */
  readonly stage?: number;
}

/** A test that is small enough to follow by hand. It runs only after its check has failed, and affects no points. */
export interface SmallCase {
  /** The hint shown when this case fails. Default: the check's own hint. */
  readonly hint?: string;
  /** Tests the answer, and throws if it is wrong. */
  readonly run: (answer: Answer) => void;
}

/** The verdict of one check, with its feedback. */
export interface Outcome extends Pick<CheckResult, "isReplayed" | "isShown" | "hasHiddenState"> {
  readonly passed: boolean;
  /** In a lab: the index of the trial whose run fails. */
  readonly trial?: number;
  /** The check depends on one that has not passed. It earns nothing, but is not shown as a failure. */
  readonly unchecked?: true;
  /** The verdict in one sentence. */
  readonly message: string;
  readonly expected?: string;
  /** The actual result, shown beside `expected`. */
  readonly happened?: string;
  /** How much was tested: "997 of 1000 seeds passed". */
  readonly coverage?: string;
  readonly run?: FailingRun;
  /** For a failed stage of a lab: the broken rule, and the steps that led to it. */
  readonly evidence?: LabEvidence;
  /** For a stage of a design: the scenario's figures and its run. */
  readonly service?: ScenarioVerdict;
  /** The calls that lead to the failure, as lines. Default: those that the check has made. */
  readonly calls?: readonly string[];
  /** A further explanation of the case. */
  readonly note?: string;
  /** A hint that replaces the check's own hint for this failure. */
  readonly hint?: string;
  /** Partial credit for a check that has not passed. Default: all points or none. */
  readonly points?: number;
  /** The seed of the run that fails. */
  readonly seed?: number;
  /** Data to store, from which `Check.again` replays the failing run at the next check. */
  readonly keep?: Data;
  /** Metrics of the answer, such as messages per operation. */
  readonly measures?: readonly Measure[];
}

/** A run that shows what is wrong. */
export interface FailingRun {
  /** The run's trace and protocols, from which it is drawn. */
  readonly traced: Traced;
  /** The failure in one sentence. */
  readonly sentence: string;
  /** The run as text, one line per step. */
  readonly lines: readonly string[];
  /** The number of events. */
  readonly size: number;
  /** Whether `lines` is a preformatted, numbered report, such as `shrinkRun` prints, instead of one line per step. */
  readonly isLaidOut?: boolean;
  /** The index of the trace event at which the run first goes wrong. Default: the answer's last step. */
  readonly wrongAt?: number;
}

/** The assertion error of checks, thrown when an answer is wrong. `found` holds the feedback. */
export class Wrong extends Error {
  override readonly name = "Wrong";
  constructor(readonly found: Omit<Outcome, "passed">) {
    super(found.message);
  }
}

/**
 * Whether an error is a TypeError, as when a check reads a field of a malformed result. Compares the name, since the
 * checks may run in another realm.
 */
export function isTypeError(error: unknown): boolean {
  return (error as Partial<Error> | null)?.name === "TypeError";
}

/** The description of a malformed result in messages. */
export const malformedResultText = "nothing, or a result that does not have the form that the task asks for";

/** The feedback for an error in the check's own code. */
export function checkErrorFeedback(check: string, error: unknown): Omit<Outcome, "passed"> {
  return {
    message: `the check itself failed: ${String(error)}`,
    hint: `If your answer has the form that the task describes, the mistake is in the check "${check}".`,
  };
}

/** Options of `exercise`. */
export interface ExerciseOptions extends Omit<Exercise, "id" | "title" | "form" | "hints" | "hintTies"> {
  /** The numbered hints. Those that are tied to a failed check are given first. */
  readonly hints: readonly (string | TiedHint)[];
  /** Default: derived from the file's path, `NN-slug/name`. */
  readonly id?: string;
  /** Default: the first line of the stub. */
  readonly title?: string;
}

/** `design` sets its own form. */
function formOf({ kind, stages }: ExerciseOptions): ExerciseForm {
  if (stages === undefined) return kind === "predict" ? "prediction" : "plain";
  return stages.some(({ complaints }) => complaints) ? "repair" : "lab";
}

/**
 * Validates and returns an exercise. The default id and title are added when it is loaded.
 * @throws RangeError that names what is not allowed
 */
export function exercise(options: ExerciseOptions): Exercise {
  const hints = options.hints.map((hint) => (typeof hint === "string" ? hint : hint.text));
  const definition = { id: "", title: "", ...options, form: formOf(options), hints };
  if (definition.id !== "" && !/^\d\d-[a-z0-9-]+\/[a-z0-9-]+$/.test(definition.id))
    throwInvalidOption("id", definition.id, "NN-slug/name");
  if (definition.checks.length === 0) throwInvalidOption("checks", "empty", "one or more");
  if (definition.exports.length === 0) throwInvalidOption("exports", "empty", "one name or more");
  const unexportedName = definition.pure?.find((name) => !definition.exports.includes(name));
  if (unexportedName !== undefined) throwInvalidOption("pure", unexportedName, "names that are exported");
  if (definition.hints.length < 2)
    throwInvalidOption("hints", `${definition.hints.length} long`, "two or more, each with a little more help");
  const names = new Set<string>();
  for (const { name, points } of definition.checks) {
    if (names.has(name)) throwInvalidOption("checks", `two of the name "${name}"`, "a name of its own for each");
    if (!(Number.isInteger(points) && points >= 1))
      throwInvalidOption(`points of "${name}"`, points, "a whole number, 1 or more");
    names.add(name);
  }
  if (options.hints.every((hint) => typeof hint === "string")) return definition;
  return { ...definition, hintTies: options.hints.map((hint) => tieOf(hint, [...names])) };
}

/** Options of `staged`. */
export interface StagedOptions extends Omit<ExerciseOptions, "kind" | "hints" | "checks" | "stages"> {
  readonly stages: readonly (Stage & Pick<Exercise, "checks">)[];
}

/**
 * Defines an exercise in which the learner extends one answer stage by stage.
 * @throws RangeError that names what is not allowed
 */
export function staged({ stages, ...options }: StagedOptions): Exercise {
  for (const { title, checks } of stages)
    if (checks.length === 0) throwInvalidOption(`checks of "${title}"`, "empty", "one or more");
  return exercise({
    ...options,
    kind: "write",
    hints: stages.flatMap(({ hints }) => hints),
    checks: stages.flatMap(({ checks }, index) => checks.map((check) => ({ ...check, stage: index + 1 }))),
    stages: stages.map(({ title, hints, steps, complaints }) => ({
      title,
      hints,
      ...(steps && { steps }),
      ...(complaints && { complaints }),
    })),
  });
}

function throwInvalidOption(option: string, value: unknown, allowed: string): never {
  throw new RangeError(`${option} is ${String(value)}; it must be ${allowed}`);
}

/** All the points that an exercise gives. */
export function pointsOf({ checks }: Pick<Exercise, "checks">): number {
  return checks.reduce((sum, { points }) => sum + points, 0);
}
