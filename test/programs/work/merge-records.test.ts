/** Merging the records of two copies of the course. */
import { expect, test } from "vitest";
import { attemptsPath, predictionsPath } from "../../../app/work/record-paths";
import { mergeRecords } from "../../../app/work/merge-records";
import { progressPath } from "../../../app/work/record-paths";
import { MemoryStore } from "../../../app/work/text-store";

const id = "24-build-a-store/store";

async function storeWith(stageHints: Record<number, number>): Promise<MemoryStore> {
  const store = new MemoryStore();
  const next = { [id]: { score: 0, best: 0, maxScore: 100, hintsShown: 0, solutionShown: false, stageHints } };
  await store.write(attemptsPath, JSON.stringify(next));
  return store;
}

test.each([{ taken: [] }, { taken: [`exercises/${id}.ts`] }])(
  "the stage hints of both copies stay open, with the answers $taken imported",
  async ({ taken }) => {
    const mine = await storeWith({ 1: 3, 2: 1, 3: 1 });
    await mergeRecords(await storeWith({ 1: 1, 2: 2, 4: 1 }), mine, new Set(taken));
    expect(JSON.parse((await mine.read(attemptsPath))!.text)[id].openHints).toEqual({
      "stage 1": [1, 2, 3],
      "stage 2": [1, 2],
      "stage 3": [1],
      "stage 4": [1],
    });
  },
);

const day = (number: number): string => `2026-12-0${number}T10:00:00.000Z`;
const early = {
  [progressPath]: {
    chapters: {
      a: { openedAt: day(2), lastAt: day(3), cell: "x", ran: ["x", "y"] },
      b: { openedAt: day(1) },
    },
    leftOff: { chapter: "b", cell: null, at: day(3) },
  },
  [predictionsPath]: { q: { id: "q", answer: "no", confidence: 1, at: day(1) } },
  [attemptsPath]: { [id]: { score: 9, best: 12, hintsShown: 0, hintsOpened: [4], solutionShown: true } },
};
const late = {
  [progressPath]: {
    chapters: { a: { openedAt: day(1), lastAt: day(4), cell: "z", ran: ["y", "z"] } },
    leftOff: { chapter: "a", cell: "z", at: day(4) },
  },
  [predictionsPath]: { q: { id: "q", answer: "yes", confidence: 1, at: day(2) } },
  [attemptsPath]: { [id]: { score: 3, best: 4, hintsShown: 1, hintsOpened: [3, 1], solutionShown: false } },
};
const storeOf = (records: object): MemoryStore =>
  new MemoryStore(
    Object.fromEntries(
      Object.entries(records).map(([path, value]) => [path, { text: JSON.stringify(value), at: day(5) }]),
    ),
  );

test.each([
  { which: "earlier", from: early, to: late, taken: [], theirCount: 1 },
  { which: "later", from: late, to: early, taken: [`exercises/${id}.ts`], theirCount: 0 },
])(
  "an import of the $which work gives the later position and answer, and the best of both",
  async ({ from, to, taken, theirCount }) => {
    const mine = storeOf(to);
    const { counts, superseded } = await mergeRecords(storeOf(from), mine, new Set(taken));
    const read = async (path: string) => JSON.parse((await mine.read(path))!.text);
    const { chapters, leftOff } = await read(progressPath);
    expect(chapters).toMatchObject({
      a: { openedAt: day(1), lastAt: day(4), cell: "z" },
      b: { openedAt: day(1) },
    });
    expect([chapters.a.ran.toSorted(), leftOff]).toEqual([["x", "y", "z"], late[progressPath].leftOff]);
    const { openHints, ...attempt } = (await read(attemptsPath))[id];
    expect([openHints.exercise.toSorted(), attempt]).toMatchObject([
      [1, 3, 4],
      { score: 3, best: 12, solutionShown: true },
    ]);
    expect(await read(predictionsPath)).toEqual(late[predictionsPath]);
    expect(await read(superseded!.backupPath)).toEqual([early[predictionsPath].q]);
    expect([counts, superseded]).toMatchObject([
      { ran: 2, predictions: 1, exercises: 1, practice: 0 },
      { count: 1, theirCount },
    ]);
  },
);
