/** Notebooks as others run them: samples under nbclient, and all on stock tslab. */
import { copyFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { allNotebooks } from "../../../app/cli/run/notebooks";
import { courseRoot } from "../../../app/course/paths";
import { runDistlab } from "../runs/run-distlab";
import { useJupyter } from "../../programs/jupyter/support";

const notebooks = join(courseRoot(), "notebooks");
const jupyter = useJupyter();

// Together they have charts, players, tables, sliders, choices, predictions and checks.
test.concurrent.each(["01-why-distribute.ipynb", "14-raft-election.ipynb"])("%s runs in Jupyter", async (name) => {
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

const names = allNotebooks(courseRoot()).map((path) => basename(path, ".ipynb"));

test.concurrent.each(names)("on stock tslab %s shows the same drawings and text", async (name) => {
  const { isOk, text } = await runDistlab("run", name, "--check", "--kernel", "stock");
  expect(isOk, text).toBe(true);
});
