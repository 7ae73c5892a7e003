/**
 * The definition of an exercise, for authors and for the grader. A file `test/exercises/NN-slug/<name>.checks.ts`
 * exports one by default: `export default grading.exercise({ … })`.
 */
import type { LabEvidence } from "../labs/evidence";
import type { Data } from "../model/data";
import type { SimulateOptions } from "../sim/options";
import type { Traced } from "../trace/replay";
import type { Answer } from "./realm/answer";
import type { CheckKind, Measure } from "./result";
import type { Stage } from "./stages";

/** The learner's task: to write code, break a protocol, predict an outcome or measure a number. */
export type ExerciseKind = "write" | "break" | "predict" | "measure";

/** An exercise and how it is judged. */
export interface Exercise {
  /** `NN-slug/name`. */
  readonly id: string;
  readonly title: string;
  readonly kind: ExerciseKind;
  /** The names that an answer must export. */
  readonly exports: readonly string[];
  /** The values that an answer may import from `distlab`; types it may always import. Default: none. */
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
  /** What the reference solution does that a right answer need not do, and why. Shown after a pass. */
  readonly difference: string;
  /** For a prediction: the possible answers, and the right one. */
  readonly choices?: readonly string[];
  readonly right?: string;
  readonly checks: readonly Check[];
  /**
   * The stages, if the answer is built step by step. They are checked in order, as far as they pass, either quickly or
   * thoroughly.
   */
  readonly stages?: readonly Stage[];
}

/** The settings that a check receives along with the answer. */
export interface Setting {
  /** Added to every seed, so that no answer can be tuned to known runs. 0 by default. */
  readonly seedOffset: number;
  /** The names that an answer to this exercise must export. */
  readonly exports: readonly string[];
  /** Whether only the verdict is wanted: a check may then stop at its first failure, and not look for a small one. */
  readonly isBrief?: boolean;
  /** Whether a first verdict is wanted, from fewer runs. Only in an exercise with stages. */
  readonly isQuick?: boolean;
  /** The only seed to run, without `seedOffset`. The outcome then has the run, even if it passes. */
  readonly seed?: number;
  /** Reports the check's progress; may be called any number of times. */
  readonly onProgress?: (done: number, total: number) => void;
}

/** One claim about an answer. */
export interface Check {
  readonly name: string;
  readonly kind: CheckKind;
  /** At least 1. */
  readonly points: number;
  /** Shown when the check fails: where to look. */
  readonly hint?: string;
  /** If the answer is a schedule: the system that it must break, so that the reader can play it by hand. */
  readonly schedule?: { readonly wrong: SimulateOptions };
  /** A small case that is shown instead of a total or a long run, if the answer fails there too. */
  readonly smallCase?: SmallCase;
  /** Tried once the rest of the check has passed: more requests, keys or time than a fixed window would hold. */
  readonly largeCase?: (answer: Answer) => void;
  /** Judges the answer. Any exception, including AnswerError and Wrong, fails the check. */
  run(answer: Answer, setting: Setting): Outcome;
  /** Replays the `keep` of an earlier failure. Undefined if it can no longer be replayed. */
  again?(answer: Answer, kept: Data): Outcome | undefined;
  /** The check's stage, from 1. */
  readonly stage?: number;
}

/** Calls that can be followed by hand. They are tried only after their check has failed, and decide no points. */
export interface SmallCase {
  /** Where to look when it fails. Default: the check's own hint. */
  readonly hint?: string;
  /** Tests the answer, and throws if it is wrong. */
  readonly run: (answer: Answer) => void;
}

/** The verdict of one check, with its feedback. */
export interface Outcome {
  readonly passed: boolean;
  /** The verdict in one sentence. */
  readonly message: string;
  readonly expected?: string;
  readonly happened?: string;
  readonly coverage?: string;
  readonly run?: FailingRun;
  readonly evidence?: LabEvidence;
  /** The calls that lead to the failure, as lines. Default: those that the check has made. */
  readonly calls?: readonly string[];
  /** A further explanation of the case. */
  readonly note?: string;
  /** Where to look, if the check's own hint is about something else. */
  readonly hint?: string;
  /** Points earned, where a check gives some without being passed in full. Default: all or none. */
  readonly points?: number;
  /** The seed of the run that fails. */
  readonly seed?: number;
  /** The data that `again` needs to replay the failing run at the next check. */
  readonly keep?: Data;
  readonly measures?: readonly Measure[];
}

