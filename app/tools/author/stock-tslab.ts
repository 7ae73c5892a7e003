/** `faultsOnStockTslab` finds the cells that Jupyter's unmodified tslab cannot compile, or damages. It runs no cell. */
import { createRequire } from "node:module";
import { Script } from "node:vm";
import type ts from "typescript";
import type { CellCode } from "../../notebook/dependencies/analysis";

type Tslab = typeof import("tslab/dist/converter");

/** Loads tslab on demand, because only a run of `npm run author` with changed code needs it. */
const load = createRequire(import.meta.url);

/** The elements of the code's destructuring patterns. */
function bindingsIn(code: string): ts.BindingElement[] {
  const typescript = load("@tslab/typescript-for-tslab") as typeof ts;
  const found: ts.BindingElement[] = [];
  const visit = (node: ts.Node): void => {
    if (typescript.isBindingElement(node)) found.push(node);
    typescript.forEachChild(node, visit);
  };
  visit(typescript.createSourceFile("cell.ts", code, typescript.ScriptTarget.ES2022, true));
  return found;
}

/** tslab turns the key of `{ x: y }` into `exports.x` if an earlier cell declares that field. That may still parse. */
const hasDamagedKey = (output: string): boolean =>
  bindingsIn(output).some(({ name, propertyName }) => /^exports\b/.test((propertyName ?? name).getText()));

/** Why tslab's executor cannot run a cell's compiled code; undefined if it can. */
function faultIn(output: string): string | undefined {
  if (hasDamagedKey(output)) return "tslab damages a renamed property in a destructuring pattern";
  try {
    // tslab's executor runs a cell as the body of a function with these parameters.
    void new Script(`(async function (exports, require) { ${output}\n})`);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Compiles the cells in order, with imports resolved from the current folder. @returns each fault after its cell's id */
export function faultsOnStockTslab(cells: readonly CellCode[]): string[] {
  const tslab = load("tslab/dist/converter.js") as Tslab;
  const converter = tslab.createConverter({ isJS: false, isBrowser: false });
  let declarations = "";
  try {
    return cells.flatMap(({ id, source }) => {
      const { diagnostics, declOutput = "", output = "" } = converter.convert(declarations, source);
      if (diagnostics.length > 0) return [`${id}: ${diagnostics[0]!.messageText}`];
      declarations = declOutput;
      const fault = faultIn(output);
      return fault === undefined ? [] : [`${id}: ${fault}`];
    });
  } finally {
    converter.close();
  }
}
