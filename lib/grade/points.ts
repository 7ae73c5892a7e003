/** `points`: the last call of a cell that another program, such as nbgrader, grades. */
import type { AnswerTo, ExerciseId } from "../exercise-types";
import { judgeImplementation } from "./implementation";
import { courseRoot, loadExercise } from "./loader";

/**
 * The points that an implementation earns, from 0 to all that the exercise gives. The implementation's errors are never
 * thrown.
 * @param id `NN-slug/name`
 * @param implementation what the answer's file would export
 * @throws Error where there is no such exercise
 */
export function points<Id extends ExerciseId>(id: Id, implementation: AnswerTo<Id>): number {
  const { score, unjudged, problems } = judgeImplementation(loadExercise(courseRoot(), id), implementation, {
    drawings: "none",
  });
  // nbgrader can only take a number, and would give no points at all for an error.
  if (unjudged) console.log(`Grade this cell again: ${problems.join(". ")}.`);
  return score;
}
