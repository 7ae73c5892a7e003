/** Which cells may run again without a click. */
import { expect, test } from "vitest";
import type { Cell } from "../../../app/notebook/notebook";
import { mayRunUnasked, type CellStanding } from "../../../app/page/model/auto-rerun";

const plain: Cell = { id: "a", kind: "code", source: "show(run);", metadata: {}, outputs: [], executionCount: 1 };
const unrun: CellStanding = { isOwn: false, isCovered: false, lastRunMs: undefined };
const searched = (states: string): Partial<Cell> => ({
  outputs: [{ kind: "display", data: { "text/plain": `✓ holds in all ${states} states` }, metadata: {} }],
});

test.each<[string, boolean, Partial<Cell>, Partial<CellStanding>]>([
  ["a picture", true, {}, {}],
  ["a small search", true, searched("2,131"), {}],
  ["a large search", false, searched("571,513"), {}],
  ["a large search that was quick here", true, searched("11,077"), { lastRunMs: 400 }],
  ["a cell that was slow here", false, {}, { lastRunMs: 5000 }],
  ["a cell that is tagged as slow", false, { metadata: { tags: ["slow"] } }, {}],
  ["the reader's own cell", false, {}, { isOwn: true }],
  ["a covered result", false, {}, { isCovered: true }],
  ["an exercise's check", false, { source: 'await check("07-clocks/lamport", answer);' }, {}],
  ["the bank's checks", false, { source: "await capstone();" }, {}],
  ["a recording", false, { metadata: { tags: ["real-time"] } }, {}],
  ["a cluster", false, { source: "await measureCluster();" }, {}],
])("%s may run unasked: %s", (_, expected, cell, standing) => {
  expect(mayRunUnasked({ ...plain, ...cell }, { ...unrun, ...standing })).toBe(expected);
});
