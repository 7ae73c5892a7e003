/** The queue of runs: what is added, what an error stops, and what the reader is shown of it. */
import { expect, test } from "vitest";
import { batchOf, emptyQueue, emptyPreamble, reduceQueue, type QueueEvent } from "../../../app/page/model/run-queue";

/** Capital letters are cells that the reader asks for, small ones those that a control redraws. */
const add = (cells: string, beforehand = emptyPreamble): QueueEvent => ({
  kind: "add",
  ids: cells.toLowerCase().split(""),
  isRedraw: cells === cells.toLowerCase(),
  preamble: beforehand,
});
const next: QueueEvent = { kind: "next" };
const after = (...events: QueueEvent[]) => events.reduce((queue, event) => reduceQueue(queue, event), emptyQueue);

test.each<[string, QueueEvent[], string]>([
  ["asking twice adds nothing", [add("AB"), add("BC")], "ABC"],
  ["a redraw comes after its control's cell again", [add("c"), add("bc")], "cbc"],
  ["an error spares the redraws", [add("AB"), add("c"), next, { kind: "end", outcome: "error" }], "c"],
  [
    "an error in a redraw spares the reader's cells",
    [add("ab"), add("C"), next, { kind: "end", outcome: "error" }],
    "C",
  ],
  ["a lost kernel stops everything", [add("AB"), add("c"), next, { kind: "end", outcome: "lost" }], ""],
  ["a superseded run is the next", [add("AB"), next, { kind: "supersede" }], "AB"],
])("%s", (_what, events, waiting) => {
  const names = after(...events).waiting.map(({ id, isRedraw }) => (isRedraw ? id : id.toUpperCase()));
  expect(names.join("")).toBe(waiting);
});

test("the kernel gets its imports before the first cell that is added", () => {
  const imports = { imports: "import", namesToForget: [] };
  const { waiting } = after(add("A"), add("ABC", imports));
  expect(waiting.map(({ preamble: beforehand }) => beforehand)).toEqual([emptyPreamble, imports, emptyPreamble]);
});

test("the count is of the reader's own cells, until the queue is empty", () => {
  const end: QueueEvent = { kind: "end", outcome: "ok" };
  expect(batchOf(after(add("c"), next))).toBeNull();
  expect(batchOf(after(add("AB"), add("c"), next, end, next))).toEqual({ ids: ["a", "b"], finishedCount: 1 });
  expect(batchOf(after(add("A"), next, end, next))).toBeNull();
});
