/**
 * Runs a notebook's code cells in a kernel, in order, and collects their outputs. The input notebook is not modified;
 * the report contains an executed copy.
 */
import { isDeepStrictEqual } from "node:util";
import { setTimeout as delay } from "node:timers/promises";
import type { Cell, Notebook } from "./nbformat";
import { canonicalNotebook, canonicalOutputs, multilineText } from "./canonical";
import { findUncaughtError } from "./uncaught";
import { compareOutputs } from "./compare-outputs";
import type { CompareOptions, Difference } from "./compare-outputs";
import type { PathCleaner } from "./normalise-outputs";
import type { Json } from "./json";

/** The kernel methods that `runNotebook` needs. `KernelClient` and `HeadlessKernel` implement them. */
export interface CellRunner {
  execute(code: string, options?: ExecuteLimits): Promise<CellResult>;
  /** Waits briefly for the cells' pending timers. */
  settle?(): Promise<void>;
}

export interface ExecuteLimits {
  readonly timeoutMs?: number;
  /** Called with output that arrives after the cell has ended. */
  readonly onLate?: (output: unknown) => void;
}

export interface CellResult {
  readonly status: "ok" | "error" | "aborted";
  readonly outputs: readonly unknown[];
  /** How long the cell ran. */
  readonly milliseconds: number;
}

/** The delay before an aborted cell is retried. Unmodified tslab aborts all requests for 200 ms after an error. */
const abortWindowMs = 250;

export interface RunOptions {
  /** A cell that runs longer is interrupted and has failed. Default: no limit. */
  readonly timeoutMs?: number;
  /** Run the cells after one that failed. Default false. */
  readonly keepGoing?: boolean;
  /** Compare with the notebook's own outputs, except in cells tagged `real-time`. Default: do not. */
  readonly compare?: CompareOptions;
  /** Replaces this machine's paths in the outputs with placeholders. By default they are left unchanged. */
  readonly cleanPaths?: PathCleaner;
  /** Called before each code cell, and once at the end with `done` equal to `cells`. */
  readonly onProgress?: (progress: Progress) => void;
}

export interface Progress {
  /** The number of code cells that have been handled. */
  readonly done: number;
  /** The total number of code cells. */
  readonly cells: number;
  /** The id of the cell that runs now; empty at the end. */
  readonly id: string;
}

/** `raised` means an expected error, in a cell tagged `raises-exception`. It does not count as a failure. */
export type CellOutcome = "ok" | "raised" | "failed" | "differs" | "not run";

export interface CellReport {
  readonly id: string;
  /** The cell's position among the code cells, from 1, which is also its execution count. */
  readonly number: number;
  readonly source: string;
  readonly outcome: CellOutcome;
  readonly milliseconds: number;
  /** nbformat outputs of this run. */
  readonly outputs: readonly Json[];
  /** Set if the outcome is `differs`. */
  readonly difference?: Difference;
}

export interface NotebookReport {
  /** Whether every cell ran without an unexpected error or a difference in its outputs. */
  readonly ok: boolean;
  readonly cells: readonly CellReport[];
  readonly milliseconds: number;
  /** The notebook with this run's outputs, in the canonical form in which notebooks are committed. */
  readonly executed: Notebook;
}

export function tagsOf(cell: Cell): readonly string[] {
  const tags = cell.metadata["tags"];
  return Array.isArray(tags) ? tags.filter((tag) => typeof tag === "string") : [];
}

/** Runs all code cells; stops at the first that fails unless `keepGoing`. Never rejects because of what cells do. */
export async function runNotebook(
  notebook: Notebook,
  kernel: CellRunner,
  options: RunOptions = {},
): Promise<NotebookReport> {
  const canonical = canonicalNotebook(notebook);
  const codeCells = canonical.cells.filter((cell) => cell.cell_type === "code");
  const reports: CellReport[] = [];
  /** Text that cells printed to stderr after they had ended, by cell index. */
  const lateStderr = new Map<number, string>();
  let stopped = false;
  for (const [index, cell] of codeCells.entries()) {
    options.onProgress?.({ done: index, cells: codeCells.length, id: multilineText(cell["id"]) });
    const onLate = (output: unknown) => lateStderr.set(index, (lateStderr.get(index) ?? "") + stderrOf([output]));
    const report: CellReport = stopped
      ? skippedCellReport(cell, index + 1)
      : await runCell(cell, index + 1, kernel, { ...options, onLate });
    stopped ||= report.outcome === "failed" && options.keepGoing !== true;
    reports.push(report);
  }
  await kernel.settle?.();
  const cells = reports.map((report, index) =>
    failIfUncaught(report, lateStderr.get(index) ?? "", tagsOf(codeCells[index]!)),
  );
  options.onProgress?.({ done: codeCells.length, cells: codeCells.length, id: "" });
  return {
    ok: cells.every((report) => report.outcome === "ok" || report.outcome === "raised"),
    cells,
    milliseconds: cells.reduce((sum, report) => sum + report.milliseconds, 0),
    executed: withOutputs(canonical, cells),
  };
}

/** The text of all stderr streams among the outputs. */
function stderrOf(outputs: readonly unknown[]): string {
  const texts = outputs.map((output) => {
    const { name, text: printed } = output as { readonly name?: unknown; readonly text?: unknown };
    return name === "stderr" ? String(printed) : "";
  });
  return texts.join("");
}

