/**
 * What Raft's remaining guards are for: those of its members, its snapshots, its reads and its leases. What the checker
 * cannot reach, because it takes a clock or very many steps, is a scenario.
 */
import { describe, expect, test } from "vitest";
import {
  checkLinearizable,
  clock,
  crash,
  cutLinks,
  duplicate,
  models,
  partition,
  playSchedule,
  simulate,
} from "distlab";
import type { ChangeMembers, Fault, KeyValueOperation, Move, RaftOptions, Run } from "distlab";
import { leaderCompleteness } from "../../../lib/protocols/raft/properties";
import { expectTrace } from "../../support/traces";
import { get, put, safety, store } from "./raft-guards-setup";
import type { Clients } from "./raft-guards-setup";

const append = (value: string): KeyValueOperation => ({ kind: "append", key: "x", value });

test("a snapshot never leads back: an old one that comes late takes away what was committed", () => {
  const timeout = (node: string): Move => ({ kind: "timer", node, timer: "election" });
  /** "AB4" is the fourth message from A to B. */
  const deliver = (messages: string): Move[] =>
    messages.split(" ").map(([from, to, nth]) => ({ kind: "deliver", from: from!, to: to!, nth: Number(nth) }));
  const moves: Move[] = [
    timeout("B"),
    ...deliver("BA1 AB1 BA2"),
    timeout("A"),
    ...deliver("AB3 BA3"),
    { kind: "duplicate", from: "A", to: "B", nth: 4 },
    ...deliver("AB4"),
    timeout("B"),
    ...deliver("BA4 BA5 AB5 BA6"),
    timeout("A"),
    ...deliver("AB6 AB7 BA7 AB8 AB4 BA9 BA8 AB9"),
    timeout("B"),
    ...deliver("BC5 CB1"),
  ];
  const play = (guards: readonly string[]) =>
    playSchedule({ protocol: store({ members: 3, snapshotAfter: 2 }, {}, guards), properties: safety }, { moves });
  const broken = play(["never installs an older snapshot"]);
  expect(broken.property).toBe(leaderCompleteness.name);
  expectTrace(broken.trace, "raft-without-never-installs-an-older-snapshot");
  expect(play([]).property).toBeUndefined();
});

/** What clients saw with the guard and what they saw without it. */
function verdicts(guard: string, run: (guards: readonly string[]) => Run): readonly string[] {
  return [[], [guard]].map((guards) => checkLinearizable(run(guards).history, models.keyValue()).verdict);
}

const isStaleWithout = ["linearizable", "violation"];

describe("a scenario shows it", () => {
  test("a new server catches up first: one that is down keeps the cluster from working", () => {
    const answers = (guards: readonly string[]): readonly string[] => {
      const change: ChangeMembers = { kind: "changeMembers", members: ["A", "B"] };
      const protocol = store(
        { members: 1, firstLeader: "A" },
        { Ann: { operations: [change] }, Bob: { operations: [put], pauseMs: [200, 200] } },
        guards,
      );
      const faults = [crash("B", { atMs: 0 })];
      const run = simulate({ protocol: { ...protocol, B: protocol["A"]! }, faults, untilMs: 2000 });
      return run.history.filter(({ returned }) => returned !== undefined).map(({ client }) => client);
    };
    expect([answers([]), answers(["a new server catches up first"])]).toEqual([["Bob"], []]);
  });

  test("counts only answers of its own term: an answer from two terms ago confirms a read that nobody confirms", () => {
    const faults: readonly Fault[] = [
      // B's answer to the first read comes once more, three seconds later.
      duplicate({ from: "B", to: "A", nth: 2, afterMs: 3000 }),
      crash("A", { atMs: 300, restartAtMs: 400 }),
      // A leads term 3, until it hears nothing any more but that old answer.
      crash("leader", { atMs: 1200, restartAtMs: 1500 }),
      cutLinks(["A"], ["B", "C"], { atMs: 2400 }),
      cutLinks(["C"], ["A"], { atMs: 2400 }),
    ];
    const clients: Clients = {
      Ann: { servers: ["A"], operations: [get] },
      Bob: { servers: ["C"], operations: [put], pauseMs: [2600, 2600], timeoutMs: 50, attempts: 20 },
      Zoe: { servers: ["A"], operations: [get], pauseMs: [2990, 2990], timeoutMs: 500 },
    };
    const run = (guards: readonly string[]): Run =>
      simulate({
        protocol: store({ members: 3, firstLeader: "A" }, clients, guards),
        faults,
        seed: 2,
        network: { latencyMs: 5 },
        untilMs: 3500,
      });
    expect(verdicts("counts only replies from its own term", run)).toEqual(isStaleWithout);
  });
});

describe("a scenario with leases shows it", () => {
  const leases: RaftOptions = { members: 3, firstLeader: "A", reads: "lease", driftPpmMax: 10_000 };
  const network = { latencyMs: 5 };

  test("answers at once only while its lease lasts: a leader that was cut off answers for ever", () => {
    const clients: Clients = {
      Ann: { servers: ["A"], operations: [get], pauseMs: [600, 600] },
      Bob: { servers: ["B", "C"], operations: [put], pauseMs: [100, 100], timeoutMs: 100 },
    };
    const faults = [partition([["A", "Ann"]], { atMs: 40 }), clock("A", { driftPpm: -10_000 })];
    const run = (guards: readonly string[]): Run =>
      simulate({ protocol: store(leases, clients, guards), faults, network, untilMs: 1500 });
    expect(verdicts("uses its lease only until it expires", run)).toEqual(isStaleWithout);
    expectTrace(run(["uses its lease only until it expires"]).trace, "raft-without-an-end-of-leases");
  });

  test("answers at once only from its own term on: a new leader does not know yet what is committed", () => {
    const clients: Clients = {
      Ann: { servers: ["B"], operations: Array.from({ length: 40 }, () => get), pauseMs: [1, 1], timeoutMs: 3 },
      Bob: { servers: ["A"], operations: ["a", "b", "c"].map(append), pauseMs: [20, 20], timeoutMs: 500 },
    };
    // C has none of the entries when B, elected by C, begins to lead.
    const faults = [cutLinks(["A"], ["C"], { atMs: 0 }), crash("A", { atMs: 126 })];
    const options = { ...leases, entriesPerMessage: 1 };
    const run = (guards: readonly string[]): Run =>
      simulate({ protocol: store(options, clients, guards), faults, network, untilMs: 1500 });
    expect(verdicts("uses its lease only after committing an entry of its own term", run)).toEqual(isStaleWithout);
  });

  test("lets no lease down: a voter that has just heard from the leader elects another", () => {
    const clients: Clients = {
      Ann: { servers: ["A"], operations: Array.from({ length: 100 }, () => get), pauseMs: [1, 1] },
      Bob: { servers: ["B"], operations: [put], pauseMs: [100, 100], timeoutMs: 11, attempts: 100 },
    };
    // B stands for election at 286 ms; C has heard from A at 205 ms, and A's lease lasts until 347 ms.
    const faults = [
      cutLinks(["A"], ["B"], { atMs: 40 }),
      cutLinks(["B"], ["A"], { atMs: 40 }),
      partition([["A", "Ann"]], { atMs: 280 }),
    ];
    const options = { ...leases, heartbeatMs: 100 };
    const run = (guards: readonly string[]): Run =>
      simulate({ protocol: store(options, clients, guards), faults, network, untilMs: 1500 });
    expect(verdicts("refuses votes while a leader may hold a lease", run)).toEqual(isStaleWithout);
  });
});
