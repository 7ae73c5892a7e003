/** Merging the records of two copies of the course. */
import { expect, test } from "vitest";
import { attemptsPath } from "../../../app/work/attempts";
import { mergeRecords } from "../../../app/work/merge-records";
import { WorkRecord } from "../../../app/work/record";
import { MemoryStore } from "../../../app/work/text-store";

const id = "24-build-a-store/store";

async function storeWith(stageHints: Record<number, number>): Promise<MemoryStore> {
  const store = new MemoryStore();
  const next = { [id]: { score: 0, best: 0, maxScore: 100, hintsShown: 0, solutionShown: false, stageHints } };
  await new WorkRecord(store, attemptsPath, () => {}).change(() => ({ next, result: null }));
  return store;
}

test.each([{ taken: [] }, { taken: [`exercises/${id}.ts`] }])(
  "the stage hints of both copies stay open, with the answers $taken imported",
  async ({ taken }) => {
    const mine = await storeWith({ 1: 3, 2: 1, 3: 1 });
    await mergeRecords(await storeWith({ 1: 1, 2: 2, 4: 1 }), mine, new Set(taken));
    expect(JSON.parse((await mine.read(attemptsPath))!.text)[id].stageHints).toEqual({ 1: 3, 2: 2, 3: 1, 4: 1 });
  },
);
