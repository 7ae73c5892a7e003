/**
 * Shrinks a linearizability violation to the smallest conflicting set of operations.
 *
 * Simply removing operations would create new violations, such as a read whose write is missing. Instead, operations
 * are relaxed: they may then take effect at any time after their calls, or never. The others are called strict. First
 * the shortest failing window (a range of events that ends at the violation) is found. Then every operation in it that
 * the failure does not need is relaxed.
 *
 * In the search's input, a `Problem`, `codes` lists the events: `2 * n` is the call of operation `n`, and `2 * n + 1`
 * its return. A kind is the id of an operation with its result; a quiet kind is read-only. A window's `within` lists
 * the operations that are both called and returned inside it. `problem.starts` are the possible initial states, and
 * `limits.width` is the search's beam width.
 */
import { subBudget } from "./effort";
import type { Effort } from "./effort";
import { minimiseFailing } from "../delta-debugging";
import { searchForward } from "./forward";
import type { Limits, Problem } from "./forward";
import { withoutOtherValues } from "./project";
import { impossible } from "./states";
import { Window, subproblemOf, eventIndicesOf } from "./window";
import type { EventIndices } from "./window";

/** A violation, as operation numbers of the problem. */
export interface Wrong {
  /** The conflicting operations. The last is the one whose result no order explains. */
  readonly conflict: readonly number[];
  /** Earlier operations that wrote the values which the conflict observed. */
  readonly origins: readonly number[];
  /** The window in which the conflict was found. */
  readonly window: Window;
  /** The possible states before the window. Set if the operations conflict only given these states. */
  readonly given?: readonly number[];
}

/** The maximum number of initial states tried for a window. */
const maxInitialStates = 64;

/** The maximum number of kinds of operation used to generate a window's initial states. */
const maxKinds = 16;

/** The maximum number of earlier operations tried as the origin of a value. */
const maxOriginCandidates = 2_000;

/** The step budget of one attempt. Relaxing widens the search, so an attempt that needs more is abandoned. */
const maxAttemptSteps = 1_200_000;

/**
 * Shrinks the violation that a failed search found.
 * @param stuckAt the event index of the return that no order explains
 */
export function shrinkViolation(problem: Problem, stuckAt: number, limits: Limits): Wrong {
  const eventIndices = eventIndicesOf(problem);
  const context = {
    problem,
    eventIndices: eventIndices,
    stuckAt,
    end: windowEndOf(problem, eventIndices, stuckAt),
    limits,
  };
  const windowStarts = windowLengths(stuckAt).map((length) => stuckAt + 1 - length);
  const possibleStates = recordPossibleStates(problem, windowStarts, limits);
  const smallestConflict =
    findSelfContainedConflict(context, windowStarts, possibleStates) ??
    findPrefixConflict(context) ??
    findConflictFromPriorStates(context, windowStarts, possibleStates);
  const last = problem.codes[stuckAt]! >>> 1;
  const sortKeyOf = (operation: number): number => (operation === last ? Infinity : eventIndices.returned[operation]!);
  const conflict = [...smallestConflict.operations].toSorted((a, b) => sortKeyOf(a) - sortKeyOf(b));
  const { window, priorStates } = smallestConflict;
  const origins = priorStates ? [] : originsOf(context, conflict);
  return { conflict, origins, window, ...(priorStates ? { given: priorStates } : {}) };
}

interface ShrinkContext {
  readonly problem: Problem;
  /** For each operation, the indices of its call and its return among the events. */
  readonly eventIndices: EventIndices;
  /** The event index of the return that no order explains. */
  readonly stuckAt: number;
  /** The index of the last event of every window. */
  readonly end: number;
  readonly limits: Limits;
}

/** Windows end at `stuckAt`, or at the last return that an operation called by then has to wait for. */
function windowEndOf({ codes, after }: Problem, { returned }: EventIndices, stuckAt: number): number {
  let end = stuckAt;
  for (let eventIndex = 0; eventIndex <= stuckAt; eventIndex++) {
    const predecessor = after[codes[eventIndex]! >>> 1]!;
    if (predecessor >= 0) end = Math.max(end, returned[predecessor]!);
  }
  return end;
}

/** The operations that make a window fail, and its `priorStates` if the failure depends on them. */
interface Conflict {
  readonly operations: ReadonlySet<number>;
  readonly window: Window;
  readonly priorStates?: readonly number[];
}

