/** The helper of all protocols: options that are said once, and the way from a message to its rule. */
import { expect, test } from "vitest";
import { bully, fencedLease, paxos, pbft, primaryBackup, raft, raftElection, simulate, twoPhaseCommit } from "distlab";
import type { AnyProtocol } from "distlab";
import { byKind, option, protocolWith, readOptions } from "../../../lib/protocols/define";
import type { Members } from "../../../lib/protocols/define";

const table = {
  members: option.nodes.or(3),
  rounds: option.count(0),
  voters: option.someNodes("members").orFrom(({ members }: Members) => members.slice(1)),
  first: option.node("members").orNull(),
  pauseMs: option.pause.or([0, 5]),
  way: option.oneOf("push", "pull").or("push"),
};

test("defaults are filled in, also from earlier options, and 0 is not taken for a missing value", () => {
  const filled = { members: ["A", "B"], rounds: 0, voters: ["B"], first: null, pauseMs: [0, 5], way: "push" };
  expect(readOptions(table, { members: 2, rounds: 0, first: undefined })).toEqual(filled);
});

test.each([
  [{ rounds: undefined }, "rounds is undefined; it must be a whole number, 0 or more"],
  [{ voters: ["A", "Z"] }, "voters names Z; it must be one of A, B, C"],
  [{ first: "Z" }, "first is Z; it must be one of A, B, C"],
  [{ pauseMs: [5, 1] }, "pauseMs is [5, 1]; it must be [min, max] with 0 <= min <= max"],
  [{ way: "shove" }, 'way is "shove"; it must be "push" or "pull"'],
  [{ round: 1 }, "unknown option `round`; did you mean `rounds`?"],
])("%j is refused", (wrong, message) => {
  expect(() => readOptions(table, { rounds: 1, ...wrong })).toThrow(message);
});

test("a message goes to the rule named after its kind, replaced or not, and one without a rule is ignored", () => {
  type Message = { kind: "Ping" } | { kind: "PingReply" } | { kind: "toString" };
  const rules = {
    ping: (heard: string[]) => void heard.push("own ping"),
    pingReply: (heard: string[]) => void heard.push("own reply"),
  };
  const make = protocolWith({}, rules, (config, inForce) => byKind<string[], Message, null, object>(inForce, config));
  const onMessage = make({ ping: (heard) => void heard.push("my ping") })();
  const all: string[] = [];
  for (const kind of ["Ping", "toString", "PingReply"] as const) onMessage(all, { kind }, "A", null);
  expect(all).toEqual(["my ping", "own reply"]);
});

type Maker = (options: never) => unknown;

test.each<[object, Maker, string]>([
  [{ proposals: { A: 1 }, tries: "x" }, paxos, 'tries is "x"; it must be a whole number, 0 or more, or Infinity'],
  [{ members: 3, firstLeader: "Z" }, raftElection, "firstLeader is Z; it must be one of A, B, C"],
  [{ answerTimeoutMs: -5 }, bully, "answerTimeoutMs is -5; it must be a time of 0 or more"],
  [{ patienceMs: NaN }, pbft, "patienceMs is NaN; it must be a time of 0 or more"],
  [{ faulty: -1 }, pbft, "faulty is -1; it must be a number, 0 or more"],
  [{ fencing: "no" }, fencedLease, 'fencing is "no"; it must be true or false'],
  [{ coordinator: 1 }, twoPhaseCommit, "coordinator is 1; it must be a node's name"],
  [{ clients: {}, mode: "async" }, primaryBackup, 'mode is "async"; it must be "asynchronous" or'],
])("%j means nothing, and is refused", (options, make, message) => {
  expect(() => make(options as never)).toThrow(message);
});

test.each<[object, Maker]>([
  [{ proposals: { A: 1 }, tries: 0 }, paxos],
  [{ answerTimeoutMs: 0 }, bully],
  [{ preVote: 1 }, raft],
  [{ members: 5, faulty: 4 / 3, quorum: 4 }, pbft],
  [{ writes: 0, firstToken: 0 }, fencedLease],
])("%j is odd but has a meaning, and runs", (options, make) => {
  const protocol = make(options as never) as AnyProtocol;
  expect(simulate({ protocol, untilMs: 200, onFailure: "report" }).failure).toBeUndefined();
});