/** Marks a cell as failed if it caused an uncaught error, even after it ended. */
function failIfUncaught(report: CellReport, lateStderr: string, tags: readonly string[]): CellReport {
  const lateError = findUncaughtError(lateStderr);
  const { heading } = lateError ?? findUncaughtError(stderrOf(report.outputs)) ?? {};
  if (heading === undefined || report.outcome === "failed" || tags.includes("raises-exception")) return report;
  // Text printed during the run is already in the outputs.
  const traceback = [`${heading}:`, ...(lateError?.text.split("\n") ?? ["its text stands above"])];
  const error = { output_type: "error", ename: heading, evalue: "", traceback };
  return { ...report, outcome: "failed", outputs: [...report.outputs, error] };
}

function skippedCellReport(cell: Cell, number: number): CellReport {
  const cellInfo = { id: multilineText(cell["id"]), number, source: multilineText(cell.source) };
  return { ...cellInfo, outcome: "not run", milliseconds: 0, outputs: [] };
}

async function runCell(
  cell: Cell,
  number: number,
  kernel: CellRunner,
  options: RunOptions & Pick<ExecuteLimits, "onLate">,
): Promise<CellReport> {
  const cellInfo = { id: multilineText(cell["id"]), number, source: multilineText(cell.source) };
  const { timeoutMs, onLate } = options;
  const limits = { ...(timeoutMs === undefined ? {} : { timeoutMs }), ...(onLate === undefined ? {} : { onLate }) };
  const result = await executeWithRetry(kernel, cellInfo.source, limits);
  const outputs = withCleanPaths(result.outputs as readonly Json[], options.cleanPaths);
  const report = { ...cellInfo, milliseconds: result.milliseconds, outputs };
  if (result.status !== "ok") {
    const isExpectedError = result.status === "error" && tagsOf(cell).includes("raises-exception");
    if (!isExpectedError || isCrashOrTimeout(outputs.at(-1))) return { ...report, outcome: "failed" };
  }
  if (options.compare !== undefined && !tagsOf(cell).includes("real-time")) {
    const difference = compareOutputs(cell["outputs"], outputs as Json, options.compare);
    if (difference !== undefined) return { ...report, outcome: "differs", difference };
  }
  return { ...report, outcome: result.status === "ok" ? "ok" : "raised" };
}

/** Retries an aborted cell once, since unmodified tslab aborts all requests for 200 ms after an error. */
async function executeWithRetry(kernel: CellRunner, source: string, limits: ExecuteLimits): Promise<CellResult> {
  const result = await kernel.execute(source, limits);
  if (result.status !== "aborted") return result;
  await delay(abortWindowMs);
  return kernel.execute(source, limits);
}

/** Whether the kernel died or the cell timed out. The tag `raises-exception` excuses neither. */
function isCrashOrTimeout(output: Json | undefined): boolean {
  const name = typeof output === "object" && output !== null && "ename" in output ? output["ename"] : undefined;
  return name === "KernelDied" || name === "TimeoutError";
}

function withCleanPaths(outputs: readonly Json[], cleanPaths: PathCleaner | undefined): readonly Json[] {
  if (cleanPaths === undefined) return outputs;
  const clean = (value: Json): Json => {
    if (typeof value === "string") return cleanPaths(value);
    if (Array.isArray(value)) return value.map(clean);
    if (typeof value !== "object" || value === null) return value;
    return Object.fromEntries(Object.entries(value).map(([field, item]) => [field, clean(item)]));
  };
  return outputs.map(clean);
}

function withOutputs(notebook: Notebook, reports: readonly CellReport[]): Notebook {
  let index = 0;
  const cells = notebook.cells.map((cell) => {
    if (cell.cell_type !== "code") return cell;
    const report = reports[index];
    index += 1;
    if (report === undefined || report.outcome === "not run") return { ...cell, execution_count: null, outputs: [] };
    return { ...cell, execution_count: index, outputs: canonicalOutputs(report.outputs as Json, index) };
  });
  return canonicalNotebook({ ...notebook, cells });
}

/**
 * Reuses committed outputs that are equivalent to the fresh ones, so that unchanged results cause no diff. The output
 * of exercise checks is compared too, since it is written and must not go stale.
 */
export function reuseUnchangedOutputs(committed: Notebook, executed: Notebook, cleanPaths: PathCleaner): Notebook {
  const committedCells = new Map(canonicalNotebook(committed).cells.map((cell) => [cell["id"], cell]));
  const cells = executed.cells.map((cell) => {
    const committedCell = committedCells.get(cell["id"]);
    if (cell.cell_type !== "code" || committedCell?.cell_type !== "code" || committedCell["execution_count"] === null)
      return cell;
    const difference = compareOutputs(committedCell["outputs"], cell["outputs"], {
      mode: "exact",
      cleanPaths,
      withChecks: true,
    });
    const isSame = difference === undefined && isDeepStrictEqual(outputMetadata(committedCell), outputMetadata(cell));
    return isSame ? { ...cell, outputs: withCleanPaths(committedCell["outputs"] as Json[], cleanPaths) } : cell;
  });
  return canonicalNotebook({ ...executed, cells });
}

const outputMetadata = (cell: Cell): readonly Json[] =>
  canonicalOutputs(cell["outputs"], null).map((output) => output["metadata"] ?? {});
