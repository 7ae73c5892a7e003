/** Every run of protocols with up to a million states. `npm test` checks smaller ones, and the mistakes that these catch. */
import { expect, test } from "vitest";
import { explore, paxos, raftClient } from "distlab";
import { multiPaxos, sameMachine, slotAgreement } from "../../../lib/protocols/paxos/multi-paxos";
import { agreement } from "../../../lib/protocols/paxos/paxos";

test("Multi-Paxos, A leads and C takes over: one entry a slot, and equal machines", () => {
  const server = multiPaxos({ firstLeader: "A" });
  const client = (leader: string, value: number) =>
    raftClient({ servers: [leader], operations: [{ kind: "put", key: "x", value }], attempts: 1 });
  const found = explore({
    protocol: { A: server, B: server, C: server, Ann: client("A", 1), Bob: client("C", 2) },
    properties: [slotAgreement, sameMachine],
    time: "asynchronous",
    network: "ordered",
    firings: 1,
    limits: { states: 2_000_000 },
  });
  expect([found.complete, found.counterexample, found.distinct]).toEqual([true, undefined, 689_930]);
});

test("Paxos, A crashes and comes back: one value is chosen at most", () => {
  const found = explore({
    protocol: paxos({ proposals: { A: "red", C: "blue" }, tries: 1, learners: ["B"] }),
    properties: [agreement],
    network: "ordered",
    faults: { crashes: { A: 1 }, restarts: { A: 1 } },
    firings: 2,
    limits: { states: 3_000_000 },
  });
  expect([found.complete, found.counterexample, found.distinct]).toEqual([true, undefined, 1_368_120]);
});
