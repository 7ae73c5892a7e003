/** Tests that every cell of every notebook of earlier releases runs with today's library. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { readNotebook } from "../../../app/notebook/notebook";
import { keptPrograms } from "./read";
import { faultsOf } from "./run";

const codeOf = (cells: readonly { source: string }[]) => JSON.stringify(cells.map(({ source }) => source));

/** Registers a test for each notebook of the chosen releases. They are numbered from 1, like the format versions. */
export function testEarlierNotebooks(isChosen: (version: number) => boolean): void {
  // Notebooks with identical code run once. Today's notebooks run in test/programs/jupyter.
  const folder = join(courseRoot(), "notebooks");
  const covered = new Set(
    readdirSync(folder)
      .filter((name) => name.endsWith(".ipynb"))
      .map((name) => readNotebook(JSON.parse(readFileSync(join(folder, name), "utf8"))))
      .map(({ cells }) => codeOf(cells.filter(({ kind }) => kind === "code"))),
  );
  for (const [index, { release, notebooks }] of keptPrograms.entries()) {
    for (const [name, cells] of Object.entries(notebooks)) {
      if (covered.has(codeOf(cells))) continue;
      covered.add(codeOf(cells));
      if (!isChosen(index + 1)) continue;
      test.concurrent(`${name} of ${release}`, async ({ expect }) => {
        expect(cells).not.toEqual([]);
        expect(await faultsOf(name, cells)).toBe("");
      });
    }
  }
}