/** A run that shows what is wrong. */
export interface FailingRun {
  readonly traced: Traced;
  readonly sentence: string;
  readonly lines: readonly string[];
  readonly size: number;
  /** Whether the lines are a report with its own numbers, as those of `shrinkRun`, and not one line for each step. */
  readonly isLaidOut?: boolean;
  /** The event of the trace at which things first go wrong. Default: the last step of the answer. */
  readonly wrongAt?: number;
}

/** Thrown by a check's code where an answer is wrong. */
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
export function isOtherForm(error: unknown): boolean {
  return (error as Partial<Error> | null)?.name === "TypeError";
}

/** The description of a malformed result in messages. */
export const otherForm = "nothing, or a result that does not have the form that the task asks for";

/** The feedback for an error in the check's own code. */
export function ownFault(check: string, error: unknown): Omit<Outcome, "passed"> {
  return {
    message: `the check itself failed: ${String(error)}`,
    hint: `If your answer has the form that the task describes, the mistake is in the check "${check}".`,
  };
}

/** Options of `exercise`. */
export interface ExerciseOptions extends Omit<Exercise, "id" | "title"> {
  /** Default: derived from the file's path, `NN-slug/name`. */
  readonly id?: string;
  /** Default: the first line of the stub. */
  readonly title?: string;
}

/**
 * Validates and returns an exercise. The default id and title are added when it is loaded.
 * @throws RangeError that names what is not allowed
 */
export function exercise(options: ExerciseOptions): Exercise {
  const given = { id: "", title: "", ...options };
  if (given.id !== "" && !/^\d\d-[a-z0-9-]+\/[a-z0-9-]+$/.test(given.id)) refuse("id", given.id, "NN-slug/name");
  if (given.checks.length === 0) refuse("checks", "empty", "one or more");
  if (given.exports.length === 0) refuse("exports", "empty", "one name or more");
  const stranger = given.pure?.find((name) => !given.exports.includes(name));
  if (stranger !== undefined) refuse("pure", stranger, "names that are exported");
  if (given.hints.length < 2)
    refuse("hints", `${given.hints.length} long`, "two or more, each with a little more help");
  const names = new Set<string>();
  for (const { name, points } of given.checks) {
    if (names.has(name)) refuse("checks", `two of the name "${name}"`, "a name of its own for each");
    if (!(Number.isInteger(points) && points >= 1)) refuse(`points of "${name}"`, points, "a whole number, 1 or more");
    names.add(name);
  }
  return given;
}

/** Options of `staged`. */
export interface StagedOptions extends Omit<ExerciseOptions, "kind" | "hints" | "checks" | "stages"> {
  readonly stages: readonly (Stage & Pick<Exercise, "checks">)[];
}

/**
 * An exercise whose one answer grows in stages.
 * @throws RangeError that names what is not allowed
 */
export function staged({ stages, ...options }: StagedOptions): Exercise {
  for (const { title, checks } of stages)
    if (checks.length === 0) refuse(`checks of "${title}"`, "empty", "one or more");
  return exercise({
    ...options,
    kind: "write",
    hints: stages.flatMap(({ hints }) => hints),
    checks: stages.flatMap(({ checks }, at) => checks.map((check) => ({ ...check, stage: at + 1 }))),
    stages: stages.map(({ title, hints }) => ({ title, hints })),
  });
}

function refuse(option: string, value: unknown, allowed: string): never {
  throw new RangeError(`${option} is ${String(value)}; it must be ${allowed}`);
}

/** All the points that an exercise gives. */
export function pointsOf({ checks }: Pick<Exercise, "checks">): number {
  return checks.reduce((sum, { points }) => sum + points, 0);
}
