/** The store lab's six stages, each with its allowed faults and test scenarios. A stage adds to those before it. */
import { adversary } from "../../../sim/adversary";
import { healAndCheckLiveness } from "./liveness";
import type { Director, Steps } from "./director";
import { noSnapshots } from "./invariant-monitor";
import { fewMessages, onlyReads, smallDisk } from "./situations/budgets";
import { blackout, lostReply, midStepCrashes } from "./situations/crashes";
import { entriesOfEarlierEpoch, readsOfEarlierEpoch } from "./situations/earlier-epoch";
import { lateRival, lateVotes, loneMinority, lostLeader, steadyLeader, twoCandidates } from "./situations/elections";
import { oldCopiesCounted, replacedEntries, withPowerCut } from "./situations/power-cut";
import { deposedLeader, freshLeader, retriedRead } from "./situations/reads";
import {
  afterLongLog,
  figure8,
  installedSnapshot,
  lateAcknowledgements,
  lateCopies,
  noFaults,
  serverAway,
  sharedBacklog,
  faultsDuringCatchUp,
  withBacklog,
} from "./situations/replication";
import {
  answerBeforeSnapshot,
  messagesBeforeSnapshot,
  snapshotAfterEntries,
  voteAfterSnapshot,
} from "./situations/snapshots";
import { succession } from "./situations/succession";
import type { TinyCluster } from "./model-check";
import type { Conditions, StoreTrial } from "./trial";
import { unusualMixes, workloads } from "./workloads";
import type { Workload } from "./workloads";

export interface StoreStage extends Conditions {
  readonly title: string;
  /**
   * The bounds for model checking a tiny cluster before the simulated runs. `firings` limits timer firings, and
   * `states` the states of the first and of the second pass.
   */
  readonly tiny?: TinyCluster;
  /** The test scenarios. A seed encodes its scenario's index in this list, so add new ones at the end. */
  readonly trials: readonly StoreTrial[];
}

function* randomFaults(director: Director): Steps {
  const { servers, clients, scenario, random } = director;
  // `paced` scales a duration to the store's timeouts.
  const untilMs = Math.round(director.paced(random.pick([1500, 3000])));
  adversary({ untilMs, servers, spared: clients, contract: { failures: scenario.restarts ? "recovery" : "stop" } })(
    director.run,
  );
  // Any such run counts as having reached the situation that the scenario tests.
  director.hasReached = true;
  yield* director.wait(untilMs + 1);
  yield* healAndCheckLiveness(director);
}

/** Waits until the judge's long fault is over. A run that is only recorded has none, and is ended earlier. */
function* afterLongFault(director: Director): Steps {
  director.hasReached = true;
  yield* director.wait((director.scenario.longFault?.endsAtMs ?? 10_000) + 1);
  yield* healAndCheckLiveness(director);
}

