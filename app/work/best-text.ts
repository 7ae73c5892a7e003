/**
 * The text that earned an exercise's best score. The page and `list` show the best score, so `distlab grade` judges
 * this text too if the answer falls short of it now.
 */
import type { Exercise, ExerciseFile } from "../course/api-types";
import type { AttemptRecord } from "./attempt-record";

/** Whether the answer has changed since its best score, and whether the text of that score can be restored. */
export function changeSinceBest(
  { best, bestText, score, maxScore, last }: AttemptRecord,
  { content, version }: Pick<ExerciseFile, "content" | "version">,
): Exercise["changedSinceBest"] {
  if (!(best > 0)) return undefined;
  if (typeof bestText === "string") return bestText === content ? undefined : "kept";
  // Without `bestText`, only the last check can tell that the present text has not earned `best`.
  return last !== null && (last.version !== version || score < Math.min(best, maxScore)) ? "not kept" : undefined;
}
