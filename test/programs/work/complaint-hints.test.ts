/** A repair's hints belong to the complaint that the last check has brought. */
import { expect, test } from "vitest";
import type { ExerciseResult } from "../../../app/course/api-types";
import { WorkRecord } from "../../../app/work/json-file";
import { mergeRecords } from "../../../app/work/merge-records";
import { attemptsPath } from "../../../app/work/record-paths";
import { stepsOf } from "../../../lib/grade/stages";
import { course, id, places, workIn } from "./stores";

const complaint = (goal: string, hints: string[]) => ({ goal, hints, group: [0] });
const stages = [
  { title: "One", hints: ["old 1", "1a"], steps: [complaint("first", ["1a", "1b"])] },
  { title: "Two", hints: ["old 2"], steps: [complaint("second", ["2a", "2b"]), complaint("third", ["3a"])] },
];

async function openRepair(record?: object) {
  const { store } = await places["a learner's folder"]();
  const next = { [id]: { score: 0, best: 0, maxScore: 4, hintsShown: 0, solutionShown: false, ...record } };
  if (record) await new WorkRecord(store, attemptsPath, () => {}).change(() => ({ next, result: null }));
  const exercise = course();
  let current = 1;
  const check = async (): Promise<ExerciseResult> => {
    const steps = stepsOf(stages).map((step) => ({
      ...step,
      state: step.number < current ? "passed" : step.number === current ? "failed" : "not reached",
    }));
    const verdicts = stages.map(({ title }, index) => ({ title, passed: index === 0 && current > 1 }));
    return { ...(await exercise.check(id, "")), stages: verdicts, ladder: { steps, current } } as ExerciseResult;
  };
  const metadata = async () => ({ ...(await exercise.metadata()), stages });
  const { attempts } = workIn(store, { ...exercise, metadata, check });
  const failAt = (number: number) => ((current = number), attempts.check(id, undefined));
  return { store, attempts, failAt };
}

test("each request opens one more hint of the open complaint", async () => {
  const { attempts, failAt } = await openRepair();
  expect(await attempts.hint(id)).toMatchObject({ hints: ["1a"], hintCount: 2, complaint: { number: 1, count: 3 } });
  await failAt(2);
  expect((await attempts.state(id)).hints).toEqual([]);
  expect((await attempts.hint(id)).hints).toEqual(["2a"]);
  for (let more = 0; more < 2; more++) expect((await attempts.hint(id)).hints).toEqual(["2a", "2b"]);
  await failAt(3);
  expect((await attempts.hint(id, true)).hints).toEqual(["3a"]);
  await failAt(1);
  expect((await attempts.state(id)).hints).toEqual(["1a"]);
  const { complaintHints, stageHints } = (await attempts.all())[id]!;
  expect([complaintHints, stageHints]).toEqual([{ 1: 1, 2: 2, 3: 1 }, undefined]);
});

test("the hints of a stage that an earlier release opened stay readable, and a request opens a new one", async () => {
  const { attempts } = await openRepair({ stage: 1, stageHints: { 1: 2 } });
  expect(await attempts.state(id)).toMatchObject({ hints: ["old 1", "1a"], hintCount: 3 });
  expect((await attempts.hint(id)).hints).toEqual(["old 1", "1a", "1b"]);
  expect((await attempts.all())[id]!.stageHints).toEqual({ 1: 2 });
});

test("a record without complaints opens at the first complaint of its stage", async () => {
  const { attempts } = await openRepair({ stage: 2, stageHints: { 2: 1 } });
  expect(await attempts.state(id)).toMatchObject({ hints: ["old 2"], complaint: { number: 2, goal: "second" } });
});

test("the hints of two copies both stay open after a merge", async () => {
  const mine = await openRepair({ complaintHints: { 1: 2, 2: 1 } });
  const theirs = await openRepair({ complaintHints: { 1: 1, 3: 1 } });
  await mergeRecords(theirs.store, mine.store, new Set());
  expect((await mine.attempts.all())[id]!.complaintHints).toEqual({ 1: 2, 2: 1, 3: 1 });
});
