/** The input, limits and result of a search for a linearization. */
import type { Effort } from "./effort";
import type { StateSpace } from "./states";

/**
 * The input of a search. Operations are numbered; `codes` and `after` are as in `Events`, but returns may be left out.
 */
export interface Problem {
  readonly space: StateSpace;
  /** States that the object may be in to begin with. */
  readonly starts: readonly number[];
  /** The kind of each operation. */
  readonly kinds: ArrayLike<number>;
  readonly codes: Int32Array;
  readonly after: Int32Array;
}

export interface Limits {
  /** The beam width: the maximum number of configurations retained at each event. */
  readonly width: number;
  /** The search's budget. Each event costs a step in set-up and in the search, and so does each operation tried. */
  readonly effort: Effort;
}

export interface Outcome {
  readonly found: "an order" | "no order" | "gave up" | "a mistake";
  /** Whether no configuration was discarded because of the width. Otherwise, "no order" proves nothing. */
  readonly exact: boolean;
  /** The linearization: the operations that took effect, in an order that explains every result. */
  order(): readonly number[];
  /** Index in `codes` of the return that no order explains; -1 if there is none. */
  readonly stuckAt: number;
  /** How many operations had returned before. */
  readonly returned: number;
  /** The number of configurations created. */
  readonly explored: number;
}

/** Called before each event with the states that are possible then. */
export type Watch = (place: number, states: () => readonly number[]) => void;
