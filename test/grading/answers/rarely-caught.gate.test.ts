/** A known wrong answer that only generated inputs catch fails at least 1% of them, so that no seeds let it pass. */
import { expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { grading, root } from "./both-ways";
import { gateExercises, isSurelyCaught, testWrongAnswers, withOnly } from "./rarely-caught";

test("an answer that fails 2 of 1,000 inputs is surely caught only by an example", async () => {
  const exercise = grading.loadExercise(root, "13-paxos/learner");
  const { source } = readMutant(root, exercise.id, "ballots-run-together");
  expect(await isSurelyCaught(withOnly(exercise, exercise.checks.at(-1)!.name), source)).toBe(false);
  expect(await isSurelyCaught(exercise, source)).toBe(true);
});

for (const id of gateExercises) testWrongAnswers(id);
