/** Runs cells one at a time in a web worker, and posts their output to the page as Jupyter messages. */
import { CellExecution } from "../kernel/runtime/cell-execution";
import { CellRunner } from "../kernel/runtime/cell-runner";
import type { Outcome } from "../kernel/runtime/cell-runner";
import { installCellContext, currentCell, leaveCell, runInCell } from "../kernel/runtime/async-context";
import { installControlHook, readControls } from "../kernel/runtime/controls";
import type { Header } from "../kernel/protocol/messages";
import { formatUncaughtError } from "../notebook/uncaught";
import { redirectConsole } from "./console";
import type { FromCellsWorker, RunMessage } from "./messages";
import { evaluate } from "./evaluate";
import { CellModules } from "./modules";
import { courseRoot, workerScope } from "./worker-scope";

const maxPrintedBytes = 1_000_000;
// The native `setTimeout`, saved before the timers are wrapped for cells.
const nativeSetTimeout = setTimeout;

/** A minimal header of a Jupyter execute request, for the run with the id `run`. */
function headerOf(run: string): Header {
  return { msg_id: run, msg_type: "execute_request", session: "", username: "", date: "", version: "" };
}

export class CellHost {
  readonly #post: (message: FromCellsWorker) => void;
  readonly #runner: CellRunner;
  /** The latest cell. It receives output that belongs to no other cell. */
  #newestCell: CellExecution | undefined;
  /** Runs by execution count, which a rerun reuses. The references are weak, so that ended runs can be collected. */
  readonly #runs = new Map<number, WeakRef<CellExecution>>();
  /** The running cell, and the function that ends it. Only the first call of `settle` takes effect. */
  #running: { readonly cell: CellExecution; settle(outcome: () => Outcome): void } | undefined;

  constructor(post: (message: FromCellsWorker) => void) {
    this.#post = post;
    const outputCell = (): CellExecution | undefined => currentCell() ?? this.#newestCell;
    this.#runner = new CellRunner({
      root: courseRoot,
      kernelFolder: `${courseRoot}/app/dist`,
      guard: { runUserCode: (work) => work() },
      evaluate,
      wrapperLines: 1,
      modules: new CellModules((content, update) => outputCell()?.display(content, update)),
      maxTextBytes: maxPrintedBytes,
    });
    installControlHook();
    installCellContext();
    redirectConsole({ print: (name, text) => outputCell()?.print(name, text), clear: () => outputCell()?.clear() });
    workerScope.addEventListener("error", (event) => this.#onUncaught(event.error, "exception", event));
    workerScope.addEventListener("unhandledrejection", (event) => this.#onUncaught(event.reason, "rejection", event));
  }

  /** Runs a compiled cell. Posts a "said" message for each output and then "ended", all with the run's id, `run`. */
  run({ run, code, executionCount, cell: preparedCell, silent, controls }: RunMessage): void {
    const publish = (_: Header, type: string, content: object): void =>
      this.#post({ kind: "said", run, type, content: JSON.stringify(content) });
    const print = (parent: Header, name: string, text: string): void => publish(parent, "stream", { name, text });
    const { controlValues } = readControls({ controls });
    const cell = new CellExecution({
      parent: headerOf(run),
      executionCount,
      silent,
      maxPrintedBytes,
      controlValues,
      publish,
      print,
    });
    this.#newestCell = cell;
    if (!silent) this.#recordRun(executionCount, cell);
    let settled = false;
    const settle = (outcome: () => Outcome): void => {
      if (settled) return;
      settled = true;
      const result = outcome();
      // Wait one turn of the event loop, so that an unhandled rejection is reported before the cell ends.
      nativeSetTimeout(() => this.#finish(run, cell, result), 0);
    };
    this.#running = { cell, settle };
    runInCell(cell, () => {
      const state = this.#runner.run(code, executionCount, preparedCell);
      if (state.kind !== "waiting") return settle(() => state);
      state.promise.then(
        () => settle(state.succeed),
        (error: unknown) => settle(() => state.fail(error)),
      );
    });
  }

  /** Records a run, and stops the previous run's timers when a changed slider or choice reruns the cell. */
  #recordRun(executionCount: number, cell: CellExecution): void {
    this.#runs.get(executionCount)?.deref()?.stop();
    this.#runs.set(executionCount, new WeakRef(cell));
  }

  #finish(run: string, cell: CellExecution, outcome: Outcome): void {
    cell.end();
    if (outcome.kind === "failed") cell.publish("error", { ...outcome.error });
    else if (outcome.value !== undefined) {
      cell.publish("execute_result", { execution_count: cell.executionCount, ...outcome.value });
    }
    if (this.#running?.cell === cell) this.#running = undefined;
    this.#post({ kind: "ended", run, ok: outcome.kind === "done" });
  }

  /** An uncaught exception fails its cell if that is still running. Other uncaught errors are printed to stderr. */
  #onUncaught(error: unknown, kind: "exception" | "rejection", event: { preventDefault(): void }): void {
    event.preventDefault();
    const cell = currentCell() ?? this.#newestCell;
    leaveCell();
    if (cell === undefined) return;
    const running = this.#running;
    if (kind === "exception" && running?.cell === cell) return running.settle(() => this.#runner.failureOf(error));
    const { traceback } = this.#runner.reporter.formatThrown(error);
    cell.print("stderr", formatUncaughtError(kind, cell.ended ? cell.executionCount : undefined, traceback));
  }
}
