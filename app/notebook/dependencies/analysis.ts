/**
 * Static analysis of the dependencies between cells. Page order decides: a name belongs to the nearest cell above that
 * declares or changes it, and a result is up to date when running all cells from the top down to it would show the
 * same.
 *
 * - `dependents` finds the cells to rerun when a cell's values change.
 * - `planOf` finds the cells that must run to bring a cell's result up to date.
 * - `snapshots` computes hashes (fingerprints) of each cell's code and inputs, to compare with those of its last run.
 *
 * Nothing is run here, and parsed cells are cached: it takes a few milliseconds for a whole chapter.
 */
import { cellKey, nameOfKey, simulateCell, withExperiment } from "./value-fingerprints";
import type { CellCode, Input, MutableKernelValues, Snapshot, KernelValues } from "./value-fingerprints";

export { simulateFailedCell } from "./value-fingerprints";

export { nameOfKey, simulateCell, type CellCode, type MutableKernelValues, type Snapshot, type KernelValues };

/** The variables of a kernel that has just started. */
export const emptyKernelValues: KernelValues = new Map();

/** The snapshot (the fingerprints of code and inputs) that each cell would have in a run from the top, by cell id. */
export function snapshots(cells: readonly CellCode[]): ReadonlyMap<string, Snapshot> {
  const result = new Map<string, Snapshot>();
  const values: MutableKernelValues = new Map();
  for (const cell of cells) result.set(cell.id, simulateCell(values, cell));
  return result;
}

/** The cells that depend on this one, directly or through others, in page order. The cell itself is not among them. */
export function dependents(cells: readonly CellCode[], id: string): readonly string[] {
  const baseline = snapshots(cells);
  const dependentIds: string[] = [];
  const values: MutableKernelValues = new Map();
  for (const cell of cells) {
    const { fingerprint } = simulateCell(values, cell);
    if (cell.id !== id && fingerprint !== baseline.get(cell.id)!.fingerprint) dependentIds.push(cell.id);
    if (cell.id !== id) continue;
    for (const [name, value] of values) {
      if (value.importStatement !== null) continue;
      // Pretend that the value has changed, to see which later fingerprints change with it.
      const another = { fingerprint: `another ${value.fingerprint}`, cell: id };
      if (value.cell === id) values.set(name, { ...value, ...another, experiment: undefined });
      else if (value.experiment?.cell === id) values.set(name, { ...value, experiment: another });
    }
  }
  return dependentIds;
}

/** The steps that give some cells the same results as a run from the top would. */
export interface Plan {
  /** Import statements to run first, so that no cell has to run only for its imports. */
  readonly imports: string;
  /** Ids of cells, in page order. */
  readonly cells: readonly string[];
  /** Names to remove from the kernel first, because no cell above declares them any more. */
  readonly namesToForget: readonly string[];
}

/**
 * Plans a run of some cells, preceded by the cells above whose values they need and that are missing or outdated.
 * @param values the kernel's current variables
 * @param targetIds the ids of the cells to run
 */
export function planOf(allCells: readonly CellCode[], values: KernelValues, targetIds: readonly string[]): Plan {
  // Cells below the last target are not analysed.
  const cells = allCells.slice(0, allCells.findLastIndex(({ id }) => targetIds.includes(id)) + 1);
  const declaredValues: MutableKernelValues = new Map();
  const expected = new Map(cells.map((cell) => [cell.id, simulateCell(declaredValues, cell)]));
  const kernelValues: MutableKernelValues = new Map(values);
  const plannedIds = new Set(targetIds);
  const imports = new Set<string>();
  const namesToForget = new Set<string>();
  for (;;) {
    const missing = firstMissingInputs(cells, kernelValues, expected, { plannedIds, imports });
    const staleNames = missing.length > 0 ? [] : findStaleNames(cells, kernelValues, declaredValues, plannedIds);
    if (missing.length + staleNames.length === 0) break;
    // An imported name needs only its import statement, and not the whole cell.
    for (const { cell, importStatement } of missing) {
      if (importStatement === null || imports.has(importStatement)) plannedIds.add(cell);
      else imports.add(importStatement);
    }
    for (const name of staleNames) {
      namesToForget.add(name);
      kernelValues.delete(name);
    }
  }
  const order = cells.flatMap(({ id }) => (plannedIds.has(id) ? [id] : []));
  return { imports: [...imports].join("\n"), cells: order, namesToForget: [...namesToForget] };
}

/**
 * Stale names that planned cells use: the kernel has them, but no cell above declares them. Includes functions that
 * use such a name, since their cell would fail in a run from the top.
 */
function findStaleNames(
  cells: readonly CellCode[],
  kernelValues: KernelValues,
  declaredValues: KernelValues,
  plannedIds: ReadonlySet<string>,
): readonly string[] {
  const values: MutableKernelValues = new Map(kernelValues);
  const usedNames = new Set<string>();
  for (const cell of cells) {
    if (!plannedIds.has(cell.id)) continue;
    const { inputs, names } = simulateCell(values, cell);
    for (const name of [...inputs.keys(), ...names.keys()]) if (name === nameOfKey(name)) usedNames.add(name);
  }
  const isStale = (name: string): boolean => kernelValues.has(name) && !declaredValues.has(name);
  return [...usedNames].filter(
    (name) =>
      kernelValues.has(name) &&
      (isStale(name) || [...(kernelValues.get(name)?.deferredUses.keys() ?? [])].some(isStale)),
  );
}

