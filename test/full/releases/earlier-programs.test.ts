/** Every cell of every notebook of earlier releases runs with today's library. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { readNotebook } from "../../../app/notebook/notebook";
import { keptPrograms } from "../../formats/programs/read";
import { faultsOf } from "../../formats/programs/run";

const codeOf = (cells: readonly { source: string }[]) => JSON.stringify(cells.map(({ source }) => source));

// Notebooks with identical code run once. Today's notebooks run in test/jupyter.
const folder = join(courseRoot(), "notebooks");
const covered = new Set(
  readdirSync(folder)
    .filter((name) => name.endsWith(".ipynb"))
    .map((name) => readNotebook(JSON.parse(readFileSync(join(folder, name), "utf8"))))
    .map(({ cells }) => codeOf(cells.filter(({ kind }) => kind === "code"))),
);

for (const { release, notebooks } of keptPrograms) {
  for (const [name, cells] of Object.entries(notebooks)) {
    if (covered.has(codeOf(cells))) continue;
    covered.add(codeOf(cells));
    test.concurrent(`${name} of ${release}`, async ({ expect }) => {
      expect(cells).not.toEqual([]);
      expect(await faultsOf(name, cells)).toBe("");
    });
  }
}
