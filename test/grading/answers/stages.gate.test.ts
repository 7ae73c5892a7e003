/** An exercise with stages: its two passes, a check that is stopped, and the runs that it keeps and shows. */
import { expect, test } from "vitest";
import type { grading as types } from "distlab";
import { explainResult } from "../../../lib/course/grading/feedback/explain";
import { stageResults } from "../../../lib/course/grading/stages";
import { forgetful, solution, stub } from "./tally";
import { check, rare } from "./tally-course";

test.each([
  ["a stub, whose first failure is the verdict", stub, {}, []],
  ["an answer that fails only a later run", forgetful, {}, [[true, true, false]]],
  [
    "an answer that fails only a kept run",
    forgetful,
    { seedOffset: 0.5, kept: { [rare]: 50 } },
    [[true, false, false]],
  ],
  ["a right answer", solution, {}, [[true, true, true]]],
])("reporting the first runs changes no verdict on %s", async (_kind, source, how, firstVerdicts) => {
  const first: boolean[][] = [];
  const onFirstResult = ({ checks }: types.ExerciseResult) => first.push(checks.map(({ passed }) => passed));
  const { milliseconds: _inTwoPasses, printed: _lines, ...result } = await check(source, { ...how, onFirstResult });
  expect(first).toEqual(firstVerdicts);
  expect(result).not.toHaveProperty("isQuick");
  expect(await check(source, how)).toMatchObject(result);
});

test("a check that is stopped after its first runs awards nothing for them", async () => {
  const stop = new AbortController();
  const result = await check(solution, { signal: stop.signal, onFirstResult: () => stop.abort() });
  expect(result).toMatchObject({ score: 0, passed: false, problems: ["the check was stopped before its end"] });
});

test("a check that is stopped keeps the stages that it has finished", async () => {
  const stop = new AbortController();
  const slow = solution.replace(
    "start: (_self, saved) => (",
    "start: (_self, saved) => (saved && /(a+)+b/.test('a'.repeat(60)), ",
  );
  const found = await check(slow, {
    signal: stop.signal,
    onProgress: ({ check: name }) => name === rare && stop.abort(),
  });
  expect(found).toMatchObject({ score: 2, problems: ["the check was stopped before its end"] });
  expect(stageResults(found).map(({ state }) => state)).toEqual(["passed", "stopped", "ahead"]);
  expect(explainResult(found)).toContain(`– ${rare}  stopped`);
  expect(explainResult(found)).not.toContain("✗");
});

test("a kept run is tried among the first runs, and changes no grade", async () => {
  const { keep } = (await check(forgetful)).checks[1]!;
  const quick = await check(forgetful, { isQuick: true, kept: { [rare]: keep! } });
  expect(quick.checks[1]).toMatchObject({
    passed: false,
    seed: 50,
    coverage: "the run that failed before fails again",
  });
  expect((await check(solution, { isQuick: true, kept: { [rare]: keep! } })).passed).toBe(true);
  // What cannot be played any more is left out.
  expect((await check(solution, { isQuick: true, kept: { [rare]: { no: "seed" } } })).passed).toBe(true);
  // No seed from 1.5 on is a multiple of 50.
  const graded = await check(forgetful, { seedOffset: 0.5, stage: 2, kept: { [rare]: keep! } });
  expect(graded).toMatchObject({ passed: true, checks: [{}, { note: expect.stringContaining("costs no points") }] });
});

test("a seed is replayed, also where it passes", async () => {
  const { passed, run } = (await check(solution, { only: rare, seed: 50, drawings: "all" })).checks[1]!;
  expect([passed, run!.printed!.at(-1)!.lines]).toEqual([true, ["the sum becomes 3"]]);
});

test("an endless loop is a failing run, and its lines are shown", async () => {
  const looping = (await check(solution.replace("state.sum = next;", "while (next > 0);"), { lines: true })).checks[0]!;
  expect(looping.message).toMatch(/onMessage\(Add from ann\) on node A was stopped after 1000000 steps/);
  expect(looping.stepped!.steps[looping.stepped!.opening]!.locals).toContain("onMessage: next = 1");
});