/** The missing or outdated inputs of the first planned cell that has any. */
function firstMissingInputs(
  cells: readonly CellCode[],
  initialValues: KernelValues,
  afterRunFromTop: ReadonlyMap<string, Snapshot>,
  { plannedIds, imports }: { readonly plannedIds: ReadonlySet<string>; readonly imports: ReadonlySet<string> },
): Input[] {
  const values: MutableKernelValues = new Map(initialValues);
  simulateCell(values, { id: "", source: [...imports].join("\n") });
  for (const cell of cells) {
    if (!plannedIds.has(cell.id)) continue;
    const { inputs, names } = afterRunFromTop.get(cell.id)!;
    // A value that an added cell may have changed is made anew for a cell of the course.
    const outdatedInputs = [...inputs].filter(([key, { fingerprint }]) => {
      // The cell that declares the name again need not have run.
      const value = values.get(key) ?? values.get(nameOfKey(key));
      return value === undefined || withExperiment(value).fingerprint !== fingerprint;
    });
    // `names` are used only when the cell's functions are called, so they need only exist.
    const absentInputs = [...names].filter(([name]) => !values.has(name));
    // A name that the kernel lacks needs the cell that declares it, before the cell that last changed it.
    const missing = [...outdatedInputs, ...absentInputs]
      .map(([name, input]) =>
        values.has(nameOfKey(name)) ? input : { ...input, cell: input.declaredIn ?? input.cell },
      )
      .flatMap((input) =>
        plannedIds.has(input.cell) ? (input.earlierCells ?? []).map((id) => ({ ...input, cell: id })) : input,
      )
      .filter((input) => !plannedIds.has(input.cell));
    if (missing.length > 0) return missing;
    simulateCell(values, cell);
  }
  return [];
}

/** The fingerprints of a cell's last run, as plain data that can be stored. */
export interface RunFingerprints {
  /** The fingerprint of the whole run. Two runs with the same one have the same output. */
  readonly fingerprint: string;
  /** The fingerprint of the cell's code together with the values of its sliders and choices. */
  readonly code: string;
  /** The fingerprint of the code alone. Missing in data stored by earlier versions. */
  readonly text?: string;
  /** The fingerprints of the names that the cell read. */
  readonly inputs: Readonly<Record<string, string>>;
}

export type OutdatedReason =
  /** The cell's code has changed. */
  | { readonly kind: "edited" }
  /** The code is the same, but one of the cell's sliders or choices has a different value. */
  | { readonly kind: "moved" }
  /** A variable that the cell uses has changed. `cell` is the cell above that last set it. */
  | { readonly kind: "changed"; readonly name: string; readonly cell: string }
  /** A cell that is listed under `needs` in this cell's metadata has changed. */
  | { readonly kind: "needs"; readonly cell: string }
  /** The cell used a name that no cell above declares. */
  | { readonly kind: "not above"; readonly name: string }
  /** The cell's last run was interrupted. */
  | { readonly kind: "stopped" };

/** The part of a snapshot that is stored to detect an outdated result later. No dirty flag is needed. */
export function fingerprintsOf(snapshot: Snapshot): RunFingerprints {
  const inputs = Object.fromEntries([...snapshot.inputs].map(([name, { fingerprint }]) => [name, fingerprint]));
  return { fingerprint: snapshot.fingerprint, code: snapshot.code, text: snapshot.text, inputs };
}

/** Marks a run as stopped, so that its fingerprint matches no complete run. */
export function markStopped(lastRun: RunFingerprints): RunFingerprints {
  return { ...lastRun, fingerprint: "stopped" };
}

/** Compares a cell's last run with a run from the top. Returns why its result is outdated, or null if it is not. */
export function outdatedReasonOf(lastRun: RunFingerprints, expected: Snapshot): OutdatedReason | null {
  if (lastRun.fingerprint === expected.fingerprint) return null;
  if (lastRun.code !== expected.code) return { kind: lastRun.text === expected.text ? "moved" : "edited" };
  for (const [name, { fingerprint, cell }] of expected.inputs) {
    if ((lastRun.inputs[name] ?? lastRun.inputs[nameOfKey(name)]) === fingerprint) continue;
    return name === cellKey(cell) ? { kind: "needs", cell } : { kind: "changed", name: nameOfKey(name), cell };
  }
  const undeclaredName = Object.keys(lastRun.inputs).find((name) => !expected.inputs.has(name));
  if (undeclaredName !== undefined) return { kind: "not above", name: nameOfKey(undeclaredName) };
  return { kind: lastRun.fingerprint === "stopped" ? "stopped" : "edited" };
}
