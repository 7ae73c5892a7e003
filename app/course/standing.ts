// What makes a chapter done: its exercises have passed and its predictions are answered. This is the one place that
// decides; the page and the command line both ask it.

/** A chapter's exercises and predictions, with the learner's results. */
export interface Tasks {
  readonly exercises: readonly { readonly points: number | null; readonly best: number }[];
  readonly predictions: readonly { readonly answered: boolean }[];
}

export interface Standing {
  /** Exercises that have all their points, and how many there are. */
  readonly passed: number;
  readonly exercises: number;
  readonly answered: number;
  readonly predictions: number;
  /** How much is done, from 0 to 1. */
  readonly share: number;
  readonly done: boolean;
}

export function standingOf({ exercises, predictions }: Tasks): Standing {
  // A file that nothing checks is the reader's own and cannot pass.
  const checked = exercises.flatMap(({ points, best }) => (points === null ? [] : [best >= points]));
  const passed = checked.filter(Boolean).length;
  const answered = predictions.filter((one) => one.answered).length;
  const all = checked.length + predictions.length;
  const share = all === 0 ? 0 : (passed + answered) / all;
  return {
    passed,
    exercises: checked.length,
    answered,
    predictions: predictions.length,
    share,
    done: all > 0 && share === 1,
  };
}

/** "40% done". @param begun whether the chapter was opened */
export function standingInWords({ share, done }: Standing, begun: boolean): string {
  if (done) return "done";
  // Partial progress is never rounded to 0% or 100%.
  if (share > 0) return `${Math.min(99, Math.max(1, Math.round(share * 100)))}% done`;
  return begun ? "begun" : "not begun";
}
