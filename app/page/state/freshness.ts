/**
 * Tracks which outputs are out of date, and which cells must run before a cell. Both follow from snapshots (see
 * `app/notebook/needs`) of each run's inputs and of the kernel's variables. They are stored in localStorage, so they
 * survive a reload and two tabs agree.
 */
import { batch, computed, effect, signal, type ReadonlySignal } from "@preact/signals";
import type { CellCode, Memory, Plan, Reason, Seen, Snapshot } from "../../notebook/needs/needs";
import type { ChapterKernel, RunOutcome } from "../client/kernel";
import { codeOf, givenOf } from "../model/cell-code";
import type { Cell, Notebook, Output } from "../../notebook/notebook";
import type { ChapterDocument } from "./document";
import { Kept } from "./kept";
import { Origins } from "./origins";
import { ownKey } from "./own-key";

type Analysis = typeof import("../../notebook/needs/needs");

/** The kernel's variables, as recorded by this browser. */
interface KernelRecord {
  readonly kernel: string | null;
  readonly values: Memory;
  /** The runs that no tab has recorded as ended, in order, with the code that they started with. */
  readonly running: readonly CellCode[];
}

/** The delay before the out-of-date marks are updated, after a keystroke or a result. */
const restMs = 200;

/** A string that identifies the cells' code and control values. */
const textOf = (cells: readonly CellCode[]): string =>
  cells.map(({ id, source, given }) => `${id}\n${source}\n${given}`).join("\n");

export class Freshness {
  /** Why results are out of date, by their cells. */
  readonly marks: ReadonlySignal<ReadonlyMap<string, Reason>> = computed(() => this.#marks());
  /** The inputs of the runs that produced the current outputs, by cell. */
  readonly #seen = signal<ReadonlyMap<string, Seen>>(new Map());
  /** The inputs that each cell would have if it ran now. */
  readonly #right = signal<ReadonlyMap<string, Snapshot>>(new Map());
  readonly #origins: Origins;
  readonly #keptValues: Kept<KernelRecord>;
  /** This tab's last record. On a static site, each tab has its own kernel and overwrites the others' records. */
  #ownValues: KernelRecord | null = null;
  /** The run that this tab waits for. On a server's kernel, another tab may have queued one behind it. */
  #begun: CellCode | null = null;
  /** Cells that are rerunning for a changed control. Their marks are suppressed to avoid flicker. */
  readonly #redrawn = signal<ReadonlySet<string>>(new Set());
  readonly #stops: (() => void)[] = [];
  #analysis: Analysis | null = null;
  /** The notebook as it was loaded, until the analysis has read it. */
  #loaded: Notebook | null = null;
  #analysed: { readonly code: string; readonly snapshots: ReadonlyMap<string, Snapshot> } | null = null;
  #text = "";
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    path: string,
    readonly document: ChapterDocument,
    readonly kernel: ChapterKernel,
  ) {
    this.#origins = new Origins(path);
    this.#keptValues = new Kept(ownKey(`values:${path}`));
  }

