/** A chapter's code cells, and the code that each of them needs. */
import { readFileSync } from "node:fs";
import { courseRoot } from "../../../app/course/paths";
import { emptyKernelValues, planOf, type CellCode } from "../../../app/notebook/dependencies/analysis";
import { parseNotebook } from "../../../app/notebook/nbformat";

export function codeCellsOf(chapter: string): readonly CellCode[] {
  const { cells } = parseNotebook(readFileSync(`${courseRoot()}/notebooks/${chapter}.ipynb`, "utf8"));
  return cells.flatMap((cell) =>
    cell.cell_type === "code" ? [{ id: String(cell["id"]), source: String(cell.source) }] : [],
  );
}

/** The code that a new kernel runs for one cell. */
export function neededCode(cells: readonly CellCode[], id: string): readonly string[] {
  const plan = planOf(cells, emptyKernelValues, [id]);
  return [plan.imports, ...cells.filter((cell) => plan.cells.includes(cell.id)).map(({ source }) => source)];
}
