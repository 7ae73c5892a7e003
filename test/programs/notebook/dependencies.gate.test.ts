/** The dependencies of the cells in the course's own notebooks. */
import { readFileSync, readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { parseNotebook } from "../../../app/notebook/nbformat";
import type { Cell } from "../../../app/notebook/nbformat";
import { emptyKernelValues, planOf, snapshots } from "../../../app/notebook/dependencies/analysis";
import type { CellCode } from "../../../app/notebook/dependencies/analysis";

/** What a cell's metadata names beside the code. */
function needsOf({ metadata }: Cell): Pick<CellCode, "needs"> {
  const { needs } = { ...(metadata["distlab"] as { needs?: string[] } | undefined) };
  return needs === undefined ? {} : { needs };
}

test("every chapter is read, and no cell needs one below it", () => {
  const folder = new URL("../../../notebooks/", import.meta.url);
  for (const name of readdirSync(folder).filter((file) => file.endsWith(".ipynb"))) {
    const { cells } = parseNotebook(readFileSync(new URL(name, folder), "utf8"));
    const code = cells
      .filter((cell) => cell.cell_type === "code")
      .map((cell) => ({ id: String(cell["id"]), source: String(cell.source), ...needsOf(cell) }));
    for (const [at, { id, needs = [] }] of code.entries()) {
      const above = code.slice(0, at).map((cell) => cell.id);
      expect(above, `${name}: what ${id} needs`).toEqual(expect.arrayContaining([...needs]));
    }
    expect(snapshots(code).size).toBe(code.length);
    const last = code.at(-1)!.id;
    expect(planOf(code, emptyKernelValues, [last]).cells.at(-1)).toBe(last);
  }
});
