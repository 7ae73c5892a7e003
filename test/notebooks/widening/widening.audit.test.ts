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
import { sampledIf } from "../../support/sample";

const folder = join(import.meta.dirname, "../../../notebooks");

for (const file of readdirSync(folder).filter((name) => name.endsWith(".ipynb"))) {
  const notebook = readNotebook(JSON.parse(readFileSync(join(folder, file), "utf8")));
  if (!notebook.cells.some(declaresCheck)) continue;
  const id = file.replace(".ipynb", "");
  test.concurrent(id, sampledIf(id === "q-conditional-write"), async ({ expect }) => {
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
