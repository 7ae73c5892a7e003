/** `raft.ts` alone, without any file that adds to it, is a whole Raft: what a reader is shown is what is right. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { checkLinearizable, crash, explore, raftSafety, raftUpTo, simulate, withClients } from "distlab";
import { raft as completeRaft, withoutGuards } from "distlab";
import type { ExploreOptions, NodeId, Protocol } from "distlab";
import { Server, stateAtBoot } from "../../../lib/protocols/raft/raft";
import type * as raft from "../../../lib/protocols/raft/raft";
import { boot } from "../../../lib/protocols/raft/raft-election";

type Message =
  | raft.RequestVote
  | raft.RequestVoteReply
  | raft.AppendEntries
  | raft.AppendEntriesReply
  | raft.ClientRequest;
type Figure2 = Protocol<raft.ElectionState & raft.LogState, Message, raft.RaftTimer, raft.Saved>;

function figure2(firstLeader: NodeId): Figure2 {
  const members = ["A", "B", "C"];
  const config = { members, electionTimeoutMs: [150, 300], heartbeatMs: 75, entriesPerMessage: 1 } as const;
  return {
    name: "figure 2",
    members,
    start(self, saved, out) {
      const state = stateAtBoot(self, saved);
      boot(new Server(state, out, config), saved === null ? firstLeader : null);
      return state;
    },
    onMessage(state, message, from, out) {
      const server = new Server(state, out, config);
      if (message.kind === "RequestVote") server.requestVote(message, from);
      if (message.kind === "RequestVoteReply") server.requestVoteReply(message, from);
      if (message.kind === "AppendEntries") server.appendEntries(message, from);
      if (message.kind === "AppendEntriesReply") server.appendEntriesReply(message, from);
      if (message.kind === "ClientRequest") server.clientRequest(message, from);
    },
    onTimer: (state, timer, out) => new Server(state, out, config)[timer === "election" ? "electionTimeout" : timer](),
  };
}

const explored = (more: Partial<ExploreOptions>) =>
  explore({
    protocol: figure2("A"),
    properties: raftSafety,
    time: "asynchronous",
    network: "ordered",
    firings: 2,
    within: raftUpTo({ terms: 4, entries: 2, followers: ["C"] }),
    onFailure: "report",
    ...more,
  });

test("it serves a client across the crash of its leader", () => {
  const operations = [1, 2, 3].flatMap(
    (value) =>
      [
        { kind: "put", key: "x", value },
        { kind: "get", key: "x" },
      ] as const,
  );
  const protocol = withClients(figure2("A"), { Ann: { operations, pauseMs: [100, 100] } });
  const run = simulate({ protocol, faults: [crash("A", { atMs: 290 })], properties: raftSafety, untilMs: 4000 });
  expect(run.history.map(({ result }) => result)).toEqual([null, 1, null, 2, null, 3]);
  expect(checkLinearizable(run.history).verdict).toBe("linearizable");
});

test("figure 3 holds in every run with two time-outs", () => {
  const found = explored({});
  expect([found.holds, found.complete]).toEqual([true, true]);
});

test.each(["votes once per term", "votes only for an up-to-date log", "the entry before the new ones must match"])(
  "and fails without the guard: %s",
  (guard) => expect(explored({ knockedOut: [guard], firings: 3 }).counterexample).toBeDefined(),
);

test("raft() reaches every guard of raft.ts: no extension has replaced a rule and dropped its guard", () => {
  const source = readFileSync(join(import.meta.dirname, "../../../lib/protocols/raft/raft.ts"), "utf8");
  const guards = [...source.matchAll(/guard\(\s*"([^"]+)"/g)].map(([, name]) => name!);
  const server = completeRaft({ members: 3 });
  const reached = new Set<string>();
  const watched: typeof server = {
    ...server,
    onMessage(state, message, from, out) {
      const guard = (name: string, condition: boolean) => reached.add(name) && condition;
      server.onMessage(state, message, from, Object.create(out, { guard: { value: guard } }));
    },
  };
  simulate({ protocol: watched, untilMs: 1000, trace: false });
  expect(guards).toContain("counts each voter once");
  expect(guards.filter((name) => !reached.has(name))).toEqual([]);
});

test("without the guard that counts each voter once, raft() elects a leader with two of five servers", () => {
  const leaders = (guards: readonly string[]) => {
    const { states } = simulate({
      protocol: withoutGuards(completeRaft({ members: 5 }), guards),
      network: { duplication: 1 },
      faults: ["C", "D", "E"].map((node) => crash(node, { atMs: 0 })),
      untilMs: 1000,
    });
    return Object.values(states).filter((state) => state?.role === "leader").length;
  };
  expect([leaders([]), leaders(["counts each voter once"])]).toEqual([0, 1]);
});
