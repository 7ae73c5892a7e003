/**
 * Stock tslab does not find a variable of an earlier cell in `{ name }` (see app/kernel/compiler/shorthand.ts): "name is not
 * defined". The chapters also run there, so they write `{ name: name }` or spread what they share.
 */
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { expect, test } from "vitest";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { multilineText as textOf } from "../../../app/notebook/canonical";
import { stagedFiles } from "../../repository/tidy/source";

/** The names in `{ name }` that the code does not declare itself. */
function fromElsewhere(code: string): string[] {
  const file = ts.createSourceFile("/cell.ts", code, ts.ScriptTarget.ES2022, true);
  const host: ts.CompilerHost = {
    fileExists: (path) => path === "/cell.ts",
    getCanonicalFileName: (path) => path,
    getCurrentDirectory: () => "/",
    getDefaultLibFileName: () => "/lib.d.ts",
    getNewLine: () => "\n",
    getSourceFile: (path) => (path === "/cell.ts" ? file : undefined),
    readFile: () => undefined,
    useCaseSensitiveFileNames: () => true,
    writeFile: () => {},
  };
  const checker = ts.createProgram(["/cell.ts"], { noLib: true, noResolve: true, types: [] }, host).getTypeChecker();
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isShorthandPropertyAssignment(node) && !checker.getShorthandAssignmentValueSymbol(node)?.declarations) {
      found.push(node.name.text);
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}

test("finds the names that a cell takes from an earlier one", () => {
  expect(fromElsewhere("const a = 1; run({ a, b }); run({ c: c }); ((d) => ({ d, e }))(1);")).toEqual(["b", "e"]);
});

test("no chapter's cell takes a variable of an earlier cell in a short property", () => {
  const root = fileURLToPath(new URL("../../..", import.meta.url));
  const found = stagedFiles(root, "notebooks")
    .filter(({ path }) => path.endsWith(".ipynb"))
    .flatMap(({ path, text }) =>
      parseNotebook(text)
        .cells.filter((cell) => cell.cell_type === "code")
        .flatMap((cell) =>
          fromElsewhere(textOf(cell.source)).map((name) => `${basename(path)} ${cell.id}: { ${name} }`),
        ),
    );
  expect(found).toEqual([]);
});
