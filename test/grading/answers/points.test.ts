/** How checks become points: in a notebook's grading cell, and in stages. */
import { grading } from "distlab";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { bestReading, upToStage } from "../../../lib/grade/score";
import { stageResults } from "../../../lib/grade/stages";
import { stamp } from "../../../solutions/07-clocks/lamport";
import { lab, labResult } from "../class/small-lab";

test("a notebook's grading cell gives partial credit", () => {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  expect(grading.points("07-clocks/lamport", { stamp, compare: () => 0 })).toBe(8);
});

test.each([
  [-1, 0],
  [Number.NaN, 0],
  [1.9, 1],
  [3, 3],
  [5, 3],
])("a failed check of 4 points that reports %d earns %d", (reported, earned) => {
  expect(labResult([reported]).score).toBe(earned);
});

describe("an exercise with stages", () => {
  test("is graded up to and including the assigned stage", () => {
    const result = grading.exerciseResult(upToStage(lab, 2), labResult([4, 4, 4]).checks);
    expect(result.score).toBe(8);
    expect(result.stages).toHaveLength(2);
  });

  test("gives each stage its own verdict and points", () => {
    const stages = stageResults(labResult([4, 1]));
    expect(stages.map(({ state }) => state)).toEqual(["passed", "failed", "ahead"]);
    expect(stages.map(({ points }) => points)).toEqual([4, 1, 0]);
  });

  test("is unjudged after a timeout, unless an earlier stage has failed", () => {
    expect(labResult([4], { unjudged: true }).unjudged).toBe(true);
    expect(labResult([1], { unjudged: true }).unjudged).toBeUndefined();
  });
});

test.each([
  ["earns the same", labResult([4, 1])],
  ["fails, while the first is unjudged", labResult([4], { unjudged: true })],
])("a second reading of a notebook does not count if it %s", async (_why, first) => {
  const answer = { source: "first", fallbacks: [{ source: "second", taken: "cell 2" }] };
  expect((await bestReading(answer, first, async () => labResult([4, 1]))).result).toBe(first);
});
