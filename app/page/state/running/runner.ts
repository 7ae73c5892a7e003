/**
 * Runs cells one after the other on the chapter's kernel. The queue is kept here, not in the kernel, so that an error
 * or an interrupt stops what was to follow, and so that every output goes to the cell whose code caused it.
 */
import { computed, signal, type ReadonlySignal } from "@preact/signals";
import { forgetTarget } from "../../../kernel/protocol/comm-requests";
import type { ChapterKernel, RunInputs, Message, RunOutcome } from "../../client/kernel";
import { controlsIn, mergeRerunOutputs } from "../../model/control";
import { type Cell, type Output } from "../../../notebook/notebook";
import { setSource, updateCell } from "../../model/cell-operations";
import { noOutputs, applyOutputMessage, updateDisplay, type OutputState } from "../../model/outputs";
import { batchOf, emptyQueue, emptyPreamble, reduceQueue } from "../../model/run-queue";
import type { Batch, Preamble, Job, QueueEvent } from "../../model/run-queue";
import type { ChapterDocument } from "../chapter/document";
import type { Freshness } from "./freshness";
import { isObject } from "../../../notebook/json";

export type CellRunStatus =
  | { readonly kind: "queued" }
  /** `since` is a time of performance.now(). */
  | { readonly kind: "running"; readonly since: number }
  | { readonly kind: "done"; readonly outcome: RunOutcome; readonly milliseconds: number };

/** A cell's run that has come to its end. */
export interface FinishedRun {
  /** The cell's id. */
  readonly id: string;
  readonly run: Extract<CellRunStatus, { kind: "done" }>;
  /** Whether the cell was rerun because a control (a slider or choice) changed. */
  readonly isRedraw: boolean;
  /** The queued cells that were dropped because this run failed or was interrupted. */
  readonly skippedIds: readonly string[];
  readonly wasInterrupted: boolean;
}

const queuedStatus: CellRunStatus = { kind: "queued" };

/** Messages are batched for this long, so that a cell that prints a lot does not freeze the page. */
const flushDelayMs = 25;
/** A rerun for a changed control is shown as running only after this delay, to avoid flicker. */
const runningStatusDelayMs = 300;

/** One run of a cell. It is kept after its end, because a timer of the cell may print late. */
class Execution {
  readonly abortController = new AbortController();
  /** True from the run's first kernel message until its end. Only then is an interrupt sure to hit this run. */
  isRunningInKernel = false;
  /** Whether a control has a newer value or the cell was deleted, so that this run's output is discarded. */
  isSuperseded = false;
  /** The queued cells that the reader has dropped by interrupting this run. */
  readonly droppedIds: string[] = [];
  /** Buffered messages that are not shown yet. */
  readonly bufferedMessages: Message[] = [];

  /** @param initialOutputs the cell's outputs when the run began; null if another page started the run */
  constructor(
    /** The outputs that the run has produced so far. */
    public state: OutputState,
    readonly initialOutputs: readonly Output[] | null,
  ) {}

  supersede(): void {
    this.isSuperseded = true;
    this.bufferedMessages.splice(0);
    this.abortController.abort();
  }
}

