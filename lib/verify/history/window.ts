/**
 * A window: a range of a history's events that is checked without the events before it.
 *
 * Operations that returned before the window are omitted; instead, the object may start in any of several states. The
 * `strict` operations must take effect between their calls and returns. All others are relaxed (let go): they may take
 * effect at any time after their calls, or never. So if no order explains the window, none explains the history: the
 * strict operations conflict, whatever the others did.
 */
import { integersOf } from "./bits";
import type { Effort } from "./effort";
import { searchForward } from "./forward";
import type { Outcome, Problem } from "./forward";

/** Where in `codes` each operation was called and returned; Infinity: it did not. */
export interface Places {
  readonly called: Float64Array;
  readonly returned: Float64Array;
}

export function placesOf({ codes, kinds }: Problem): Places {
  const called = new Float64Array(kinds.length).fill(Infinity);
  const returned = new Float64Array(kinds.length).fill(Infinity);
  for (let place = 0; place < codes.length; place++) {
    const code = codes[place]!;
    if (code & 1) returned[code >>> 1] = place;
    else called[code >>> 1] = place;
  }
  return { called, returned };
}

export class Window {
  /** Operations that were called by the end and had not returned before the start. */
  readonly operations: readonly number[];
  /** The operations that were both called and returned inside the window. Only these can be strict. */
  readonly within: readonly number[];
  /** States that the object may be in to begin with. */
  readonly starts: readonly number[];
  readonly #whole: Problem;
  readonly #codes: readonly number[];

  /** The events from index `from` to index `to`, inclusive. */
  constructor(whole: Problem, { called, returned }: Places, from: number, to: number, starts: readonly number[]) {
    this.#whole = whole;
    this.starts = starts;
    const earlier: number[] = [];
    for (let operation = 0; operation < called.length; operation++) {
      if (called[operation]! < from && returned[operation]! >= from) earlier.push(operation);
    }
    earlier.sort((a, b) => called[a]! - called[b]!);
    const later: number[] = [];
    for (let place = from; place <= to; place++) if (!(whole.codes[place]! & 1)) later.push(whole.codes[place]! >>> 1);
    this.operations = [...earlier, ...later];
    this.within = later.filter((operation) => returned[operation]! <= to);
    this.#codes = [...earlier.map((operation) => 2 * operation), ...whole.codes.subarray(from, to + 1)];
  }

  /** Whether no order explains the window with all but `strict` relaxed. False also if that stays undecided. */
  fails(strict: ReadonlySet<number>, width: number, effort: Effort): boolean {
    const { found, exact } = this.search(strict, width, effort);
    return found === "no order" && exact;
  }

  search(strict: ReadonlySet<number>, width: number, effort: Effort, kindOf?: ReadonlyMap<number, number>): Outcome {
    const codes = this.#codes.filter((code) => (code & 1) === 0 || strict.has(code >>> 1));
    return searchForward(renumbered(this.#whole, codes, this.starts, kindOf), { width, effort });
  }
}

/** A problem with only these operations, starting from the initial state. */
export function alone(whole: Problem, { called, returned }: Places, operations: readonly number[]): Problem {
  const codes: number[] = [];
  const placeOf = (code: number): number => (code & 1 ? returned : called)[code >>> 1]!;
  for (const operation of operations) codes.push(2 * operation, 2 * operation + 1);
  codes.sort((a, b) => placeOf(a) - placeOf(b));
  while (codes.length > 0 && placeOf(codes.at(-1)!) === Infinity) codes.pop();
  return renumbered(whole, codes, [whole.space.initial]);
}

/** The events `codes` of the whole, as a problem of its own. */
function renumbered(
  whole: Problem,
  codes: readonly number[],
  starts: readonly number[],
  kindOf?: ReadonlyMap<number, number>,
): Problem {
  const operations: number[] = [];
  const numbers = new Map<number, number>();
  const returning = new Set<number>();
  for (const code of codes) {
    if (code & 1) returning.add(code >>> 1);
    else numbers.set(code >>> 1, operations.push(code >>> 1) - 1);
  }
  const after = (operation: number): number => {
    const before = whole.after[operation]!;
    // A relaxed operation is no longer waited for, but its predecessor still is.
    return before < 0 || returning.has(before) ? before : after(before);
  };
  return {
    space: whole.space,
    starts,
    kinds: operations.map((operation) => kindOf?.get(operation) ?? whole.kinds[operation]!),
    codes: integersOf(codes.map((code) => 2 * numbers.get(code >>> 1)! + (code & 1))),
    after: integersOf(operations.map((operation) => numbers.get(after(operation)) ?? -1)),
  };
}
