/** Reads the fields that only some forms of a result have (see result.ts). It uses no Node API. */
import type { CheckResult, ExerciseForm, ExerciseResult, Ladder, StagedResult } from "./result";

const hasStagesByForm: Record<ExerciseForm, boolean> = {
  plain: false,
  prediction: false,
  lab: true,
  repair: true,
  design: true,
};

/** Whether an exercise or a result is of a form with stages. */
export const hasStages = ({ form }: { readonly form: ExerciseForm }): boolean => hasStagesByForm[form];

export const isStaged = (result: ExerciseResult): result is StagedResult => hasStages(result);

/** Whether only the first runs were played. */
export const isQuick = (result: ExerciseResult): boolean => isStaged(result) && result.isQuick === true;

/** The verdicts on a lab's steps or a repair's complaints; undefined if the result has none. */
export const ladderOf = (result: ExerciseResult): Ladder | undefined =>
  result.form === "lab" || result.form === "repair" ? result.ladder : undefined;

/** Changes each check of a result, including the one that shows a step's run. */
export function mapChecks(result: ExerciseResult, change: (check: CheckResult) => CheckResult): ExerciseResult {
  const ladder = ladderOf(result);
  return {
    ...result,
    checks: result.checks.map(change),
    ...(ladder?.failure && { ladder: { ...ladder, failure: change(ladder.failure) } }),
  };
}