/** The window lengths to try: 2, 4, 8 and so on, while a window that ends at `stuckAt` excludes the first event. */
function windowLengths(stuckAt: number): readonly number[] {
  const powersOfTwo: number[] = [];
  for (let length = 2; stuckAt + 1 - length > 0; length *= 2) powersOfTwo.push(length);
  return powersOfTwo;
}

/**
 * The shortest window that fails from any initial state. Some state must allow the last operation, or the window would
 * not show why the object was not in that state.
 */
function findSelfContainedConflict(
  { problem, eventIndices, stuckAt, end, limits: totalLimits }: ShrinkContext,
  windowStarts: readonly number[],
  possibleStates: StatesAt,
): Conflict | undefined {
  const limits = { ...totalLimits, effort: subBudget(0.5, totalLimits.effort) };
  const extraStates = extraInitialStates(problem, stuckAt);
  if (extraStates === undefined) return undefined;
  const lastKind = problem.kinds[problem.codes[stuckAt]! >>> 1]!;
  if (extraStates.every((state) => problem.space.next(state, lastKind) === impossible)) return undefined;
  for (const from of windowStarts) {
    const priorStates = possibleStates(from);
    if (priorStates === undefined || limits.effort.isSpent) return undefined;
    const window = new Window(problem, eventIndices, from, end, [...new Set([...priorStates, ...extraStates])]);
    const strict = new Set(window.within);
    if (window.fails(strict, limits.width, attemptBudget(limits)))
      return { operations: relaxOperations(window, strict, limits), window };
  }
  return undefined;
}

/** A conflict in the whole prefix of the history, if removing values and relaxing operations make it small enough. */
function findPrefixConflict({ problem, stuckAt, end, limits }: ShrinkContext): Conflict | undefined {
  const prefixLimits = { ...limits, effort: subBudget(0.5, limits.effort, maxPrefixSteps) };
  const prefix = { ...problem, codes: problem.codes.subarray(0, end + 1) };
  const last = problem.codes[stuckAt]! >>> 1;
  const prefixWindow = new Window(prefix, eventIndicesOf(prefix), 0, end, problem.starts);
  if (prefixWindow.fails(new Set([last]), limits.width, subBudget(0.5, prefixLimits.effort)))
    return { operations: new Set([last]), window: prefixWindow };
  const codes = withoutOtherValues(prefix, stuckAt, prefixLimits);
  if (codes.length > maxPrefixEvents) return undefined;
  const window = new Window(
    { ...problem, codes },
    eventIndicesOf({ ...problem, codes }),
    0,
    codes.length - 1,
    problem.starts,
  );
  const operations = new Set(window.within);
  if (!window.fails(operations, limits.width, prefixLimits.effort)) return undefined;
  const strict = relaxOperations(window, operations, prefixLimits);
  return strict.size <= maxConflictSize ? { operations: strict, window } : undefined;
}

/** The step budget of `findPrefixConflict`. If it runs out, the violation is explained by the object's prior state. */
const maxPrefixSteps = 4_000_000;

/** Whole histories of more events than this are not shrunk: each attempt would take too long. */
const maxPrefixEvents = 4_000;

/** A conflict with more operations is too hard to read, and is explained by the object's prior state instead. */
const maxConflictSize = 12;

/** The shortest window that fails from the states that were actually possible before it. */
function findConflictFromPriorStates(
  { problem, eventIndices, end, limits }: ShrinkContext,
  windowStarts: readonly number[],
  possibleStates: StatesAt,
): Conflict {
  for (const from of windowStarts) {
    const priorStates = possibleStates(from);
    if (priorStates === undefined || priorStates.length > maxInitialStates) continue;
    const window = new Window(problem, eventIndices, from, end, priorStates);
    const strict = new Set(window.within);
    if (!window.fails(strict, limits.width, attemptBudget(limits))) continue;
    return { operations: relaxOperations(window, strict, limits), window, priorStates };
  }
  const window = new Window(problem, eventIndices, 0, end, problem.starts);
  return { operations: relaxOperations(window, new Set(window.within), limits), window };
}

/** The states that were possible before an event; undefined where that cannot be found out. */
type StatesAt = (from: number) => readonly number[] | undefined;

function recordPossibleStates(problem: Problem, windowStarts: readonly number[], limits: Limits): StatesAt {
  const possibleStates = new Map<number, readonly number[]>();
  const watchedIndices = new Set(windowStarts);
  const watch = (eventIndex: number, states: () => readonly number[]): void => {
    if (watchedIndices.has(eventIndex)) possibleStates.set(eventIndex, states());
  };
  const { exact } = searchForward(problem, limits, watch);
  return (from) => (exact ? possibleStates.get(from) : undefined);
}

