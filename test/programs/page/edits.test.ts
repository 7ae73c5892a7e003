/** The marks of a reader's edits in a chapter, and of the results that depend on them. */
import { expect, test } from "vitest";
import { type Cell, type Notebook } from "../../../app/notebook/notebook";
import { findEdits, withResultsRestored } from "../../../app/page/model/edits";

const code = (id: string, source: string, text?: string): Cell => ({
  id,
  kind: "code",
  source,
  metadata: {},
  outputs: text === undefined ? [] : [{ kind: "stream", name: "stdout", text }],
  executionCount: null,
});
const notebook = (...cells: Cell[]): Notebook => ({ cells, metadata: {}, formatMinor: 5 });
const course = notebook(
  code("settings", "const timeout = 100;\nconst loss = 3;"),
  code("helper", "const twice = () => 2 * timeout;"),
  code("chart", "console.log(twice());", "200"),
  code("other", "console.log(loss);", "3"),
);
const changed = (base: Notebook, ...cells: Cell[]): Notebook =>
  notebook(...base.cells.map((cell) => cells.find(({ id }) => id === cell.id) ?? cell));
const marksOf = (mine: Notebook) => Object.fromEntries(findEdits(mine, course));
const shorter = changed(course, code("settings", "const timeout = 30;\nconst loss = 3;"));

test("an edit marks its cell and the results that use what has changed, also through a helper", () => {
  expect(marksOf(course)).toEqual({});
  expect(marksOf(shorter)).toEqual({
    settings: { cells: ["settings"] },
    chart: { cells: ["settings"], name: "timeout" },
  });
});

test("a comment marks only its own cell", () => {
  const commented = changed(course, code("settings", "// mine\nconst timeout = 100;\nconst loss = 3;"));
  expect(Object.keys(marksOf(commented))).toEqual(["settings"]);
});

test("a result names every edit that it depends on", () => {
  const both = changed(shorter, code("helper", "const twice = () => 3 * timeout;"));
  expect(marksOf(both)["chart"]!.cells.toSorted()).toEqual(["helper", "settings"]);
});

test("an added cell has no mark, but a result that uses it has one", () => {
  const added = notebook(...course.cells.toSpliced(3, 0, code("mine", "const loss = 9;")));
  expect(marksOf(added)).toEqual({ other: { cells: ["mine"], name: "loss" } });
});

test("a function that the reader declares again reaches the helpers of the cell that declared it first", () => {
  const helpers = code("helpers", "function inner() { return 1; }\nfunction outer() { return inner(); }");
  const results = [code("indirect", "outer()", "1"), code("direct", "inner()", "1")];
  const mine = notebook(helpers, code("mine", "function inner() { return 2; }"), ...results);
  expect([...findEdits(mine, notebook(helpers, ...results))]).toEqual(
    ["indirect", "direct"].map((id) => [id, { cells: ["mine"], name: "inner" }]),
  );
});

test("restoring an edit brings back the course's results, unless they depend on another edit", () => {
  const rerun = changed(shorter, code("chart", "console.log(twice());", "60"));
  expect(withResultsRestored(rerun, changed(rerun, course.cells[0]!), course)).toEqual(course);
  const both = changed(rerun, code("helper", "const twice = () => 3 * timeout;"));
  const partly = changed(both, course.cells[0]!);
  expect(withResultsRestored(both, partly, course)).toEqual(partly);
});
