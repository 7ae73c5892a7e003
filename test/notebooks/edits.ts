/** Edits that a text invites its reader to make. Each notebook that has some lists them in a file of `edits/`. */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { parseNotebook } from "../../app/notebook/nbformat";
import { planOf, simulateCell, simulateFailedCell } from "../../app/notebook/dependencies/analysis";
import type { CellCode, MutableKernelValues } from "../../app/notebook/dependencies/analysis";
import { startSharingKernel, type SharingKernel } from "../support/shared-compiler";

export interface Edit {
  /** The id of the Markdown cell that invites it. */
  readonly invited: string;
  readonly cell: string;
  /** Each of the old texts must occur once in the cell. */
  readonly replace: readonly (readonly [old: string, edited: string])[];
  /** The cell whose output is judged. Default: `cell`. */
  readonly run?: string;
  /** What the text promises. The notebook's own output must not match. */
  readonly shows: RegExp;
}

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));
const joined = (text: unknown): string => [text ?? ""].flat().join("");

export const editedNotebooks = readdirSync(here("edits")).map((file) => file.replace(/\.ts$/, ""));
export const editedInGate = "q-canary";

function textOf(outputs: readonly unknown[]): string {
  return (outputs as { text?: unknown; evalue?: string; data?: Record<string, unknown> }[])
    .map(({ text, evalue, data }) => joined(text ?? evalue ?? data?.["text/plain"]))
    .join("\n");
}

/** Runs a cell as the page does: after those that it needs, if their values are missing or outdated. @returns its text */
async function runCell(
  kernel: SharingKernel,
  values: MutableKernelValues,
  code: readonly CellCode[],
  targetId: string,
): Promise<string> {
  const plan = planOf(code, values, [targetId]);
  const imports = plan.imports === "" ? [] : [{ id: "", source: plan.imports }];
  let text = "";
  for (const cell of [...imports, ...code.filter(({ id }) => plan.cells.includes(id))]) {
    const { status, outputs } = await kernel.execute(cell.source);
    text = textOf(outputs);
    if (cell.id !== targetId) expect(status, `${cell.id}: ${text}`).toBe("ok");
    if (status === "ok") simulateCell(values, cell);
    else simulateFailedCell(values, cell);
  }
  return text;
}

/** Makes each edit of a notebook in turn, runs the cells that it needs, and compares the result with the promise. */
export async function makeEdits(name: string): Promise<void> {
  const { edits } = (await import(here(`edits/${name}.ts`))) as { edits: readonly Edit[] };
  const { cells } = parseNotebook(readFileSync(here(`../../notebooks/${name}.ipynb`), "utf8"));
  const cellOf = (id: string, kind: string) => {
    const cell = cells.find((one) => one["id"] === id);
    expect(cell?.cell_type, `the cell ${id}`).toBe(kind);
    return cell!;
  };
  expect(edits).not.toEqual([]);
  const kernel = await startSharingKernel();
  const values: MutableKernelValues = new Map();
  try {
    for (const { invited, cell, replace, run = cell, shows } of edits) {
      cellOf(invited, "markdown");
      expect(textOf(cellOf(run, "code")["outputs"] as unknown[]), `${invited}, without the edit`).not.toMatch(shows);
      let edited = joined(cellOf(cell, "code").source);
      for (const [old, text] of replace) {
        expect(
          edited.split(old).length - 1,
          `the invited edit replaces "${old}", which the cell ${cell} must have exactly once`,
        ).toBe(1);
        edited = edited.replace(old, () => text);
      }
      const code = cells
        .filter(({ cell_type }) => cell_type === "code")
        .map((one) => ({ id: String(one["id"]), source: one["id"] === cell ? edited : joined(one.source) }));
      expect(await runCell(kernel, values, code, run), `${invited}, with the edit`).toMatch(shows);
    }
  } finally {
    await kernel.shutdown();
  }
}
