/** Runs cells one at a time in a web worker, and posts their output to the page as Jupyter messages. */
import { Cell } from "../kernel/cell";
import { CellRunner } from "../kernel/cell-runner";
import type { Outcome } from "../kernel/cell-runner";
import { carryCells, currentCell, leaveCell, runAs } from "../kernel/context";
import { answerControls, readControls } from "../kernel/controls";
import type { Header } from "../kernel/messages";
import { uncaughtText } from "../notebook/uncaught";
import { printTo } from "./console";
import type { FromCells, RunMessage } from "./messages";
import { evaluate } from "./evaluate";
import { CellModules } from "./modules";
import { courseRoot, scope } from "./scope";

const maxPrintedBytes = 1_000_000;
// The native `setTimeout`, saved before the timers are wrapped for cells.
const nativeSetTimeout = setTimeout;

function headerOf(run: string): Header {
  return { msg_id: run, msg_type: "execute_request", session: "", username: "", date: "", version: "" };
}

export class CellHost {
  readonly #post: (message: FromCells) => void;
  readonly #runner: CellRunner;
  /** The latest cell. It receives output that belongs to no other cell. */
  #newestCell: Cell | undefined;
  /** Runs by execution count, which a rerun reuses. The references are weak, so that ended runs can be collected. */
  readonly #runs = new Map<number, WeakRef<Cell>>();
  #running: { readonly cell: Cell; settle(outcome: () => Outcome): void } | undefined;

  constructor(post: (message: FromCells) => void) {
    this.#post = post;
    const outputCell = (): Cell | undefined => currentCell() ?? this.#newestCell;
    this.#runner = new CellRunner({
      root: courseRoot,
      kernelFolder: `${courseRoot}/app/dist`,
      guard: { user: (work) => work() },
      evaluate,
      linesBefore: 1,
      modules: new CellModules((content, update) => outputCell()?.display(content, update)),
      textBytesMax: maxPrintedBytes,
    });
    answerControls();
    carryCells();
    printTo({ print: (name, text) => outputCell()?.print(name, text), clear: () => outputCell()?.clear() });
    scope.addEventListener("error", (event) => this.#onUncaught(event.error, "exception", event));
    scope.addEventListener("unhandledrejection", (event) => this.#onUncaught(event.reason, "rejection", event));
  }

  run({ run, code, executionCount, cell: preparedCell, silent, controls }: RunMessage): void {
    const publish = (_: Header, type: string, content: object): void =>
      this.#post({ kind: "said", run, type, content: JSON.stringify(content) });
    const print = (parent: Header, name: string, text: string): void => publish(parent, "stream", { name, text });
    const { held: controlValues } = readControls({ controls });
    const cell = new Cell({
      parent: headerOf(run),
      executionCount,
      silent,
      printedBytesMax: maxPrintedBytes,
      held: controlValues,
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
    runAs(cell, () => {
      const state = this.#runner.run(code, executionCount, preparedCell);
      if (state.kind !== "waiting") return settle(() => state);
      state.promise.then(
        () => settle(state.succeed),
        (error: unknown) => settle(() => state.fail(error)),
      );
    });
  }

  /** Records a run, and stops the previous run's timers when a changed slider or choice reruns the cell. */
  #recordRun(executionCount: number, cell: Cell): void {
    this.#runs.get(executionCount)?.deref()?.stop();
    this.#runs.set(executionCount, new WeakRef(cell));
  }

  #finish(run: string, cell: Cell, outcome: Outcome): void {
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
    if (kind === "exception" && running?.cell === cell) return running.settle(() => this.#runner.failed(error));
    const { traceback } = this.#runner.reporter.thrown(error);
    cell.print("stderr", uncaughtText(kind, cell.ended ? cell.executionCount : undefined, traceback));
  }
}
