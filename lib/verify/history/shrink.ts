/**
 * Shrinks a linearizability violation to the smallest conflicting set of operations.
 *
 * Leaving operations out is no way to find it: a history without the write that a read saw is wrong for a reason that
 * the whole history does not have. Instead, operations are relaxed (let go), see `window.ts`: first all that came
 * before the last window that is wrong by itself, then, one after the other, every one that is not needed for it to be
 * wrong.
 */
import { share } from "./effort";
import type { Effort } from "./effort";
import { fewest } from "../fewest";
import { searchForward } from "./forward";
import type { Limits, Problem } from "./forward";
import { withoutOtherValues } from "./project";
import { impossible } from "./states";
import { Window, alone, placesOf } from "./window";
import type { Places } from "./window";

/** A violation, as operation numbers of the problem. */
export interface Wrong {
  /** Operations that do not fit together, the one that no order explains last. */
  readonly conflict: readonly number[];
  /** Earlier operations that wrote the values which the conflict observed. */
  readonly origins: readonly number[];
  /** The window in which the conflict was found. */
  readonly window: Window;
  /** The possible states before the window. Set if the operations conflict only given these states. */
  readonly given?: readonly number[];
}

/** The maximum number of initial states tried for a window. */
const startsMax = 64;

/** The maximum number of kinds of operation used to generate a window's initial states. */
const kindsMax = 16;

/** The maximum number of earlier operations tried as the origin of a value. */
const originsTried = 2_000;

/** The step budget of one attempt. Relaxing widens the search, so an attempt that needs more is abandoned. */
const trySteps = 1_200_000;

/** @param stuckAt the event index of the return that no order explains */
export function smallestWrong(problem: Problem, stuckAt: number, limits: Limits): Wrong {
  const places = placesOf(problem);
  const sought = { problem, places, stuckAt, end: endOf(problem, places, stuckAt), limits };
  const windows = lengths(stuckAt).map((length) => stuckAt + 1 - length);
  const possible = statesAt(problem, windows, limits);
  const wrong =
    byItself(sought, windows, possible) ?? fromTheStart(sought) ?? givenItsStates(sought, windows, possible);
  const last = problem.codes[stuckAt]! >>> 1;
  const order = (operation: number): number => (operation === last ? Infinity : places.returned[operation]!);
  const conflict = [...wrong.strict].toSorted((a, b) => order(a) - order(b));
  const { window, given } = wrong;
  const origins = given ? [] : originsOf(sought, conflict);
  return { conflict, origins, window, ...(given ? { given } : {}) };
}

interface Sought {
  readonly problem: Problem;
  readonly places: Places;
  readonly stuckAt: number;
  /** The index of the last event of every window. */
  readonly end: number;
  readonly limits: Limits;
}

/** Windows end at `stuckAt`, or at the last return that an operation called by then has to wait for. */
function endOf({ codes, after }: Problem, { returned }: Places, stuckAt: number): number {
  let end = stuckAt;
  for (let place = 0; place <= stuckAt; place++) {
    const before = after[codes[place]! >>> 1]!;
    if (before >= 0) end = Math.max(end, returned[before]!);
  }
  return end;
}

interface Conflict {
  readonly strict: ReadonlySet<number>;
  readonly window: Window;
  readonly given?: readonly number[];
}

/** 2, 4, 8 and so on, as far as that many events end at `stuckAt` without reaching the first. */
function lengths(stuckAt: number): readonly number[] {
  const found: number[] = [];
  for (let length = 2; stuckAt + 1 - length > 0; length *= 2) found.push(length);
  return found;
}

/**
 * The shortest window that fails from any initial state. Some state must allow the last operation, or the window would
 * not show why the object was not in that state.
 */
function byItself(
  { problem, places, stuckAt, end, limits: whole }: Sought,
  windows: readonly number[],
  possible: StatesAt,
): Conflict | undefined {
  const limits = { ...whole, effort: share(0.5, whole.effort) };
  const others = otherStates(problem, stuckAt);
  if (others === undefined) return undefined;
  const last = problem.kinds[problem.codes[stuckAt]! >>> 1]!;
  if (others.every((state) => problem.space.next(state, last) === impossible)) return undefined;
  for (const from of windows) {
    const then = possible(from);
    if (then === undefined || limits.effort.isSpent) return undefined;
    const window = new Window(problem, places, from, end, [...new Set([...then, ...others])]);
    const strict = new Set(window.within);
    if (window.fails(strict, limits.width, oneTry(limits))) return { strict: letGo(window, strict, limits), window };
  }
  return undefined;
}

/** A conflict in the whole prefix of the history, if removing values and relaxing operations make it small enough. */
function fromTheStart({ problem, stuckAt, end, limits }: Sought): Conflict | undefined {
  const some = { ...limits, effort: share(0.5, limits.effort, wholeSteps) };
  const until = { ...problem, codes: problem.codes.subarray(0, end + 1) };
  const last = problem.codes[stuckAt]! >>> 1;
  const simple = new Window(until, placesOf(until), 0, end, problem.starts);
  if (simple.fails(new Set([last]), limits.width, share(0.5, some.effort)))
    return { strict: new Set([last]), window: simple };
  const codes = withoutOtherValues(until, stuckAt, some);
  if (codes.length > wholeMax) return undefined;
  const window = new Window(
    { ...problem, codes },
    placesOf({ ...problem, codes }),
    0,
    codes.length - 1,
    problem.starts,
  );
  const all = new Set(window.within);
  if (!window.fails(all, limits.width, some.effort)) return undefined;
  const strict = letGo(window, all, some);
  return strict.size <= conflictMax ? { strict, window } : undefined;
}

