/** Every exercise with stories: they do not harm the solution, and one of them reads as it is stored. */
import { readFileSync } from "node:fs";
import { grading } from "distlab";
import { expect, test } from "vitest";
import { readMutants } from "../../../app/course/mutants/read";
import { exportsOf } from "./exports-of";
import { gateExercise, harmTo, ids, root, testOtherRightAnswers } from "./stories";

test("the exercises with stories are found", () => expect(ids).toContain("15-raft-log/advance-commit"));

/** The story of the first wrong answer that has one, as text. */
function firstStoryOf(id: string): string {
  const exercise = grading.loadExercise(root, id);
  for (const { name, source } of readMutants(root, id).mutants) {
    const harm = grading.findHarm(exercise, grading.directAnswer(exportsOf(source)));
    if (harm === undefined) continue;
    expect(harm.bundle, `the run of ${name}`).toBeDefined();
    const moves = harm.lines.map((line, at) => (at === harm.mark?.line ? `${line}\n  ↑ ${harm.mark.text}` : line));
    return [`# ${id}: ${name}`, moves, `${harm.kind}: ${harm.sentence}`, harm.figure ?? [], ""].flat().join("\n");
  }
  throw new Error(`no wrong answer to ${id} has a story`);
}

test("one story of each exercise reads as it is stored, and is drawn", async () => {
  await expect(ids.map(firstStoryOf).join("\n")).toMatchFileSnapshot("snapshots/stories.txt");
});

test.each(ids)("%s: no story harms the solution", (id) => {
  const solution = readFileSync(grading.exerciseFiles(root, id).solution, "utf8");
  expect(harmTo(grading.loadExercise(root, id), exportsOf(solution))).toEqual({});
});

testOtherRightAnswers(gateExercise);
