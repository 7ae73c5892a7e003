/** Every fault that a notebook gives to a simulation or to a service hits something, in at least one of its cell's runs. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { emptyKernelValues, planOf } from "../../../app/notebook/dependencies/analysis";
import { readNotebook } from "../../../app/notebook/notebook";
import { codeCellsOf } from "../../../app/page/model/cell-code";
import { missedFaults, type Code } from "./missed-faults";

const folder = new URL("../../../notebooks/", import.meta.url);

/** The cells that name a fault, and those that they need. */
function cellsWithFaults(file: string): readonly Code[] {
  const notebook = readNotebook(JSON.parse(readFileSync(new URL(file, folder), "utf8")));
  const namesFault = /\bfaults\b|\b(?:crash|partition|cutLinks|holdLinks|pause|slow|drop|delay|duplicate)\(/;
  const wanted = notebook.cells.filter(
    ({ kind, source }) => kind === "code" && namesFault.test(source) && !/\bawait\b|"node:/.test(source),
  );
  const ids = wanted.map(({ id }) => id);
  const { cells } = planOf(codeCellsOf(notebook), emptyKernelValues, ids);
  return notebook.cells.filter(({ id }) => cells.includes(id));
}

test.for(readdirSync(folder).filter((file) => file.endsWith(".ipynb")))("%s", async (file) => {
  expect(await missedFaults(cellsWithFaults(file))).toEqual([]);
});