/** The step budget of `fromTheStart`. Beyond it, the object's prior state is explanation enough. */
const wholeSteps = 4_000_000;

/** Whole histories of more events than this are not shrunk: each attempt would take too long. */
const wholeMax = 4_000;

/** More operations than this are no explanation; what state the object must have been in is a better one. */
const conflictMax = 12;

/** The shortest window that is wrong given the states that were possible before it. */
function givenItsStates(
  { problem, places, end, limits }: Sought,
  windows: readonly number[],
  possible: StatesAt,
): Conflict {
  for (const from of windows) {
    const given = possible(from);
    if (given === undefined || given.length > startsMax) continue;
    const window = new Window(problem, places, from, end, given);
    const strict = new Set(window.within);
    if (!window.fails(strict, limits.width, oneTry(limits))) continue;
    return { strict: letGo(window, strict, limits), window, given };
  }
  const window = new Window(problem, places, 0, end, problem.starts);
  return { strict: letGo(window, new Set(window.within), limits), window };
}

/** The states that were possible before an event; undefined where that cannot be found out. */
type StatesAt = (from: number) => readonly number[] | undefined;

function statesAt(problem: Problem, froms: readonly number[], limits: Limits): StatesAt {
  const possible = new Map<number, readonly number[]>();
  const wanted = new Set(froms);
  const watch = (place: number, states: () => readonly number[]): void => {
    if (wanted.has(place)) possible.set(place, states());
  };
  const { exact } = searchForward(problem, limits, watch);
  return (from) => (exact ? possible.get(from) : undefined);
}

/**
 * Extra initial states for a window: the model's initial state, all states seen at any time, and those that the latest
 * operations reach in any order. With them, the window alone shows why the object was in none of these when its last
 * operation returned. Undefined if there are too many to try, unless the model has blind writes.
 */
function otherStates({ space, kinds, codes }: Problem, stuckAt: number): readonly number[] | undefined {
  const last = kinds[codes[stuckAt]! >>> 1]!;
  const used = new Set(space.seen(last).slice(0, kindsMax));
  for (let place = stuckAt; place >= 0 && used.size < kindsMax; place--) {
    const kind = kinds[codes[place]! >>> 1]!;
    if (!space.isQuiet(kind)) used.add(kind);
  }
  const known =
    space.states.length <= startsMax ? space.states.keys() : [space.initial, ...space.statesBefore(last, 8)];
  const states = new Set(known);
  // A set's loop also visits what is added meanwhile: so this goes on from every state that is found.
  for (const state of states) {
    for (const kind of used) {
      if (states.size >= startsMax) return space.model.overwrites ? [...states] : undefined;
      for (const next of space.allNext(state, kind)) states.add(next);
    }
  }
  return [...states];
}

function oneTry({ effort }: Limits): Effort {
  return share(0.1, effort, trySteps);
}

/** Relaxes as many operations as possible. */
function letGo(window: Window, all: ReadonlySet<number>, limits: Limits): ReadonlySet<number> {
  const fails = (strict: readonly number[]): boolean => window.fails(new Set(strict), limits.width, oneTry(limits));
  return new Set(fewest([...all], fails, limits.effort));
}

/**
 * Finds the writes whose values the conflict observed. Without any one of its operations, the rest of a conflict should
 * be linearizable; if not, such an earlier write is missing.
 */
function originsOf({ problem, places, stuckAt, limits }: Sought, conflict: readonly number[]): readonly number[] {
  const explained = (operations: readonly number[]): number => {
    const { found, returned } = searchForward(alone(problem, places, operations), limits);
    return found === "an order" ? Infinity : returned;
  };
  const candidates = earlierChanges(problem, conflict, stuckAt);
  const origins: number[] = [];
  for (const spared of conflict) {
    const others = conflict.filter((each) => each !== spared);
    while (origins.length < originsMax && !limits.effort.isSpent) {
      const before = explained([...origins, ...others]);
      if (before === Infinity) break;
      // The candidate itself may have returned on the way: that alone explains nothing.
      const found = candidates.find((each) => explained([...origins, each, ...others]) > before + 1);
      if (found === undefined) break;
      origins.push(found);
    }
  }
  return explained([...origins, ...conflict]) < Infinity ? origins : [];
}

/** More origins than this would hide the conflict. */
const originsMax = 4;

/** Operations that may change the state, called before `stuckAt`, the latest first. */
function earlierChanges(problem: Problem, conflict: readonly number[], stuckAt: number): readonly number[] {
  const found: number[] = [];
  for (let place = stuckAt; place >= 0 && found.length < originsTried; place--) {
    const code = problem.codes[place]!;
    if ((code & 1) === 1 || conflict.includes(code >>> 1)) continue;
    if (!problem.space.isQuiet(problem.kinds[code >>> 1]!)) found.push(code >>> 1);
  }
  return found;
}
