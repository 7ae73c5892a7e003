/** Finds the exercises with stories, and plays their stories with a given answer. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { grading } from "distlab";
import { expect, test } from "vitest";
import { variantsOf } from "../../../app/tools/mutants/examine";
import { keptPrograms } from "../../formats/programs/read";
import { codeOf, exportsOf } from "./exports-of";

export const root = join(import.meta.dirname, "../../..");
// Loading every exercise would take seconds, so the text is searched first.
export const ids = grading
  .exerciseIds(root)
  .filter((id) => /\bharm[:,]/.test(readFileSync(grading.exerciseFiles(root, id).checks, "utf8")))
  .filter((id) => grading.loadExercise(root, id).harm !== undefined);

export function harmTo(exercise: grading.Exercise, implementation: object): object {
  const errors: unknown[] = [];
  const { bundle: _bundle, ...harm } =
    grading.findHarm(exercise, grading.directAnswer(implementation), (error) => errors.push(error)) ?? {};
  expect(errors).toEqual([]);
  return harm;
}

export const gateExercise = "15-raft-log/advance-commit";

export function testOtherRightAnswers(id: string): void {
  test(`${id}: no story harms the rule, a variant or an earlier solution`, () => {
    const exercise = grading.loadExercise(root, id);
    const earlier = keptPrograms.flatMap(({ solutions }) => solutions[id] ?? []);
    const sources = new Set([...variantsOf(root, id).map((path) => readFileSync(path, "utf8")), ...earlier]);
    for (const source of new Map([...sources].map((text) => [codeOf(text), text])).values())
      expect(harmTo(exercise, exportsOf(source)), source).toEqual({});
    if (exercise.harm!.rule) expect(harmTo(exercise, exercise.harm!.rule)).toEqual({});
  });
}
