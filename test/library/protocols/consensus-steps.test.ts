/** The rules of Paxos, its relatives and PBFT that only late, repeated or forged messages need. */
import { multiPaxos, paxos, paxosCommit, pbft } from "distlab";
import type { Data, PaxosState, PbftState } from "distlab";
import { describe, expect, test } from "vitest";
import { SingleNode } from "./single-node";

const ballot = (round: number, proposer = "A") => ({ round, proposer });
const promise = (round: number, accepted: Data) => ({ kind: "Promise", ballot: ballot(round), accepted });
const bothOrders = [
  [1, 2],
  [2, 1],
];

describe.each([
  { name: "Paxos", protocol: paxos({ proposals: { A: "own" } }), timer: "propose", nothing: null, next: "Accept" },
  { name: "Multi-Paxos", protocol: multiPaxos(), timer: "election", nothing: [], next: "Alive" },
])("in $name", ({ protocol, timer, nothing, next }) => {
  const proposer = () => new SingleNode(protocol, "A").fire(timer);

  test("a restarted proposer uses a new ballot", () => {
    expect(proposer().restart().fire(timer).sent("Prepare")).toHaveProperty("ballot", ballot(2));
  });

  test("a repeated promise counts once", () => {
    const node = proposer().receive(["B", "B"], promise(1, nothing));
    expect(node.sent(next)).toBeUndefined();
    expect(node.receive("C", promise(1, nothing)).sent(next)).toBeDefined();
  });

  test("a promise for an earlier ballot counts neither late nor again", () => {
    const node = proposer().receive("B", promise(1, nothing)).fire(timer).receive("B", promise(1, nothing));
    expect(node.receive("C", promise(2, nothing)).sent(next)).toBeUndefined();
  });

  test("an acceptor that has accepted a ballot refuses lower ones", () => {
    const accept = (round: number) => ({ kind: "Accept", ballot: ballot(round), value: "x", slot: 1, entry: null });
    expect(new SingleNode(protocol, "B").receive("A", accept(2)).receive("A", accept(1)).sent("Refused")).toBeDefined();
  });
});

describe("in Paxos", () => {
  const start = () => new SingleNode<PaxosState>(paxos({ proposals: { A: "own" } }), "A");

  test.each(bothOrders)("a proposer that hears of rounds %i and %i takes the higher one's value", (first, second) => {
    const reply = (round: number) => promise(3, { ballot: ballot(round), value: round });
    const node = start().fire("propose").fire("propose").fire("propose");
    expect(node.receive("B", reply(first)).receive("C", reply(second)).sent("Accept")).toHaveProperty("value", 2);
  });

  test("a learner adds up neither repeated votes nor those of different ballots", () => {
    const accepted = (round: number) => ({ kind: "Accepted", ballot: ballot(round), value: "x" });
    expect(start().receive(["B", "B"], accepted(1)).receive("C", accepted(2)).state.learner.chosen).toBeNull();
  });
});

describe("in Multi-Paxos", () => {
  const vote = (round: number) => ({
    slot: 1,
    ballot: ballot(round),
    entry: { client: "Ann", serial: round, operation: { kind: "get", key: "x" } },
  });
  const leaderAfter = (first: number, second: number) =>
    new SingleNode(multiPaxos(), "A")
      .fire("election")
      .fire("election")
      .fire("election")
      .receive("B", promise(3, [vote(first)]))
      .receive("C", promise(3, [vote(second)]));

  test("a promise reports the vote in the first slot that was asked for", () => {
    const acceptor = new SingleNode(multiPaxos(), "B").receive("A", { kind: "Accept", ...vote(1) });
    acceptor.receive("C", { kind: "Prepare", ballot: ballot(2, "C"), firstSlot: 1 });
    expect(acceptor.sent("Promise")).toHaveProperty("accepted", [vote(1)]);
  });

  test.each(bothOrders)("a leader that hears of rounds %i and %i takes the higher one's entry", (first, second) => {
    expect(leaderAfter(first, second).sent("Accept")).toHaveProperty("entry", vote(2).entry);
  });

  test("only votes for the leader's present ballot choose an entry", () => {
    const leader = leaderAfter(1, 2);
    const accepted = (round: number) => ({ kind: "Accepted", ballot: ballot(round), slot: 1 });
    expect(leader.receive(["B", "C"], accepted(2)).sent("Chosen")).toBeUndefined();
    expect(leader.receive(["B", "C"], accepted(3)).sent("Chosen")).toBeDefined();
  });
});

