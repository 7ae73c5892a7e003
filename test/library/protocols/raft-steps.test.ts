/** The rules of Raft's extensions, each in the rare situation that needs it. */
import { raft } from "distlab";
import type { Data, RaftOptions, RaftState } from "distlab";
import { describe, expect, test } from "vitest";
import { SingleNode } from "./single-node";

const server = (options: RaftOptions = {}) => new SingleNode<RaftState>(raft({ members: 3, ...options }), "A");
const put = { kind: "put", key: "x", value: "new" };
const get = { kind: "get", key: "x" };
const change = (members: string) => ({ kind: "changeMembers", members: members.split("") });
const request = (operation: Data, serial = 1) => ({ kind: "ClientRequest", serial, operation });
const entry = (term: number, operation: Data = put) => ({ term, command: { client: "Bob", serial: 1, operation } });
const append = (term: number, entries: Data[], more = {}) => ({
  kind: "AppendEntries",
  term,
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries,
  leaderCommit: 0,
  round: 0,
  ...more,
});
const stored = (matchIndex: number, round = 0) => ({
  kind: "AppendEntriesReply",
  term: 2,
  success: true,
  matchIndex,
  nextIndex: matchIndex + 1,
  round,
});
const vote = (term: number) => ({ kind: "RequestVoteReply", term, voteGranted: true });
const snapshot = (index: number, term: number) => ({
  kind: "InstallSnapshot",
  term: 2,
  snapshot: { index, term, machine: { values: { x: "restored" }, sessions: {} }, members: ["A", "B"] },
});

/** The leader of term 2. Entry 1 is a write that its predecessor may have committed, and entry 2 is its own. */
const newLeader = (options?: RaftOptions) =>
  server(options)
    .receive("B", append(1, [entry(1)]))
    .fire("election")
    .receive("C", vote(2));
const settledLeader = () => newLeader().receive("C", stored(2));

test("a reply from an earlier term commits nothing", () => {
  expect(newLeader().receive("C", { ...stored(2), term: 1 }).state.commitIndex).toBe(0);
});

describe("a read", () => {
  test("at a new leader waits for the writes of earlier terms", () => {
    const leader = newLeader().receive("Ann", request(get));
    expect(leader.receive("C", stored(1, 1)).sent("ClientReply")).toBeUndefined();
    expect(leader.receive("C", stored(2, 1)).sent("ClientReply")).toBeDefined();
  });

  test("waits for a confirmation that the leader asked for after the read arrived", () => {
    const leader = settledLeader().receive("Ann", request(get)).receive("C", stored(2, 1));
    expect(leader.receive("Ann", request(get, 2)).sent("ClientReply")).toBeUndefined();
    expect(leader.receive("B", stored(2, 1)).sent("ClientReply")).toBeUndefined();
    expect(leader.receive("B", stored(2, 2)).sent("ClientReply")).toHaveProperty("result", "new");
  });

  test("is not confirmed by the answer to a request of an earlier term", () => {
    const follower = server()
      .receive("B", append(2, []))
      .receive("B", append(1, [], { round: 7 }));
    expect(follower.sent("AppendEntriesReply")).toHaveProperty("round", 0);
  });

  test("is dropped, with all confirmations, when the leader steps down", () => {
    const { state } = newLeader().receive("Ann", request(get)).receive("C", stored(1, 1)).receive("B", append(3, []));
    expect(state.reads).toEqual([]);
    expect(state.answered).toEqual({});
  });
});

describe("a lease, with an election timeout of 150 ms and clocks that drift by 20%", () => {
  const options = { reads: "lease", electionTimeoutMs: [150, 300], driftPpmMax: 200_000 } as const;
  const leaseHolder = () => newLeader(options).receive("C", stored(2, 1));

  test("ends 100 ms after the confirmed heartbeat was sent", () => {
    const leader = newLeader(options);
    leader.nowMs = 99;
    leader.fire("heartbeat").receive("C", stored(2, 1));
    expect(leader.receive("Ann", request(get)).sent("ClientReply")).toHaveProperty("result", "new");
    leader.nowMs = 100;
    expect(leader.receive("Ann", request(get, 2)).sent("ClientReply")).toBeUndefined();
  });

  test("is not used before the leader's own entry is committed", () => {
    expect(
      newLeader(options).receive("C", stored(1, 1)).receive("Ann", request(get)).sent("ClientReply"),
    ).toBeUndefined();
  });

  test("ends when the leader steps down", () => {
    expect(leaseHolder().receive("B", append(3, [])).state.leaseUntilMs).toBe(0);
  });

  test("ends when the members change", () => {
    expect(leaseHolder().receive("Ann", request(change("AB"))).state.leaseUntilMs).toBe(0);
  });

  test.each(["heartbeat", "restart"])("keeps a follower from voting for 150 ms after a %s", (event) => {
    const follower = server(options);
    const candidacy = { kind: "RequestVote", term: 2, lastLogIndex: 0, lastLogTerm: 0 };
    follower.nowMs = 1000;
    if (event === "restart") follower.restart();
    else follower.receive("B", append(1, []));
    follower.nowMs = 1149;
    expect(follower.receive("C", candidacy).sent("RequestVoteReply")).toHaveProperty("voteGranted", false);
    follower.nowMs = 1150;
    expect(follower.receive("C", candidacy).sent("RequestVoteReply")).toHaveProperty("voteGranted", true);
  });
});

