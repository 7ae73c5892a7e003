/** A reader takes the work of one browser to another: nothing that was written in either is lost. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { newReader, publish } from "./browser";

const id = "05-two-generals/find-disagreement";
const path = `exercises/${id}.ts`;
const exercise = { stub: "stub", task: null, kind: "code", maxScore: 1, hints: [], difference: "", solution: null };

beforeEach(() => {
  const exercises = { [id]: exercise };
  publish({
    "course.json": { map: { chapters: [] }, chapters: [] },
    "notebooks/05-two-generals.exercises.json": exercises,
  });
});

afterEach(() => void vi.useRealTimers());

type Reader = Awaited<ReturnType<typeof newReader>>;
const earlier = async ({ answerBackups }: Reader) => (await answerBackups(id)).map(({ content }) => content);
const at = (minute: number): string => `2026-12-01T10:0${minute}:00.000Z`;

test("the newer answer counts, and the other one is among the earlier versions, with those of both", async () => {
  const [home, work] = [await newReader(), await newReader()];
  vi.setSystemTime(at(3));
  await home.backUpAnswer(id, "first at home");
  await home.store.write(path, "at home", at(1));
  vi.setSystemTime(at(4));
  await work.backUpAnswer(id, "first at work");
  await work.store.write(path, "at work", at(2));

  const saved = await (await home.createWorkFile()).text();
  await work.importWorkText(saved);
  expect((await work.store.read(path))?.text).toBe("at work");
  expect(await earlier(work)).toEqual(["first at work", "first at home", "at home"]);
  await work.importWorkText(saved);
  expect(await earlier(work)).toHaveLength(3);

  await home.importWorkText(await (await work.createWorkFile()).text());
  expect(await home.store.read(path)).toMatchObject({ text: "at work", at: at(2) });
  expect(await earlier(home)).toContain("at home");
});

test("earlier versions from the same millisecond are all kept", async () => {
  const [home, work] = [await newReader(), await newReader()];
  vi.setSystemTime(at(1));
  await home.backUpAnswer(id, "one");
  await work.backUpAnswer(id, "two");
  await work.backUpAnswer(id, "three");
  await work.importWorkText(await (await home.createWorkFile()).text());
  expect((await earlier(work)).toSorted()).toEqual(["one", "three", "two"]);
});

test("an exercise that was reset does not replace an answer", async () => {
  const [home, work] = [await newReader(), await newReader()];
  await home.store.write(path, "mine", at(1));
  await work.store.write(path, "stub", at(2));
  await home.importWorkText(await (await work.createWorkFile()).text());
  expect((await home.store.read(path))?.text).toBe("mine");
  await work.importWorkText(await (await home.createWorkFile()).text());
  expect((await work.store.read(path))?.text).toBe("mine");
});

test("a damaged record is named and left out; the rest is brought in", async () => {
  const [home, work] = [await newReader(), await newReader()];
  await home.store.write(path, "mine", at(1));
  await home.store.write(".distlab/progress.json", "{", at(1));
  const { count, damaged } = await work.importWorkText(await (await home.createWorkFile()).text());
  expect([count, damaged]).toEqual([1, [".distlab/progress.json"]]);
  expect((await work.store.read(path))?.text).toBe("mine");
});

test("after an update adds a check to it, a passed exercise is passed no more", async () => {
  const before = await newReader();
  const record = { score: 1, best: 1, maxScore: 1, hintsShown: 0, solutionShown: false };
  await before.store.write(".distlab/exercises.json", JSON.stringify({ [id]: record }));
  expect((await before.exerciseState(id))?.passed).toBe(true);
  publish({ "notebooks/05-two-generals.exercises.json": { [id]: { ...exercise, maxScore: 2 } } }, "newer");
  const after = await newReader();
  await after.store.write(".distlab/exercises.json", JSON.stringify({ [id]: record }));
  expect(await after.exerciseState(id)).toMatchObject({ passed: false, best: 1, maxScore: 2 });
});

test("wherever loading a file is cut short, loading it again gives each chapter its merge base", async () => {
  const home = await newReader();
  const bases = { "notebooks/05-two-generals.ipynb": { file: "old", cells: {} } };
  await home.store.write(".distlab/notebooks/05-two-generals.ipynb", "{}");
  await home.store.write(".distlab/chapter-bases.json", JSON.stringify(bases));
  await home.store.write(path, "mine");
  const saved = await (await home.createWorkFile()).text();
  for (const writes of [0, 1, 2]) {
    const { store, importWorkText } = await newReader();
    const write = store.writeAll.bind(store);
    let count = 0;
    store.writeAll = (files) => (count++ === writes ? Promise.reject(new Error("the tab is closed")) : write(files));
    await expect(importWorkText(saved)).rejects.toThrow();
    await importWorkText(saved);
    expect(JSON.parse((await store.read(".distlab/chapter-bases.json"))!.text)).toEqual(bases);
  }
});
