/**
 * A window: a range of a history's events that is checked without the events before it, to shrink a linearizability
 * violation. Events are encoded as `codes`: `2 * n` is the call of operation `n`, and `2 * n + 1` its return.
 *
 * Operations that returned before the window are omitted; instead, the object may start in any of several states. The
 * `strict` operations must take effect between their calls and returns. All others are relaxed: they may take
 * effect at any time after their calls, or never. So if no order explains the window, none explains the history: the
 * strict operations conflict, whatever the others did.
 */
import { integersOf } from "./bits";
import type { Effort } from "./effort";
import { searchForward } from "./forward";
import type { Outcome, Problem } from "./forward";

/** For each operation, the event indices of its call and its return; Infinity if there is no such event. */
export interface EventIndices {
  readonly called: Float64Array;
  readonly returned: Float64Array;
}

/** A `Problem` is an encoded history. Its `kinds` has an id for each operation together with its result. */
export function eventIndicesOf({ codes, kinds }: Problem): EventIndices {
  const called = new Float64Array(kinds.length).fill(Infinity);
  const returned = new Float64Array(kinds.length).fill(Infinity);
  for (let eventIndex = 0; eventIndex < codes.length; eventIndex++) {
    const code = codes[eventIndex]!;
    if (code & 1) returned[code >>> 1] = eventIndex;
    else called[code >>> 1] = eventIndex;
  }
  return { called, returned };
}

export class Window {
  /** Operations that were called by the end and had not returned before the start. */
  readonly operations: readonly number[];
  /** The operations that were both called and returned inside the window. Only these can be strict. */
  readonly within: readonly number[];
  /** The ids of the states that the object may be in when the window starts. */
  readonly starts: readonly number[];
  readonly #problem: Problem;
  readonly #codes: readonly number[];

  /** The events from index `from` to index `to`, inclusive. */
  constructor(
    problem: Problem,
    { called, returned }: EventIndices,
    from: number,
    to: number,
    starts: readonly number[],
  ) {
    this.#problem = problem;
    this.starts = starts;
    const pendingAtStart: number[] = [];
    for (let operation = 0; operation < called.length; operation++) {
      if (called[operation]! < from && returned[operation]! >= from) pendingAtStart.push(operation);
    }
    pendingAtStart.sort((a, b) => called[a]! - called[b]!);
    const calledInside: number[] = [];
    for (let eventIndex = from; eventIndex <= to; eventIndex++)
      if (!(problem.codes[eventIndex]! & 1)) calledInside.push(problem.codes[eventIndex]! >>> 1);
    this.operations = [...pendingAtStart, ...calledInside];
    this.within = calledInside.filter((operation) => returned[operation]! <= to);
    this.#codes = [...pendingAtStart.map((operation) => 2 * operation), ...problem.codes.subarray(from, to + 1)];
  }

  /** Whether no order explains the window with all but `strict` relaxed. False also if that stays undecided. */
  fails(strict: ReadonlySet<number>, width: number, effort: Effort): boolean {
    const { found, exact } = this.search(strict, width, effort);
    return found === "no order" && exact;
  }

  /**
   * Searches the window for a linearization. `kindOverrides` tries other results: it maps an operation to the id of an
   * (operation, result) pair.
   */
  search(
    strict: ReadonlySet<number>,
    beamWidth: number,
    budget: Effort,
    kindOverrides?: ReadonlyMap<number, number>,
  ): Outcome {
    const codes = this.#codes.filter((code) => (code & 1) === 0 || strict.has(code >>> 1));
    return searchForward(renumberProblem(this.#problem, codes, this.starts, kindOverrides), {
      width: beamWidth,
      effort: budget,
    });
  }
}

/** A problem with only these operations, starting from the initial state. */
export function subproblemOf(
  problem: Problem,
  { called, returned }: EventIndices,
  operations: readonly number[],
): Problem {
  const codes: number[] = [];
  const eventIndexOf = (code: number): number => (code & 1 ? returned : called)[code >>> 1]!;
  for (const operation of operations) codes.push(2 * operation, 2 * operation + 1);
  codes.sort((a, b) => eventIndexOf(a) - eventIndexOf(b));
  while (codes.length > 0 && eventIndexOf(codes.at(-1)!) === Infinity) codes.pop();
  return renumberProblem(problem, codes, [problem.space.initial]);
}

/** Builds a problem from a subset of another problem's events, with the operations renumbered from 0. */
function renumberProblem(
  problem: Problem,
  codes: readonly number[],
  starts: readonly number[],
  kindOverrides?: ReadonlyMap<number, number>,
): Problem {
  const operations: number[] = [];
  const newNumbers = new Map<number, number>();
  const returning = new Set<number>();
  for (const code of codes) {
    if (code & 1) returning.add(code >>> 1);
    else newNumbers.set(code >>> 1, operations.push(code >>> 1) - 1);
  }
  const predecessorOf = (operation: number): number => {
    // The client's previous operation, if it returned at exactly the time of this call; otherwise -1.
    const predecessor = problem.after[operation]!;
    // A relaxed operation is no longer waited for, but its predecessor still is.
    return predecessor < 0 || returning.has(predecessor) ? predecessor : predecessorOf(predecessor);
  };
  return {
    space: problem.space,
    starts,
    kinds: operations.map((operation) => kindOverrides?.get(operation) ?? problem.kinds[operation]!),
    codes: integersOf(codes.map((code) => 2 * newNumbers.get(code >>> 1)! + (code & 1))),
    after: integersOf(operations.map((operation) => newNumbers.get(predecessorOf(operation)) ?? -1)),
  };
}
