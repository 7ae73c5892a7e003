/** As in Jupyter, with the deeper sections left collapsed: the main path runs, and shows what the chapter has stored. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { canonicalOutputs, multilineText } from "../../../app/notebook/canonical";
import { mainPathOf } from "../../../app/notebook/going-deeper-sections";
import { courseMetadataOf, type Json } from "../../../app/notebook/json";
import { parseNotebook, type Notebook } from "../../../app/notebook/nbformat";
import { cellOutputText } from "../../../app/notebook/output-text";
import { tagsOf } from "../../../app/notebook/run";
import { sampledIf } from "../../support/sample";
import { startSharingKernel } from "../../support/shared-compiler";

const folder = join(import.meta.dirname, "../../../notebooks");
/** A sample. For every chapter, `content/rules.ts` checks that the main path needs no deeper cell. */
const chapters = [
  "02-eight-fallacies.ipynb",
  "03-building-blocks.ipynb",
  "14-raft-election.ipynb",
  "17-two-and-three-phase-commit.ipynb",
  "24-build-a-store.ipynb",
];

/** Runs the code that Jupyter sees. @param only the cells to run, from those of the main path */
async function expectStoredOutputs(name: string, only: (cells: Notebook["cells"]) => Notebook["cells"]): Promise<void> {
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

const isExercise = (cell: Notebook["cells"][number]): boolean => "exercise" in courseMetadataOf(cell);

for (const name of chapters)
  test.concurrent(`${name}: the main path`, sampledIf(name.startsWith("14-")), () =>
    expectStoredOutputs(name, (cells) => cells.filter((cell) => !isExercise(cell))),
  );

test("11-quorums.ipynb: the last exercise of the path is the first cell of a kernel", () =>
  expectStoredOutputs("11-quorums.ipynb", (cells) => [cells.findLast(isExercise)!]));
