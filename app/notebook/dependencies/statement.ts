/** The result of analysing one statement of a cell: the names that it declares, uses and mutates. */

/** The depth of a mutation: 1 for the object itself (`x.push(1)`), 2 for nested objects too (`x.a.push(1)`). */
export type Depth = 1 | 2;

/** Describes how a statement uses a name that is declared elsewhere. */
export interface Use {
  readonly isReassigned: boolean;
  /** The depth to which the value may be mutated; 0 for a read. */
  readonly mutationDepth: 0 | Depth;
  /** Functions to which the value is passed. Their declarations determine whether they mutate it. */
  readonly givenTo: ReadonlySet<string>;
  /** Objects to whose methods the value is passed. */
  readonly givenToMethodsOf: ReadonlySet<string>;
}

/** How each name is used, by name. */
export type Uses = ReadonlyMap<string, Use>;

/** The names whose objects a value may alias (1) or contain (2): `const w = v` and `const w = [v]`. */
export type TopLevelAliases = ReadonlyMap<string, Depth>;

export interface Declaration {
  /** For an imported name, a statement that imports only this name. Equal statements give the same value. */
  readonly importStatement: string | null;
  readonly isImmutable: boolean;
}

export interface Statement {
  /** A hash of the statement's code, ignoring comments and the whitespace around line ends. */
  readonly code: string;
  /** The top-level names that the statement declares. */
  readonly declares: ReadonlyMap<string, Declaration>;
  readonly immediateUses: Uses;
  /** The names that functions defined in the statement use when they are called. */
  readonly deferredUses: Uses;
  /** For each name that the statement declares, assigns or stores into, the objects that it may then refer to. */
  readonly holds: ReadonlyMap<string, TopLevelAliases>;
  /** Whether functions defined in the statement mutate their arguments. */
  readonly changesArguments: boolean;
  /** The functions to which functions defined in the statement forward their arguments. */
  readonly passesTo: ReadonlySet<string>;
  readonly hasTopLevelAwait: boolean;
}

/** A statement with its offsets in the cell's source. */
export interface LocatedStatement extends Statement {
  readonly from: number;
  readonly to: number;
}

export const readOnlyUse: Use = {
  isReassigned: false,
  mutationDepth: 0,
  givenTo: new Set(),
  givenToMethodsOf: new Set(),
};

/** Merges two uses of a name. */
export function mergeUses(first: Use | undefined, second: Use): Use {
  if (first === undefined || first === readOnlyUse || first === second) return second;
  if (second === readOnlyUse) return first;
  return {
    isReassigned: first.isReassigned || second.isReassigned,
    mutationDepth: Math.max(first.mutationDepth, second.mutationDepth) as 0 | Depth,
    givenTo: new Set([...first.givenTo, ...second.givenTo]),
    givenToMethodsOf: new Set([...first.givenToMethodsOf, ...second.givenToMethodsOf]),
  };
}
