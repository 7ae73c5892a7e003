/** Which questions come back, and when. */
import { expect, test } from "vitest";
import { dueQuestions } from "../../../app/course/spaced-repetition";
import { mergeRecords } from "../../../app/work/merge-records";
import { ProgressRecords } from "../../../app/work/progress-records";
import { MemoryStore } from "../../../app/work/text-store";

const on = (day: number, hour = 12) => new Date(2030, 2, day, hour);
const attempt = (day: number, isRight: boolean, id = "15-raft-log/next-leader", hour = 12) => ({
  id,
  given: {},
  answer: ["A"],
  isRight,
  isInRound: false,
  at: on(day, hour).toISOString(),
});
const none = { settled: [], predictions: [], attempts: [] };
/** The first day on which something is due. */
const dueDay = (records: object) =>
  Array.from({ length: 200 }, (_, day) => day).find((day) => dueQuestions({ ...none, ...records }, on(day, 4)).length);

test("a miss comes back the next morning, then after 3, 7 and 21 days, and then no more", () => {
  const attempts = [attempt(1, false, undefined, 23), ...[2, 5, 12, 33].map((day) => attempt(day, true))];
  const days = attempts.map((_, index) => dueDay({ attempts: attempts.slice(0, index + 1) }));
  expect(days).toEqual([2, 5, 12, 33, undefined]);
});

test("the day begins at 04:00", () => {
  expect(dueQuestions({ ...none, attempts: [attempt(1, false, undefined, 23)] }, on(2, 3))).toEqual([]);
  expect([3, 4].map((hour) => dueDay({ attempts: [attempt(1, false, undefined, hour)] }))).toEqual([1, 2]);
});

test("a right answer before its day changes nothing, another miss starts again, and no miss brings nothing", () => {
  expect(dueDay({ attempts: [attempt(1, false), attempt(1, true, undefined, 13)] })).toBe(2);
  expect(dueDay({ attempts: [attempt(1, false), attempt(2, true), attempt(5, false)] })).toBe(6);
  expect(dueDay({ attempts: [attempt(1, true)] })).toBeUndefined();
});

test("a missed prediction comes back, even without a setting, and a right one does not", () => {
  const settled = { id: "05-x/one", setting: "", choices: ["yes", "no"], right: "yes", isRight: false };
  const predictions = [{ id: settled.id, at: on(1).toISOString() }];
  const again = { ...attempt(2, true, settled.id), given: undefined };
  expect(dueDay({ settled: [settled], predictions })).toBe(2);
  expect(dueDay({ settled: [settled], predictions, attempts: [again] })).toBe(5);
  expect(dueDay({ settled: [{ ...settled, setting: undefined }], predictions })).toBe(2);
  expect(dueDay({ settled: [{ ...settled, isRight: true }], predictions })).toBeUndefined();
});

test("at most five are offered, one for each kind, and the longest waiting first", () => {
  const attempts = [1, 2, 3, 4, 5, 6, 7].flatMap((day) => [9, 10].map((hour) => attempt(day, false, `k${day}`, hour)));
  expect(dueQuestions({ ...none, attempts }, on(30))).toEqual([1, 3, 5, 7, 9].map((at) => ({ missed: attempts[at] })));
});

test("a prediction counts only its own later answers, and one without a time is due at once", () => {
  const missed = { id: "05-x/one", setting: "", choices: ["yes", "no"], right: "yes", isRight: false };
  const predictions = [
    { id: "05-x/other", at: on(1).toISOString() },
    { id: missed.id, at: on(10).toISOString() },
  ];
  const repeated = [attempt(3, false, missed.id), attempt(11, true, "05-x/other")];
  const attempts = [...repeated.map((one) => ({ ...one, given: undefined })), attempt(11, true, missed.id)];
  expect(dueDay({ settled: [missed], predictions, attempts })).toBe(11);
  expect(dueDay({ settled: [missed] })).toBe(0);
  expect(dueDay({ settled: [{ ...missed, right: "42" }] })).toBeUndefined();
});

test("each kind waits from the day of its own last answer, and comes back with its last miss", () => {
  const attempts = [attempt(1, false, "a"), attempt(9, true, "a"), attempt(10, false, "b")];
  const dueOn = (day: number) => dueQuestions({ ...none, attempts }, on(day));
  expect([10, 11, 12].map(dueOn)).toEqual([
    [],
    [{ missed: attempts[2] }],
    [{ missed: attempts[2] }, { missed: attempts[0] }],
  ]);
});

test("an import unites the attempts of two copies, also when it is repeated, and passes over damaged ones", async () => {
  const text = JSON.stringify({ a: attempt(1, false), b: { ...attempt(2, true), at: "soon" }, c: null });
  const theirs = new MemoryStore({ ".distlab/practice.json": { text, at: on(1).toISOString() } });
  const mine = new MemoryStore({});
  await new ProgressRecords(mine).addPracticeAttempt(attempt(3, true));
  await mergeRecords(theirs, mine, new Set());
  await mergeRecords(theirs, mine, new Set());
  expect(await new ProgressRecords(mine).practiceAttempts()).toEqual([attempt(1, false), attempt(3, true)]);
});
