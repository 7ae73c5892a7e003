/** The marks of a reader's edits in a chapter, and of the results that depend on them. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { snapshots } from "../../../app/notebook/dependencies/analysis";
import { childrenOf } from "../../../app/notebook/dependencies/syntax-tree";
import { isFoldedCode } from "../../../app/notebook/folding";
import { readNotebook, type Cell, type Notebook } from "../../../app/notebook/notebook";
import { parseCode } from "../../../app/notebook/parse-code";
import { codeCellsOf } from "../../../app/page/model/cell-code";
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

const folder = new URL("../../../notebooks/", import.meta.url);
const chapterFiles = readdirSync(folder).filter((file) => /^(?:[01]\d|20)-.*\.ipynb$/.test(file));

/** A cell's last statement, if that is a call. */
function lastCallOf({ source }: Cell): string | null {
  const statement = childrenOf(parseCode(source).topNode).at(-1);
  const expression = statement?.name === "ExpressionStatement" ? statement.firstChild! : null;
  const call = expression?.name === "AwaitExpression" ? expression.lastChild : expression;
  return call?.name === "CallExpression" ? source.slice(statement!.from, statement!.to) : null;
}

test.each(chapterFiles)(
  "in %s, repeating a call marks no result, and assigning a variable does",
  { tags: "long" },
  (file) => {
    const chapter = readNotebook(JSON.parse(readFileSync(new URL(file, folder), "utf8")));
    const markedBy = (source: string, position: number): readonly string[] => [
      ...findEdits(
        { ...chapter, cells: chapter.cells.toSpliced(position, 0, code("my-cell", source)) },
        chapter,
      ).keys(),
    ];
    const calls = chapter.cells.flatMap((cell, index) => {
      const call = cell.kind === "code" && !isFoldedCode(cell) ? lastCallOf(cell) : null;
      return call === null ? [] : [{ call, marked: markedBy(call, index + 1) }];
    });
    expect(calls).not.toEqual([]);
    expect(calls.filter(({ marked }) => marked.length > 0)).toEqual([]);

    const inputs = snapshots(codeCellsOf(chapter));
    const variablesOf = ({ id }: Cell): readonly string[] =>
      [...(inputs.get(id)?.inputs ?? [])].flatMap(([name, { importStatement }]) =>
        importStatement === null && /^[a-z]\w*$/.test(name) ? name : [],
      );
    const user = chapter.cells.findLast((cell) => cell.outputs.length > 0 && variablesOf(cell).length > 0)!;
    expect(markedBy(`${variablesOf(user)[0]} = other;`, chapter.cells.indexOf(user))).toContain(user.id);
  },
);
