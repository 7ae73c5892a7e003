/** Model checking of a tiny cluster: explores every run, shortest first, up to a fixed number of states. */
import type { FaultBounds } from "../../options/fault-bounds";
import { always, nodeNames } from "../../protocol";
import type { Property } from "../../protocol";
import { explore } from "../../verify/explore";
import type { Exploration } from "../../verify/explore";
import { grouped } from "../../verify/explore/limits";
import { linearizable } from "../../verify/history";
import { errorRule, simulationOf, stage } from "../judge/play";
import type { Staged } from "../judge/play";
import { briefFailure, shownFailure } from "../judge/report";
import type { LabVerdict } from "../judge/report";
import { replayCounterexample } from "../judge/shrink";
import type { LabSystems } from "../scene";
import { storeClient } from "./client";
import { Ledger, noSnapshots } from "./ledger";
import { Ledgers, model, storeRules } from "./rules";
import type { StoreSystems } from "./system";
import type { StoreOperation } from "./types";

/** The bounds of a search. */
export interface TinyCluster {
  readonly size: number;
  /** The operations of the only client. */
  readonly operations: readonly StoreOperation[];
  readonly firings: number;
  readonly faults: FaultBounds;
  /** How many states the quick and the thorough check visit at most. */
  readonly states: readonly [quick: number, thorough: number];
}

const situation = "every run of a tiny cluster";

/** A search's result, its properties and its scene. */
export interface Searched {
  readonly exploration: Exploration;
  readonly properties: readonly Property[];
  readonly staged: Staged;
}

/** Runs the search. Undefined for a store that reads its clock, since the search has no time. */
export function searchTiny(given: StoreSystems, tiny: TinyCluster, states: number): Searched | undefined {
  const { size, operations, firings, faults } = tiny;
  const systems = given as LabSystems;
  const config = { servers: nodeNames(size), snapshotEvery: noSnapshots };
  const clients = operations.length > 0 ? { ann: storeClient({ servers: config.servers, operations }) } : {};
  const scene = { ...storeRules(config, new Ledgers(config), size > 1), clients };
  const staged = stage({
    systems,
    seed: 0,
    omitted: [],
    trial: { title: situation, runs: [1, 1], scene: () => scene },
  });
  // The worlds of a search do not follow one another, so each gets a new ledger.
  const views = always(
    "the views agree",
    (world) => new Ledger(staged.system, config).observe(world)?.sentence ?? true,
  );
  const properties = [...(size > 1 ? [views] : []), ...(operations.length > 0 ? [linearizable(model)] : [])];
  const exploration = explore({
    protocol: simulationOf(staged, staged.system.withStates).protocol,
    properties,
    time: "asynchronous",
    firings,
    faults,
    limits: { states },
    onFailure: "report",
    onProgress: () => undefined,
  });
  return exploration.failure?.error.message.includes("read its clock")
    ? undefined
    : { exploration, properties, staged };
}

/** Returns a failure, or a text that describes the search's coverage. */
export function judgeTiny(systems: StoreSystems, tiny: TinyCluster, isThorough: boolean): LabVerdict | string {
  const searched = searchTiny(systems, tiny, tiny.states[isThorough ? 1 : 0]);
  if (searched === undefined) return "; the exhaustive search was skipped, because this store reads its clock";
  const { staged, exploration } = searched;
  const { counterexample, failure, complete, depth, distinct } = exploration;
  const run = counterexample ?? failure?.run;
  const sentence = failure?.error.message ?? run?.sentence;
  if (sentence === undefined) {
    return `, or in every run${complete ? "" : ` of up to ${depth} steps`} of a tiny cluster (${grouped(distinct)} states)`;
  }
  const replayed = run && replayCounterexample(staged, run);
  const { seed: _none, ...verdict } = replayed
    ? shownFailure(staged, replayed, false)
    : briefFailure(staged, { kind: failure ? "error" : "violation", rule: run?.property ?? errorRule, sentence });
  return verdict;
}