export class Runner {
  readonly #queue = signal(emptyQueue);
  /** Each cell's last run that has begun. */
  readonly #executions = new Map<string, Execution>();
  /** The status of each cell's last run. */
  readonly #statuses = signal<ReadonlyMap<string, CellRunStatus>>(new Map());
  /** The requests that are not in the queue yet, because the kernel is starting or their plan is being made. */
  readonly #unplanned = signal<readonly (readonly string[])[]>([]);
  /** Each cell's status for display: its last run, or "queued" if the reader has requested another. */
  readonly runs: ReadonlySignal<ReadonlyMap<string, CellRunStatus>> = computed(() => {
    const runs = this.#statuses.value;
    const queuedIds = this.#queue.value.waiting.flatMap(({ id, isRedraw }) => (isRedraw ? [] : id));
    const ids = [...queuedIds, ...this.#unplanned.value.flat()].filter((id) => runs.get(id)?.kind !== "running");
    return ids.length === 0 ? runs : new Map([...runs, ...ids.map((id) => [id, queuedStatus] as const)]);
  });
  /** The batch of runs that the reader has requested; null if there is none. */
  readonly batch: ReadonlySignal<Batch | null> = computed(() => batchOf(this.#queue.value));
  #flushTimer: ReturnType<typeof setTimeout> | null = null;
  /** Resolves when the queue is empty again; null while the runner is idle. */
  #queuePromise: Promise<void> | null = null;
  /** Cells that this kernel has run for another page, or before a reload. */
  readonly #adoptedIds = new Set<string>();
  #closed = false;

  /** @param freshness tracks the kernel's variables; omitted for code from a link, which starts afresh each time */
  constructor(
    readonly document: ChapterDocument,
    readonly kernel: ChapterKernel,
    readonly onEnd: (finishedRun: FinishedRun) => Promise<void> | void,
    readonly freshness?: Freshness,
  ) {}

  #dispatch(event: QueueEvent): void {
    this.#queue.value = reduceQueue(this.#queue.peek(), event);
  }

  #setStatus(id: string, run: CellRunStatus | null): void {
    const next = new Map(this.#statuses.peek());
    if (run === null) next.delete(id);
    else next.set(id, run);
    this.#statuses.value = next;
  }

  /** The cell that runs now, or null. */
  get current(): string | null {
    const { running } = this.#queue.peek();
    if (running !== null) return running.id;
    for (const [id, run] of this.#statuses.value) if (run.kind === "running") return id;
    return null;
  }

  /** The cell that runs and those that wait, in their order. */
  get pending(): readonly string[] {
    const waiting = this.#queue.peek().waiting.map(({ id }) => id);
    return this.current === null ? waiting : [this.current, ...waiting];
  }

  /**
   * Queues code cells, and resolves when all have ended or an error has stopped them.
   * @param preamble the imports to run and the names to undeclare before the first cell
   * @param isRedraw whether a changed control triggered the runs
   */
  async run(ids: readonly string[], preamble = emptyPreamble, isRedraw = false): Promise<void> {
    this.#enqueue(ids, preamble, isRedraw);
    if (this.#queue.peek().waiting.length > 0) this.#queuePromise ??= this.#processQueue();
    await this.#queuePromise;
  }

  /** Shows cells as waiting from the moment of the request, until the returned function is called. */
  showAsWaiting(ids: readonly string[]): () => void {
    this.#unplanned.value = [...this.#unplanned.peek(), ids];
    return () => void (this.#unplanned.value = this.#unplanned.peek().filter((request) => request !== ids));
  }

  #enqueue(ids: readonly string[], preamble: Preamble, isRedraw: boolean): void {
    const cells = ids.flatMap((id) => this.document.cell(id) ?? []).filter(({ kind }) => kind === "code");
    const blankCells = cells.filter(({ source }) => source.trim() === "");
    for (const { id } of blankCells) {
      this.document.change((notebook) => updateCell(notebook, id, { outputs: [], executionCount: null }));
    }
    const runnableCells = cells.filter((cell) => !blankCells.includes(cell));
    this.#dispatch({ kind: "add", ids: runnableCells.map(({ id }) => id), isRedraw, preamble });
  }

  /** Replans the waiting jobs, whose plan assumed that the previous run would succeed. */
  #replan(): void {
    const jobs = this.#queue.peek().waiting;
    this.cancelQueued();
    // Requested runs go before redraws. An error stops only jobs of the same kind.
    for (const isRedraw of [false, true]) {
      const jobsToPlan = jobs.filter((job) => job.isRedraw === isRedraw && !this.pending.includes(job.id));
      const cells = [...new Set(jobsToPlan.map(({ id }) => id))];
      if (cells.length === 0) continue;
      const plan = this.freshness?.plan(cells, this.pending) ?? { ...emptyPreamble, cells };
      this.#enqueue(plan.cells, plan, isRedraw);
    }
  }

  async #processQueue(): Promise<void> {
    try {
      for (;;) {
        this.#dispatch({ kind: "next" });
        const { running } = this.#queue.peek();
        if (running === null) return;
        await this.#runJob(running);
      }
    } finally {
      this.#queuePromise = null;
      // After an exception, too, nothing is shown as running or waiting.
      this.#queue.value = emptyQueue;
    }
  }

  async #runJob({ id, isRedraw, preamble }: Job): Promise<void> {
    const cell = this.document.cell(id);
    if (cell === undefined) {
      this.#setStatus(id, null);
      // The cells queued after a deleted cell still need its job's imports.
      return this.#sendPreamble(preamble);
    }
    const since = performance.now();
    const previousStatus = this.#statuses.peek().get(id);
    // A rerun for a changed control keeps the cell's execution count.
    const repeatedCount = isRedraw && previousStatus?.kind === "done" ? cell.executionCount : null;
    const inputs = { controls: controlsIn(cell.outputs), repeats: repeatedCount };
    // The old outputs stay until the first new one comes, so that the page does not jump.
    const execution = new Execution(
      isRedraw ? noOutputs : { outputs: cell.outputs, clearBeforeNext: true },
      cell.outputs,
    );
    this.#executions.set(id, execution);
    const markRunning = (): void => this.#setStatus(id, { kind: "running", since });
    const statusTimer = isRedraw ? setTimeout(markRunning, runningStatusDelayMs) : undefined;
    if (!isRedraw) markRunning();
    await this.#sendPreamble(preamble);
    const { outcome, executionCount } = await this.#executeWithImports(cell, execution, inputs);
    clearTimeout(statusTimer);
    if (this.#closed) return;
    this.#flush();
    if (execution.isSuperseded) {
      // A superseded run is not reported.
      if (this.#statuses.peek().get(id)?.kind === "running")
        this.#setStatus(id, previousStatus?.kind === "done" ? previousStatus : null);
      await this.#recordEnd(id, outcome === "lost" ? outcome : "aborted");
      return this.#replan();
    }
    const { waiting } = this.#queue.peek();
    this.#dispatch({ kind: "end", outcome });
    const skippedIds = waiting.filter((job) => !this.#queue.peek().waiting.includes(job)).map((job) => job.id);
    skippedIds.push(...execution.droppedIds);
    // A run that ends without any output takes the old outputs away; one that never began leaves them.
    if (execution.state.clearBeforeNext) execution.state = noOutputs;
    if (outcome !== "aborted") this.#showOutputs(id, execution, executionCount);
    const wasInterrupted = execution.abortController.signal.aborted;
    // The kernel reports an interrupt as an error, but the reader's code has not failed.
    const shownOutcome = wasInterrupted && outcome === "error" ? "aborted" : outcome;
    const done = { kind: "done", outcome: shownOutcome, milliseconds: performance.now() - since } as const;
    const currentStatus = this.#statuses.peek().get(id);
    if (!isRedraw || currentStatus?.kind !== "done" || currentStatus.outcome !== shownOutcome)
      this.#setStatus(id, done);
    await Promise.all([
      this.#recordEnd(id, outcome),
      this.onEnd({ id, run: done, isRedraw, skippedIds, wasInterrupted }),
    ]);
    if (outcome !== "ok") this.#replan();
  }

  /** Executes a cell. If it lacks imports from the library, adds them and executes it again, without showing the error. */
  async #executeWithImports(cell: Cell, execution: Execution, inputs: RunInputs): ReturnType<ChapterKernel["execute"]> {
    const { id, source } = cell;
    const { document, freshness } = this;
    const compileErrors: Message[] = [];
    // Code from a link, which has no `freshness`, stays as it was sent.
    const result = await this.#execute(id, execution, source, inputs, freshness && compileErrors);
    const [error] = compileErrors;
    if (error === undefined) return result;
    const repaired = await import("../../editor/cell-help")
      .then(({ withMissingImports }) => withMissingImports(this.kernel, cell, document.cells))
      .catch(() => null);
    if (execution.isSuperseded || this.#closed) return result;
    // The reader may have typed meanwhile.
    if (repaired === null || document.cell(id)?.source !== source) {
      this.#receive(id, error);
      return result;
    }
    document.change((notebook) => setSource(notebook, id, repaired), true);
    await freshness?.recordRunEnd(id, "error", applyOutputMessage(noOutputs, error).outputs);
    return this.#execute(id, execution, repaired, inputs);
  }

  /**
   * Executes a cell. An interrupt is delayed until the run's first kernel message, since earlier it would be lost or
   * hit another tab's cell. The method awaits the interrupt, so that it cannot hit the next cell either.
   * @param compileErrors if given, takes the compiler's error, which is then not shown
   */
  async #execute(
    id: string,
    execution: Execution,
    code: string,
    inputs: RunInputs,
    compileErrors?: Message[],
  ): ReturnType<ChapterKernel["execute"]> {
    const abortSignal = execution.abortController.signal;
    if (abortSignal.aborted) return { outcome: "aborted", executionCount: null };
    let interrupting: Promise<void> | undefined;
    let hasStarted = false;
    const interrupt = (): void => {
      if (execution.isRunningInKernel) interrupting = this.kernel.interrupt().catch(() => undefined);
    };
    const onMessage = (message: Message): void => {
      const isCompileError = isObject(message.content) && message.content["ename"] === "TypeScriptError";
      if (isCompileError && compileErrors) compileErrors.push(message);
      else if (!execution.isSuperseded) this.#receive(id, message);
      if (hasStarted) return;
      hasStarted = execution.isRunningInKernel = true;
      if (abortSignal.aborted) interrupt();
    };
    abortSignal.addEventListener("abort", interrupt);
    this.freshness?.recordRunStart(id);
    const result = await this.kernel.execute(code, id, onMessage, inputs);
    execution.isRunningInKernel = false;
    abortSignal.removeEventListener("abort", interrupt);
    await interrupting;
    return result;
  }

  /** Reports the run's own outputs to `freshness`, since the reader may have changed the cell's controls meanwhile. */
  async #recordEnd(id: string, outcome: RunOutcome): Promise<void> {
    await this.freshness?.recordRunEnd(id, outcome, this.#executions.get(id)?.state.outputs ?? []);
  }

  /** Records the end of a run that another page started. */
  #recordAdoptedEnd(id: string): void {
    const hasFailed = this.document.cell(id)?.outputs.some((output) => output.kind === "error") === true;
    void this.#recordEnd(id, hasFailed ? "error" : "ok");
  }

  async #sendPreamble({ imports, namesToForget }: Preamble): Promise<void> {
    if (namesToForget.length > 0) {
      await this.kernel.ask(forgetTarget, { names: namesToForget });
      this.freshness?.recordUndeclared(namesToForget);
    }
    if (imports !== "" && (await this.kernel.executeSilently(imports))) this.freshness?.recordImports(imports);
  }

  /** Shows a run's outputs so far. A control keeps the value that the reader has given it meanwhile. */
  #showOutputs(id: string, { state: { outputs }, initialOutputs }: Execution, executionCount?: number | null): void {
    const mergedOutputs = mergeRerunOutputs(this.document.cell(id)?.outputs ?? [], outputs, initialOutputs ?? outputs);
    const { running } = this.#queue.peek();
    // During a redraw, old outputs stay until new ones replace them. `executionCount` is passed when the run has ended,
    // and the surplus ones are then dropped.
    const dropsOldOutputs = running?.id !== id || !running.isRedraw || executionCount !== undefined;
    const next = { outputs: dropsOldOutputs ? mergedOutputs.slice(0, outputs.length) : mergedOutputs };
    this.document.change((notebook) =>
      updateCell(notebook, id, executionCount === undefined ? next : { ...next, executionCount }),
    );
  }

