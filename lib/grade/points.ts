/** Functions for the cells that nbgrader (Jupyter's autograder) grades: they print feedback and return the points. */
import type { AnswerTo, ExerciseId } from "../exercise-types";
import { checkFile } from "./check-file";
import { explainResult } from "./feedback/explain";
import { judgeImplementation } from "./implementation";
import { courseRoot, loadExercise } from "./loader";
import type { ExerciseResult } from "./result";
import { unjudgedNotice } from "./score";

/** Returns an answer's source from the notebook's cells. Provided by the kernel (app/kernel/runtime/answer-source.ts). */
type AnswerSource = (id: string, exports: readonly string[]) => Promise<string>;

/**
 * The points for the answer in this notebook's cells. Its source is checked like a file, as by `distlab grade`.
 * @param id `NN-slug/name`
 * @param options `timeMsMax`: milliseconds after which the answer counts as not judged. Default: as for a file
 * @throws Error if there is no such exercise, or the kernel is not the course's
 */
export async function notebookPoints(id: ExerciseId, options: { readonly timeMsMax?: number } = {}): Promise<number> {
  const answerSource = Reflect.get(globalThis, Symbol.for("distlab.answerSource")) as AnswerSource | undefined;
  if (answerSource === undefined)
    throw new Error("notebookPoints needs the course's Jupyter kernel; install it with: npx distlab jupyter install");
  const root = courseRoot();
  const source = await answerSource(id, loadExercise(root, id).exports);
  // The answer's own cell shows its type errors.
  return reportScore(await checkFile({ root, id, source, types: false, timeMsMax: options.timeMsMax }));
}

/**
 * The points that an implementation earns, from 0 to the exercise's maximum. The implementation's errors are never
 * thrown. Unlike `notebookPoints`, this function cannot check imports or count steps.
 * @param id `NN-slug/name`
 * @param implementation what the answer's file would export
 * @throws Error where there is no such exercise
 */
export function points<Id extends ExerciseId>(id: Id, implementation: AnswerTo<Id>): number {
  // The feedback is only printed, so failing runs need no diagrams (`drawings`).
  return reportScore(judgeImplementation(loadExercise(courseRoot(), id), implementation, { drawings: "none" }));
}

/** Prints to stdout, because nbgrader gives no points to a cell that writes to stderr. */
function reportScore(result: ExerciseResult): number {
  if (result.unjudged) console.log(`${unjudgedNotice} some checks did not finish, so these points are not final.`);
  console.log(explainResult(result));
  return result.score;
}
