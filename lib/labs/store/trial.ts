/** Converts a trial of the store into a lab's scene: its nodes, and the script that steers it. */
import { nodeNames } from "../../protocol";
import type { NodeId } from "../../protocol";
import { clock, createRandom } from "../../sim";
import type { LiveRun, Random } from "../../sim";
import type { LabDraw, LabScene, LabTrial } from "../scene";
import { backlogClient, backlogNames } from "./backlog";
import { deadlineMs } from "./calm";
import { storeClient } from "./client";
import { Director, driftPpm } from "./director";
import type { Steps } from "./director";
import { paceOf } from "./pace";
import { Ledgers, storeRules } from "./rules";
import type { Workload } from "./workloads";

/** A stage's settings: whether views are checked, which faults occur, and the snapshot intervals. */
export interface Conditions {
  readonly looksAtView: boolean;
  readonly restarts: boolean;
  readonly drifts: boolean;
  readonly snapshotEvery: readonly number[];
}

/** A test scenario. Each seed draws one item from each list. */
export interface Trial {
  /** Describes the scenario, as a clause. */
  readonly title: string;
  readonly script: (director: Director) => Steps;
  readonly sizes: readonly number[];
  readonly workloads: readonly Workload[];
  /** How many further clients wait with one write each, until the script lets them through. Default: none. */
  readonly backlogs?: readonly number[];
  /** Overrides the stage's `snapshotEvery`. */
  readonly snapshotEvery?: readonly number[];
  /** How many seeds the quick and the thorough check give it. */
  readonly runs: readonly [quick: number, thorough: number];
}

export const labTrial = (trial: Trial, conditions: Conditions): LabTrial => ({
  title: trial.title,
  runs: trial.runs,
  scene: (draw) => sceneOf(trial, conditions, draw),
});

/** Each write of a backlog adds this to the deadline, and to the limit of messages per second. */
const allowance = { ms: 100, messages: 500 };

function sceneOf(trial: Trial, conditions: Conditions, { seed, random, shrinkable }: LabDraw): LabScene {
  const servers = nodeNames(random.pick(trial.sizes));
  const config = { servers, snapshotEvery: random.pick(trial.snapshotEvery ?? conditions.snapshotEvery) };
  const workload = random.pick(trial.workloads);
  const clients = Object.keys(workload);
  const busy = shrinkable(clients);
  const backlog = shrinkable(backlogNames(random.pick(trial.backlogs ?? [0])));
  const ledgers = new Ledgers(config);
  const deadline = { deadlineMs: deadlineMs + allowance.ms * backlog.length };
  return {
    ...storeRules(config, ledgers, conditions.looksAtView),
    ...deadline,
    clients: Object.fromEntries([
      ...clients.map((name) => [
        name,
        storeClient({ servers, ...(busy.includes(name) ? workload[name]! : { operations: [] }) }),
      ]),
      ...backlog.map((name) => [name, backlogClient(servers)]),
    ]),
    limits: { perSecond: 5000 + allowance.messages * backlog.length, events: 1_000_000 },
    script(run, system) {
      const own = { ledger: ledgers.ofNextRun(system), random: createRandom(seed, "director"), sizeOf: system.sizeOf };
      if (conditions.drifts) setClocks(run, servers, own.random);
      const pace = paceOf(system, config);
      return new Director(run, { ...conditions, ...deadline, ...own, servers, clients, backlog, pace }, trial.script);
    },
  };
}

/** Gives each clock a skew and the greatest allowed drift, fast or slow: the extremes are the hard cases. */
function setClocks(run: LiveRun, servers: readonly NodeId[], random: Random): void {
  for (const server of servers) {
    run.inject(clock(server, { skewMs: random.index(10) * 1000, driftPpm: random.pick([-driftPpm, driftPpm]) }));
  }
}
