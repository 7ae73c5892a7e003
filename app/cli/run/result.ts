/** The result of running one notebook. */
import type { Notebook } from "../../notebook/nbformat";
import type { NotebookReport } from "../../notebook/run";
import type { NotebookFile } from "./notebooks";

export interface RunResult {
  readonly file: NotebookFile;
  /** The result of each cell. Undefined if the notebook could not be run, for example because no kernel started. */
  readonly report?: NotebookReport;
  /** The error message if the notebook could not be read, run or written. */
  readonly errorMessage?: string;
  /** With --write: whether the file has changed. */
  readonly written?: boolean;
  /** The duration of the run, including the kernel's start-up. */
  readonly milliseconds: number;
}

/** A notebook's entry in the output of `--json`. */
export interface JsonRow {
  readonly notebook: string;
  readonly ok: boolean;
  /** The number of code cells. */
  readonly cells: number;
  /** The number of cells that failed or whose output differs. All cells count if the kernel did not start. */
  readonly failed: number;
  readonly milliseconds: number;
}

export const isOk = (result: RunResult): boolean => result.errorMessage === undefined && result.report?.ok === true;

export function countCodeCells(notebook: Notebook): number {
  return notebook.cells.filter((cell) => cell.cell_type === "code").length;
}

export function toJsonRow(result: RunResult): JsonRow {
  const cells = countCodeCells(result.file.notebook);
  const failedCount = result.report?.cells.filter(
    ({ outcome }) => outcome === "failed" || outcome === "differs",
  ).length;
  return {
    notebook: result.file.name,
    ok: isOk(result),
    cells,
    failed: failedCount ?? cells,
    milliseconds: Math.round(result.milliseconds),
  };
}
