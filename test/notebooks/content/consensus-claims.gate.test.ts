/** The runs that refute the false "Prove or refute" claims of chapters 13, 15 and 17, and Raft's summaries on one server. */
import {
  crash,
  cutLinks,
  delay,
  paxos,
  paxosHandlers,
  paxosWith,
  playSchedule,
  raft,
  simulate,
  twoPhaseCommit,
} from "distlab";
import type { Fault, Move, raftElection } from "distlab";
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { without } from "../../../lib/protocols/broken/broken-protocol";
import { momentsOf } from "../../../lib/base/trace/moments";
import { evaluate } from "../../support/evaluate";
import { codeOf } from "../narration/shown";

const arrive = (from: string, to: string, ...numbers: number[]): Move[] =>
  numbers.map((nth) => ({ kind: "deliver", from, to, nth }));

/** Who accepts which value, if B restarts after it has promised both proposers. */
function acceptancesWith(build: typeof paxos): string[] {
  const promisedTo = (node: string): Move[] => [
    { kind: "timer", node, timer: "propose" },
    ...arrive(node, node, 1, 2),
    ...arrive(node, "B", 1),
    ...arrive("B", node, 1),
  ];
  const moves: Move[] = [
    ...promisedTo("A"),
    ...promisedTo("C"),
    { kind: "crash", node: "B" },
    { kind: "restart", node: "B" },
    ...["A", "C"].flatMap((node) => [...arrive(node, node, 3), ...arrive(node, "B", 2)]),
  ];
  const protocol = build({ proposals: { A: "Ann", C: "Bob" }, learners: ["A"] });
  return playSchedule({ protocol }, { moves }).trace.events.flatMap((event) =>
    event.kind === "send" && event.message.kind === "Accepted" ? `${event.node} ${event.message.value}` : [],
  );
}

test("13: if promises are not saved, two values each get a majority", () => {
  const forgetful = paxosWith({
    prepare: (state, message, from, out, config) =>
      paxosHandlers.prepare(state, message, from, without({ saves: true }, out), config),
  });
  expect(acceptancesWith(forgetful)).toEqual(["A Ann", "B Ann", "C Bob", "B Bob"]);
  expect(acceptancesWith(paxos)).toEqual(["A Ann", "C Bob", "B Bob"]);
});

test("14: a leader that the chapter's voter deposes stops its heartbeats, and campaigns again later", () => {
  const { code } = transformSync(codeOf("14-raft-election", "votes-for-all"), { loader: "ts" });
  const build = evaluate(`${code}; return votesForAll;`, { show() {} }) as typeof raftElection;
  // B stops hearing A, deposes it with a higher term, and crashes before it can lead.
  const faults = [cutLinks(["A"], ["B"], { atMs: 0 }), crash("C", { atMs: 0 }), crash("B", { atMs: 310 })];
  const { events } = simulate({ protocol: build({ members: 3, firstLeader: "A" }), faults, untilMs: 1000 }).trace;
  const laterMessagesOfA = events.flatMap((event) =>
    event.kind === "send" && event.node === "A" && event.message.term > 1 ? event.message.kind : [],
  );
  expect([...new Set(laterMessagesOfA)]).toEqual(["RequestVoteReply", "RequestVote"]);
});

test("15: a new leader's commit index can be below its voter's", () => {
  const moves: Move[] = [
    ...arrive("A", "B", 1),
    ...arrive("B", "A", 1),
    { kind: "timer", node: "B", timer: "election" },
    ...arrive("B", "A", 2),
    ...arrive("A", "B", 2),
  ];
  const run = playSchedule({ protocol: raft({ members: 3, firstLeader: "A" }) }, { moves });
  const { states } = momentsOf(run)(run.trace.events.length - 1);
  expect(states["B"]).toMatchObject({ role: "leader", commitIndex: 0 });
  expect(states["A"]).toMatchObject({ votedFor: "B", commitIndex: 1 });
});

const outcomeWith = (faults: Fault[]) =>
  simulate({ protocol: twoPhaseCommit({ votes: "yes" }), faults }).states["P1"]?.phase;

test("17: one slow yes aborts the transaction", () => {
  expect(outcomeWith([delay({ from: "P2", to: "C", nth: 1, byMs: 150 })])).toBe("abort");
  expect(outcomeWith([])).toBe("commit");
});

/** The state of server A after a second alone, with the code of a chapter's summary. */
function aloneWith(chapter: string, protocol: string): unknown {
  const { code } = transformSync(codeOf(chapter, "summary-code"), { loader: "ts" });
  return evaluate(`${code}; return simulate({ protocol: ${protocol}, untilMs: 1000 }).states.A;`);
}

test("the election of chapter 14's summary makes a lone server the leader", () => {
  expect(aloneWith("14-raft-election", 'electionAmong(["A"])')).toMatchObject({ role: "leader", currentTerm: 1 });
});

test("the Raft of chapter 15's summary commits on a lone server", () => {
  expect(aloneWith("15-raft-log", '{ A: raftServer("A", [], 1) }')).toMatchObject({ role: "leader", commitIndex: 1 });
});
