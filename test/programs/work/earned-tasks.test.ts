/** A chapter is done by this learner: new work needs today's tasks, and a ✓ that was shown stays. */
import { expect, test } from "vitest";
import { chapterCompletionOf } from "../../../app/course/completion";
import releasedMain from "../../../app/course/released-main-tasks.json";
import released from "../../../app/course/released-tasks.json";
import { readAttempts } from "../../../app/work/attempts";
import { mergeRecords } from "../../../app/work/merge-records";
import { ProgressRecords } from "../../../app/work/progress-records";
import { standingFrom } from "../../../app/work/course-map";
import { openRecord } from "../../../app/work/learners-records";
import { plainFile } from "../../../app/work/read-record";
import { attemptsPath, donePath, predictionsPath } from "../../../app/work/record-paths";
import { MemoryStore } from "../../../app/work/text-store";

const chapter = "05-two-generals";
const old = released[chapter][0]!;
const passed = (ids: readonly string[]) => Object.fromEntries(ids.map((id) => [id, { best: 10, maxScore: 10 }]));
const answered = (ids: readonly string[]) =>
  Object.fromEntries(ids.map((id) => [id, { id, answer: "a", confidence: 1 }]));
const add = (store: MemoryStore, path: string, fields: object) =>
  openRecord(store, plainFile(path), () => {}).change((before) => ({ next: { ...before, ...fields }, result: null }));

async function earlierWork(exercises = old.exercises, predictions = old.predictions): Promise<MemoryStore> {
  const store = new MemoryStore({});
  await store.write(attemptsPath, JSON.stringify(passed(exercises)));
  await store.write(predictionsPath, JSON.stringify(answered(predictions)));
  return store;
}

async function newWork(): Promise<MemoryStore> {
  const store = new MemoryStore({});
  await add(store, attemptsPath, passed(old.exercises));
  await add(store, predictionsPath, answered(old.predictions));
  return store;
}

/** Whether the chapter is done, if it has gained these exercises. */
async function isDone(store: MemoryStore, added = ["new"], points = 10): Promise<boolean> {
  const attempts = await readAttempts(store);
  const exercises = [...old.exercises, ...added].map((id) => ({
    id,
    points,
    ...standingFrom(attempts[id], points, null),
  }));
  const [standing] = await new ProgressRecords(store).withEarnedTasks([{ id: chapter, exercises, predictions: [] }]);
  return chapterCompletionOf(standing!).done;
}

test("an answered prediction completes a chapter, but no short answer", async () => {
  const store = new MemoryStore({});
  const pages = [chapter, "q-gfs"].map((id) => ({
    id,
    exercises: [],
    predictions: [{ id: `${id}/a`, answered: true }],
  }));
  await new ProgressRecords(store).withEarnedTasks(pages);
  expect(Object.keys(JSON.parse((await store.read(donePath))!.text))).toEqual(["format", chapter]);
});

test("a damaged list of tasks is reported, and the chapter's other lists count", async () => {
  const store = await newWork();
  await add(store, donePath, { [chapter]: [{ exercises: 5 }, old] });
  expect(await isDone(store)).toBe(true);
  expect(await new ProgressRecords(store).warnings()).toEqual([expect.stringContaining("0 > exercises is 5")]);
});

test("a new learner needs today's tasks, and keeps the ✓ when the chapter gains another", async () => {
  const store = await newWork();
  expect(await isDone(store)).toBe(false);
  await add(store, attemptsPath, passed(["new"]));
  expect([await isDone(store), await isDone(store, ["new", "newer"])]).toEqual([true, true]);
});

test("earlier work keeps its ✓, whether it is first read or first written", async () => {
  const written = await earlierWork();
  await add(written, attemptsPath, passed(["elsewhere"]));
  expect([await isDone(await earlierWork()), await isDone(written)]).toEqual([true, true]);
});

test("an earlier list of tasks that is finished only now earns nothing", async () => {
  for (const store of [await earlierWork(old.exercises.slice(1)), await earlierWork(old.exercises, [])]) {
    await add(store, attemptsPath, passed(old.exercises));
    await add(store, predictionsPath, answered(old.predictions));
    expect(await isDone(store)).toBe(false);
  }
});

test("predictions that earlier work answered in its cells count", async () => {
  const store = await earlierWork(old.exercises, []);
  const cells = old.predictions.map((id) => ({
    cell_type: "code",
    source: `predict({ id: "${id}", question: "Why?", mine: "a" });`,
    metadata: { distlab: { prediction: { right: "a", why: "Because." } } },
  }));
  await store.write(`notebooks/${chapter}.ipynb`, JSON.stringify({ nbformat: 4, cells }));
  expect(await isDone(store)).toBe(true);
});

test("an import brings the ✓ of earlier work, keeps the target's, and makes none for new work", async () => {
  const isDoneAfter = async (from: MemoryStore, to: MemoryStore): Promise<boolean> => {
    await mergeRecords(from, to, new Set());
    return isDone(to);
  };
  expect(await isDoneAfter(await earlierWork(), await newWork())).toBe(true);
  expect(await isDoneAfter(await newWork(), await earlierWork())).toBe(true);
  expect(await isDoneAfter(await newWork(), new MemoryStore({}))).toBe(false);
});

test("a ✓ stays when an exercise gains points, which a learner without it then needs", async () => {
  const store = await newWork();
  expect([await isDone(store, [], 12), await isDone(store, []), await isDone(store, [], 12)]).toEqual([
    false,
    true,
    true,
  ]);
});

const last = releasedMain[12][chapter];

/** As `distlab check` leaves it in 0.8.0: with the results, and with a record that lacks the chapter. */
async function unlistedWork(exercises = last.exercises): Promise<MemoryStore> {
  const store = await earlierWork(exercises, last.predictions);
  await store.write(donePath, "{}");
  return store;
}

test("a chapter that was finished but never listed is done, whether it is first read, written or imported", async () => {
  const [written, imported] = [await unlistedWork(), new MemoryStore({})];
  await add(written, attemptsPath, passed(["elsewhere"]));
  await mergeRecords(await unlistedWork(), imported, new Set());
  expect([await isDone(await unlistedWork()), await isDone(written), await isDone(imported)]).toEqual([
    true,
    true,
    true,
  ]);
});

test("a chapter that was unfinished at the update needs today's tasks", async () => {
  const store = await unlistedWork(last.exercises.slice(1));
  await add(store, attemptsPath, passed(last.exercises));
  expect(await isDone(store)).toBe(false);
});
