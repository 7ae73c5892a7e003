/** Runs cells one at a time in this worker, and publishes their output as Jupyter messages. */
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

const printedBytesMax = 1_000_000;
// The native `setTimeout`, saved before the timers are wrapped for cells.
const later = setTimeout;

function headerOf(run: string): Header {
  return { msg_id: run, msg_type: "execute_request", session: "", username: "", date: "", version: "" };
}

export class CellHost {
  readonly #tell: (message: FromCells) => void;
  readonly #runner: CellRunner;
  /** The latest cell. It receives output that belongs to no other cell. */
  #newest: Cell | undefined;
  /** Runs by execution count, which a rerun for a changed control reuses. Weak, so that ended runs can be collected. */
  readonly #runs = new Map<number, WeakRef<Cell>>();
  #running: { readonly cell: Cell; settle(outcome: () => Outcome): void } | undefined;

  constructor(tell: (message: FromCells) => void) {
    this.#tell = tell;
    const cell = (): Cell | undefined => currentCell() ?? this.#newest;
    this.#runner = new CellRunner({
      root: courseRoot,
      kernelFolder: `${courseRoot}/app/dist`,
      guard: { user: (work) => work() },
      evaluate,
      linesBefore: 1,
      modules: new CellModules((content, update) => cell()?.display(content, update)),
      textBytesMax: printedBytesMax,
    });
    answerControls();
    carryCells();
    printTo({ print: (name, text) => cell()?.print(name, text), clear: () => cell()?.clear() });
    scope.addEventListener("error", (event) => this.#uncaught(event.error, "exception", event));
    scope.addEventListener("unhandledrejection", (event) => this.#uncaught(event.reason, "rejection", event));
  }

  run({ run, code, executionCount, cell: prepared, silent, controls }: RunMessage): void {
    const publish = (_: Header, type: string, content: object): void =>
      this.#tell({ kind: "said", run, type, content: JSON.stringify(content) });
    const print = (parent: Header, name: string, text: string): void => publish(parent, "stream", { name, text });
    const { held } = readControls({ controls });
    const cell = new Cell({ parent: headerOf(run), executionCount, silent, printedBytesMax, held, publish, print });
    this.#newest = cell;
    if (!silent) this.#replace(executionCount, cell);
    let settled = false;
    const settle = (outcome: () => Outcome): void => {
      if (settled) return;
      settled = true;
      const ended = outcome();
      // Wait one turn of the event loop, so that an unhandled rejection is reported before the cell ends.
      later(() => this.#finish(run, cell, ended), 0);
    };
    this.#running = { cell, settle };
    runAs(cell, () => {
      const progress = this.#runner.run(code, executionCount, prepared);
      if (progress.kind !== "waiting") return settle(() => progress);
      progress.promise.then(
        () => settle(progress.succeed),
        (error: unknown) => settle(() => progress.fail(error)),
      );
    });
  }

  /** Stops the previous run's timers when a changed control reruns a cell. */
  #replace(executionCount: number, cell: Cell): void {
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
    this.#tell({ kind: "ended", run, ok: outcome.kind === "done" });
  }

  /** An uncaught exception fails its cell if that is still running. Other uncaught errors are printed to stderr. */
  #uncaught(error: unknown, kind: "exception" | "rejection", event: { preventDefault(): void }): void {
    event.preventDefault();
    const cell = currentCell() ?? this.#newest;
    leaveCell();
    if (cell === undefined) return;
    const running = this.#running;
    if (kind === "exception" && running?.cell === cell) return running.settle(() => this.#runner.failed(error));
    const { traceback } = this.#runner.reporter.thrown(error);
    cell.print("stderr", uncaughtText(kind, cell.ended ? cell.executionCount : undefined, traceback));
  }
}