  #receive(id: string, message: Message): void {
    if (message.type === "update_display_data") {
      this.#flush();
      const update = (cells: readonly Cell[]): readonly Cell[] =>
        updateDisplay({ ...this.document.notebook.peek(), cells }, message).cells;
      this.document.change((notebook) => ({ ...notebook, cells: update(notebook.cells) }));
      for (const [cellId, execution] of this.#executions) {
        const cell = this.document.cell(cellId);
        const { state } = execution;
        if (cell === undefined || state.clearBeforeNext) continue;
        execution.state = { ...state, outputs: update([{ ...cell, outputs: state.outputs }])[0]!.outputs };
      }
      return;
    }
    if (!this.#executions.has(id)) this.#executions.set(id, new Execution(noOutputs, null));
    this.#executions.get(id)!.bufferedMessages.push(message);
    this.#flushTimer ??= setTimeout(() => this.#flush(), flushDelayMs);
  }

  #flush(): void {
    if (this.#flushTimer !== null) clearTimeout(this.#flushTimer);
    this.#flushTimer = null;
    if (this.#closed) return;
    for (const [id, execution] of this.#executions) {
      const before = execution.state;
      execution.state = execution.bufferedMessages
        .splice(0)
        .reduce((state, message) => applyOutputMessage(state, message), before);
      if (execution.state.outputs !== before.outputs) this.#showOutputs(id, execution);
    }
  }

  /**
   * Restarts the running cell if it is one of these, since it is using a control's old value.
   * @returns whether it was restarted
   */
  supersede(ids: readonly string[]): boolean {
    const { running } = this.#queue.peek();
    if (running === null || !ids.includes(running.id)) return false;
    this.#dispatch({ kind: "supersede" });
    this.#executions.get(running.id)?.supersede();
    return true;
  }

  /** Whether a cell's execution count comes from this kernel. Saved counts could duplicate current ones. */
  hasCurrentExecutionCount(id: string): boolean {
    return this.#statuses.peek().has(id) || this.#adoptedIds.has(id);
  }

  /** Whether this page has run a cell, or will. */
  hasRunOrQueued(id: string): boolean {
    return (
      this.#statuses.peek().has(id) || Boolean(this.#executions.get(id)?.initialOutputs) || this.pending.includes(id)
    );
  }

  cancelQueued(): void {
    this.#dispatch({ kind: "cancel" });
  }

  async interrupt(): Promise<void> {
    const { running, waiting } = this.#queue.peek();
    this.cancelQueued();
    const execution = running === null ? undefined : this.#executions.get(running.id);
    execution?.droppedIds.push(...waiting.map(({ id }) => id));
    const stopsKernel = execution?.isRunningInKernel === true && !execution.abortController.signal.aborted;
    execution?.abortController.abort();
    // If `stopsKernel`, the abort listener in `#execute` sends the interrupt. Otherwise the kernel is busy with another
    // tab's cell, or has not heeded the first interrupt.
    if (!stopsKernel) await this.kernel.interrupt();
  }

  /** Restarts the kernel, and clears the status of finished runs. */
  async restart(): Promise<void> {
    this.cancelQueued();
    this.#adoptedIds.clear();
    await this.kernel.restart();
    this.#statuses.value = new Map([...this.#statuses.peek()].filter(([, run]) => run.kind === "running"));
  }

  /** Discards the cells' run state, so that late output of their old runs is not shown. */
  forget(ids: readonly string[]): void {
    for (const id of ids) {
      const execution = this.#executions.get(id);
      if (execution !== undefined) execution.state = noOutputs;
      if (this.#statuses.peek().get(id)?.kind === "running") continue;
      this.kernel.release(id);
      execution?.bufferedMessages.splice(0);
      this.#setStatus(id, null);
    }
  }

  /**
   * Prepares for the deletion of a cell, whose id a new cell may get. A run of it stops, and keeps what it has shown.
   * @returns a function that gives the cell its status back, for when the deletion is undone
   */
  setAside(id: string): () => void {
    this.#flush();
    const execution = this.#executions.get(id);
    const generation = this.kernel.generation.peek();
    const status = this.#statuses.peek().get(id) ?? null;
    const isStopped = this.#queue.peek().running?.id === id;
    if (isStopped) execution?.supersede();
    // A run that another page has started goes on.
    else if (execution !== undefined && status?.kind === "running") return () => this.#showOutputs(id, execution);
    this.#setStatus(id, null);
    this.forget([id]);
    return () => {
      if (isStopped) void this.freshness?.recordStopped(this.document.cell(id)!);
      else if (generation === this.kernel.generation.peek()) this.#setStatus(id, status);
    };
  }

  /** Shows a run that this page did not start itself (it was reloaded meanwhile) as running, with its output so far. */
  adopt(id: string, messages: readonly Message[], running: boolean): void {
    if (this.document.cell(id)?.kind !== "code") return;
    const state = messages.reduce((before, message) => applyOutputMessage(before, message), noOutputs);
    const execution = new Execution(state, null);
    this.#executions.set(id, execution);
    this.#adoptedIds.add(id);
    this.#showOutputs(id, execution, executionCountOf(messages));
    this.document.recoveredOutputs.add(this.document.cell(id)!.outputs);
    if (running) this.#setStatus(id, { kind: "running", since: performance.now() });
    else this.#recordAdoptedEnd(id);
  }

  /** Handles a later message of a run that was passed to `adopt`. */
  receiveAdopted(id: string, message: Message): void {
    if (message.type === "status") {
      this.#flush();
      this.#setStatus(id, null);
      this.#recordAdoptedEnd(id);
      return;
    }
    this.#receive(id, message);
  }

  close(): void {
    this.#closed = true;
    if (this.#flushTimer !== null) clearTimeout(this.#flushTimer);
  }
}

/** A run's execution count, from its `execute_input` message. */
function executionCountOf(messages: readonly Message[]): number | null {
  const inputContent = messages.find(({ type }) => type === "execute_input")?.content;
  const count = isObject(inputContent) ? inputContent["execution_count"] : null;
  return typeof count === "number" ? count : null;
}
