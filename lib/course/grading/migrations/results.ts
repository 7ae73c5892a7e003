/** Brings a check's result that was read from a learner's record or a grading report to the present form. */
import type { ExerciseForm, ExerciseResult, Ladder, SubmissionResult } from "../result";

/** Gives its form to a result that was read from a file. Results up to release 0.13.0 have none, but their fields tell. */
export function withForm(stored: Omit<ExerciseResult, "form">): ExerciseResult {
  const { isRepair, ...result } = stored as typeof stored & {
    readonly form?: ExerciseForm;
    readonly isRepair?: true;
    readonly stages?: unknown;
    readonly ladder?: Ladder;
  };
  const inferredForm = (): ExerciseForm => {
    if (result.stages === undefined) return result.checks[0]?.kind === "prediction" ? "prediction" : "plain";
    if (isRepair ?? result.ladder?.steps[0]?.group) return "repair";
    return result.checks.some(({ service }) => service) ? "design" : "lab";
  };
  return { ...result, form: result.form ?? inferredForm() } as ExerciseResult;
}

/** `withForm` for each exercise of a learner's stored report. */
export const withForms = (stored: SubmissionResult): SubmissionResult => ({
  ...stored,
  exercises: stored.exercises.map(withForm),
});
