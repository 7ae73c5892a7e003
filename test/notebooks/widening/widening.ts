/**
 * Every check that a notebook declares is repeated with one thing more at a time, and gives the results in `records/`.
 * `npm run widen -- 13-` tries one notebook, and `npm run widen -- 13- --update` rewrites its record.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { summaryCellsOf } from "../../../app/notebook/summary-section";
import { declaresCheck, faultsOf, recordOf, runDeclaredChecks, type Found } from "../content/declared-checks";

const folder = join(import.meta.dirname, "../../../notebooks");

export const widenedInGate = "q-conditional-write";

/** Defines a case for each chosen notebook that declares a check. */
export function testWidenings(isChosen: (id: string) => boolean): void {
  const ids = readdirSync(folder).flatMap((name) => /^(.+)\.ipynb$/.exec(name)?.[1] ?? []);
  for (const id of ids.filter(isChosen)) {
    const notebook = readNotebook(JSON.parse(readFileSync(join(folder, `${id}.ipynb`), "utf8")));
    if (!notebook.cells.some(declaresCheck)) continue;
    test.concurrent(id, async ({ expect }) => {
      const summary = summaryCellsOf(notebook.cells);
      const proseFor = ({ cell }: Found): string =>
        (summary.some((one) => one.id === cell) ? summary : notebook.cells)
          .flatMap(({ kind, source }) => (kind === "markdown" ? [source] : []))
          .join("\n");
      const checks = await runDeclaredChecks(notebook);
      const record = checks.map(recordOf).join("\n");
      expect(checks, "a declared check must be the value of a top-level const").not.toEqual([]);
      const faults = checks.flatMap((check) => faultsOf(check, proseFor(check)));
      expect(faults.length, `${faults.join("\n\n")}\n\n${record}\nfaults`).toBe(0);
      await expect(record).toMatchFileSnapshot(`records/${id}.txt`);
    });
  }
}
