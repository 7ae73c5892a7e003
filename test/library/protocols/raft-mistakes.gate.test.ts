/**
 * Raft, exhaustively at a small size, and its classic mistakes: for each the shortest run that it leads to.
 *
 * Three servers, of which A leads term 1 and C never stands for election; links keep their order; logs of two entries,
 * four terms, three timers that fire whenever they like; one entry a message. What this leaves out, the adversary tries.
 */
import { describe, expect, test } from "vitest";
import { serverOf, raft, raftHandlers, raftWith } from "../../../lib/protocols/raft/complete";
import type { RaftHandlers } from "../../../lib/protocols/raft/complete";
import { lastIndex } from "../../../lib/structures/log";
import { expectTrace } from "../../support/traces";
import { everything, options } from "./raft-mistakes-setup";

test("figure 3 holds in every run in which C crashes once and comes back", () => {
  const faults = { crashes: { C: 1 }, restarts: { C: 1 } };
  const found = everything(raft(options), { firings: 2, faults });
  expect(found.counterexample?.property).toBeUndefined();
  expect(found.complete).toBe(true);
  expect(found.distinct).toBe(161_815);
});

describe("without a line of the paper", () => {
  test.each([
    ["votes once per term", "at most one leader per term", 11],
    ["votes only for an up-to-date log", "a leader has every committed entry", 5],
    ["follows only the leader of the current term", "no two servers apply different commands at the same index", 8],
    ["the entry before the new ones must match", "a leader has every committed entry", 8],
    ["removes only conflicting entries", "a leader has every committed entry", 24],
    ["counts only votes from its own term", "at most one leader per term", 9],
  ])("%s: %s fails after %i steps", (guard, property, steps) => {
    const { counterexample } = everything(raft(options), { knockedOut: [guard] });
    expect([counterexample?.property, counterexample?.steps]).toEqual([property, steps]);
    expectTrace(counterexample!.trace, `raft-without-${guard.replaceAll(/[^a-z]+/g, "-")}`);
  });

  test("figure 8: entries of older terms, counted on a majority, are lost in 17 steps", () => {
    const { counterexample } = everything(raft(options), {
      knockedOut: ["counts replicas only for entries of its own term"],
    });
    expect([counterexample?.property, counterexample?.steps]).toEqual(["a leader has every committed entry", 17]);
    expectTrace(counterexample!.trace, "raft-figure-8");
  });

  test("a save that is forgotten: one crash, and a committed entry is gone", () => {
    const faults = { crashes: { C: 1 }, restarts: { C: 1 } };
    const { counterexample } = everything(raft(options), { knockedOut: ["save"], faults });
    expect([counterexample?.property, counterexample?.steps]).toEqual(["a leader has every committed entry", 7]);
    expectTrace(counterexample!.trace, "raft-without-saves");
  });
});

describe("broken twins", () => {
  const twins: readonly { name: string; members: number; rules: Partial<RaftHandlers> }[] = [
    {
      name: "takes half of the votes for a majority",
      members: 4,
      rules: {
        requestVoteReply(state, reply, from, out, config) {
          const server = serverOf(state, out, config);
          server.adoptHigherTerm(reply.term);
          if (state.role !== "candidate" || reply.term !== state.currentTerm || !reply.voteGranted) return;
          if (!state.votesGranted.includes(from)) state.votesGranted.push(from);
          if (state.votesGranted.length >= config.members.length / 2) server.becomeLeader();
        },
      },
    },
    {
      name: "counts itself twice",
      members: 3,
      rules: {
        advanceCommit(state, out, config) {
          const own = lastIndex(state.log);
          const known = [own, own, ...config.members.map((member) => state.matchIndex[member] ?? 0)];
          const index = known.toSorted((a, b) => b - a)[Math.floor(config.members.length / 2)]!;
          serverOf(state, out, config).commitUpTo(index);
        },
      },
    },
    {
      name: "commits what the leader has committed whatever its own log holds",
      members: 3,
      rules: {
        appendEntries(state, request, leader, out, config) {
          raftHandlers.appendEntries(state, request, leader, out, config);
          if (request.term === state.currentTerm) serverOf(state, out, config).commitUpTo(request.leaderCommit);
        },
      },
    },
  ];

  test.each(twins)("a server that $name", ({ name, members, rules }) => {
    const { counterexample } = everything(raftWith(rules)({ ...options, members }));
    expect(counterexample, "no run was found").toBeDefined();
    expectTrace(counterexample!.trace, `raft-that-${name.replaceAll(/[^a-z]+/g, "-")}`);
  });
});
