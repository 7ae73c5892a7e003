/** What the library's narrators say and show in small runs with crashes, cuts and broken rules. */
import {
  bankTransfers,
  bankTransfersNarrator,
  crash,
  cutLinks,
  delay,
  drop,
  narrate,
  partition,
  pause,
  paxos,
  paxosNarrator,
  raft,
  raftElection,
  raftElectionNarrator,
  raftLogNarrator,
  simulate,
  twoPhaseCommit,
  twoPhaseCommitNarrator,
  withClients,
  withoutGuards,
} from "distlab";
import { playerModel } from "../../../../lib/draw/player/whole-model";
import type { Fault, Narrator, Run } from "distlab";
import { expect, test } from "vitest";
import type { NarratedModel } from "../../../../lib/draw/narration/node-labels";
import { transcriptOf } from "./transcript";

const runOf = (protocol: Run["options"]["protocol"], untilMs: number, ...faults: Fault[]): Run =>
  simulate({ protocol, network: { latencyMs: 10 }, faults, untilMs, seed: 13, onFailure: "report" });

function expectStories(file: string, narrator: Narrator, runs: Record<string, Run>): Promise<void> {
  const stories = Object.entries(runs).map(([name, run]) => {
    expect(narrate(run, narrator).errors, name).toEqual([]);
    return `# ${name}\n${transcriptOf(playerModel(run, { narrator }) as NarratedModel)}`;
  });
  return expect(stories.join("\n")).toMatchFileSnapshot(`snapshots/${file}.txt`);
}

const buyers = paxos({ proposals: { A: "Ann", C: "Bob" } });

test("Paxos is told with its promises, reports and refusals", () => {
  const late = [delay({ from: "A", to: "A", nth: 3, byMs: 100 }), delay({ from: "A", to: "C", nth: 2, byMs: 50 })];
  const careless = withoutGuards(buyers, ["proposes its own value only if nothing was accepted"]);
  return expectStories("paxos", paxosNarrator, {
    "a value that one server has accepted is taken over": runOf(buyers, 130, ...late, crash("A", { atMs: 55 })),
    "a proposer ignores the reports": runOf(careless, 130, partition([["C"]], { atMs: 1, healAtMs: 70 })),
    "no majority is left": runOf(buyers, 700, crash("B", { atMs: 1 }), crash("C", { atMs: 2 })),
  });
});

test("a Paxos proposer's tally agrees with the sentence, even where an acceptance does not reach it", () => {
  const { end, stops } = narrate(runOf(buyers, 70, cutLinks(["B"], ["A"], { atMs: 45 })), paxosNarrator);
  expect(stops.at(-2)!.text).toContain("3 of 3 is a majority");
  expect(paxosNarrator.machine!("B", end)).toContainEqual({ text: "accepted Ann in ballot 1A", value: "Ann" });
  expect(paxosNarrator.machine!("A", end).at(-1)).toEqual({
    value: "Ann",
    text: "3 of 3 accepted in 1A; replies back: 2",
    tally: { from: ["A", "B", "C"], of: 3, needed: 2 },
  });
});

test("of two reported values, the narrator names that of the higher ballot", () => {
  const run = runOf(buyers, 500, partition([["A"]], { atMs: 40, healAtMs: 110 }), crash("B", { atMs: 96 }));
  expect(
    narrate(run, paxosNarrator)
      .stops.map(({ text }) => text)
      .join(" "),
  ).toContain("C reports Bob in ballot 1C, the highest, so");
});

test("an election is told with its timers, votes and heartbeats", () => {
  const led = raftElection({ members: 3, firstLeader: "A" });
  const hasty = raftElection({ members: 3, electionTimeoutMs: [150, 155] });
  return expectStories("raft-election", raftElectionNarrator, {
    "the leader crashes and restarts": runOf(led, 500, crash("A", { atMs: 70, restartAtMs: 450 })),
    "the leader is cut off for a while": runOf(led, 550, partition([["A"]], { atMs: 70, healAtMs: 450 })),
    "the vote is split": runOf(hasty, 200),
    "servers vote twice": runOf(withoutGuards(hasty, ["votes once per term"]), 200),
    "two of four are left": runOf(raftElection({ members: 4 }), 900, crash("A", { atMs: 1 }), crash("B", { atMs: 2 })),
  });
});

