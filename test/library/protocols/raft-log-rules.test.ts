/** `raftLogWith`: the right rules give the library's runs, and the checker catches each wrong one. */
import { describe, expect, test } from "vitest";
import { crash, explore, raft, raftLogWith, raftSafety, raftUpTo, simulate, withClients } from "distlab";
import type { RaftLogRules } from "distlab";

const right: RaftLogRules = {
  storeEntries(log, { prevLogIndex, prevLogTerm, entries }) {
    if (prevLogIndex > 0 && log[prevLogIndex - 1]?.term !== prevLogTerm) return false;
    for (const [place, entry] of entries.entries()) {
      if (log[prevLogIndex + place]?.term !== entry.term) log.splice(prevLogIndex + place, Infinity, entry);
    }
    return true;
  },
  isUpToDate: (candidate, voter) =>
    (candidate.lastLogTerm - voter.lastLogTerm || candidate.lastLogIndex - voter.lastLogIndex) >= 0,
  isCommitted: (entry, replicas, { members, currentTerm }) =>
    replicas > members.length / 2 && entry.term === currentTerm,
};

describe("raftLogWith", () => {
  test.each([false, true])("with the paper's rules, runs end as the library's do (pre-vote: %s)", (preVote) => {
    const operations = Array.from({ length: 20 }, (_, value) => ({ kind: "put", key: "x", value }) as const);
    const endOf = (build: typeof raft, seed: number) => {
      const { states, saved, history } = simulate({
        protocol: withClients(build({ members: 3, firstLeader: "A", preVote }), { Ann: { operations, timeoutMs: 50 } }),
        faults: [crash("A", { atMs: 100, restartAtMs: 600 })],
        network: { latencyMs: [1, 30], loss: 0.2 },
        untilMs: 2000,
        seed,
      });
      return { states, saved, history };
    };
    for (let seed = 1; seed <= 10; seed++) expect(endOf(raftLogWith(right), seed)).toEqual(endOf(raft, seed));
  });

  test.each<[string, Partial<RaftLogRules>]>([
    ["a follower that stores nothing", { storeEntries: () => true }],
    ["a voter that compares lengths", { isUpToDate: (one, other) => one.lastLogIndex >= other.lastLogIndex }],
  ])("%s loses a committed entry", (_, rules) => {
    const { counterexample } = explore({
      protocol: raftLogWith(rules)({ members: 3, firstLeader: "A" }),
      properties: raftSafety,
      time: "asynchronous",
      network: "ordered",
      firings: 3,
      within: raftUpTo({ terms: 3, entries: 2, followers: ["C"] }),
    });
    expect(counterexample?.property).toBe("a leader has every committed entry");
  });

  test("a leader commits what its rule says, even without a majority", () => {
    const faults = ["C", "D", "E"].map((server) => crash(server, { atMs: 0 }));
    const committed = (build: typeof raft) =>
      simulate({ protocol: build({ members: 5, firstLeader: "A" }), faults, untilMs: 200 }).states.A?.commitIndex;
    expect(committed(raftLogWith({ isCommitted: (_entry, replicas) => replicas === 2 }))).toBe(1);
    expect(committed(raftLogWith(right))).toBe(0);
  });

  test("an unknown rule and snapshots are refused", () => {
    expect(() => raftLogWith({ isCommited: () => true } as never)).toThrow(/isCommited/);
    expect(() => raftLogWith({})({ snapshotAfter: 5 } as never)).toThrow(/snapshotAfter is 5/);
  });
});
