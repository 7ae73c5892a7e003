/**
 * The test scenarios of each step of the store lab. A step is a small, ungraded goal on the way to a stage. The steps'
 * texts and hints are in test/exercises/24-build-a-store/store.checks.ts.
 */
import type { LabTrial } from "../definition";
import { countingCopies, countingCopiesAfterReelection, keepingEntries } from "./replication-invariants";
import { blackout, lostReply, midStepCrashes } from "./situations/crashes";
import { lateVotes, steadyLeader, twoCandidates } from "./situations/elections";
import * as gentle from "./situations/first-steps";
import { mayLeadAgain, replacedEntries } from "./situations/power-cut";
import { figure8, lateCopies, noFaults, withBacklog } from "./situations/replication";
import { stages } from "./stages";
import { labTrial } from "./trial";
import type { StoreTrial } from "./trial";
import { workloads } from "./workloads";

const { none, single, usual, slow, busy } = workloads;

/** Returns a function that defines a scenario under a stage's conditions. */
function trialsOfStage(stage: number, defaults: Pick<StoreTrial, "sizes" | "workloads" | "needsLeader">) {
  return (title: string, script: StoreTrial["script"], runs: number, overrides: Partial<StoreTrial> = {}): LabTrial =>
    labTrial({ title, script, runs: [runs, runs], ...defaults, ...overrides }, stages[stage - 1]!);
}

const oneServer = trialsOfStage(1, { sizes: [1], workloads: [slow] });
const election = trialsOfStage(2, { sizes: [3], workloads: [none] });
const laterElection = trialsOfStage(2, { sizes: [3], workloads: [none], needsLeader: true });
const replication = trialsOfStage(3, { sizes: [3], workloads: [usual], needsLeader: true });
const restarts = trialsOfStage(4, { sizes: [3], workloads: [slow], needsLeader: true });

export const stepTrials = {
  // A step's shortest scenario comes first, because its failure is the quickest to shrink.
  applyOnce: [
    oneServer("one client, whose reply may be lost", gentle.lostReplies, 2, { workloads: [single] }),
    oneServer("no faults", noFaults, 1),
    oneServer("messages arrive twice, and late", lateCopies, 3, { workloads: [usual] }),
  ],
  saveData: [
    oneServer("the server crashes right after an answer", gentle.crashAfterAnswer, 3, { workloads: [single] }),
    oneServer("a reply is lost, and the client retries after a crash", lostReply, 4),
    oneServer("the server crashes in the middle of a step", gentle.crashBeforeSave, 3, { workloads: [single] }),
  ],
  leadAlone: [election("a server is alone", gentle.firstLeader, 1, { sizes: [1] })],
  collectVotes: [
    election("a first leader is elected", gentle.firstLeader, 2),
    election("the first requests for votes are lost", gentle.lostElection, 1),
    election("only two of five servers reach each other", gentle.noMajority, 1, { sizes: [5] }),
    election("a candidate meets its voters in different elections", gentle.changingMinority, 2, { sizes: [5] }),
  ],
  voteOnce: [laterElection("two candidates ask the same voter", twoCandidates, 10)],
  heartbeats: [
    laterElection("a leader is elected, and nothing fails", steadyLeader, 1),
    laterElection("the leader is replaced, and returns", gentle.replacedLeader, 2),
    laterElection("a leader is asked for its vote in a higher epoch", gentle.leaderHearsCandidate, 1, { sizes: [5] }),
  ],
  ignoreOldEpochs: [
    laterElection("votes arrive an election too late", lateVotes, 20),
    laterElection("a former leader is on its own", gentle.formerLeaderAlone, 1),
    laterElection("a former leader returns, and its successor is lost", gentle.staleLeaderReturns, 1),
    laterElection("a lost leader's heartbeats reach its successor", gentle.lateHeartbeats, 1),
  ],
  redirect: [
    replication("clients ask different servers", gentle.answersInOrder, 1, { ignoresFollowers: true }),
    replication("clients also ask a candidate", gentle.loneCandidate, 1, { ignoresFollowers: true }),
  ],
  keepLog: [replication("the answers are compared with the log", gentle.loggedAnswers, 1, { ignoresFollowers: true })],
  copyLog: [
    keepingEntries(replication("one leader, and messages that may overtake each other", gentle.copiedLog, 2)),
    replication("a follower takes over, and answers from its own data", gentle.idleLeaderLost, 1),
  ],
  awaitMajority: [
    oneServer("a leader is alone, and is its own majority", noFaults, 1, { workloads: [single] }),
    replication("the leader is cut off from its followers", gentle.leaderCutOff, 2),
    replication("the leader is cut off before the first command", gentle.firstCommandCutOff, 1, { backlogs: [1] }),
    replication("of five servers, the leader reaches only one", gentle.leaderCutOff, 1, { sizes: [5] }),
    countingCopies(replication("one follower drops out, and requests arrive twice", gentle.oneFollowerLeft, 3)),
    countingCopiesAfterReelection(
      replication("a leader is elected for the second time", mayLeadAgain, 3, {
        sizes: [5],
        workloads: [slow],
        backlogs: [8],
      }),
    ),
  ],
  repairConflicts: [
    replication("the leader is cut off, and returns", gentle.leaderReturns, 2),
    replication("the leader returns after two elections", gentle.leaderReturnsLate, 1, {
      workloads: [slow],
      backlogs: [2],
    }),
    replication("the leader returns while its successor has nothing new", gentle.leaderReturnsWhileIdle, 2, {
      backlogs: [2],
    }),
    replication("a server is 160 entries behind a new leader", gentle.lateStarter, 1, { workloads: [busy] }),
    replication("logs conflict after entries that they share", gentle.conflictAfterSharedEntries, 1, {
      workloads: [slow],
      backlogs: [12],
    }),
  ],
  compareLogs: [
    replication("a follower is behind when the leader is lost", gentle.shorterLog, 5, { workloads: [slow] }),
    replication("an old leader has the longest log", gentle.longerLog, 2, { workloads: [slow], backlogs: [4] }),
    replication("a leader steps down, refuses its vote, and must stand again", gentle.leaderStandsAgain, 1, {
      workloads: [slow],
    }),
    replication("a follower misses only the last write", gentle.lastWriteMissed, 3, { backlogs: [1] }),
  ],
  commitOwnEpoch: [
    replication("a leader returns with old entries (figure 8)", withBacklog(figure8, 1), 8, {
      workloads: [slow],
      backlogs: [6],
    }),
  ],
  saveLog: [
    oneServer("a leader is alone, and crashes after an answer", gentle.crashAfterAnswer, 3, { workloads: [single] }),
    restarts("all servers crash right after an answer", blackout, 5),
    restarts("servers crash in the middle of a step", midStepCrashes, 4),
    restarts("the power fails after a follower has replaced entries", replacedEntries, 6, { backlogs: [3] }),
  ],
  saveVote: [
    restarts("a voter restarts between two candidates", twoCandidates, 15, { workloads: [none] }),
    restarts("a voter restarts, and has the only copy of a write", gentle.restartAfterVote, 2),
  ],
};
