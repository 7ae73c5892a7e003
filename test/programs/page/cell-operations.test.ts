/** What one does to cells, and the way back. */
import { describe, expect, test } from "vitest";
import { emptyHistory, redo, pushSnapshot, undo } from "../../../app/page/model/undo-history";
import type { Cell, Notebook } from "../../../app/notebook/notebook";
import {
  updateCell,
  changeKind,
  clearOutputs,
  insertAt,
  moveBy,
  remove,
  setSource,
  splitAt,
} from "../../../app/page/model/cell-operations";
import { ChapterDocument } from "../../../app/page/state/chapter/document";

const cell = (id: string, source = id): Cell => ({
  id,
  kind: "code",
  source,
  metadata: {},
  outputs: [],
  executionCount: null,
});
const notebook: Notebook = { cells: [cell("a"), cell("b"), cell("c")], metadata: {}, formatMinor: 5 };
const ids = ({ cells }: Notebook): string => cells.map(({ id }) => id).join(" ");

describe("cells", () => {
  test("are inserted at a position, under another id where theirs is taken", () => {
    expect(ids(insertAt(notebook, 1, [cell("x"), cell("a")]))).toBe("a x a-2 b c");
  });

  test("move by one place and stay at the edge", () => {
    expect(ids(moveBy(notebook, "a", 1))).toBe("b a c");
    expect(ids(moveBy(notebook, "c", -1))).toBe("a c b");
    expect(moveBy(notebook, "a", -1)).toBe(notebook);
    expect(moveBy(notebook, "c", 1)).toBe(notebook);
  });

  test("are split at the caret; the line break between the parts goes", () => {
    const split = splitAt(setSource(notebook, "b", "one\ntwo"), "b", 4);
    expect(split.cells.map(({ source }) => source)).toEqual(["a", "one", "two", "c"]);
    expect(ids(split)).toBe("a b b-2 c");
  });

  test("that become text lose their outputs", () => {
    const ran = updateCell(notebook, "a", {
      outputs: [{ kind: "stream", name: "stdout", text: "x" }],
      executionCount: 1,
    });
    expect(changeKind(ran, "a", "markdown").cells[0]).toMatchObject({
      kind: "markdown",
      outputs: [],
      executionCount: null,
    });
  });

  test("that did not change stay the same objects, so that views need not look", () => {
    expect(setSource(notebook, "a", "a")).toBe(notebook);
    expect(setSource(notebook, "gone", "x")).toBe(notebook);
    expect(setSource(notebook, "a", "x").cells[1]).toBe(notebook.cells[1]);
    expect(clearOutputs(notebook).cells[0]).toBe(notebook.cells[0]);
  });
});

describe("undo", () => {
  test("brings a deleted cell back, with what was typed elsewhere since", () => {
    const history = pushSnapshot(emptyHistory, [notebook.cells, remove(notebook, "b").cells]);
    const deleted = setSource(remove(notebook, "b"), "a", "typed since");
    const back = undo(history, deleted)!;
    const restored = back.notebook;
    expect(restored.cells.map(({ source }) => source)).toEqual(["typed since", "b", "c"]);
    const forward = redo(back.history, restored)!;
    expect(ids(forward.notebook)).toBe("a c");
  });

  test("brings back the order and the kind", () => {
    const changed = changeKind(moveBy(notebook, "a", 1), "b", "markdown");
    const restored = undo(pushSnapshot(emptyHistory, [notebook.cells, changed.cells]), changed)!.notebook;
    expect(restored).toEqual(notebook);
  });

  test("has an end, and forgets what was undone once something new is done", () => {
    expect(undo(emptyHistory, notebook)).toBeNull();
    const undone = undo(pushSnapshot(emptyHistory, [[], notebook.cells]), notebook)!.history;
    expect(redo(pushSnapshot(undone, [[], notebook.cells]), notebook)).toBeNull();
  });

  test("keeps a hundred steps", () => {
    let history = emptyHistory;
    for (let step = 0; step < 150; step += 1) history = pushSnapshot(history, [[], notebook.cells]);
    expect(history.past).toHaveLength(100);
  });
});

test.each([
  ["split undo", "a|1\n2|c"],
  ["split undo redo", "a|1|2|c"],
  ["merge undo", "a|1\n2|c"],
  ["merge undo redo", "a|1\n2\nc"],
  ["split a undo", "a!|1\n2|c"],
  ["split b undo", "a|1!|2|c"],
  ["split b-2 undo", "a|1|2!|c"],
  ["split undo b redo", "a|1\n2!|c"],
  ["merge b undo", "a|1\n2\nc!"],
  ["move split b undo undo", "a|1!|2|c"],
  ["insert new undo", "new!|a|1\n2|c"],
])("text is neither lost nor duplicated by: %s", (steps, expected) => {
  const document = new ChapterDocument();
  document.change(() => setSource(notebook, "b", "1\n2"));
  document.select("b");
  const actions: Record<string, () => unknown> = {
    split: () => document.split("b", 2),
    merge: () => document.mergeBelow(),
    move: () => document.move(-1),
    insert: () => document.change((before) => insertAt(before, 0, [cell("new")]), true),
    undo: () => document.undo(),
    redo: () => document.redo(),
  };
  // Any other step is the id of a cell to type in.
  for (const step of steps.split(" ")) {
    if (actions[step]) actions[step]();
    else document.change((before) => setSource(before, step, `${document.cell(step)!.source}!`));
  }
  expect(document.cells.map(({ source }) => source).join("|")).toBe(expected);
});
