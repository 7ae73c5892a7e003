/** Each cell of each chapter compiles after nothing but the cells that it needs: no name and no type is missing. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { Compiler } from "../../../app/kernel/compiler/compiler";
import { nodeCompilerDependencies } from "../../../app/kernel/compiler/tslab";
import { emptyKernelValues, planOf, type CellCode } from "../../../app/notebook/dependencies/analysis";
import { chaptersOfTheCourse } from "../../browser/support/course";
import { moduleOf, typeErrorsIn } from "../type-check";

const root = fileURLToPath(new URL("../../..", import.meta.url));

function codeCellsOf(chapter: string): readonly CellCode[] {
  const { cells } = parseNotebook(readFileSync(`${root}/notebooks/${chapter}.ipynb`, "utf8"));
  return cells.flatMap((cell) =>
    cell.cell_type === "code" ? [{ id: String(cell["id"]), source: String(cell.source) }] : [],
  );
}

/** The code that a new kernel runs for one cell. */
function neededCode(cells: readonly CellCode[], id: string): readonly string[] {
  const plan = planOf(cells, emptyKernelValues, [id]);
  return [plan.imports, ...cells.filter((cell) => plan.cells.includes(cell.id)).map(({ source }) => source)];
}

/** What is declared after these codes, or what the compiler objects to; what was compiled before is remembered. */
function declarationsAfter(compiler: Compiler, codes: readonly string[], known: Map<string, string>): string {
  let [declarations, key] = ["", ""];
  for (const code of codes.filter((one) => one !== "")) {
    key += `${code}\n\n`;
    const found = known.get(key);
    if (found === undefined) {
      const compiled = compiler.compile(code, declarations);
      if (compiled.kind === "diagnostics") return `${code}\n${compiled.diagnostics[0]!.messageText}`;
      known.set(key, compiled.declarations);
    }
    declarations = known.get(key)!;
  }
  return "";
}

test("14-raft-election, with the kernel's compiler", () => {
  const compiler = new Compiler(root, nodeCompilerDependencies());
  onTestFinished(() => compiler.close());
  const cells = codeCellsOf("14-raft-election");
  const known = new Map<string, string>();
  const faults = cells.map(({ id }) => declarationsAfter(compiler, neededCode(cells, id), known));
  expect(faults.filter((fault) => fault !== "")).toEqual([]);
});

test("all chapters, with the native compiler, which finds a missing name among them", { tags: "release" }, () => {
  const namesByCode = new Map([[moduleOf(["show(1);"]), "wrong"]]);
  for (const chapter of chaptersOfTheCourse()) {
    const cells = codeCellsOf(chapter);
    for (const { id } of cells) namesByCode.set(moduleOf(neededCode(cells, id)), `${chapter}.${id}`);
  }
  expect(typeErrorsIn(namesByCode)).toEqual([expect.stringMatching(/^wrong\.ts.*Cannot find name 'show'/)]);
});
