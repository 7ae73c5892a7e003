/**
 * Tracks which outputs are out of date, and which cells must run before a cell. Both follow from snapshots (see
 * app/notebook/dependencies) of each run's inputs and of the kernel's variables. A run's "inputs" are the cell's code,
 * its controls' values (`given`) and the variables that it reads. They are stored with its result (./origins.ts), and
 * the record of the kernel's variables in localStorage.
 */
import { batch, computed, effect, signal, type ReadonlySignal } from "@preact/signals";
import type {
  CellCode,
  MutableKernelValues,
  Plan,
  OutdatedReason,
  RunFingerprints,
  Snapshot,
} from "../../../notebook/dependencies/analysis";
import type { ChapterKernel, RunOutcome } from "../../client/kernel";
import { codeCellsOf, controlValuesOf } from "../../model/cell-code";
import type { Cell, Notebook, Output } from "../../../notebook/notebook";
import type { ChapterDocument } from "../chapter/document";
import type { StoredValue } from "../storage/stored-value";
import { runsIn } from "../migrations/kernel-record";
import { originsInStorage, removeOriginsFromStorage } from "../migrations/origins";
import { storedKernelRecordOf } from "./kernel-records";
import { hasResult, haveSameResult, resultKeyOf, storedOriginOf, withOrigins, type Origin } from "./origins";
import { delay } from "../../pending-work";

type Analysis = typeof import("../../../notebook/dependencies/analysis");

/** The kernel's variables, as recorded by this browser. */
interface KernelRecord {
  /** The id of the kernel that the record describes. */
  readonly kernel: string | null;
  /** Each variable's fingerprint, by name. The actual values stay in the kernel. */
  readonly values: MutableKernelValues;
  /** The runs that no tab has recorded as ended, in order, with the code that they started with. */
  readonly running: readonly CellCode[];
}

/** The delay before the out-of-date marks are updated, after a keystroke or a result. */
const debounceMs = 200;

/** A string that identifies the cells' code and control values. */
const codeKeyOf = (cells: readonly CellCode[]): string =>
  cells.map(({ id, source, given }) => `${id}\n${source}\n${given}`).join("\n");

const originKeyOf = (cellId: string, result: string): string => `${cellId}\n${result}`;

export class Freshness {
  /** By cell id. */
  readonly outdatedReasons: ReadonlySignal<ReadonlyMap<string, OutdatedReason>> = computed(() => this.#computeMarks());
  /** The inputs of the runs that produced the current outputs, by cell. */
  readonly #recordedInputs = signal<ReadonlyMap<string, RunFingerprints | Origin>>(new Map());
  /** The inputs that each cell would have if it ran now. */
  readonly #currentInputs = signal<ReadonlyMap<string, Snapshot>>(new Map());
  /** The origins that this tab has recorded or assumed, by cell id and result, since a merge or an undo may lose one. */
  readonly #knownOrigins = new Map<string, Origin>();
  readonly #storedRecord: StoredValue<KernelRecord> | null;
  /** This tab's last record. On a static site, where each tab has its own kernel, it is the only one. */
  #ownRecord: KernelRecord | null = null;
  /** The run that this tab waits for. On a server's kernel, another tab may have queued one after it. */
  #startedRun: CellCode | null = null;
  /** Cells that are rerunning for a changed control. Their marks are suppressed to avoid flicker. */
  readonly #rerunningIds = signal<ReadonlySet<string>>(new Set());
  readonly #cleanups: (() => void)[] = [];
  #analysis: Analysis | null = null;
  /** Whether the notebook has changed since it was loaded. Until then no origin is stored: reading writes no file. */
  #hasChanged = false;
  /** The notebook as it was loaded, until the analysis has read it. */
  #loadedNotebook: Notebook | null = null;
  #snapshotCache: { readonly code: string; readonly snapshots: ReadonlyMap<string, Snapshot> } | null = null;
  /** The `codeKeyOf` the notebook at its last change, to tell edits from new outputs. */
  #codeKey = "";
  #cancelUpdate: (() => void) | undefined;
  /** The course's version of the chapter, once `load` has it. Null in a reader's own notebook. */
  #course: Notebook | null = null;
  #courseSnapshots: ReadonlyMap<string, Snapshot> | null = null;

  constructor(
    readonly path: string,
    readonly document: ChapterDocument,
    readonly kernel: ChapterKernel,
    readonly loadCourse: () => Promise<Notebook | null> = async () => null,
  ) {
    this.#storedRecord = storedKernelRecordOf(path);
  }

  get #cells(): readonly CellCode[] {
    return codeCellsOf(this.document.notebook.peek(), this.#course);
  }

  get #kernelRecord(): KernelRecord {
    const { id: kernel } = this.kernel;
    const matchingRecord = [this.#storedRecord?.value, this.#ownRecord].find((record) => record?.kernel === kernel);
    return { kernel, values: matchingRecord?.values ?? new Map(), running: runsIn(matchingRecord?.running) };
  }

  #storeKernelRecord(values: MutableKernelValues, running: readonly CellCode[]): void {
    this.#ownRecord = { kernel: this.kernel.id, values, running };
    this.#storedRecord?.write(this.#ownRecord);
  }

