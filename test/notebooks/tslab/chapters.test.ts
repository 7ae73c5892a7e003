/** Notebooks as others run them: samples under nbclient and on stock tslab. `compiles.test.ts` has all notebooks. */
// @module-tag release
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { runChapters } from "../runs/run-chapters";
import { sampleNotebooks } from "../../programs/jupyter/sample";
import { useJupyter } from "../../programs/jupyter/support";

const notebooks = join(courseRoot(), "notebooks");
const jupyter = useJupyter();

test.each(sampleNotebooks.map((name) => `${name}.ipynb`))("%s runs in Jupyter", async (name) => {
  // A copy, so that the source stays as it is.
  const copy = join(jupyter.folder, name);
  copyFileSync(join(notebooks, name), copy);
  const { cells, raised } = await jupyter.execute(copy);
  expect(raised).toBeNull();
  const written = cells.filter(({ source }) => source.trim() !== "");
  expect(written.length).toBeGreaterThan(0);
  expect(written.map(({ executionCount }) => executionCount)).toEqual(written.map((_, at) => at + 1));
  expect(written.filter(({ outputs }) => outputs.some((output) => output.output_type === "error"))).toEqual([]);
});

test.for([
  ["01-why-distribute", "charts, controls and services"],
  ["02-eight-fallacies", "sequential code"],
  ["14-raft-election", "players and the model checker"],
  ["19-real-systems", "real processes"],
  ["24-build-a-store", "a lab"],
  ["on-call", "incidents"],
] as const)("on stock tslab %s, with %s, shows the same drawings and text", ([name]) => {
  const { status, text } = runChapters(name, "--check", "--kernel", "stock");
  expect(status, text).toBe(0);
});
