/**
 * Static analysis of the dependencies between cells. Page order decides: a name belongs to the nearest cell above that
 * declares or changes it, and a result is up to date when running all cells from the top down to it would show the
 * same.
 *
 * - `dependents(cells, id)`: the cells that depend on this one, in page order. To be run again when its value changes.
 * - `planOf(cells, values, [id])`: what must run so that this cell shows what it should.
 * - `snapshots(cells)`: what a run of each cell would see now; to be compared with what its last run saw.
 *
 * Nothing is run here, and parsed cells are cached: it takes a few milliseconds for a whole chapter.
 */
import { run } from "./values";
import type { CellCode, Input, Memory, Snapshot, Values } from "./values";

export { runFailed } from "./values";

export { run, type CellCode, type Memory, type Snapshot, type Values };

/** A kernel that has just been started. */
export const nothingRun: Values = new Map();

/** What each cell would see if all ran from the top, by the cells' ids. */
export function snapshots(cells: readonly CellCode[]): ReadonlyMap<string, Snapshot> {
  const result = new Map<string, Snapshot>();
  const values: Memory = new Map();
  for (const cell of cells) result.set(cell.id, run(values, cell));
  return result;
}

/**
 * The cells that depend on this one, directly or through others, in page order. The cell itself is not among them.
 * @param names only those that depend on these names of the cell; all, if left out
 */
export function dependents(cells: readonly CellCode[], id: string, names?: readonly string[]): readonly string[] {
  const before = snapshots(cells);
  const found: string[] = [];
  const values: Memory = new Map();
  for (const cell of cells) {
    const { fingerprint } = run(values, cell);
    if (cell.id !== id && fingerprint !== before.get(cell.id)!.fingerprint) found.push(cell.id);
    if (cell.id !== id) continue;
    for (const [name, value] of values) {
      if (value.cell !== id || value.importOf !== null || names?.includes(name) === false) continue;
      values.set(name, { ...value, fingerprint: `another ${value.fingerprint}` });
    }
  }
  return found;
}

/** What must run so that some cells show what a run from the top would show. */
export interface Plan {
  /** Import statements to run first, so that no cell has to run only for its imports. */
  readonly imports: string;
  /** Ids of cells, in page order. */
  readonly cells: readonly string[];
  /** Names that the kernel has, though no cell above declares them any more: it has to forget them first. */
  readonly gone: readonly string[];
}

/**
 * @param values what the kernel holds
 * @param wanted the cells that shall run; those above whose values are missing, or not what they should be, come first
 */
export function planOf(all: readonly CellCode[], values: Values, wanted: readonly string[]): Plan {
  // Cells below the last wanted one are not analysed.
  const cells = all.slice(0, all.findLastIndex(({ id }) => wanted.includes(id)) + 1);
  const declared: Memory = new Map();
  const right = new Map(cells.map((cell) => [cell.id, run(declared, cell)]));
  const held: Memory = new Map(values);
  const chosen = new Set(wanted);
  const imports = new Set<string>();
  const gone = new Set<string>();
  for (;;) {
    const missing = firstMissing(cells, held, right, { chosen, imports });
    const undeclared = missing.length > 0 ? [] : undeclaredIn(cells, held, declared, chosen);
    if (missing.length + undeclared.length === 0) break;
    for (const { cell, importOf } of missing) {
      if (importOf === null || imports.has(importOf)) chosen.add(cell);
      else imports.add(importOf);
    }
    for (const name of undeclared) {
      gone.add(name);
      held.delete(name);
    }
  }
  const order = cells.flatMap(({ id }) => (chosen.has(id) ? [id] : []));
  return { imports: [...imports].join("\n"), cells: order, gone: [...gone] };
}

/**
 * Stale names that the chosen cells use: the kernel has them, but no cell above declares them. Includes functions that
 * use such a name, since their cell would fail in a run from the top.
 */
