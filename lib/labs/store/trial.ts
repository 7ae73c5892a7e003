/** One simulated run of a store: a script steers it, the ledger watches the views, and the history is checked at its end. */
import { nodeNames } from "../../protocol";
import type { AnyProtocol, NodeId, World } from "../../protocol";
import { clock, createRandom, simulate } from "../../sim";
import type { LiveRun, Random, Run, SimulateOptions } from "../../sim";
import { checkLinearizable, models } from "../../verify/history";
import { storeClient } from "./client";
import { Director, driftPpm, kindOf } from "./director";
import type { Complaint, Steps } from "./director";
import { Ledger } from "./ledger";
import type { Breach } from "./ledger";
import { tallyText } from "./situations/budgets";
import type { StoreSystem, StoreSystems } from "./system";
import type { StoreConfig } from "./types";
import type { Workload } from "./workloads";

/** What a stage allows to happen. */
export interface Conditions {
  readonly looksAtView: boolean;
  readonly restarts: boolean;
  readonly drifts: boolean;
  readonly snapshotEvery: readonly number[];
}

/** A kind of run. Each seed draws one item from each list. */
export interface Trial {
  /** What happens in it, as a clause. */
  readonly title: string;
  readonly script: (director: Director) => Steps;
  readonly sizes: readonly number[];
  readonly workloads: readonly Workload[];
  /** Replaces the stage's. */
  readonly snapshotEvery?: readonly number[];
  /** How many seeds the quick and the thorough check give it. */
  readonly runs: readonly [quick: number, thorough: number];
}

/** Who takes part in a run. */
export interface Cast {
  readonly config: StoreConfig;
  readonly system: StoreSystem;
  readonly clients: { readonly [client: NodeId]: AnyProtocol };
  readonly conditions: Conditions;
  readonly seed: number;
}

/** What was wrong with a run. A handler that fails, a broken invariant and a wrong answer all show in any replay. */
export type Finding = Complaint | { readonly kind: "safety"; readonly rule: string; readonly sentence: string };

/** What came of a run. */
export interface Played {
  readonly run: Run;
  readonly finding: Finding | undefined;
  readonly hasReached: boolean;
}

export const model = models.keyValue();
const floodPerSecond = 5000;

export function castOf(systems: StoreSystems, conditions: Conditions, trial: Trial, seed: number): Cast {
  const random = createRandom(seed, "cast");
  const servers = nodeNames(random.pick(trial.sizes));
  const config = { servers, snapshotEvery: random.pick(trial.snapshotEvery ?? conditions.snapshotEvery) };
  const workload = Object.entries(random.pick(trial.workloads));
  const clients = Object.fromEntries(workload.map(([name, options]) => [name, storeClient({ servers, ...options })]));
  return { config, system: systems(config), clients: clients as Cast["clients"], conditions, seed };
}

/** The simulation without any faults. */
export function simulationOf({ config, clients, seed }: Cast, server: AnyProtocol): SimulateOptions {
  const protocol = { ...Object.fromEntries(config.servers.map((name) => [name, server])), ...clients };
  return { protocol, seed, network: { latencyMs: [1, 15] }, onFailure: "report" };
}

export function play(cast: Cast, script: Trial["script"]): Played {
  const { config, system, conditions, seed } = cast;
  const ledger = new Ledger(system, config);
  const random = createRandom(seed, "director");
  const scene = { ...config, ...conditions, clients: Object.keys(cast.clients), ledger, random, sizeOf: system.sizeOf };
  let director!: Director;
  let breach: Breach | undefined;
  const faults = (run: LiveRun): void => {
    if (conditions.drifts) setClocks(run, config.servers, random);
    director = new Director(run, scene, script);
    watchForFloods(director);
    director.advance();
  };
  const until = (world: World): boolean => {
    breach = conditions.looksAtView ? ledger.observe(world) : undefined;
    if (breach === undefined) director.advance();
    return breach !== undefined || director.isDone;
  };
  // Every script ends by itself, long before this time.
  const run = simulate({ ...simulationOf(cast, system.protocol), untilMs: 10_000_000, trace: false, faults, until });
  const finding = breach ? { kind: "safety" as const, ...breach } : (unsafe(run) ?? director.complaint);
  return { run, finding, hasReached: director.hasReached };
}

function unsafe({ failure, history }: Run): Finding | undefined {
  if (failure) return { kind: "safety", rule: "no handler fails", sentence: failure.message.split("\n")[0]! };
  const { verdict, why } = checkLinearizable(history, model);
  return verdict === "violation" ? { kind: "safety", rule: "the answers are linearizable", sentence: why } : undefined;
}

/** The extremes are the hard cases. */
function setClocks(run: LiveRun, servers: readonly NodeId[], random: Random): void {
  for (const server of servers) {
    run.inject(clock(server, { skewMs: random.index(10) * 1000, driftPpm: random.pick([-driftPpm, driftPpm]) }));
  }
}

function watchForFloods(director: Director): void {
  const [messages, timers] = [new Map<unknown, number>(), new Map<unknown, number>()];
  let [second, sent, fired] = [0, 0, 0];
  const count = (counts: Map<unknown, number>, kind: unknown): void =>
    void counts.set(kind, (counts.get(kind) ?? 0) + 1);
  director.run.afterStep(({ node, input, effects }) => {
    if (director.nowMs >= (second + 1) * 1000) {
      [second, sent, fired] = [Math.floor(director.nowMs / 1000), 0, 0];
      messages.clear();
      timers.clear();
    }
    if (!director.servers.includes(node)) return;
    // Kinds are counted only in a second that is already busy.
    if (input.kind === "timer" && ++fired > floodPerSecond - 1000) count(timers, input.timer);
    for (const effect of effects) {
      if (effect.kind === "send" && ++sent > floodPerSecond - 1000) count(messages, kindOf(effect.message));
    }
    if (sent <= floodPerSecond && fired <= floodPerSecond) return;
    const [what, counts] = sent > floodPerSecond ? ["send", messages] : ["fire", timers];
    const sentence = `the servers ${what} more than ${floodPerSecond} ${what === "send" ? "messages" : "timers"} within one second; the last of them are ${tallyText(counts)}`;
    director.complain({ kind: "rule", rule: "the servers do not flood the network", sentence });
  });
}
