/** The route and the places of a learner whose progress has none, because 0.14.0 or an earlier release wrote it. */
import { expect, test } from "vitest";
import { ProgressRecords } from "../../../app/work/progress-records";
import { progressPath } from "../../../app/work/record-paths";
import { MemoryStore } from "../../../app/work/text-store";

const day = (number: number): string => new Date(Date.UTC(2020, 0, number)).toISOString();
const visit = { openedAt: day(1), lastAt: day(3), cell: "two-bobs", ran: [], finished: false };
const tour = { current: "lost-message", done: ["shop"], at: day(2) };

const recordsWith = (progress: object): ProgressRecords =>
  new ProgressRecords(new MemoryStore({ [progressPath]: { text: JSON.stringify(progress), at: day(3) } }));

test.each([
  ["at a step", { tour, chapters: { "05-two-generals": { ...visit, ranAt: day(3) }, "12-a": visit } }, "tour"],
  ["who has worked elsewhere since that step", { tour, chapters: { "12-a": { ...visit, ranAt: day(3) } } }, null],
  ["who has left the tour", { tour: { ...tour, current: null } }, undefined],
  ["who has chosen since", { tour, route: { id: "raft", at: day(3) } }, "raft"],
])("the route of a learner %s", async (_who, progress, route) => {
  expect((await recordsWith(progress).progress()).route?.id).toBe(route);
});

test("the old visits count as reading on, also in a step, and a new lookup does not", async () => {
  const records = recordsWith({ tour, chapters: { "05-two-generals": visit } });
  for (const chapter of ["05-two-generals", "12-a"]) await records.changeProgress(chapter, { cell: "hit" });
  await records.changeProgress("13-a", { chosenAt: day(4) });
  expect(await records.progress()).toMatchObject({
    route: { id: "tour" },
    chapters: {
      "05-two-generals": { readAt: day(3), step: { id: "lost-message", cell: "two-bobs" } },
      "12-a": { readAt: null },
    },
  });
});
