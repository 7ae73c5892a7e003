/**
 * Abstract execution of cells: instead of a value, each name has a fingerprint of all the code that produced it. A
 * result is up to date if its run saw the same fingerprints as a run from the top would.
 */
import { statementsOf } from "./cell";
import { fingerprintOf } from "./fingerprint";
import { both, reads, type Depth, type Statement, type Use, type Uses } from "./statement";

/** A cell as the analysis sees it. */
export interface CellCode {
  readonly id: string;
  readonly source: string;
  /** Ids of cells that must have run before, though the code does not show it: `{"distlab": {"needs": […]}}`. */
  readonly needs?: readonly string[];
  /** The values of the cell's controls (`slider`, `choice`), in any form that changes when they do. */
  readonly given?: string;
}

/** A value as another cell gets it. */
export interface Input {
  readonly fingerprint: string;
  /** The cell that declared or changed it last. */
  readonly cell: string;
  /** The cell that declared it. Another may have changed it since, through a different name. */
  readonly declaredIn?: string;
  /** The code that imports it, where that is the same in every cell. */
  readonly importOf: string | null;
}

interface Value extends Input {
  /** The object's identity, which a mutation does not change. */
  readonly object: string;
  /** Other objects that it may alias (depth 1) or contain (depth 2). */
  readonly holds: ReadonlyMap<string, Depth>;
  readonly isPlain: boolean;
  readonly later: Uses;
  readonly changesArguments: boolean;
  readonly passesTo: ReadonlySet<string>;
}

export type Values = ReadonlyMap<string, Value>;
/** Mutable `Values`, which `run` updates. */
export type Memory = Map<string, Value>;

/** The code and inputs of a cell's run, as fingerprints. */
export interface Snapshot {
  /** Two runs with the same fingerprint have the same output. */
  readonly fingerprint: string;
  /** A fingerprint of the cell's own code and the values of its controls. */
  readonly code: string;
  /** A fingerprint of the code alone. */
  readonly text: string;
  /** The names that the cell reads from earlier cells. */
  readonly inputs: ReadonlyMap<string, Input>;
  /** Names that its functions use when they are called. They must exist before, or the cell does not compile. */
  readonly names: ReadonlyMap<string, Input>;
}

/** The statement that is changing values, and the names that its cell has written so far. */
interface Writer {
  readonly fingerprint: string;
  readonly cell: string;
  readonly written: Set<string>;
}

