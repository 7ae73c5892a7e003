/**
 * Computes an exercise's score outside the answer's process, against the expected checks, whatever that process
 * reported. A check without a result has failed, unless it timed out.
 */
import type { Check, Exercise } from "./exercise";
import type { CheckResult, ExerciseResult } from "./result";

/** An exercise without the code of its checks: plain data, and all that is needed outside the judge. */
export interface Outline extends Omit<Exercise, "checks" | "hints"> {
  readonly checks: readonly Pick<Check, "name" | "kind" | "points" | "stage">[];
}

/** The fields of a result that do not come from its checks. */
export type Circumstances = Partial<
  Pick<ExerciseResult, "typeErrors" | "problems" | "printed" | "milliseconds" | "isQuick" | "startedFrom" | "unjudged">
>;

/** Marks a result as unjudged if a retry could finish it. An answer that needs too much memory does so every time. */
export const unjudgedBy = (unfinished: readonly string[]): Pick<ExerciseResult, "unjudged"> =>
  unfinished.some((what) => !/(?:MB of memory|memory than there is)$/.test(what)) ? { unjudged: true } : {};

/** The result of an exercise, from whatever results there are of its checks. */
export function exerciseResult(
  exercise: Outline,
  reported: readonly CheckResult[],
  circumstances: Circumstances = {},
): ExerciseResult {
  const { typeErrors = [], problems = [], printed = [], milliseconds = 0, startedFrom } = circumstances;
  const byName = new Map(reported.map((result) => [result.name, result]));
  const checks = exercise.checks.map((check): CheckResult => {
    const { name, kind, points: maxPoints } = check;
    const result = byName.get(name);
    const own = { name, kind, ...(check.stage === undefined ? {} : { stage: check.stage }) };
    if (!result) {
      const message = problems[0] ?? notReached(check, reported);
      const isOpen = circumstances.unjudged === true && earlierFailure(check, reported) === undefined;
      return { ...own, points: 0, maxPoints, passed: false, message, ...(isOpen && { unjudged: true }) };
    }
    const passed = result.passed === true;
    // Points are those of the exercise, never more than it gives.
    const points = passed ? maxPoints : clamped(result.points, maxPoints - 1);
    return { ...result, ...own, maxPoints, passed, points };
  });
  const score = checks.reduce((sum, { points }) => sum + points, 0);
  const maxScore = checks.reduce((sum, { maxPoints }) => sum + maxPoints, 0);
  const passed = checks.every((check) => check.passed);
  const stages = exercise.stages?.map(({ title }, at) => ({
    title,
    passed: checks.every((check) => check.passed || check.stage !== at + 1),
  }));
  const isQuick = stages !== undefined && circumstances.isQuick === true;
  const [chosen, right] = [checks[0]?.happened, exercise.right];
  return {
    id: exercise.id,
    title: exercise.title,
    score,
    maxScore,
    passed,
    checks,
    typeErrors,
    problems,
    printed,
    milliseconds,
    ...(stages === undefined ? {} : { stages }),
    ...(checks.some(({ unjudged }) => unjudged) && { unjudged: true }),
    ...(isQuick ? { isQuick } : {}),
    ...(stages === undefined || startedFrom === undefined ? {} : { startedFrom }),
    ...(passed && !isQuick ? { difference: exercise.difference } : {}),
    ...(passed && chosen !== undefined && right !== undefined ? { prediction: { chosen, right } } : {}),
  };
}

const earlierFailure = (
  { stage = 0 }: Pick<Check, "stage">,
  reported: readonly CheckResult[],
): CheckResult | undefined => reported.find((other) => other.passed !== true && (other.stage ?? stage) < stage);

function notReached(check: Pick<Check, "stage">, reported: readonly CheckResult[]): string {
  const failed = earlierFailure(check, reported);
  return failed === undefined ? "was not reached" : `was not checked, because stage ${failed.stage} has not passed`;
}

/** The exercise without the stages after `last`. One that has no stages stays as it is. */
export function upToStage<Whole extends Outline>(exercise: Whole, last: number | undefined): Whole {
  if (last === undefined || exercise.stages === undefined) return exercise;
  const checks = exercise.checks.filter(({ stage = 0 }) => stage <= last);
  return { ...exercise, checks, stages: exercise.stages.slice(0, last) };
}

function clamped(points: unknown, most: number): number {
  return typeof points === "number" && points > 0 ? Math.min(Math.floor(points), most) : 0;
}

/**
 * The message for when a limit on time or memory ended the checks.
 * @param what one or more sentences, such as "the answer took longer than 30 s"
 * @param during the check that ran then, if the sentences do not name it
 */
export function notJudged(what: readonly string[], during?: string): string {
  const told = what.join("; ");
  const when = during === undefined || told.includes(`"${during}"`) ? "" : ` while "${during}" was checked`;
  const advice = told.includes("memory")
    ? "Look for a list, a text or a loop that keeps growing"
    : "Look for work that never ends; if there is none, try again with nothing else running on this machine";
  return `not judged in full: ${told}${when}. This limit of the machine is no verdict on the answer. ${advice}`;
}

/** Begins a graded cell's output if the clock ended a check. The settings in app/grade/nbgrader.ts look for it. */
export const unjudgedNotice = "Grade this cell again:";
