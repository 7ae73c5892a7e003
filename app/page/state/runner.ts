/**
 * Runs cells one after the other on the chapter's kernel. The queue is kept here, not in the kernel, so that an error
 * or an interrupt stops what was to follow, and so that every output goes to the cell whose code caused it.
 */
import { signal, type ReadonlySignal } from "@preact/signals";
import { forgetTarget } from "../../kernel/asked";
import type { ChapterKernel, Message, RunOutcome } from "../client/kernel";
import { controlsIn, redrawn } from "../model/control";
import { type Cell, type Output } from "../../notebook/notebook";
import { change } from "../model/operations";
import { noOutputs, receive, updateDisplay, type OutputState } from "../model/outputs";
import type { ChapterDocument } from "./document";
import type { Freshness } from "./freshness";
import { isObject } from "../../notebook/json";

export type Run =
  | { readonly kind: "queued" }
  /** `since` is a time of performance.now(). */
  | { readonly kind: "running"; readonly since: number }
  | { readonly kind: "done"; readonly outcome: RunOutcome; readonly milliseconds: number };

/** A cell's run that has come to its end. */
export interface Ended {
  readonly id: string;
  readonly run: Extract<Run, { kind: "done" }>;
  /** It ran again because a control has moved. */
  readonly isRedraw: boolean;
  /** The cells that waited, and do not run because it failed. */
  readonly notRun: readonly string[];
}

/** What a kernel is told before the first of some cells runs. */
export interface Beforehand {
  /** Code that cells need from others that do not run for it. */
  readonly imports: string;
  /** Names that it has to forget. */
  readonly gone: readonly string[];
}

const nothing: Beforehand = { imports: "", gone: [] };

/** Runs that were asked for together: how many, and which of them have ended. */
export interface Batch {
  readonly ids: readonly string[];
  readonly ended: number;
}

/** Messages are gathered this long before the page shows them: a cell that prints much does not stop the page. */
const gatherMs = 25;
/** A cell that is redrawn says that it runs when it takes this long: until then nothing flickers. */
const quietMs = 300;

export class Runner {
  readonly #runs = signal<ReadonlyMap<string, Run>>(new Map());
  readonly runs: ReadonlySignal<ReadonlyMap<string, Run>> = this.#runs;
  readonly #states = new Map<string, OutputState>();
  /** What the cells showed when their last runs began. */
  readonly #given = new Map<string, readonly Output[]>();
  readonly #waiting = new Map<string, Message[]>();
  #timer: ReturnType<typeof setTimeout> | null = null;
  #queue: string[] = [];
  /** What the kernel has to be told before a queued cell runs. */
  readonly #first = new Map<string, Beforehand>();
  readonly #batch = signal<Batch | null>(null);
  /** What runs now and what is to follow; null when nothing runs. */
  readonly batch: ReadonlySignal<Batch | null> = this.#batch;
  #working: Promise<void> | null = null;
  #current: string | null = null;
  /** Cells that this kernel has run for another page, or before a reload. */
  readonly #adopted = new Set<string>();
  /** Queued cells that run again because a control has moved. */
  readonly #redraws = new Set<string>();
  /** The cell that runs for that reason. */
  #redrawing: string | null = null;
  /** A running cell whose result is of no use any more. */
  #superseded: string | null = null;
  /** An interrupt that is under way must not strike the next cell. */
  #interrupting: Promise<void> = Promise.resolve();
  #closed = false;

  /** @param freshness notes what the kernel holds; code from a link begins anew each time, and has none */
  constructor(
    readonly document: ChapterDocument,
    readonly kernel: ChapterKernel,
    readonly onEnd: (ended: Ended) => Promise<void> | void,
    readonly freshness?: Freshness,
  ) {}

  #setRun(id: string, run: Run | null): void {
    const next = new Map(this.#runs.peek());
    if (run === null) next.delete(id);
    else next.set(id, run);
    this.#runs.value = next;
  }

