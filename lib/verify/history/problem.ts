/** The input, limits and result of a search for a linearization. */
import type { Effort } from "./effort";
import type { StateSpace } from "./states";

/** The input of a search. Operations are numbered from 0. */
export interface Problem {
  /** The object's sequential specification, memoised, with integer ids for its states and operations. */
  readonly space: StateSpace;
  /** The ids of the object's possible initial states. */
  readonly starts: readonly number[];
  /** Each operation's id in `space`. Equal operations with equal results share an id. */
  readonly kinds: ArrayLike<number>;
  /** The events in order: `2 * n` is the call of operation `n`, and `2 * n + 1` its return, which may be missing. */
  readonly codes: Int32Array;
  /** For each operation, its client's previous operation if that returned at exactly the time of the call, or -1. */
  readonly after: Int32Array;
}

export interface Limits {
  /** The beam width: the maximum number of configurations (search states) retained at each event. */
  readonly width: number;
  /** The search's budget. Each event costs a step in set-up and in the search, and so does each operation tried. */
  readonly effort: Effort;
}

export interface Outcome {
  /** How the search ended. "a mistake": an operation was wrongly assumed to be read-only, so the search restarts. */
  readonly found: "an order" | "no order" | "gave up" | "a mistake";
  /** Whether no configuration was discarded because of the width. Otherwise, "no order" proves nothing. */
  readonly exact: boolean;
  /** The linearization: the operations that took effect, in an order that explains every result. */
  order(): readonly number[];
  /** Index in `codes` of the return that no order explains; -1 if there is none. */
  readonly stuckAt: number;
  /** The number of returns that the search processed successfully. */
  readonly returned: number;
  /** The number of configurations created. */
  readonly explored: number;
}

/** Called before each event with the states that are possible then. */
export type Watch = (eventIndex: number, states: () => readonly number[]) => void;
