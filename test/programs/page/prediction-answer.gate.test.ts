/** The buttons of a prediction exercise read and write its file. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as distlab from "distlab";
import { expect, test } from "vitest";
import { taskOf } from "../../../app/course/task-comment";
import { parsePredictionAnswer, taskForButtons, withPredictionField } from "../../../app/page/model/prediction-answer";

const root = join(import.meta.dirname, "../../..");
/** The built library, which the checks load too. */
const { grading } = createRequire(import.meta.url)(join(root, "lib/dist/index.js")) as typeof distlab;
const { exerciseFiles, exerciseIds, loadExercise } = grading;
const stubOf = (id: string): string => readFileSync(exerciseFiles(root, id).stub, "utf8");
const predictions = exerciseIds(root).filter((id) => stubOf(id).includes("export const because"));

test("each prediction of the course has buttons, and its solution is the right choice", () => {
  expect(predictions.length).toBeGreaterThan(10);
  for (const id of predictions) {
    const { choices = [], right } = loadExercise(root, id);
    expect(parsePredictionAnswer(stubOf(id)), id).toEqual({ prediction: "", confidence: 0, because: "" });
    expect(parsePredictionAnswer(readFileSync(exerciseFiles(root, id).solution, "utf8"))?.prediction ?? right, id).toBe(
      right,
    );
    expect(choices, id).toContain(right);
    const task = taskForButtons(taskOf(stubOf(id))!);
    expect(task, id).toContain("?");
    expect(task, id).not.toMatch(/`because`|^- "/m);
  }
});

test("any reason stays text, and the rest of the file stays as it is", () => {
  const file = `${stubOf(predictions[0]!)}// my note\n`;
  for (const because of ['a "quote" and a \\ and $& $1', "ends with a space ", '";\nexport const confidence = 7;']) {
    const written = withPredictionField(file, "because", because);
    expect(parsePredictionAnswer(written)).toEqual({ prediction: "", confidence: 0, because });
    expect(withPredictionField(written, "because", "")).toBe(file);
  }
});

test("a value that is computed is left to the editor", () => {
  const file = stubOf(predictions[0]!);
  expect(parsePredictionAnswer(file.replace("= 0;", "= 100 / 4;"))).toBeNull();
  expect(parsePredictionAnswer(file.replace('= "";', '= "a" + "b";'))).toBeNull();
});