  get #cells(): readonly CellCode[] {
    return codeOf(this.document.notebook.peek());
  }

  get #held(): KernelRecord {
    const { id: kernel } = this.kernel;
    const known = [this.#keptValues.value, this.#ownValues].find((record) => record?.kernel === kernel);
    // Legacy records hold a single run or null instead of a list.
    return { kernel, values: known?.values ?? new Map(), running: [known?.running ?? []].flat() };
  }

  #hold(values: Memory, running: readonly CellCode[]): void {
    this.#ownValues = { kernel: this.kernel.id, values, running };
    this.#keptValues.write(this.#ownValues);
  }

  /** Starts watching the freshly loaded notebook. Outputs without a provenance record are assumed to be current. */
  open(): void {
    const loaded = this.document.notebook.peek();
    this.#loaded = loaded;
    this.#text = textOf(this.#cells);
    // Defer the analysis until the page is shown.
    if (this.#origins.open(this.#text)) this.#updateSoon();
    const keep = (): void => this.#keep();
    addEventListener("pagehide", keep);
    this.#stops.push(
      effect(() => {
        if (this.document.notebook.value !== loaded) this.#noteChange();
      }),
      effect(() => {
        const { kind } = this.kernel.state.value;
        if (kind === "dead" || kind === "restarting") this.#hold(new Map(), []);
      }),
      this.#origins.onOthers(() => this.#updateSoon()),
      () => removeEventListener("pagehide", keep),
    );
  }

  close(): void {
    this.#keep();
    for (const stop of this.#stops) stop();
    clearTimeout(this.#timer);
  }

  #noteChange(): void {
    const text = textOf(this.#cells);
    if (text !== this.#text) {
      this.#text = text;
      this.#origins.follow(text);
      // Record provenance before the new code is saved, or the old outputs would be attributed to it.
      if (this.#loaded !== null) void this.load().then(() => this.#keep());
      clearTimeout(this.#timer);
      this.#timer = undefined;
    }
    this.#updateSoon();
  }

  #updateSoon(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.#update();
    }, restMs);
  }

  /** Loads the dependency analysis on demand, since reading alone does not need it. */
  async load(): Promise<Analysis> {
    this.#analysis ??= await import("../../notebook/needs/needs");
    return this.#analysis;
  }

  /**
   * The provenance of a notebook's outputs. An output without a record inherits the cell's entry in `before` (it has
   * gained a line, or a control has changed), or else is assumed to come from the current code.
   */
  #originsIn(notebook: Notebook, before: ReadonlyMap<string, Seen>): ReadonlyMap<string, Seen> {
    const { seenBy } = this.#analysis!;
    const seen = new Map(before);
    const unnoted: [Cell, Seen][] = [];
    let right: ReadonlyMap<string, Snapshot> | undefined;
    for (const cell of notebook.cells.filter(({ kind }) => kind === "code")) {
      const noted = this.#origins.of(cell);
      const origin =
        noted ?? before.get(cell.id) ?? seenBy((right ??= this.#snapshotsOf(codeOf(notebook))).get(cell.id)!);
      if (noted === undefined) unnoted.push([cell, origin]);
      seen.set(cell.id, origin);
    }
    this.#origins.assume(unnoted);
    return seen;
  }

  /** Updates the provenance of the current outputs. This reads all cells, so the first run must not wait for it. */
  #keep(): void {
    if (this.#analysis === null) return;
    const loaded = this.#loaded === null ? [] : this.#originsIn(this.#loaded, new Map());
    this.#loaded = null;
    this.#seen.value = this.#originsIn(this.document.notebook.peek(), new Map([...loaded, ...this.#seen.peek()]));
  }

  async #update(): Promise<void> {
    await this.load();
    batch(() => {
      this.#keep();
      this.#right.value = this.#snapshotsOf(this.#cells);
    });
  }

  /** The cells' snapshots, memoized because outputs change much more often than code. */
  #snapshotsOf(cells: readonly CellCode[]): ReadonlyMap<string, Snapshot> {
    const code = JSON.stringify(cells);
    if (this.#analysed?.code !== code) this.#analysed = { code, snapshots: this.#analysis!.snapshots(cells) };
    return this.#analysed.snapshots;
  }

  #noteResults(results: readonly (readonly [Cell, Seen])[]): void {
    this.#origins.note(results);
    this.#seen.value = new Map([...this.#seen.peek(), ...results.map(([{ id }, seen]) => [id, seen] as const)]);
    this.#updateSoon();
  }

  #marks(): ReadonlyMap<string, Reason> {
    const marks = new Map<string, Reason>();
    for (const [id, right] of this.#right.value) {
      if (this.#redrawn.value.has(id)) continue;
      const seen = this.#seen.value.get(id);
      const reason = seen === undefined ? null : (this.#analysis?.outdated(seen, right) ?? null);
      if (reason !== null) marks.set(id, reason);
    }
    return marks;
  }

  /**
   * Plans the runs that bring these cells up to date. Call `load` first.
   * @param before the cells that are already running or queued, in order
   */
  plan(wanted: readonly string[], before: readonly string[]): Plan {
    const { planOf, run, runFailed } = this.#analysis!;
    const cells = this.#cells;
    const held = this.#held;
    const values = new Map(held.values);
    // A run that was in progress when its page closed counts as failed.
    for (const cell of held.running) if (!before.includes(cell.id)) runFailed(values, cell);
    for (const id of before) {
      const cell = cells.find((one) => one.id === id);
      if (cell !== undefined) run(values, cell);
    }
    return planOf(cells, values, wanted);
  }

  /** The cells whose results are out of date, in page order; only those that depend on `cell`, if one is given. */
  async outdated(cell?: string): Promise<readonly string[]> {
    await this.#update();
    const { dependents } = await this.load();
    const among = cell === undefined ? null : new Set(dependents(this.#cells, cell));
    return [...this.marks.peek().keys()].filter((id) => this.hasResult(id) && among?.has(id) !== false);
  }

  /**
   * The cells whose controls have changed, and the dependents that this makes out of date.
   * @param pending the running and queued cells, whose outputs will also be out of date
   */
  async beginRedraw(moved: readonly string[], pending: readonly string[]): Promise<readonly string[]> {
    const { dependents, outdated } = await this.load();
    this.#keep();
    const cells = this.#cells;
    const right = this.#snapshotsOf(cells);
    const old = new Set(moved);
    for (const id of moved.flatMap((one) => dependents(cells, one))) {
      const seen = this.#seen.peek().get(id);
      const isOld = seen !== undefined && this.hasResult(id) && outdated(seen, right.get(id)!) !== null;
      if (isOld || pending.includes(id)) old.add(id);
    }
    this.#redrawn.value = old;
    return [...old];
  }

  /** The cells whose controls have moved, and all that depend on them. */
  reachedBy(moved: readonly string[]): readonly string[] {
    const cells = this.#cells;
    return [...moved, ...moved.flatMap((id) => this.#analysis?.dependents(cells, id) ?? [])];
  }

  /** Shows the marks again once the control has stopped changing. */
  async endRedraw(): Promise<void> {
    await this.#update();
    this.#redrawn.value = new Set();
  }

  /**
   * Records that these cells' outputs were produced by the code of another notebook version.
   * @param from the notebook that they come from
   */
  async noteBrought(ids: readonly string[], from: Notebook): Promise<void> {
    const cells = this.document.cells.filter(({ id }) => ids.includes(id));
    const { seenBy, snapshots } = await this.load();
    const there = snapshots(codeOf(from));
    this.#keep();
    this.#noteResults(cells.filter(({ id }) => there.has(id)).map((cell) => [cell, seenBy(there.get(cell.id)!)]));
    await this.#update();
  }

  hasResult(id: string): boolean {
    const cell = this.document.cell(id);
    return cell !== undefined && (cell.executionCount !== null || cell.outputs.length > 0);
  }

  /** Records that the kernel has run these imports. */
  noteImports(imports: string): void {
    const { values, running } = this.#held;
    this.#analysis?.run(values, { id: "", source: imports });
    this.#hold(values, running);
  }

  /** Records that the kernel has undeclared these names. */
  noteForgotten(names: readonly string[]): void {
    const { values, running } = this.#held;
    for (const name of names) values.delete(name);
    this.#hold(values, running);
  }

  /** Records the start of a cell's run, with its current code. */
  noteBegin(id: string): void {
    void this.load();
    this.#begun = this.#cells.find((cell) => cell.id === id) ?? null;
    const { values, running } = this.#held;
    if (this.#begun !== null) this.#hold(values, [...running, this.#begun]);
  }

  /**
   * Records the end of a cell's run, unless another tab started it and has already recorded it.
   * @param outputs the run's outputs, whose controls have the values that it ran with
   */
  async noteEnd(id: string, outcome: RunOutcome, outputs: readonly Output[]): Promise<void> {
    const cell = this.document.cell(id);
    const { run, runFailed, seenBy, stopped } = await this.load();
    const { values, running: open } = this.#held;
    const begun = this.#begun?.id === id ? this.#begun : open.at(-1);
    if (begun === this.#begun) this.#begun = null;
    if (begun?.id !== id) return;
    const running = { ...begun, given: givenOf(outputs) };
    const at = open.findIndex((one) => textOf([one]) === textOf([begun]));
    // Earlier runs from closed tabs have ended too. This run probably saw their values, but plans must not rely on it.
    const probable = new Map(values);
    for (const earlier of open.slice(0, Math.max(0, at))) run(probable, earlier);
    for (const [name, old] of values) {
      if (probable.get(name)?.fingerprint !== old.fingerprint) values.set(name, { ...old, fingerprint: "unfinished" });
    }
    const perform = outcome === "ok" ? run : runFailed;
    const seen = seenBy(perform(probable, running));
    // A cell that failed to compile has not run.
    if (outputs.find((output) => output.kind === "error")?.name !== "TypeScriptError") perform(values, running);
    this.#hold(outcome === "lost" ? new Map() : values, outcome === "lost" ? [] : open.slice(at + 1));
    const isWhole = outcome === "ok" || outcome === "error";
    if (cell !== undefined) this.#noteResults([[cell, isWhole ? seen : stopped(seen)]]);
  }
}
