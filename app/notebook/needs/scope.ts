/** Lexical scopes inside a statement: resolves names, and tracks which objects local variables may alias. */
import type { Depth } from "./statement";

/** A name that is declared inside a statement, so that no other cell sees it. */
export interface Local {
  /** The names whose objects the variable may alias (depth 1) or contain (depth 2). */
  readonly holds: Map<Name, Depth>;
  /** Whether the variable is a parameter of a function that other statements may call. */
  readonly isArgument: boolean;
}

/** A resolved identifier: a string for a global or a top-level name of the notebook, otherwise a local variable. */
export type Name = string | Local;
/** The variables whose objects a value may alias (depth 1) or contain (depth 2). */
export type Holds = ReadonlyMap<Name, Depth>;

export class Scope {
  readonly #names = new Map<string, Local>();

  constructor(
    readonly parent: Scope | null,
    readonly isFunction: boolean,
  ) {}

  declare(name: string, isArgument = false): Local {
    const local: Local = { holds: new Map(), isArgument };
    this.#names.set(name, local);
    return local;
  }

  find(name: string): Name {
    return this.#names.get(name) ?? this.parent?.find(name) ?? name;
  }

  /** The scope of the enclosing function; null outside functions. */
  get ofFunction(): Scope | null {
    return this.isFunction ? this : (this.parent?.ofFunction ?? null);
  }
}
