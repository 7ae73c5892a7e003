/** One chapter of the first release, with many of the library's functions; `test:full` runs them all. */
import { expect, test } from "vitest";
import { keptPrograms } from "../../formats/programs/read";
import { faultsOf } from "../../formats/programs/run";

const name = "01-why-distribute.ipynb";
const cells = keptPrograms[0]!.notebooks[name]!;

test("a chapter of an earlier release runs with today's library", { timeout: 600_000 }, async () => {
  expect(await faultsOf(name, cells)).toBe("");
});

test("a function that is gone would be noticed", { timeout: 600_000 }, async () => {
  const source = 'import { noSuchFunction } from "distlab";\nnoSuchFunction();';
  expect(await faultsOf(name, [{ id: "gone", source, tags: [] }])).toContain("noSuchFunction");
});
