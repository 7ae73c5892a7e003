/** Runs a chapter as Jupyter does with the deeper sections left collapsed, and expects the outputs that it has stored. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { canonicalOutputs, multilineText } from "../../../app/notebook/canonical";
import { mainPathOf } from "../../../app/notebook/going-deeper-sections";
import { courseMetadataOf, type Json } from "../../../app/notebook/json";
import { parseNotebook, type Notebook } from "../../../app/notebook/nbformat";
import { cellOutputText } from "../../../app/notebook/output-text";
import { tagsOf } from "../../../app/notebook/run";
import { startSharingKernel } from "../../support/shared-compiler";

const folder = join(import.meta.dirname, "../../../notebooks");

/** Runs the code that Jupyter sees. @param only the cells to run, from those of the main path */
export async function expectStoredOutputs(
  name: string,
  only: (cells: Notebook["cells"]) => Notebook["cells"],
): Promise<void> {
  const text = readFileSync(join(folder, name), "utf8");
  const sources = new Map((JSON.parse(text) as Notebook).cells.map((cell) => [cell["id"], multilineText(cell.source)]));
  const kernel = await startSharingKernel();
  try {
    for (const cell of only(mainPathOf(parseNotebook(text).cells).filter((one) => one.cell_type === "code"))) {
      const { status, outputs } = await kernel.execute(sources.get(cell["id"])!);
      const shown = cellOutputText(canonicalOutputs(outputs as unknown as Json, null));
      const id = multilineText(cell["id"]);
      expect(status, `${id}: ${shown}`).toBe(tagsOf(cell).includes("raises-exception") ? "error" : "ok");
      // A check shows the answer of whoever runs this.
      if (tagsOf(cell).length === 0 && !isExercise(cell)) expect(shown, id).toBe(cellOutputText(cell["outputs"]));
    }
  } finally {
    await kernel.shutdown();
  }
}

export const isExercise = (cell: Notebook["cells"][number]): boolean => "exercise" in courseMetadataOf(cell);

/** For every chapter, `content/rules.ts` checks that the main path needs no deeper cell, so a sample suffices here. */
export function testMainPath(name: string): void {
  test.concurrent(`${name}: the main path`, () =>
    expectStoredOutputs(name, (cells) => cells.filter((cell) => !isExercise(cell))));
}
