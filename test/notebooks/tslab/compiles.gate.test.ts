/** Stock tslab compiles every cell of every notebook, and damages none. `npm run author` picks a chapter's case. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename } from "node:path";
import { Script } from "node:vm";
import ts from "typescript";
import { beforeAll, expect, test } from "vitest";
import { allNotebooks } from "../../../app/cli/run/notebooks";
import { courseRoot } from "../../../app/course/paths";
import { multilineText } from "../../../app/notebook/canonical";
import type { Notebook } from "../../../app/notebook/nbformat";
import { tagsOf } from "../../../app/notebook/run";
import { lazy } from "../../support/lazy";

const tslab = lazy(
  () => createRequire(import.meta.url)("tslab/dist/converter.js") as typeof import("tslab/dist/converter"),
);
const converter = lazy(() => tslab().createConverter({ isJS: false, isBrowser: false }));
beforeAll(() => () => converter().close());

/** The elements of the code's destructuring patterns. */
function bindingsIn(code: string): ts.BindingElement[] {
  const found: ts.BindingElement[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isBindingElement(node)) found.push(node);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile("cell.ts", code, ts.ScriptTarget.ES2022, true));
  return found;
}

/** tslab turns the key of `{ x: y }` into `exports.x` if an earlier cell declares that field. That may still parse. */
const hasDamagedKey = (output: string): boolean =>
  bindingsIn(output).some(({ name, propertyName }) => /^exports\b/.test((propertyName ?? name).getText()));

function faultsOf(cells: readonly (readonly [id: string, code: string])[]): string[] {
  let declarations = "";
  return cells.flatMap(([id, code]) => {
    const { diagnostics, declOutput, output = "" } = converter().convert(declarations, code);
    if (diagnostics.length > 0) return [`${id}: ${diagnostics[0]!.messageText}`];
    declarations = declOutput ?? "";
    if (hasDamagedKey(output)) return [`${id}: tslab damages a renamed property in a destructuring pattern`];
    try {
      // tslab's executor runs a cell as the body of a function with these parameters.
      void new Script(`(async function (exports, require) { ${output}\n})`);
      return [];
    } catch (error) {
      return [`${id}: ${(error as Error).message}`];
    }
  });
}

test("a type error and a damaged pattern are found, also one that parses", () => {
  const cells = {
    pair: "const pair = { a: 1 };",
    typed: "const text: string = pair.a;",
    renamed: "const { a: b } = pair;",
    parses: "function f() { for (const { a: c } of [pair]) console.log(c); }",
  };
  expect(faultsOf(Object.entries(cells))).toEqual([
    expect.stringMatching(/^typed: Type 'number'/),
    expect.stringMatching(/^renamed: /),
    expect.stringMatching(/^parses: tslab damages/),
  ]);
});

function codeOf(path: string): (readonly [id: string, code: string])[] {
  const { cells } = JSON.parse(readFileSync(path, "utf8")) as Notebook;
  const code = cells.filter((cell) => cell.cell_type === "code" && !tagsOf(cell).includes("raises-exception"));
  return code.map((cell) => [String(cell["id"]), multilineText(cell.source)]);
}

for (const path of allNotebooks(courseRoot()))
  test(basename(path), { tags: "release" }, () => expect(faultsOf(codeOf(path))).toEqual([]));
