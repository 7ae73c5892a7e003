/** The result of analysing a statement: which names it declares, uses and changes, and when. */

/** How deep a change may go: 1 the object itself (`x.push(1)`), 2 also what it holds (`x.a.push(1)`). */
export type Depth = 1 | 2;

/** What code does with a name that is declared outside of it. */
export interface Use {
  /** Whether the name is reassigned. */
  readonly assigned: boolean;
  /** The depth to which the value may be mutated; 0 for a read. */
  readonly changed: 0 | Depth;
  /** Functions to which the value is passed. Their declarations determine whether they mutate it. */
  readonly givenTo: ReadonlySet<string>;
  /** Objects to whose methods the value is passed. */
  readonly givenToMethodsOf: ReadonlySet<string>;
}

export type Uses = ReadonlyMap<string, Use>;

/** The names whose objects a value may alias (1) or contain (2): `const w = v` and `const w = [v]`. */
export type Sources = ReadonlyMap<string, Depth>;

export interface Declaration {
  /** For an import: the code that imports this name alone. The same code gives the same value. */
  readonly importOf: string | null;
  /** Whether the value is immutable, such as a number or a string. */
  readonly isPlain: boolean;
}

export interface Statement {
  /** A fingerprint of its code, without comments and without the spaces around line ends. */
  readonly code: string;
  readonly declares: ReadonlyMap<string, Declaration>;
  /** The names that the statement uses immediately. */
  readonly now: Uses;
  /** The names that its functions use when they are called. */
  readonly later: Uses;
  /** The objects that each declared, assigned or extended name refers to afterwards. */
  readonly holds: ReadonlyMap<string, Sources>;
  /** Whether its functions mutate their arguments. */
  readonly changesArguments: boolean;
  /** Functions to which its functions forward their arguments. */
  readonly passesTo: ReadonlySet<string>;
  /** Whether it has a top-level `await`. */
  readonly waits: boolean;
}

/** A statement with its offsets in the cell's source. */
export interface PlacedStatement extends Statement {
  readonly from: number;
  readonly to: number;
}

export const reads: Use = { assigned: false, changed: 0, givenTo: new Set(), givenToMethodsOf: new Set() };

/** Merges two uses of a name. */
export function both(one: Use | undefined, other: Use): Use {
  if (one === undefined || one === reads || one === other) return other;
  if (other === reads) return one;
  return {
    assigned: one.assigned || other.assigned,
    changed: Math.max(one.changed, other.changed) as 0 | Depth,
    givenTo: new Set([...one.givenTo, ...other.givenTo]),
    givenToMethodsOf: new Set([...one.givenToMethodsOf, ...other.givenToMethodsOf]),
  };
}