describe("a change of members", () => {
  const log = [entry(1), entry(1, change("AB"))];

  test.each([
    ["its own entry", [entry(1), entry(2)]],
    ["an earlier entry", [entry(2)]],
  ])("is undone when a new leader overwrites %s", (_which, entries) => {
    const follower = server().receive("B", append(1, log));
    expect(follower.state.members).toEqual(["A", "B"]);
    expect(follower.receive("C", append(2, entries)).state.members).toEqual(["A", "B", "C"]);
  });

  test.each([
    [1, "ABC"],
    [2, "AB"],
  ])("in entry 2 gives a snapshot of %i entries the members %s", (leaderCommit, members) => {
    const follower = server({ snapshotAfter: 1 }).receive("B", append(1, log, { leaderCommit }));
    expect(follower.state.snapshot.members.join("")).toBe(members);
  });

  test("waits until the leader's own entry is committed", () => {
    expect(newLeader().receive("Ann", request(change("AB"))).state.members).toHaveLength(3);
  });

  test("waits until the previous change is committed", () => {
    const leader = settledLeader()
      .receive("Ann", request(change("AB")))
      .receive("Eve", request(change("A")));
    expect(leader.state.members).toEqual(["A", "B"]);
  });

  test.each(["A", "ABD", "ABB", "ABCDE"])("from ABC to %s is refused", (members) => {
    const leader = settledLeader()
      .receive("Ann", request(change(members)))
      .receive("B", stored(3));
    expect(leader.sent("ClientReply")).toHaveProperty("result", false);
  });

  test("adds a server only when it has caught up", () => {
    const leader = settledLeader().receive("Ann", request(change("ABCD")));
    expect(leader.receive("D", stored(1)).state.members).not.toContain("D");
    expect(leader.receive("D", stored(2)).state.members).toContain("D");
  });

  test("that removes the leader is committed by the others alone, and then the leader steps down", () => {
    const leader = settledLeader().receive("Ann", request(change("BC")));
    expect(leader.receive("B", stored(3)).state.role).toBe("leader");
    expect(leader.receive("C", stored(3)).state.role).toBe("follower");
  });

  test("takes the vote away from a removed server", () => {
    expect(server().receive("B", append(1, log)).fire("election").receive("C", vote(2)).state.role).toBe("candidate");
  });
});

describe("a leader's snapshot", () => {
  const follower = (leaderCommit = 0) =>
    server().receive("B", append(1, [entry(1), entry(1), entry(1, change("ABD"))], { leaderCommit }));

  test("keeps the later entries, and their members, if it agrees with the log", () => {
    expect(follower().receive("B", snapshot(2, 1)).state.members).toEqual(["A", "B", "D"]);
  });

  test("replaces a log that conflicts with it", () => {
    expect(follower().receive("B", snapshot(2, 2)).state.members).toEqual(["A", "B"]);
  });

  test("survives a restart", () => {
    const { state } = follower().receive("B", snapshot(2, 2)).restart();
    expect(state.machine.values).toEqual({ x: "restored" });
    expect(state.commitIndex).toBe(2);
  });

  test("never takes back a commit", () => {
    expect(follower(3).receive("B", snapshot(2, 1)).state.commitIndex).toBe(3);
  });

  test("from an earlier term is neither installed nor acknowledged", () => {
    const node = server().receive("C", append(3, [])).receive("B", snapshot(2, 2));
    expect(node.state.commitIndex).toBe(0);
    expect(node.sent("InstallSnapshotReply")).toHaveProperty("matchIndex", 0);
  });

  test("that was acknowledged in an earlier term commits nothing", () => {
    expect(newLeader().receive("C", { kind: "InstallSnapshotReply", term: 1, matchIndex: 2 }).state.commitIndex).toBe(
      0,
    );
  });
});

describe("a pre-vote", () => {
  const preVote = { kind: "PreVote", proposed: 2, lastLogIndex: 1, lastLogTerm: 1 };
  const follower = () => server({ preVote: true }).receive("B", append(1, [entry(1)]));

  test.each([
    ["is granted once the leader is silent", preVote, true],
    ["is refused for the present term", { ...preVote, proposed: 1 }, false],
    ["is refused for a shorter log", { ...preVote, lastLogIndex: 0 }, false],
  ])("%s", (_claim, message, isGranted) => {
    expect(follower().fire("election").receive("C", message).sent("PreVoteReply")).toHaveProperty(
      "voteGranted",
      isGranted,
    );
  });

  test("is refused while there is a leader", () => {
    expect(follower().receive("C", preVote).sent("PreVoteReply")).toHaveProperty("voteGranted", false);
  });

  test("for an earlier term starts no election", () => {
    const reply = { kind: "PreVoteReply", term: 0, proposed: 1, voteGranted: true };
    expect(follower().fire("election").receive("C", reply).state.currentTerm).toBe(1);
  });
});