const control = /^import \{ (?:slider|choice)\b.* from ["']distlab["']/;
const cellName = (id: string): string => `cell ${id}`;

/** Simulates a run of a cell: updates the fingerprints in `values`, and returns the run's snapshot. */
export function run(values: Memory, cell: CellCode): Snapshot {
  const inputs = new Map<string, Input>();
  const written = new Set<string>();
  const statements = statementsOf(cell.source);
  const needs = (cell.needs ?? []).map((id): [string, Use] => [cellName(id), reads]);
  const own: string[] = [];
  const names = namesOfFunctions(values, statements);
  for (const statement of needs.length === 0 ? statements : [needed(new Map(needs)), ...statements]) {
    const used = reached(values, statement.now);
    const seen: string[] = [];
    let isControl = false;
    for (const name of used.keys()) {
      const value = values.get(name)!;
      if (!written.has(name)) inputs.set(name, value);
      isControl ||= control.test(value.importOf ?? "");
      seen.push(`${name}=${value.fingerprint}`);
    }
    const fingerprint = fingerprintOf([statement.code, isControl ? cell.given : "", ...seen.toSorted()].join("\n"));
    own.push(fingerprint);
    change(values, statement, used, { fingerprint, cell: cell.id, written });
  }
  const fingerprint = fingerprintOf(own.join(" "));
  values.set(cellName(cell.id), { ...plain, fingerprint, cell: cell.id, object: fingerprint });
  const codes = statements.map((statement) => statement.code);
  const code = fingerprintOf([cell.given, ...codes].join(" "));
  return { fingerprint, code, text: fingerprintOf(codes.join(" ")), inputs, names };
}

function namesOfFunctions(values: Values, statements: readonly Statement[]): ReadonlyMap<string, Input> {
  const own = new Set(statements.flatMap(({ declares }) => [...declares.keys()]));
  const names = statements.flatMap(({ later }) => [...later.keys()]).filter((name) => !own.has(name));
  return new Map(names.flatMap((name) => (values.has(name) ? [[name, values.get(name)!]] : [])));
}

/**
 * Notes a run that failed or was stopped. The kernel gives the names that the cell declares their old values back; what
 * else it may have changed is in a state that no run from the top makes.
 */
export function runFailed(values: Memory, cell: CellCode): Snapshot {
  const after: Memory = new Map(values);
  const snapshot = run(after, cell);
  const declared = new Set(statementsOf(cell.source).flatMap(({ declares }) => [...declares.keys()]));
  for (const [name, old] of values) {
    const isSame = declared.has(name) || after.get(name)!.fingerprint === old.fingerprint;
    if (!isSame) values.set(name, { ...old, fingerprint: "unfinished" });
  }
  return snapshot;
}

const plain = {
  holds: new Map(),
  isPlain: true,
  importOf: null,
  later: new Map(),
  changesArguments: false,
  passesTo: new Set<string>(),
  waits: false,
};

const needed = (now: Uses): Statement => ({ ...plain, code: "", declares: new Map(), now });

/** The names that code uses, directly or through functions. Built-in names are omitted. */
function reached(values: Values, uses: Uses): ReadonlyMap<string, Use> {
  const found = new Map<string, Use>();
  const visit = (some: Uses): void => {
    for (const [name, use] of some) {
      const value = values.get(name);
      if (value === undefined) continue;
      const known = found.get(name);
      found.set(name, both(known, use));
      if (known === undefined) visit(value.later);
    }
  };
  visit(uses);
  return found;
}

/** Built-in and Node functions only read their arguments, and the course's library copies them. */
function isLibrary(value: Value | undefined): boolean {
  return value === undefined || (value.importOf !== null && /from ["'](?:distlab["']|node:)/.test(value.importOf));
}

/** Whether a function may mutate its arguments. */
function changesWhatItGets(values: Values, name: string, seen: ReadonlySet<string> = new Set()): boolean {
  const value = values.get(name);
  if (value === undefined || isLibrary(value) || seen.has(name)) return false;
  // A function from another module is assumed to mutate them.
  if (value.changesArguments || value.importOf !== null) return true;
  return [...value.passesTo].some((next) => changesWhatItGets(values, next, new Set([...seen, name])));
}

function isChanged(values: Values, name: string, use: Use): boolean {
  if (values.get(name)!.isPlain) return false;
  if (use.changed !== 0 || [...use.givenTo].some((to) => changesWhatItGets(values, to))) return true;
  return [...use.givenToMethodsOf].some((owner) => !isLibrary(values.get(owner)));
}

/** Notes what a statement declares, assigns and changes. */
function change(values: Memory, statement: Statement, used: ReadonlyMap<string, Use>, writer: Writer): void {
  const { later, changesArguments, passesTo } = statement;
  const { fingerprint, cell, written } = writer;
  const set = (name: string, value: Value): void => {
    values.set(name, value);
    written.add(name);
  };
  const holdsOf = (name: string): ReadonlyMap<string, Depth> =>
    new Map([...(statement.holds.get(name) ?? [])].flatMap(([held, depth]) => objectsOf(values.get(held), depth)));
  for (const [name, use] of used) if (isChanged(values, name, use)) touch(values, name, use, writer);
  for (const [name, use] of used) {
    if (!use.assigned && !statement.holds.has(name)) continue;
    const old = values.get(name)!;
    const all = { ...old, later: new Map([...old.later, ...later]), passesTo: new Set([...old.passesTo, ...passesTo]) };
    const object = `${fingerprint} ${name}`;
    if (use.assigned) set(name, { ...all, fingerprint, cell, object, holds: holdsOf(name) });
    else values.set(name, { ...all, holds: new Map([...old.holds, ...holdsOf(name)]) });
  }
  for (const [name, { importOf, isPlain }] of statement.declares) {
    // The same import in two cells is the same value, unless a cell is the module.
    const isSame = importOf !== null && used.size === 0;
    set(name, {
      fingerprint: isSame ? importOf : fingerprint,
      cell,
      declaredIn: cell,
      object: isSame ? importOf : `${fingerprint} ${name}`,
      holds: holdsOf(name),
      isPlain,
      importOf: isSame ? importOf : null,
      later,
      changesArguments,
      passesTo,
    });
  }
}

function objectsOf(value: Value | undefined, depth: Depth): [string, Depth][] {
  if (value === undefined || value.isPlain) return [];
  const held = [...value.holds].map(([object, inner]): [string, Depth] => [object, Math.max(depth, inner) as Depth]);
  return [[value.object, depth], ...held];
}

/** Records a mutation for every name that aliases the object, contains it or is contained in it. */
function touch(values: Memory, name: string, use: Use, { fingerprint, cell, written }: Writer): void {
  const { object, holds } = values.get(name)!;
  const isShallow = use.changed === 1 && use.givenTo.size + use.givenToMethodsOf.size === 0;
  const changed = new Set([object]);
  for (const [held, depth] of holds) if (!isShallow || depth === 1) changed.add(held);
  for (const [other, value] of values) {
    if (value.isPlain || isLibrary(value)) continue;
    if (!changed.has(value.object) && ![...value.holds.keys()].some((held) => changed.has(held))) continue;
    values.set(other, { ...value, fingerprint, cell });
    written.add(other);
  }
}
