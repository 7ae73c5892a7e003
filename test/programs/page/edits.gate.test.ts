/** Which results a reader's new cell marks as out of date, in the course's own chapters. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { snapshots } from "../../../app/notebook/dependencies/analysis";
import { childrenOf } from "../../../app/notebook/dependencies/syntax-tree";
import { isFoldedCode } from "../../../app/notebook/folding";
import { readNotebook, type Cell } from "../../../app/notebook/notebook";
import { parseCode } from "../../../app/notebook/parse-code";
import { codeCellsOf } from "../../../app/page/model/cell-code";
import { findEdits } from "../../../app/page/model/edits";

const added = (source: string): Cell => ({
  id: "my-cell",
  kind: "code",
  source,
  metadata: {},
  outputs: [],
  executionCount: null,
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

test.each(chapterFiles)("in %s, repeating a call marks no result, and assigning a variable does", (file) => {
  const chapter = readNotebook(JSON.parse(readFileSync(new URL(file, folder), "utf8")));
  const markedBy = (source: string, position: number): readonly string[] => [
    ...findEdits({ ...chapter, cells: chapter.cells.toSpliced(position, 0, added(source)) }, chapter).keys(),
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
});