describe("in Paxos Commit", () => {
  const votes = { P1: "prepared", P2: "prepared" };
  const accepted = (number: number) => ({ kind: "Accepted", ballot: number, votes });
  const leaderOfBallot3 = () => new SingleNode(paxosCommit(), "L2").fire("patience").fire("patience");

  test("a restarted acceptor keeps its promise", () => {
    const acceptor = new SingleNode(paxosCommit(), "A1").receive("L2", { kind: "Prepare", ballot: 3 }).restart();
    expect(acceptor.receive("L1", { kind: "Accept", ballot: 2, votes }).sent("Accepted")).toBeUndefined();
    expect(acceptor.receive("L2", { kind: "Accept", ballot: 3, votes }).sent("Accepted")).toBeDefined();
  });

  test("a restarted manager repeats its vote", () => {
    expect(new SingleNode(paxosCommit(), "P1").restart().sent("Accept")).toHaveProperty("votes", { P1: "prepared" });
  });

  test.each(bothOrders)("a leader that hears of ballots %i and %i takes the higher one's vote", (first, second) => {
    const reply = (number: number) => ({
      kind: "Promise",
      ballot: 3,
      accepted: { P1: { ballot: number, vote: number === 2 ? "prepared" : "aborted" } },
    });
    const leader = leaderOfBallot3().receive("A1", reply(first)).receive("A2", reply(second));
    expect(leader.sent("Accept")).toHaveProperty("votes", { P1: "prepared", P2: "aborted" });
  });

  test("a leader ignores promises for an earlier ballot", () => {
    expect(
      leaderOfBallot3().receive(["A1", "A2"], { kind: "Promise", ballot: 1, accepted: {} }).sent("Accept"),
    ).toBeUndefined();
  });

  test("a leader decides only when a majority has accepted the same ballot", () => {
    const leader = leaderOfBallot3().receive("A1", accepted(3)).fire("patience").receive("A1", accepted(3));
    expect(leader.receive("A2", accepted(5)).sent("Outcome")).toBeUndefined();
    expect(leader.receive("A3", accepted(5)).sent("Outcome")).toHaveProperty("outcome", "commit");
  });
});

describe("a replica of PBFT", () => {
  const replica = () => new SingleNode<PbftState>(pbft(), "D");
  const phase = (kind: string, request = "x", view = 0) => ({ kind, view, sequence: 1, request });
  const proof = (view: number, request: string, by = ["A", "B", "C"]) => [{ view, sequence: 1, request, by }];
  const newView = (changes: Data) => ({ kind: "NewView", view: 2, changes });

  test("takes a proposal only from the primary, and only the first", () => {
    const node = replica();
    expect(node.receive("B", phase("PrePrepare")).sent("Prepare")).toBeUndefined();
    expect(node.receive("A", phase("PrePrepare")).sent("Prepare")).toBeDefined();
    expect(node.receive("A", phase("PrePrepare", "y")).sent("Prepare")).toBeUndefined();
  });

  test("needs three matching votes in each phase", () => {
    const node = replica().receive("A", phase("PrePrepare"));
    expect(node.receive("B", phase("Prepare", "y")).sent("Commit")).toBeUndefined();
    expect(node.receive("C", phase("Prepare")).sent("Commit")).toBeDefined();
    expect(node.receive(["A", "A"], phase("Commit")).state.executed).toEqual([]);
    expect(node.receive("C", phase("Commit")).state.executed).toEqual(["x"]);
  });

  test("reports what it has prepared when it leaves a view", () => {
    const node = replica().receive("A", phase("PrePrepare")).receive("C", phase("Prepare")).fire("patience");
    expect(node.sent("ViewChange")).toHaveProperty("prepared", proof(0, "x", ["A", "C", "D"]));
  });

  test("joins a view change only when more replicas ask than can be faulty", () => {
    const node = replica();
    const viewChange = { kind: "ViewChange", view: 1, prepared: [] };
    expect(node.receive("A", viewChange).state.view).toBe(0);
    expect(node.receive("B", viewChange).state.view).toBe(1);
  });

  test.each<[string, string, Data]>([
    ["from another replica than its primary", "B", { A: [], B: [], C: [] }],
    ["without a quorum", "C", { A: [], C: [] }],
    ["with an unproven request", "C", { A: proof(0, "x", ["A", "C"]), B: [], C: [] }],
  ])("ignores a new view %s", (_flaw, from, changes) => {
    expect(replica().receive(from, newView(changes)).state.view).toBe(0);
  });

  test("prepares the request of the latest proven view, whatever the new primary proposed before", () => {
    const node = replica().receive("C", phase("PrePrepare", "z", 2));
    expect(node.sent("Prepare")).toBeUndefined();
    node.receive("C", newView({ A: proof(0, "x"), B: proof(1, "y"), C: proof(0, "x") }));
    expect(node.sent("Prepare")).toHaveProperty("request", "y");
  });
});
