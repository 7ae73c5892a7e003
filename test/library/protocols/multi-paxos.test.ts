/** Multi-Paxos as a key-value store: its happy paths, and what each guard is for. */
import { describe, expect, test } from "vitest";
import { checkLinearizable, crash, createRandom, partition, simulate } from "distlab";
import type { KeyValueOperation, Run } from "distlab";
import { multiPaxos } from "../../../lib/protocols/paxos/multi-paxos";
import type { MultiPaxosState } from "../../../lib/protocols/paxos/multi-paxos";
import { expectTrace } from "../../support/traces";
import { put, safety, store } from "./multi-paxos-setup";

function mixed(count: number, client: string, seed: number): KeyValueOperation[] {
  const random = createRandom(seed, client);
  return Array.from({ length: count }, (_, place): KeyValueOperation => {
    const key = random.next() < 0.5 ? "x" : "y";
    const value = `${client}.${place} `;
    const kind = (["get", "get", "put", "append", "compareAndSet"] as const)[random.index(5)]!;
    if (kind === "get") return { kind, key };
    return kind === "compareAndSet" ? { kind, key, expected: null, value } : { kind, key, value };
  });
}

function serverOf(run: Run, node: string): MultiPaxosState {
  return run.states[node] as MultiPaxosState;
}

const get = (key: string): KeyValueOperation => ({ kind: "get", key });

describe("a log decided slot by slot (Lamport 2001, section 3)", () => {
  test("a leader replicates a write and answers a read, with phase 2 alone", () => {
    const protocol = store(multiPaxos({ firstLeader: "A" }), { client: { operations: [put("x", 1), get("x")] } });
    const run = simulate({ protocol, untilMs: 120 });
    expect(run.history.map(({ result }) => result)).toEqual([null, 1]);
    expectTrace(run.trace, "multi-paxos-write-and-read");
  });

  test.each([1, 2, 3, 5])("%i servers give every client what one server would", (members) => {
    const names = ["Ann", "Bob", "Cid", "Dan"];
    const clients = Object.fromEntries(names.map((name) => [name, { operations: mixed(25, name, members) }]));
    const run = simulate({ protocol: store(multiPaxos({ members }), clients), untilMs: 20_000, trace: false });
    expect(run.history.filter(({ returned }) => returned !== undefined)).toHaveLength(100);
    expect(checkLinearizable(run.history).verdict).toBe("linearizable");
  });

  test("a leader that dies is followed by another, and what it had chosen stays", () => {
    const protocol = store(multiPaxos({ firstLeader: "A" }), {
      Ann: { operations: [put("x", 1), get("x")], pauseMs: [300, 300] },
    });
    const run = simulate({ protocol, faults: [crash("A", { atMs: 400 })], untilMs: 3000, trace: false });
    expect(run.history.map(({ result }) => result)).toEqual([null, 1]);
  });

  test("a server that boots again learns the whole log", () => {
    const protocol = store(multiPaxos({ firstLeader: "A" }), { Ann: { operations: mixed(100, "Ann", 1) } });
    const faults = [crash("B", { atMs: 100, restartAtMs: 1500 })];
    const run = simulate({ protocol, faults, untilMs: 8000, trace: false, properties: safety });
    expect(serverOf(run, "B").applied).toBe(100);
    expect(serverOf(run, "B").machine).toEqual(serverOf(run, "A").machine);
  });

  test("a new leader fills a gap with a no-op", () => {
    const run = gap();
    expect(serverOf(run, "C").chosen[1]).toEqual({ entry: null });
    expect(serverOf(run, "C").chosen[2]!.entry).toMatchObject({ client: "Bob" });
  });

  test("a minority decides nothing", () => {
    const protocol = store(multiPaxos({ firstLeader: "A" }), { Ann: { servers: ["A"], operations: [put("x", 1)] } });
    const faults = [partition([["A", "Ann"]], { atMs: 0 })];
    const run = simulate({ protocol, faults, untilMs: 2000, trace: false });
    expect(run.history[0]!.returned).toBeUndefined();
  });

  test("wrong options are named with what is allowed", () => {
    expect(() => multiPaxos({ electionTimeoutMs: [300, 150] })).toThrow("electionTimeoutMs is [300, 150]; it must be");
    expect(() => multiPaxos({ heartbeatMs: 0 })).toThrow("heartbeatMs is 0; it must be a time above 0");
    expect(() => multiPaxos({ firstLeader: "D" })).toThrow("firstLeader is D; it must be one of A, B, C");
  });
});

/** Slot 1 reaches nobody but its leader, slot 2 reaches C; then the leader is gone. */
function gap(): Run {
  const lost = (to: string): { kind: "drop"; from: string; to: string; nth: number } => ({
    kind: "drop",
    from: "A",
    to,
    nth: 1,
  });
  const protocol = store(multiPaxos({ firstLeader: "A", heartbeatMs: 100, electionTimeoutMs: [150, 300] }), {
    Ann: { operations: [put("x", 1)], attempts: 1 },
    Bob: { operations: [put("y", 2)], pauseMs: [5, 5], attempts: 1 },
  });
  const faults = [lost("B"), lost("C"), crash("A", { atMs: 40 })];
  return simulate({ protocol, faults, network: { latencyMs: 10 }, untilMs: 1500, trace: false, properties: safety });
}
