/** Tests that an exercise's right answers earn all points as a notebook's tagged cell. */
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { variantsOf } from "../../../../app/tools/mutants/examine";
import { readRequiredExports } from "../../../../app/classroom/submissions/match-by-exports";
import { notebookAnswersOf } from "../../../../app/classroom/submissions/notebooks";
import { parseNotebook } from "../../../../app/notebook/nbformat";
import { bestReading } from "../../../../lib/course/grading/score";
import { fromFile, grading, root } from "../../answers/both-ways";
import { id as taggedId, notebookOf } from "./class";

export const ids = grading.exerciseIds(root);

export async function expectFullPoints(id: string, judgesAll = false): Promise<void> {
  const exercise = grading.loadExercise(root, id);
  const course = { root, ids, requiredExports: readRequiredExports(root, [id]) };
  for (const path of [grading.exerciseFiles(root, id).solution, ...variantsOf(root, id)]) {
    const notebook = parseNotebook(notebookOf(readFileSync(path, "utf8")).replace(`["${taggedId}"]`, `["${id}"]`));
    const found = notebookAnswersOf("a.ipynb", notebook, course, undefined).find((answer) => answer.id === id)!;
    const readings = { source: String(found.source), fallbacks: found.fallbacks! };
    // If the judge gets the very text of the cell, it judges it as it would a file.
    if (!judgesAll && readings.source === notebook.cells.at(-1)!.source) continue;
    const judge = (source: string) => fromFile(exercise, source);
    const { result } = await bestReading(readings, await judge(readings.source), judge);
    expect.soft(result.score, path).toBe(result.maxScore);
  }
}
