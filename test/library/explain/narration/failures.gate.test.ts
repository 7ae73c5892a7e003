/** The narrators of failures blame no step of a right protocol, in random runs. */
import { crash, failureNarrator, narrate, simulate } from "distlab";
import { paxos } from "distlab";
import { raft, raftElection, twoPhaseCommit } from "distlab";
import { withClients } from "distlab";
import type { Traced } from "distlab";
import { expect, test } from "vitest";

const stopsOf = (run: Traced) => narrate(run, failureNarrator(run)!).stops;

const cluster = { members: 3, firstLeader: "A", entriesPerMessage: 1 };

const operations = [
  { kind: "append", key: "x", value: "a" },
  { kind: "get", key: "x" },
  { kind: "put", key: "x", value: "b" },
] as const;
const clients = { Ann: { operations, timeoutMs: 150 }, Ben: { operations, timeoutMs: 150 } };

test.each([
  ["Paxos", paxos({ proposals: { A: "Ann", B: "Bob", C: "Cy" } }), ["A", "B", "C"], 400],
  ["an election", raftElection({ members: 3, electionTimeoutMs: [60, 120] }), ["A", "B", "C"], 600],
  ["Raft", withClients(raft({ ...cluster, electionTimeoutMs: [80, 160] }), clients), ["A", "B", "C"], 900],
  [
    "Raft with extensions",
    withClients(raft({ ...cluster, preVote: true, snapshotAfter: 2 }), clients),
    ["A", "B", "C"],
    1200,
  ],
  ["two-phase commit", twoPhaseCommit(), ["C", "P1", "P2"], 500],
  ["presumed abort", twoPhaseCommit({ presume: "abort" }), ["C", "P1", "P2"], 500],
])(
  "no step of %s with its own rules is blamed, despite loss, duplicates and restarts",
  (_name, protocol, nodes, untilMs) => {
    for (let seed = 1; seed <= 8; seed++) {
      const faults = nodes.map((node, place) => {
        const atMs = 1 + ((seed * 37 + place * 131) % (untilMs / 2));
        return crash(node, { atMs, restartAtMs: atMs + 30 });
      });
      const network = { latencyMs: [1, 50], loss: 0.1, duplication: 0.1 } as const;
      const stops = stopsOf(simulate({ protocol: protocol as never, faults, network, seed, untilMs }));
      expect(stops.find(({ brokenRule }) => brokenRule)?.text, `seed ${seed}`).toBeUndefined();
    }
  },
);