  /** The cell that runs now, or null. */
  get current(): string | null {
    if (this.#current !== null) return this.#current;
    for (const [id, run] of this.#runs.value) if (run.kind === "running") return id;
    return null;
  }

  /** The cell that runs and those that wait, in their order. */
  get pending(): readonly string[] {
    return this.current === null ? this.#queue : [this.current, ...this.#queue];
  }

  /**
   * Queues code cells; returns when all have ended or an error has stopped them.
   * @param beforehand what the kernel is told before the first of them runs
   * @param isRedraw they run again because a control has moved
   */
  async run(ids: readonly string[], beforehand = nothing, isRedraw = false): Promise<void> {
    const first = ids.find((id) => this.document.cell(id)?.source.trim() !== "");
    const isNothing = beforehand.imports === "" && beforehand.gone.length === 0;
    if (first !== undefined && !isNothing) this.#first.set(first, beforehand);
    for (const id of ids) {
      const cell = this.document.cell(id);
      if (cell?.kind !== "code" || this.#queue.includes(id)) continue;
      if (cell.source.trim() === "") {
        this.document.change((notebook) => change(notebook, id, { outputs: [], executionCount: null }));
        continue;
      }
      this.#queue.push(id);
      if (isRedraw) {
        this.#redraws.add(id);
        continue;
      }
      const batch = this.#batch.peek();
      this.#batch.value = { ids: [...(batch?.ids ?? []), id], ended: batch?.ended ?? 0 };
      if (this.#runs.peek().get(id)?.kind !== "running") this.#setRun(id, { kind: "queued" });
    }
    if (this.#queue.length > 0) this.#working ??= this.#work();
    await this.#working;
  }

  async #work(): Promise<void> {
    try {
      for (let id = this.#queue.shift(); id !== undefined; id = this.#queue.shift()) {
        // eslint-disable-next-line no-await-in-loop -- one cell after the other is the point
        await this.#runOne(id);
      }
    } finally {
      this.#working = null;
      this.#current = null;
      this.#batch.value = null;
    }
  }

  async #runOne(id: string): Promise<void> {
    const cell = this.document.cell(id);
    const isRedraw = this.#redraws.delete(id);
    if (cell === undefined) return this.#setRun(id, null);
    const since = performance.now();
    const before = this.#runs.peek().get(id);
    const repeats = isRedraw && before?.kind === "done" ? cell.executionCount : null;
    const given = { controls: controlsIn(cell.outputs), repeats };
    this.#given.set(id, cell.outputs);
    this.#current = id;
    this.#redrawing = isRedraw ? id : null;
    const tell = (): void => this.#setRun(id, { kind: "running", since });
    const quiet = isRedraw ? setTimeout(tell, quietMs) : undefined;
    if (!isRedraw) tell();
    // The old outputs stay until the first new one comes, so that the page does not jump.
    this.#states.set(id, isRedraw ? noOutputs : { outputs: cell.outputs, clearBeforeNext: true });
    this.#waiting.delete(id);
    await this.#tell(id);
    this.freshness?.noteBegin(id);
    const take = (message: Message): void => this.#receive(id, message);
    const { outcome, executionCount } = await this.kernel.execute(cell.source, id, take, given);
    this.#current = null;
    clearTimeout(quiet);
    await this.#interrupting;
    if (this.#closed) return;
    this.#flush();
    const isOld = this.#superseded === id;
    if (!isOld) this.#settle(id, executionCount);
    this.#superseded = null;
    this.#redrawing = null;
    const done = { kind: "done", outcome, milliseconds: performance.now() - since } as const;
    const now = this.#runs.peek().get(id);
    // Nobody has to know of a run that was ended because there is a newer value.
    if (isOld) this.#setRun(id, before?.kind === "done" ? before : null);
    else if (!isRedraw || now?.kind !== "done" || now.outcome !== outcome) this.#setRun(id, done);
    // What was queued since is to run in any case.
    const notRun = outcome === "ok" || isOld ? [] : this.#queue;
    if (outcome !== "ok" && !isOld) this.cancelQueued();
    const batch = this.#batch.peek();
    if (batch !== null && !isRedraw) this.#batch.value = { ...batch, ended: batch.ended + 1 };
    await Promise.all([this.#noteEnd(id, outcome), this.onEnd({ id, run: done, isRedraw, notRun })]);
  }

  /** Freshness gets what the run itself has put out: the reader may have moved the cell's controls since. */
  async #noteEnd(id: string, outcome: RunOutcome): Promise<void> {
    await this.freshness?.noteEnd(id, outcome, this.#states.get(id)?.outputs ?? []);
  }

  /** A run that another page had started has ended. */
  #noteAdopted(id: string): void {
    const hasFailed = this.document.cell(id)?.outputs.some((output) => output.kind === "error") === true;
    void this.#noteEnd(id, hasFailed ? "error" : "ok");
  }

  async #tell(id: string): Promise<void> {
    const { imports, gone } = this.#first.get(id) ?? nothing;
    this.#first.delete(id);
    if (gone.length > 0) {
      await this.kernel.ask(forgetTarget, { names: gone });
      this.freshness?.noteForgotten(gone);
    }
    if (imports !== "" && (await this.kernel.prepare(imports))) this.freshness?.noteImports(imports);
  }

  /** Shows what a run has put out so far. A control keeps the value that the reader has given it meanwhile. */
  #show(id: string, outputs: readonly Output[], executionCount?: number | null): void {
    const shown = redrawn(this.document.cell(id)?.outputs ?? [], outputs, this.#given.get(id) ?? outputs);
    const isWhole = this.#redrawing !== id || executionCount !== undefined;
    const next = { outputs: isWhole ? shown.slice(0, outputs.length) : shown };
    this.document.change((notebook) =>
      change(notebook, id, executionCount === undefined ? next : { ...next, executionCount }),
    );
  }

  /** When the run ends without any output, the old outputs go. */
  #settle(id: string, executionCount: number | null): void {
    const state = this.#states.get(id) ?? noOutputs;
    const settled = state.clearBeforeNext ? noOutputs : state;
    this.#states.set(id, settled);
    this.#show(id, settled.outputs, executionCount);
  }

  #receive(id: string, message: Message): void {
    if (id === this.#superseded) return;
    if (message.type === "update_display_data") {
      this.#flush();
      const update = (cells: readonly Cell[]): readonly Cell[] =>
        updateDisplay({ ...this.document.notebook.peek(), cells }, message).cells;
      this.document.change((notebook) => ({ ...notebook, cells: update(notebook.cells) }));
      for (const [cellId, state] of this.#states) {
        const cell = this.document.cell(cellId);
        if (cell === undefined || state.clearBeforeNext) continue;
        this.#states.set(cellId, { ...state, outputs: update([{ ...cell, outputs: state.outputs }])[0]!.outputs });
      }
      return;
    }
    const waiting = this.#waiting.get(id);
    if (waiting === undefined) this.#waiting.set(id, [message]);
    else waiting.push(message);
    this.#timer ??= setTimeout(() => this.#flush(), gatherMs);
  }

  #flush(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    if (this.#closed) return;
    for (const [id, messages] of this.#waiting) {
      const before = this.#states.get(id) ?? noOutputs;
      const after = messages.reduce((state, message) => receive(state, message), before);
      this.#states.set(id, after);
      if (after.outputs !== before.outputs) this.#show(id, after.outputs);
    }
    this.#waiting.clear();
  }

  /**
   * Ends the cell that runs, because its result would be old, and empties the queue.
   * @returns the cells that waited there, less those that were to be redrawn
   */
  async supersede(): Promise<readonly string[]> {
    if (this.#current === null) return [];
    const left = this.#queue.filter((id) => !this.#redraws.has(id));
    this.cancelQueued();
    this.#superseded = this.#current;
    this.#waiting.delete(this.#current);
    this.#interrupting = this.kernel.interrupt().catch(() => undefined);
    await this.#interrupting;
    return left;
  }

  /** Whether a cell's number is of this kernel. Saved results come from others: two cells would have the same one. */
  isNumbered(id: string): boolean {
    return this.#runs.peek().has(id) || this.#adopted.has(id);
  }

  /** Whether this page has run a cell, or will. */
  knows(id: string): boolean {
    return this.#runs.peek().has(id) || this.#given.has(id) || this.#queue.includes(id);
  }

  cancelQueued(): void {
    this.#queue = [];
    this.#redraws.clear();
    this.#first.clear();
    this.#runs.value = new Map([...this.#runs.peek()].filter(([, run]) => run.kind !== "queued"));
  }

  async interrupt(): Promise<void> {
    this.cancelQueued();
    await this.kernel.interrupt();
  }

  /** Restarts the kernel; what was run before no longer counts as run. */
  async restart(): Promise<void> {
    this.cancelQueued();
    this.#adopted.clear();
    await this.kernel.restart();
    this.#runs.value = new Map([...this.#runs.peek()].filter(([, run]) => run.kind === "running"));
  }

  /** Forgets the outputs of cells: what their old runs may still say is not shown any more. */
  forget(ids: readonly string[]): void {
    for (const id of ids) {
      if (this.#runs.peek().get(id)?.kind === "running") {
        this.#states.set(id, noOutputs);
        continue;
      }
      this.kernel.release(id);
      this.#states.delete(id);
      this.#waiting.delete(id);
      this.#setRun(id, null);
    }
  }

  /** Shows a run that this page did not start itself (it was reloaded meanwhile) as running, with its output so far. */
  adopt(id: string, messages: readonly Message[], running: boolean): void {
    if (this.document.cell(id)?.kind !== "code") return;
    const state = messages.reduce((before, message) => receive(before, message), noOutputs);
    this.#states.set(id, state);
    this.#adopted.add(id);
    this.#show(id, state.outputs, numberOf(messages));
    if (running) this.#setRun(id, { kind: "running", since: performance.now() });
    else this.#noteAdopted(id);
  }

  /** A later message of an adopted run. */
  adopted(id: string, message: Message): void {
    if (message.type === "status") {
      this.#flush();
      this.#setRun(id, null);
      this.#noteAdopted(id);
      return;
    }
    this.#receive(id, message);
  }

  close(): void {
    this.#closed = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
  }
}

/** The number of a run, which the kernel says when it begins. */
function numberOf(messages: readonly Message[]): number | null {
  const begun = messages.find(({ type }) => type === "execute_input")?.content;
  const number = isObject(begun) ? begun["execution_count"] : null;
  return typeof number === "number" ? number : null;
}