/** The test scripts, which inject the faults, by the title of their scenario. */
const scripts = {
  "no faults": noFaults,
  "a leader is elected, and nothing fails": steadyLeader,
  "the leader is lost": lostLeader,
  "a minority is on its own": loneMinority,
  "votes arrive an election too late": lateVotes,
  "a voter restarts between two candidates": twoCandidates,
  "two candidates ask the same voter": twoCandidates,
  "messages arrive twice, and late": lateCopies,
  "a reply is lost, and the client retries late": lostReply,
  "a leader returns with old entries (figure 8)": figure8,
  "acknowledgements arrive an epoch too late": lateAcknowledgements,
  "a server misses 300 commands": serverAway(300),
  "a server misses 20 commands": serverAway(20),
  "a server is disturbed while it catches up": faultsDuringCatchUp,
  "a deposed leader is asked to read": deposedLeader,
  "a new leader is asked to read at once": freshLeader,
  "all servers crash right after an answer": blackout,
  "servers crash in the middle of a step": midStepCrashes,
  "1,000 commands on a small disk": smallDisk,
  "the clients only read": onlyReads,
  "messages are counted": fewMessages,
  "one leader after another is cut off": succession,
  "random faults": randomFaults,
  "a leader returns with a backlog of old entries (figure 8)": withBacklog(figure8, 1),
  "a leader returns with hundreds of old entries (figure 8)": withBacklog(figure8, 1),
  "acknowledgements of a backlog arrive an epoch too late": withBacklog(lateAcknowledgements, 1),
  "a server returns with a long tail of other entries": withBacklog(faultsDuringCatchUp, 2),
  "one leader after another is cut off with a backlog": withBacklog(succession, 3),
  "a rival's request for votes arrives after the election": lateRival,
  "logs diverge after a backlog that they share": withBacklog(sharedBacklog, 2),
  "the leader depends on a server that has just received a snapshot": installedSnapshot,
  "long logs diverge": afterLongLog(figure8, faultsDuringCatchUp, faultsDuringCatchUp, succession),
  "retries with an unusual mix of operations": (director) => director.random.pick([lostReply, lateCopies])(director),
  "leaders change under an unusual mix of operations": (director) =>
    director.random.pick([succession, freshLeader])(director),
  "a server is asked for its vote right after a snapshot": voteAfterSnapshot,
  "a leader's first messages arrive after a snapshot": messagesBeforeSnapshot,
  "a follower's old answer arrives after a snapshot": withBacklog(answerBeforeSnapshot, 1),
  "a read is retried at a deposed leader": retriedRead,
  "one long fault": afterLongFault,
  "the power fails at a new leader's first commit": withPowerCut(succession),
  "a leader is elected again after its entries were replaced": (director) =>
    (director.servers.length === 5 ? oldCopiesCounted : entriesOfEarlierEpoch)(director),
  "the power fails after a follower has replaced entries": replacedEntries,
  "a leader's old entries arrive when it leads again": entriesOfEarlierEpoch,
  "a snapshot arrives after later entries": withBacklog(snapshotAfterEntries, 3),
  "messages about old reads arrive when their leader leads again": readsOfEarlierEpoch,
} satisfies Record<string, StoreTrial["script"]>;

/** Defines a test scenario. Each seed picks one of the cluster sizes and one of the workloads. */
function trial(
  title: keyof typeof scripts,
  clusterSizes: number[],
  trialWorkloads: readonly Workload[],
  firstRuns: number,
  allRuns: number,
): StoreTrial {
  return {
    title,
    script: scripts[title],
    sizes: clusterSizes,
    workloads: trialWorkloads,
    runs: [firstRuns, allRuns],
  };
}

/** A scenario with one long fault in each run. Servers crash only in a stage in which they may restart. */
function longFaults(clusterSizes: number[], restarts: boolean, firstRuns: number, allRuns: number): StoreTrial {
  return {
    ...trial("one long fault", clusterSizes, [workloads.sparse], firstRuns, allRuns),
    longFaults: {
      kinds: restarts ? ["cut", "late", "crash", "hold"] : ["cut", "late", "hold"],
      recordedMs: 2000,
      secondsMax: 70,
    },
  };
}

// Sets of clients: `usual` has three, `single` one and `crowd` eleven. `slow` ones pause long, and `busy` ones hardly.
const { none, usual, single, slow, reading, crowd, busy, writesThenReads, readerAndWriter } = workloads;
const mostlyThreeServers = [3, 3, 3, 5];
const append = { kind: "append", key: "x", value: "a1;" } as const;
const get = { kind: "get", key: "x" } as const;
/**
 * By default, the invariants of the servers' views are checked, and there are no restarts, clock drift or snapshots.
 */
const defaultConditions = { looksAtView: true, restarts: false, drifts: false, snapshotEvery: [noSnapshots] };

