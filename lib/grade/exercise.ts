/**
 * What an exercise is, for those who write and those who judge one. A file `test/exercises/NN-slug/<name>.checks.ts`
 * exports one by default: `export default grading.exercise({ … })`.
 */
import type { LabEvidence } from "../labs/evidence";
import type { Data } from "../model/data";
import type { SimulateOptions } from "../sim/options";
import type { Traced } from "../trace/replay";
import type { Answer } from "./realm/answer";
import type { CheckKind, Measure } from "./result";
import type { Stage } from "./stages";

/** `write` it, `break` it, `predict` it, `measure` it. */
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
  /** Those of the exported functions that must leave what is passed in as it is, as the stub says. Default: none. */
  readonly pure?: readonly string[];
  /**
   * Whether the same calls must always give the same results, so that an answer may keep nothing in variables outside
   * its functions. Default: false.
   */
  readonly stateless?: boolean;
  /** One after the other, each says a little more; the last all but gives it away. */
  readonly hints: readonly string[];
  /** What the reference solution does that a right answer need not do, and why. Told after a pass. */
  readonly difference: string;
  /** Of a prediction: the answers that there are, and the right one. */
  readonly choices?: readonly string[];
  readonly right?: string;
  readonly checks: readonly Check[];
  /** Of an answer that grows. Stages are checked in order, as far as they pass, either quickly or thoroughly. */
  readonly stages?: readonly Stage[];
}

/** What a check may know besides the answer. */
export interface Setting {
  /** Added to every seed, so that no answer can be tuned to known runs. 0 by default. */
  readonly seedOffset: number;
  /** The names that an answer to this exercise must export. */
  readonly exports: readonly string[];
  /** Whether only the verdict is wanted: a check may then stop at its first failure, and not look for a small one. */
  readonly isBrief?: boolean;
  /** Whether a first verdict is wanted, from fewer runs. Only in an exercise with stages. */
  readonly isQuick?: boolean;
  /** The one seed that is to be run, as it is. The outcome then has the run, even if it passes. */
  readonly seed?: number;
  /** Takes how far the check is, as often as it likes to tell. */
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
  /** What the answer's moves are to break, where it is a schedule: the reader can play it by hand. */
  readonly schedule?: { readonly wrong: SimulateOptions };
  /** What is shown instead of a total or a long run, if the answer fails there too. */
  readonly smallCase?: SmallCase;
  /** Tried once the rest of the check has passed: more requests, keys or time than a fixed window would hold. */
  readonly largeCase?: (answer: Answer) => void;
  /** Judges. What it throws, an AnswerError or a Wrong among them, has failed the check. */
  run(answer: Answer, setting: Setting): Outcome;
  /** Plays what an earlier failure has left to `keep`. Undefined where it cannot be played any more. */
  again?(answer: Answer, kept: Data): Outcome | undefined;
  /** Counted from 1. */
  readonly stage?: number;
}

/** Calls that can be followed by hand. They are tried only after their check has failed, and decide no points. */
export interface SmallCase {
  /** Where to look when it fails. Default: the check's own hint. */
  readonly hint?: string;
  /** As `run` of an example. */
  readonly run: (answer: Answer) => void;
}

/** What a check found. */
export interface Outcome {
  readonly passed: boolean;
  /** In one sentence. */
  readonly message: string;
  readonly expected?: string;
  readonly happened?: string;
  readonly coverage?: string;
  readonly run?: FailingRun;
  readonly evidence?: LabEvidence;
  /** The calls that lead to the failure, as lines. Default: those that the check has made. */
  readonly calls?: readonly string[];
  /** What else is needed to understand the case. */
  readonly note?: string;
  /** Where to look, if the check's own hint is about something else. */
  readonly hint?: string;
  /** Points earned, where a check gives some without being passed in full. Default: all or none. */
  readonly points?: number;
  /** The seed of the run that fails. */
  readonly seed?: number;
  /** What `again` needs to play the failing run at the next check. */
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
 * Whether a check's own code failed on what an answer returned: it looks for a field where there is nothing. By name,
 * since the checks may run in a realm of their own.
 */
export function isOtherForm(error: unknown): boolean {
  return (error as Partial<Error> | null)?.name === "TypeError";
}

/** What is said of it. */
export const otherForm = "nothing, or a result that does not have the form that the task asks for";

/** What is said of a check that fails by itself, whatever the answer's functions return. */
export function ownFault(check: string, error: unknown): Omit<Outcome, "passed"> {
  return {
    message: `the check itself failed: ${String(error)}`,
    hint: `If your answer has the form that the task describes, the mistake is in the check "${check}".`,
  };
}

/** An exercise as it is written down. */
export interface ExerciseOptions extends Omit<Exercise, "id" | "title"> {
  /** Default: where the file is, `NN-slug/name`. */
  readonly id?: string;
  /** Default: the first line of the stub. */
  readonly title?: string;
}

/**
 * Checks the exercise itself and returns it. What its file and its stub say is added when it is loaded.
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

/** An exercise with stages, as it is written down. */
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