const down = (nodes: string): Fault[] => [...nodes].map((node) => crash(node, { atMs: 30 }));
const paused = (node: string): Fault => pause(node, { atMs: 30, untilMs: 101 });

test.each<[string, Fault[], boolean]>([
  ["A leads term 1, and is in touch with 2 of the 4 other servers.", [...down("B"), paused("C")], false],
  [
    "A leads term 1, but is in touch with only 1 of the 4 other servers.",
    [cutLinks(["B", "C", "D"], ["A"], { atMs: 30 })],
    false,
  ],
  ["A leads term 1, but is paused.", [paused("A"), ...down("BC")], false],
  ["C, D and E are still waiting for a leader's heartbeat. A is down. B is down.", down("AB"), false],
  [
    "C, D and E are still waiting for a leader's heartbeat. A is down. Part of the network is cut.",
    [...down("A"), partition([["B"]], { atMs: 30 })],
    false,
  ],
  ["a leader needs 3 of the 5 votes, and no server can get more than 2.", down("ABC"), true],
  ["no server can get more than 0.", down("ABCDE"), false],
])("an election ends with “%s”", (ending, faults, isMet) => {
  const run = runOf(raftElection({ members: 5, firstLeader: "A" }), 100, ...faults);
  const { stops, end } = narrate(run, raftElectionNarrator);
  expect(stops.at(-1)!.text).toContain(ending);
  expect(raftElectionNarrator.challenge!.isMet(end)).toBe(isMet);
});

test("Raft's log is told with its copies, commits and dropped writes", () => {
  const put = (value: number) => ({ kind: "put", key: "x", value }) as const;
  const get = { kind: "get", key: "x" } as const;
  const asking = (...operations: (ReturnType<typeof put> | typeof get)[]) =>
    withClients(raft({ members: 3, firstLeader: "A" }), { Ann: { operations, pauseMs: [0, 0], attempts: 1 } });
  return expectStories("raft-log", raftLogNarrator, {
    "two writes and a read": runOf(asking(put(10), put(25), get), 200, crash("C", { atMs: 55 })),
    "a write in the minority": runOf(asking(put(10)), 550, partition([["A", "Ann"]], { atMs: 5, healAtMs: 400 })),
    "the next leader commits an old write": runOf(
      asking(put(10)),
      600,
      cutLinks(["A"], ["B"], { atMs: 1 }),
      crash("A", { atMs: 25 }),
    ),
    "a read without a majority": runOf(asking(get), 100, partition([["A", "Ann"]], { atMs: 5 })),
  });
});

test("two-phase commit is told with its votes, disks and locks", () => {
  const usual = twoPhaseCommit();
  const impatient = withoutGuards(usual, ["waits for the coordinator after voting yes"]);
  return expectStories("two-phase-commit", twoPhaseCommitNarrator, {
    "a vote is lost": runOf(usual, 150, drop({ from: "P2", to: "C", nth: 1 })),
    "the coordinator restarts undecided": runOf(usual, 100, crash("C", { atMs: 15, restartAtMs: 50 })),
    "the coordinator restarts decided": runOf(
      usual,
      100,
      crash("P2", { atMs: 22 }),
      crash("C", { atMs: 25, restartAtMs: 50 }),
    ),
    "a participant restarts before its vote": runOf(usual, 100, crash("P1", { atMs: 2, restartAtMs: 5 })),
    "one participant is never asked": runOf(usual, 100, partition([["P2"]], { atMs: 5 }), crash("C", { atMs: 15 })),
    "participants give up": runOf(impatient, 300, crash("C", { atMs: 15 })),
  });
});

test("transfers are told with their balances, and with what the other bank knows", () => {
  const banks = bankTransfers(twoPhaseCommit());
  return expectStories("bank-transfers", bankTransfersNarrator, {
    "both banks are in doubt": runOf(banks, 500, crash("C", { atMs: 55 })),
    "one bank knows": runOf(banks, 300, drop({ from: "C", to: "P2", nth: 2 }), crash("C", { atMs: 25 })),
  });
});