/** In a scenario, `backlogs` lists the possible numbers of client writes that its script holds back. */
export const stages: readonly StoreStage[] = [
  {
    ...defaultConditions,
    title: "One server",
    looksAtView: false,
    restarts: true,
    tiny: {
      size: 1,
      operations: [append, get],
      firings: 5,
      faults: { crashes: { A: 1 }, restarts: 1 },
      states: [1000, 20_000],
    },
    trials: [
      trial("no faults", [1], [usual], 1, 5),
      trial("messages arrive twice, and late", [1], [usual], 4, 30),
      trial("all servers crash right after an answer", [1], [usual], 4, 30),
      trial("a reply is lost, and the client retries late", [1], [usual], 8, 50),
      trial("servers crash in the middle of a step", [1], [usual], 4, 30),
      trial("random faults", [1], [usual, slow], 8, 100),
      trial("retries with an unusual mix of operations", [1], unusualMixes, 6, 40),
      longFaults([1], true, 4, 42),
    ],
  },
  {
    ...defaultConditions,
    title: "Electing a leader",
    tiny: { size: 3, operations: [], firings: 3, faults: {}, states: [1000, 30_000] },
    trials: [
      trial("a leader is elected, and nothing fails", [3, 5], [none], 2, 10),
      trial("the leader is lost", [3, 5], [none], 8, 60),
      trial("a minority is on its own", [3, 5, 5], [none], 4, 20),
      trial("votes arrive an election too late", [3, 3, 5], [none], 20, 150),
      trial("two candidates ask the same voter", [3], [none], 10, 100),
      trial("one leader after another is cut off", [3, 5], [none], 15, 200),
      trial("random faults", [3, 5], [none], 10, 200),
    ],
  },
  {
    ...defaultConditions,
    title: "Replication",
    tiny: { size: 3, operations: [append], firings: 2, faults: {}, states: [500, 20_000] },
    trials: [
      trial("no faults", [3, 5], [usual], 2, 10),
      trial("the leader is lost", [3, 5], [usual], 4, 40),
      trial("messages arrive twice, and late", [3, 5], [usual], 5, 50),
      trial("a reply is lost, and the client retries late", [3], [slow], 4, 40),
      trial("a deposed leader is asked to read", [3], [readerAndWriter], 4, 40),
      trial("a new leader is asked to read at once", [3], [reading], 4, 40),
      trial("a leader returns with old entries (figure 8)", [3], [usual, crowd], 12, 120),
      trial("acknowledgements arrive an epoch too late", [5], [usual], 5, 40),
      trial("a server misses 300 commands", [3], [busy], 1, 3),
      trial("one leader after another is cut off", mostlyThreeServers, [usual, slow, slow, crowd], 15, 350),
      trial("random faults", mostlyThreeServers, [usual, slow], 3, 115),
      {
        ...trial("a leader returns with a backlog of old entries (figure 8)", [3], [slow], 3, 12),
        backlogs: [20, 40, 70],
      },
      { ...trial("a leader returns with hundreds of old entries (figure 8)", [3], [slow], 1, 4), backlogs: [300] },
      { ...trial("acknowledgements of a backlog arrive an epoch too late", [5], [slow], 3, 20), backlogs: [3, 10] },
      { ...trial("a server returns with a long tail of other entries", [3], [slow], 2, 14), backlogs: [10, 40, 150] },
      { ...trial("long logs diverge", [3], [slow], 1, 8), backlogs: [70, 150] },
      trial("retries with an unusual mix of operations", [3], unusualMixes, 3, 30),
      trial("leaders change under an unusual mix of operations", [3], unusualMixes, 2, 30),
      longFaults(mostlyThreeServers, false, 3, 100),
      { ...trial("a leader is elected again after its entries were replaced", [3, 5], [slow], 9, 60), backlogs: [8] },
    ],
  },
  {
    ...defaultConditions,
    title: "Crashes and restarts",
    restarts: true,
    trials: [
      trial("all servers crash right after an answer", mostlyThreeServers, [usual, slow], 12, 120),
      trial("a voter restarts between two candidates", [3], [none, none, slow], 20, 150),
      trial("servers crash in the middle of a step", [3], [slow], 12, 120),
      trial("a reply is lost, and the client retries late", [3], [slow], 4, 40),
      trial("a leader returns with old entries (figure 8)", [3], [usual, crowd], 4, 80),
      trial("a server is disturbed while it catches up", mostlyThreeServers, [usual, crowd], 12, 150),
      trial("one leader after another is cut off", mostlyThreeServers, [usual, slow, slow, crowd], 30, 600),
      trial("random faults", mostlyThreeServers, [usual, slow], 12, 300),
      {
        ...trial("one leader after another is cut off with a backlog", mostlyThreeServers, [slow], 3, 50),
        backlogs: [6, 6, 20, 20, 60],
      },
      { ...trial("long logs diverge", [3], [slow], 0, 6), backlogs: [70, 150] },
      trial("a rival's request for votes arrives after the election", [3], [slow], 8, 60),
      { ...trial("logs diverge after a backlog that they share", [3], [slow], 3, 16), backlogs: [10, 60, 140] },
      longFaults([3], true, 0, 70),
      { ...longFaults([3], true, 0, 24), longFaults: { kinds: ["restart"], recordedMs: 2000, secondsMax: 2 } },
      trial("the power fails at a new leader's first commit", [3], [usual, slow, slow], 10, 500),
      { ...trial("the power fails after a follower has replaced entries", [3], [slow], 6, 40), backlogs: [3] },
    ],
  },
  {
    ...defaultConditions,
    title: "A disk of limited size",
    restarts: true,
    snapshotEvery: [2, 3, 5, 10],
    trials: [
      { ...trial("1,000 commands on a small disk", [3], [busy], 1, 3), snapshotEvery: [10] },
      trial("a server misses 20 commands", mostlyThreeServers, [usual], 4, 40),
      trial("a reply is lost, and the client retries late", [1, 3, 3, 3], [usual], 15, 150),
      trial("all servers crash right after an answer", [1, 3, 3, 5], [usual], 8, 100),
      trial("servers crash in the middle of a step", [1, 3, 3], [usual], 5, 80),
      trial("messages arrive twice, and late", mostlyThreeServers, [usual], 5, 80),
      trial("a server is disturbed while it catches up", mostlyThreeServers, [usual, usual, crowd], 12, 250),
      trial("one leader after another is cut off", mostlyThreeServers, [usual, usual, slow, crowd], 20, 500),
      trial("random faults", mostlyThreeServers, [usual], 3, 250),
      {
        ...trial("a server returns with a long tail of other entries", [3], [usual], 3, 40),
        backlogs: [10, 40, 100],
        snapshotEvery: [3, 10, 30],
      },
      { ...trial("one leader after another is cut off with a backlog", [3], [slow], 2, 40), backlogs: [6, 20, 60] },
      trial("retries with an unusual mix of operations", [1, 3], unusualMixes, 4, 40),
      trial("the leader depends on a server that has just received a snapshot", [3], [usual, crowd], 8, 80),
      trial("a server is asked for its vote right after a snapshot", [3], [single], 4, 20),
      trial("a leader's first messages arrive after a snapshot", [3], [single], 3, 20),
      { ...trial("a follower's old answer arrives after a snapshot", [3], [usual], 4, 20), backlogs: [12, 30] },
      longFaults([3], true, 2, 130),
      {
        ...trial("a snapshot arrives after later entries", [3], [usual], 10, 40),
        backlogs: [6, 9],
        snapshotEvery: [2, 3],
      },
      { ...trial("a leader's old entries arrive when it leads again", [3], [usual], 0, 20), backlogs: [7] },
    ],
  },
  {
    ...defaultConditions,
    title: "Reads that write nothing",
    restarts: true,
    drifts: true,
    snapshotEvery: [3, 10, noSnapshots],
    trials: [
      trial("the clients only read", [3], [writesThenReads], 1, 3),
      trial("messages are counted", [3], [usual], 1, 3),
      trial("a deposed leader is asked to read", mostlyThreeServers, [readerAndWriter], 25, 400),
      trial("a new leader is asked to read at once", mostlyThreeServers, [reading], 15, 150),
      trial("all servers crash right after an answer", [1, 3, 3], [reading], 5, 60),
      trial("one leader after another is cut off", mostlyThreeServers, [reading], 3, 150),
      trial("random faults", mostlyThreeServers, [reading], 2, 105),
      trial("leaders change under an unusual mix of operations", [3], unusualMixes, 3, 40),
      trial("a read is retried at a deposed leader", [3], [readerAndWriter], 4, 20),
      longFaults([3], true, 3, 130),
      {
        ...trial("messages about old reads arrive when their leader leads again", [3], [readerAndWriter], 6, 50),
        backlogs: [2],
      },
    ],
  },
];
