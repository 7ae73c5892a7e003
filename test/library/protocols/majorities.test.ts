/** Half of an even number of nodes is not a majority: the other half could decide something else. */
import { abdRegister, crash, multiPaxos, paxos, quorumStore, raft, raftElection, simulate, withClients } from "distlab";
import type { PaxosState, RaftState, Run, SimulateOptions } from "distlab";
import { describe, expect, test } from "vitest";

const members = ["A", "B", "C", "D"];
const write = { kind: "write", key: "x", value: 1 } as const;
const writer = { Ann: { operations: [write] } };
const register = { replicas: members, clients: { Ann: [{ kind: "write", value: 1 }] } } as const;

const isAnswered = ({ history }: Run): boolean => history.some(({ returned }) => returned !== undefined);
const hasLeader = ({ states }: Run): boolean =>
  Object.values(states).some((state) => (state as RaftState | null)?.role === "leader");
const hasTerm = ({ states }: Run): boolean => (states["A"] as RaftState).currentTerm > 0;
const hasAccepted = ({ states }: Run): boolean => (states["A"] as PaxosState).acceptor.accepted !== null;

describe.each<[string, SimulateOptions["protocol"], (run: Run) => boolean]>([
  ["a write to an ABD register", abdRegister(register), isAnswered],
  ["a write to a quorum store", quorumStore(register), isAnswered],
  ["a proposal of Paxos", paxos({ members, proposals: { A: "x" } }), hasAccepted],
  ["an election of Multi-Paxos", multiPaxos({ members }), hasLeader],
  ["a command of Multi-Paxos", withClients(multiPaxos({ members, firstLeader: "A" }), writer), isAnswered],
  ["an election of Raft", raftElection({ members }), hasLeader],
  ["a pre-vote of Raft", raft({ members, preVote: true }), hasTerm],
  ["a command of Raft", withClients(raft({ members, firstLeader: "A" }), writer), isAnswered],
])("%s", (_name, protocol, hasSucceeded) => {
  function runWithout(...down: string[]): Run {
    const faults = down.map((node) => crash(node, { atMs: 0 }));
    return simulate({ protocol, faults, network: { latencyMs: 5 }, untilMs: 1500, trace: false });
  }

  test("succeeds with three of four nodes", () => {
    expect(hasSucceeded(runWithout("D"))).toBe(true);
  });

  test("does not succeed with two of four nodes", () => {
    expect(hasSucceeded(runWithout("C", "D"))).toBe(false);
  });
});
