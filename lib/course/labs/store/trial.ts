/** Converts a test scenario of the store into a `LabTrial`, which builds the nodes, rules and script for each seed. */
import { nodeNames } from "../../../base/protocol";
import type { NodeId } from "../../../base/protocol";
import { clock, createRandom } from "../../../sim";
import type { LiveRun, Random } from "../../../sim";
import type { LabDraw, LabLongFaults, LabScene, LabScript, LabTrial } from "../definition";
import { backlogClient, backlogNames } from "./backlog-workload";
import { deadlineMs } from "./liveness";
import { storeClient } from "./client";
import { Director, driftPpm } from "./director";
import type { Steps } from "./director";
import { electsLeader, paceOf } from "./failover-time";
import { Ledgers, storeRules } from "./rules";
import type { Workload } from "./workloads";

/** A stage's settings: whether the servers' reports are checked, which faults occur, and the snapshot intervals. */
export interface Conditions {
  /** Whether the leaders and commits that the servers report through `view` are checked. */
  readonly looksAtView: boolean;
  /** Whether crashed servers may restart. */
  readonly restarts: boolean;
  /** Whether the servers' clocks may drift. */
  readonly drifts: boolean;
  /** The snapshot intervals to pick from, in committed log positions. */
  readonly snapshotEvery: readonly number[];
}

/** A test scenario. Each seed picks a cluster size, a workload, a backlog and a snapshot interval from the lists. */
export interface StoreTrial {
  /** Describes the scenario, as a clause. */
  readonly title: string;
  /** The generator that injects the scenario's faults and checks progress. */
  readonly script: (director: Director) => Steps;
  /** The numbers of servers to pick from. */
  readonly sizes: readonly number[];
  readonly workloads: readonly Workload[];
  /** How many further clients wait with one write each, until the script lets them through. Default: none. */
  readonly backlogs?: readonly number[];
  /** Overrides the stage's `snapshotEvery`. */
  readonly snapshotEvery?: readonly number[];
  /** How many seeds the scenario is run with before the first report, and in all. */
  readonly runs: readonly [first: number, all: number];
  /** Whether a store that elects no leader ends the run at once, without reaching its situation. Default false. */
  readonly needsLeader?: boolean;
  /** Whether only the leaders' logs are checked. Default false. */
  readonly ignoresFollowers?: boolean;
  /** The long faults that the judge adds, one per run. Default: none. */
  readonly longFaults?: LabLongFaults;
}

export const labTrial = (trial: StoreTrial, conditions: Conditions): LabTrial => ({
  title: trial.title,
  runs: trial.runs,
  scene: (inputs) => scenarioOf(trial, conditions, inputs),
  ...(trial.longFaults && { longFaults: trial.longFaults }),
});

/** Each held-back write (see `StoreTrial.backlogs`) adds this to the deadline, and to the limit of messages per second. */
const allowancePerWrite = { ms: 100, messages: 500 };

const unreached: LabScript = { advance() {}, isDone: true, hasReached: false, complaint: undefined };

/** Builds one seed's nodes, rules and script. `shrinkable` filters out the clients that shrinking has removed. */
function scenarioOf(trial: StoreTrial, conditions: Conditions, draw: LabDraw): LabScene {
  const { seed, random, shrinkable, longFault } = draw;
  const servers = nodeNames(random.pick(trial.sizes));
  const config = { servers, snapshotEvery: random.pick(trial.snapshotEvery ?? conditions.snapshotEvery) };
  const workload = random.pick(trial.workloads);
  const clients = Object.keys(workload);
  const activeClients = shrinkable(clients);
  const backlog = shrinkable(backlogNames(random.pick(trial.backlogs ?? [0])));
  // A ledger records one run's leaders and commits.
  const ledgers = new Ledgers(config, trial.ignoresFollowers);
  const deadline = { deadlineMs: deadlineMs + allowancePerWrite.ms * backlog.length };
  return {
    ...storeRules(config, ledgers, conditions.looksAtView),
    ...deadline,
    clients: Object.fromEntries([
      ...clients.map((name) => [
        name,
        storeClient({ servers, ...(activeClients.includes(name) ? workload[name]! : { operations: [] }) }),
      ]),
      ...backlog.map((name) => [name, backlogClient(servers)]),
    ]),
    limits: { perSecond: 5000 + allowancePerWrite.messages * backlog.length, events: 1_000_000 },
    script(run, system) {
      if (trial.needsLeader && !electsLeader(system, config)) return unreached;
      const runContext = {
        ledger: ledgers.ofNextRun(system),
        random: createRandom(seed, "director"),
        sizeOf: system.sizeOf,
      };
      if (conditions.drifts) setClocks(run, servers, runContext.random);
      // The factor by which the script's waits are stretched for a slow store.
      const pace = paceOf(system, config);
      return new Director(
        run,
        { ...conditions, ...deadline, ...runContext, servers, clients, backlog, pace, ...(longFault && { longFault }) },
        trial.script,
      );
    },
  };
}

/** Gives each clock a skew and the greatest allowed drift, fast or slow: the extremes are the hard cases. */
function setClocks(run: LiveRun, servers: readonly NodeId[], random: Random): void {
  for (const server of servers) {
    run.inject(clock(server, { skewMs: random.index(10) * 1000, driftPpm: random.pick([-driftPpm, driftPpm]) }));
  }
}
