/** How checks become points: in a notebook's grading cell, within budgets, and in stages. */
import { grading } from "distlab";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { expectBudget, memoryBudget, messageBudget } from "../../../lib/grade/checks/budgets";
import { bestReading, upToStage } from "../../../lib/grade/score";
import { stageResults } from "../../../lib/grade/stages";
import { stamp } from "../../../solutions/07-clocks/lamport";
import { lab, labResult } from "../class/small-lab";

test("a notebook's grading cell gives partial credit", () => {
  const log = vi.spyOn(console, "log").mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  expect(grading.points("07-clocks/lamport", { stamp, compare: () => 0 })).toBe(8);
});

test("a budget may be used up, but not exceeded", () => {
  expect(() => expectBudget(3, 3, "calls")).not.toThrow();
  expect(() => expectBudget(4, 3, "calls")).toThrow("used 4");
});

test("a budget of messages may be used up, but not exceeded", () => {
  const run = { counts: { sent: 3 } } as Parameters<ReturnType<typeof messageBudget>>[0];
  expect(messageBudget(3)(run)).toBe(true);
  expect(messageBudget(2)(run)).toContain("3 messages");
});

test("a budget of memory may be used up, but not exceeded", () => {
  const world = { nodes: ["A"], state: () => 123, saved: () => null, messages: [], history: [] };
  expect(memoryBudget(3, ["A"]).holds(world)).toBe(true);
  expect(memoryBudget(2, ["A"]).holds(world)).toContain("3 characters");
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