  /** Starts watching the freshly loaded notebook. */
  open(): void {
    const loaded = this.document.notebook.peek();
    this.#loadedNotebook = loaded;
    this.#codeKey = codeKeyOf(this.#cells);
    this.#cleanups.push(
      effect(() => {
        if (this.document.notebook.value !== loaded) this.#onNotebookChange();
      }),
      effect(() => {
        const { kind } = this.kernel.state.value;
        if (kind === "dead" || kind === "restarting") this.#storeKernelRecord(new Map(), []);
      }),
    );
    for (const [id, origin] of originsInStorage(this.path, loaded))
      this.#knownOrigins.set(originKeyOf(id, origin.result), origin);
    this.#cancelUpdate ??= delay("marks", debounceMs, () => this.#updateIfChangedByReader());
  }

  /** A notebook with the course's code and results has no marks, and so reading it does not load the analysis. */
  async #updateIfChangedByReader(): Promise<void> {
    this.#cancelUpdate = undefined;
    const course = await this.loadCourse().catch(() => null);
    const hasOtherCode = course !== null && codeKeyOf(codeCellsOf(course)) !== this.#codeKey;
    const hasOrigins = this.#knownOrigins.size > 0 || this.document.cells.some((cell) => storedOriginOf(cell));
    if (hasOtherCode || this.#hasChanged || hasOrigins) this.#updateSoon();
  }

  close(): void {
    for (const cleanup of this.#cleanups) cleanup();
    this.#cancelUpdate?.();
  }

  #onNotebookChange(): void {
    const isFirstChange = !this.#hasChanged;
    this.#hasChanged = true;
    const codeKey = codeKeyOf(this.#cells);
    if (codeKey !== this.#codeKey) {
      this.#codeKey = codeKey;
      // Store the origins before the new code is saved, or results that have none would be attributed to it.
      if (this.#loadedNotebook !== null || isFirstChange) void this.load().then(() => this.#updateOrigins());
      this.#cancelUpdate?.();
      this.#cancelUpdate = undefined;
    }
    this.#updateSoon();
  }

  #updateSoon(): void {
    this.#cancelUpdate ??= delay("marks", debounceMs, async () => {
      this.#cancelUpdate = undefined;
      // The first update parses every cell, which would hold up a run, so it waits for the run's end. After an edit,
      // `#onNotebookChange` parses them without waiting.
      if (this.#loadedNotebook !== null && this.#startedRun !== null) this.#updateSoon();
      else await this.#update();
    });
  }

  /** Loads the dependency analysis on demand, since reading alone does not need it. */
  async load(): Promise<Analysis> {
    if (this.#analysis !== null) return this.#analysis;
    // Without the course's text, an added cell counts like any other, and so more cells run than need to.
    [this.#analysis, this.#course] = await Promise.all([
      import("../../../notebook/dependencies/analysis"),
      this.loadCourse().catch(() => null),
    ]);
    return this.#analysis;
  }

  /** Analyses the cells ahead of time, so that a control's first move need not wait for that. */
  async prepare(): Promise<void> {
    await this.load();
    this.#snapshotsOf(this.#cells);
  }

  /** The inputs that the course's own run of a cell had, if the cell still shows that result. */
  #courseOriginOf(cell: Cell): RunFingerprints | undefined {
    const courseCell = this.#course?.cells.find(({ id, kind }) => id === cell.id && kind === "code");
    if (courseCell === undefined || !haveSameResult(cell, courseCell)) return undefined;
    this.#courseSnapshots ??= this.#analysis!.snapshots(codeCellsOf(this.#course!));
    return this.#analysis!.fingerprintsOf(this.#courseSnapshots.get(cell.id)!);
  }

  /**
   * The origin of a cell's result; undefined if nothing is known of it. What a run has recorded comes first, and a guess
   * last.
   */
  #originOf(cell: Cell): RunFingerprints | undefined {
    const stored = storedOriginOf(cell);
    if (stored !== undefined && stored.isAssumed !== true) return stored;
    const known = this.#knownOrigins.get(originKeyOf(cell.id, resultKeyOf(cell)));
    return this.#courseOriginOf(cell) ?? (known?.isAssumed === true ? (stored ?? known) : (known ?? stored));
  }

  #remember(cell: Cell, inputs: RunFingerprints, isAssumed: boolean): Origin {
    const origin = { ...inputs, result: resultKeyOf(cell), isAssumed };
    this.#knownOrigins.set(originKeyOf(cell.id, origin.result), origin);
    return origin;
  }

  /**
   * Finds the origins of a notebook's results. An unknown result is assumed to have the origin of the cell's previous
   * one (a timer has printed a line), or else to come from the notebook's code.
   */
  #readOrigins(notebook: Notebook): void {
    const before = this.#recordedInputs.peek();
    const current = (id: string): RunFingerprints =>
      this.#analysis!.fingerprintsOf(this.#snapshotsOf(codeCellsOf(notebook, this.#course)).get(id)!);
    const originOf = (cell: Cell): RunFingerprints =>
      this.#originOf(cell) ?? this.#remember(cell, before.get(cell.id) ?? current(cell.id), true);
    const cells = notebook.cells.filter(({ kind }) => kind === "code");
    this.#recordedInputs.value = new Map([...before, ...cells.map((cell) => [cell.id, originOf(cell)] as const)]);
  }

  /** Reads and stores the origins of the current results. This reads all cells, so the first run must not wait for it. */
  #updateOrigins(): void {
    if (this.#loadedNotebook !== null) this.#readOrigins(this.#loadedNotebook);
    this.#loadedNotebook = null;
    this.#readOrigins(this.document.notebook.peek());
    if (!this.#hasChanged) return;
    this.document.change((notebook) => withOrigins(notebook, this.#recordedInputs.peek()));
    removeOriginsFromStorage(this.path);
  }

  async #update(): Promise<void> {
    await this.load();
    batch(() => {
      this.#updateOrigins();
      this.#currentInputs.value = this.#snapshotsOf(this.#cells);
    });
  }

  /** The cells' snapshots, memoized because outputs change much more often than code. */
  #snapshotsOf(cells: readonly CellCode[]): ReadonlyMap<string, Snapshot> {
    const code = JSON.stringify(cells);
    if (this.#snapshotCache?.code !== code) this.#snapshotCache = { code, snapshots: this.#analysis!.snapshots(cells) };
    return this.#snapshotCache.snapshots;
  }

  #recordResult(cell: Cell, inputs: RunFingerprints): void {
    const origin = new Map([[cell.id, this.#remember(cell, inputs, false)]]);
    this.#recordedInputs.value = new Map([...this.#recordedInputs.peek(), ...origin]);
    this.document.change((notebook) => withOrigins(notebook, origin));
    this.#updateSoon();
  }

  #computeMarks(): ReadonlyMap<string, OutdatedReason> {
    const marks = new Map<string, OutdatedReason>();
    for (const [id, currentInputs] of this.#currentInputs.value) {
      if (this.#rerunningIds.value.has(id)) continue;
      const recordedInputs = this.#recordedInputs.value.get(id);
      const reason =
        recordedInputs === undefined ? null : (this.#analysis?.outdatedReasonOf(recordedInputs, currentInputs) ?? null);
      if (reason !== null) marks.set(id, reason);
    }
    return marks;
  }

  /**
   * Plans the runs that bring these cells up to date. Call `load` first.
   * @param pendingIds the cells that are already running or queued, in order
   */
  plan(targetIds: readonly string[], pendingIds: readonly string[]): Plan {
    const { planOf, simulateCell, simulateFailedCell } = this.#analysis!;
    const cells = this.#cells;
    const record = this.#kernelRecord;
    const values = new Map(record.values);
    // A run that was in progress when its page closed counts as failed.
    for (const cell of record.running) if (!pendingIds.includes(cell.id)) simulateFailedCell(values, cell);
    // `simulateCell` updates the variables' fingerprints as a run would, without running any code.
    for (const id of pendingIds) {
      const cell = cells.find((candidate) => candidate.id === id);
      if (cell !== undefined) simulateCell(values, cell);
    }
    return planOf(cells, values, targetIds);
  }

  /** The cells whose results are out of date, in page order; only those that depend on `cell`, if one is given. */
  async findOutdated(cell?: string): Promise<readonly string[]> {
    await this.#update();
    const { dependents } = await this.load();
    const dependentIds = cell === undefined ? null : new Set(dependents(this.#cells, cell));
    return [...this.outdatedReasons.peek().keys()].filter(
      (id) => this.hasResult(id) && dependentIds?.has(id) !== false,
    );
  }

  /**
   * Returns the cells to rerun after controls have changed: the controls' cells, and the dependents that are now out of
   * date. Hides their out-of-date marks until `endRedraw`.
   * @param pending the running and queued cells, whose outputs will also be out of date
   */
  async beginRedraw(changedIds: readonly string[], pending: readonly string[]): Promise<readonly string[]> {
    const { dependents, outdatedReasonOf } = await this.load();
    this.#updateOrigins();
    const cells = this.#cells;
    const currentInputs = this.#snapshotsOf(cells);
    const rerunIds = new Set(changedIds);
    for (const id of changedIds.flatMap((changedId) => dependents(cells, changedId))) {
      const recordedInputs = this.#recordedInputs.peek().get(id);
      const isOutdated =
        recordedInputs !== undefined &&
        this.hasResult(id) &&
        outdatedReasonOf(recordedInputs, currentInputs.get(id)!) !== null;
      if (isOutdated || pending.includes(id)) rerunIds.add(id);
    }
    this.#rerunningIds.value = rerunIds;
    return [...rerunIds];
  }

  /** The cells whose controls have moved, and all that depend on them. */
  withDependents(changedIds: readonly string[]): readonly string[] {
    const cells = this.#cells;
    return [...changedIds, ...changedIds.flatMap((id) => this.#analysis?.dependents(cells, id) ?? [])];
  }

  /** Shows the marks again once the control has stopped changing. */
  async endRedraw(): Promise<void> {
    await this.#update();
    this.#rerunningIds.value = new Set();
  }

  /** Records that a cell's outputs are those of a stopped run, which ended while the cell was deleted. */
  async recordStopped(cell: Cell): Promise<void> {
    const { fingerprintsOf, markStopped } = await this.load();
    const inputs = this.#snapshotsOf(this.#cells).get(cell.id);
    if (inputs !== undefined) this.#recordResult(cell, markStopped(fingerprintsOf(inputs)));
  }

  /** Whether the cell has outputs or an execution count. */
  hasResult(id: string): boolean {
    const cell = this.document.cell(id);
    return cell !== undefined && hasResult(cell);
  }

  /** Records that the kernel has run these imports. */
  recordImports(imports: string): void {
    const { values, running } = this.#kernelRecord;
    this.#analysis?.simulateCell(values, { id: "", source: imports });
    this.#storeKernelRecord(values, running);
  }

  /** Records that the kernel has undeclared these names. */
  recordUndeclared(names: readonly string[]): void {
    const { values, running } = this.#kernelRecord;
    for (const name of names) values.delete(name);
    this.#storeKernelRecord(values, running);
  }

  /** Records the start of a cell's run, with its current code. */
  recordRunStart(id: string): void {
    void this.load();
    this.#startedRun = this.#cells.find((cell) => cell.id === id) ?? null;
    const { values, running } = this.#kernelRecord;
    if (this.#startedRun !== null) this.#storeKernelRecord(values, [...running, this.#startedRun]);
  }

  /**
   * Records the end of a cell's run, unless another tab started it and has already recorded it.
   * @param outputs the run's outputs, whose controls have the values that it ran with
   */
  async recordRunEnd(id: string, outcome: RunOutcome, outputs: readonly Output[]): Promise<void> {
    const cell = this.document.cell(id);
    const { simulateCell, simulateFailedCell, fingerprintsOf, markStopped } = await this.load();
    const { values, running: unfinishedRuns } = this.#kernelRecord;
    const startedRun = this.#startedRun?.id === id ? this.#startedRun : unfinishedRuns.at(-1);
    if (startedRun === this.#startedRun) this.#startedRun = null;
    if (startedRun?.id !== id) return;
    const running = { ...startedRun, given: controlValuesOf(outputs) };
    const runIndex = unfinishedRuns.findIndex((candidate) => codeKeyOf([candidate]) === codeKeyOf([startedRun]));
    // The runs before this one in `unfinishedRuns` have ended too, but their tabs closed before recording the outcome.
    // This run's inputs assume that they succeeded (`probableValues`). In `values`, which plans use, the existing
    // variables that they would change get a fingerprint that matches no code.
    const probableValues = new Map(values);
    for (const earlierRun of unfinishedRuns.slice(0, Math.max(0, runIndex))) simulateCell(probableValues, earlierRun);
    for (const [name, variable] of values) {
      if (probableValues.get(name)?.fingerprint !== variable.fingerprint)
        values.set(name, { ...variable, fingerprint: "unfinished" });
    }
    const applyRun = outcome === "ok" ? simulateCell : simulateFailedCell;
    const recordedInputs = fingerprintsOf(applyRun(probableValues, running));
    // A cell that failed to compile has not run.
    if (outputs.find((output) => output.kind === "error")?.name !== "TypeScriptError") applyRun(values, running);
    this.#storeKernelRecord(
      // A run is `lost` if the kernel died or could not be reached.
      outcome === "lost" ? new Map() : values,
      outcome === "lost" ? [] : unfinishedRuns.slice(runIndex + 1),
    );
    const ranToEnd = outcome === "ok" || outcome === "error";
    if (cell !== undefined) this.#recordResult(cell, ranToEnd ? recordedInputs : markStopped(recordedInputs));
  }
}