function undeclaredIn(
  cells: readonly CellCode[],
  held: Values,
  declared: Values,
  chosen: ReadonlySet<string>,
): readonly string[] {
  const values: Memory = new Map(held);
  const used = new Set<string>();
  for (const cell of cells) {
    if (!chosen.has(cell.id)) continue;
    const { inputs, names } = run(values, cell);
    for (const name of [...inputs.keys(), ...names.keys()]) used.add(name);
  }
  const isLost = (name: string): boolean => held.has(name) && !declared.has(name);
  return [...used].filter(
    (name) => held.has(name) && (isLost(name) || [...(held.get(name)?.later.keys() ?? [])].some(isLost)),
  );
}

/** The missing or outdated inputs of the first chosen cell that has any. */
function firstMissing(
  cells: readonly CellCode[],
  start: Values,
  right: ReadonlyMap<string, Snapshot>,
  { chosen, imports }: { readonly chosen: ReadonlySet<string>; readonly imports: ReadonlySet<string> },
): Input[] {
  const values: Memory = new Map(start);
  run(values, { id: "", source: [...imports].join("\n") });
  for (const cell of cells) {
    if (!chosen.has(cell.id)) continue;
    const { inputs, names } = right.get(cell.id)!;
    const wrong = [...inputs].filter(([name, { fingerprint }]) => values.get(name)?.fingerprint !== fingerprint);
    const absent = [...names].filter(([name]) => !values.has(name));
    const missing = [...wrong, ...absent]
      .map(([name, input]) => (values.has(name) ? input : { ...input, cell: input.declaredIn ?? input.cell }))
      .filter((input) => !chosen.has(input.cell));
    if (missing.length > 0) return missing;
    run(values, cell);
  }
  return [];
}

/** The fingerprints of a cell's last run, as plain data that can be stored. */
export interface Seen {
  readonly fingerprint: string;
  readonly code: string;
  /** The fingerprint of the code alone. Missing in data stored by earlier versions. */
  readonly text?: string;
  /** The fingerprints of the names that the cell read. */
  readonly inputs: Readonly<Record<string, string>>;
}

export type Reason =
  /** The cell's code has changed. */
  | { readonly kind: "edited" }
  /** Its code is the same, but a control of it has another value. */
  | { readonly kind: "moved" }
  /** A name that it uses has another value. `cell` is the cell above that gives it. */
  | { readonly kind: "changed"; readonly name: string; readonly cell: string }
  /** It needs another cell, as its metadata says, and that one has changed. */
  | { readonly kind: "needs"; readonly cell: string }
  /** It used a name that no cell above declares. */
  | { readonly kind: "not above"; readonly name: string }
  /** Its last run was stopped. */
  | { readonly kind: "stopped" };

/** The part of a snapshot that is stored to detect an outdated result later. No dirty flag is needed. */
export function seenBy(snapshot: Snapshot): Seen {
  const inputs = Object.fromEntries([...snapshot.inputs].map(([name, { fingerprint }]) => [name, fingerprint]));
  return { fingerprint: snapshot.fingerprint, code: snapshot.code, text: snapshot.text, inputs };
}

/** Marks a run as stopped, so that its fingerprint matches no complete run. */
export function stopped(seen: Seen): Seen {
  return { ...seen, fingerprint: "stopped" };
}

/** Why the result of a run that saw `seen` is not what a run from the top would show (`right`); null where it is. */
export function outdated(seen: Seen, right: Snapshot): Reason | null {
  if (seen.fingerprint === right.fingerprint) return null;
  if (seen.code !== right.code) return { kind: seen.text === right.text ? "moved" : "edited" };
  for (const [name, { fingerprint, cell }] of right.inputs) {
    if (seen.inputs[name] === fingerprint) continue;
    return name === `cell ${cell}` ? { kind: "needs", cell } : { kind: "changed", name, cell };
  }
  const extra = Object.keys(seen.inputs).find((name) => !right.inputs.has(name));
  if (extra !== undefined) return { kind: "not above", name: extra };
  return { kind: seen.fingerprint === "stopped" ? "stopped" : "edited" };
}
