/** What replicated-data.test.ts and replicated-data.gate.test.ts both use. */
import {
  addPNCounter,
  addToOrSet,
  emptyOrSet,
  emptyPNCounter,
  gCounterValue,
  incrementGCounter,
  mergeGCounters,
  mergeLww,
  mergeMv,
  mergeOrSets,
  mergePNCounters,
  mvValues,
  orSetElements,
  pnCounterValue,
  removeFromOrSet,
  writeLww,
  writeMv,
} from "distlab";
import type { GCounter, LwwRegister, MvRegister, OrSet, PNCounter } from "distlab";

const replicas = ["A", "constructor", "__proto__"] as const;

/** What a replica may do, and what a merge is, for one kind of data. */
interface Kind<State> {
  readonly name: string;
  readonly empty: State;
  /** Choice `what` (0, 1 or 2) at a replica; `step` is different for every step of a run. */
  act(state: State, replica: string, what: number, step: number): State;
  merge(left: State, right: State): State;
  read(state: State): unknown;
}

export const gCounter: Kind<GCounter> = {
  name: "grow-only counter",
  empty: {},
  act: (state, replica, what) => incrementGCounter(state, replica, what + 1),
  merge: mergeGCounters,
  read: gCounterValue,
};
export const pnCounter: Kind<PNCounter> = {
  name: "counter that goes down too",
  empty: emptyPNCounter,
  act: (state, replica, what) => addPNCounter(state, replica, what === 0 ? -2 : what),
  merge: mergePNCounters,
  read: pnCounterValue,
};
const lww: Kind<LwwRegister<string> | null> = {
  name: "last-writer-wins register",
  empty: null,
  act: (state, replica, what, step) =>
    state?.replica === replica && state.time === step + what ? state : writeLww(state, `${step}`, step + what, replica),
  merge: (left, right) => (left === null ? right : right === null ? left : mergeLww(left, right)),
  read: (state) => state?.value,
};
const mv: Kind<MvRegister<string>> = {
  name: "multi-value register",
  empty: [],
  act: (state, replica, _what, step) => writeMv(state, `${step}`, replica),
  merge: mergeMv,
  read: mvValues,
};
export const orSet: Kind<OrSet> = {
  name: "observed-remove set",
  empty: emptyOrSet,
  act: (state, replica, what) =>
    what === 2 ? removeFromOrSet(state, "__proto__") : addToOrSet(state, what === 0 ? "__proto__" : "eggs", replica),
  merge: mergeOrSets,
  read: orSetElements,
};

export const kinds = [gCounter, pnCounter, lww, mv, orSet] as unknown as readonly Kind<unknown>[];

/** The three replicas after a run. */
export function runSteps<State>(kind: Kind<State>, run: readonly (readonly [number, number, number])[]): State[] {
  const states = replicas.map(() => kind.empty);
  run.forEach(([at, what, from], step) => {
    states[at] =
      what < 3 ? kind.act(states[at]!, replicas[at]!, what, 10 * step) : kind.merge(states[at]!, states[from]!);
  });
  return states;
}

/** Every word of this length over an alphabet of this size. */
export function words(length: number, letters: number): readonly (readonly number[])[] {
  if (length === 0) return [[]];
  return words(length - 1, letters).flatMap((word) =>
    Array.from({ length: letters }, (_, letter) => [...word, letter]),
  );
}