/**
 * Extra initial states for a window: the model's initial state, all states seen at any time, and those that the latest
 * operations reach in any order. With them, the window alone shows why the object was in none of these when its last
 * operation returned. Undefined if there are too many to try, unless the model has blind writes.
 */
function extraInitialStates({ space, kinds, codes }: Problem, stuckAt: number): readonly number[] | undefined {
  const lastKind = kinds[codes[stuckAt]! >>> 1]!;
  // `seen` gives the kinds that write the value which the last operation reads.
  const kindsToApply = new Set(space.seen(lastKind).slice(0, maxKinds));
  for (let eventIndex = stuckAt; eventIndex >= 0 && kindsToApply.size < maxKinds; eventIndex--) {
    const kind = kinds[codes[eventIndex]! >>> 1]!;
    if (!space.isQuiet(kind)) kindsToApply.add(kind);
  }
  const seedStates =
    space.states.length <= maxInitialStates ? space.states.keys() : [space.initial, ...space.statesBefore(lastKind, 8)];
  const states = new Set(seedStates);
  // Iterating over a set also visits the elements added meanwhile, so this loop is a breadth-first search.
  for (const state of states) {
    for (const kind of kindsToApply) {
      if (states.size >= maxInitialStates) return space.model.overwrites ? [...states] : undefined;
      for (const next of space.allNext(state, kind)) states.add(next);
    }
  }
  return [...states];
}

function attemptBudget({ effort }: Limits): Effort {
  return subBudget(0.1, effort, maxAttemptSteps);
}

/** Relaxes as many operations as possible. */
function relaxOperations(window: Window, operations: ReadonlySet<number>, limits: Limits): ReadonlySet<number> {
  const fails = (strict: readonly number[]): boolean =>
    window.fails(new Set(strict), limits.width, attemptBudget(limits));
  return new Set(minimiseFailing([...operations], fails, limits.effort));
}

/**
 * Finds the writes whose values the conflict observed. Without any one of its operations, the rest of a conflict should
 * be linearizable; if not, such an earlier write is missing.
 */
function originsOf(
  { problem, eventIndices, stuckAt, limits }: ShrinkContext,
  conflict: readonly number[],
): readonly number[] {
  const countExplainedReturns = (operations: readonly number[]): number => {
    const { found, returned } = searchForward(subproblemOf(problem, eventIndices, operations), limits);
    return found === "an order" ? Infinity : returned;
  };
  const candidates = earlierChanges(problem, conflict, stuckAt);
  const origins: number[] = [];
  for (const omittedOperation of conflict) {
    const others = conflict.filter((operation) => operation !== omittedOperation);
    while (origins.length < maxOrigins && !limits.effort.isSpent) {
      const baseline = countExplainedReturns([...origins, ...others]);
      if (baseline === Infinity) break;
      const firstCall = Math.min(...[...origins, ...others].map((operation) => eventIndices.called[operation]!));
      // Candidates of one kind that return before `firstCall` all make the same problem, so only one is tried.
      const triedKinds = new Set<number>();
      const found = candidates.find((operation) => {
        if (eventIndices.returned[operation]! < firstCall) {
          if (triedKinds.has(problem.kinds[operation]!)) return false;
          triedKinds.add(problem.kinds[operation]!);
        }
        // The candidate's own return adds one to the count, so real progress needs more than one.
        return countExplainedReturns([...origins, operation, ...others]) > baseline + 1;
      });
      if (found === undefined) break;
      origins.push(found);
    }
  }
  return countExplainedReturns([...origins, ...conflict]) < Infinity ? origins : [];
}

/** More origins than this would hide the conflict. */
const maxOrigins = 4;

/** Operations that may change the state, called before `stuckAt`, the latest first. */
function earlierChanges(problem: Problem, conflict: readonly number[], stuckAt: number): readonly number[] {
  const updates: number[] = [];
  for (let eventIndex = stuckAt; eventIndex >= 0 && updates.length < maxOriginCandidates; eventIndex--) {
    const code = problem.codes[eventIndex]!;
    if ((code & 1) === 1 || conflict.includes(code >>> 1)) continue;
    if (!problem.space.isQuiet(problem.kinds[code >>> 1]!)) updates.push(code >>> 1);
  }
  return updates;
}
