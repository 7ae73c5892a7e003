/** An exercise with stages, as the library checks it. */
import { expect, test } from "vitest";
import type { grading as types } from "distlab";
import { progressText, stageResults } from "../../../lib/course/grading/stages";
import { fromCell, grading } from "./both-ways";
import { forgetful, id, solution, stub } from "./tally";
import { check, rare, root } from "./tally-course";

const marks = ({ checks }: types.ExerciseResult) => checks.map(({ passed, message }) => passed || message);
const notChecked = (stage: number) => `was not checked, because stage ${stage} has not passed`;

test("stages are checked in order, as far as they pass", async () => {
  expect(marks(await check(stub))).toEqual(["ann is told 0 after adding 3", notChecked(1), notChecked(1)]);
  const found = await check(forgetful);
  expect(marks(found)).toEqual([true, "ann is told 2 after adding 3", notChecked(2)]);
  expect(found).toMatchObject({
    score: 2,
    stages: [{ title: "Count", passed: true }, { passed: false }, { passed: false }],
  });
  expect(stageResults(found).map(({ state }) => state)).toEqual(["passed", "failed", "ahead"]);
  expect(await check(forgetful, { stage: 1 })).toMatchObject({ score: 2, maxScore: 2, passed: true });
  expect(fromCell(grading.loadExercise(root, id), forgetful).score).toBe(2);
});

test("a check of the first runs says so, and a whole one tells its progress", async () => {
  const quick = await check(forgetful, { isQuick: true });
  expect(quick).toMatchObject({
    isQuick: true,
    checks: [{}, { passed: true, coverage: "3 seeds" }, { passed: false }],
  });
  const shares: number[] = [];
  const texts = new Set<string>();
  const thorough = await check(solution, {
    onProgress(progress) {
      shares.push(progress.share);
      texts.add(progressText(progress));
    },
  });
  expect([...texts][1]).toBe(`Stage 2: ${rare}`);
  expect([thorough.score, "isQuick" in thorough]).toEqual([10, false]);
  expect([...new Set(shares)]).toEqual(Array.from({ length: 101 }, (_, at) => at / 100));
});

test("a failing run opens where it first goes wrong, with lines, local variables and what was printed", async () => {
  const { run, stepped, replay } = (await check(forgetful, { lines: true })).checks[1]!;
  expect(run!.printed!.flatMap(({ lines }) => lines)).toEqual([1, 1, 2].map((sum) => `the sum becomes ${sum}`));
  expect(stepped!.steps[stepped!.opening]).toMatchObject({
    locals: ['onMessage: message = { kind: "Add", amount: 1 }', 'onMessage: from = "ann"', "onMessage: next = 1"],
    state: ["sum = 0"],
    stateNames: ["onMessage: state"],
    printed: ["the sum becomes 1"],
    changes: [{ field: "sum", before: "0", after: "1" }],
  });
  expect(replay).toContain(`await replay("${id}", 2, { seed: 50 });`);
});
