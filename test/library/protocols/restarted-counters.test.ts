/** Whoever numbers something and may crash must not begin again at 1: neither servers nor clients. */
import { describe, expect, test } from "vitest";
import { abdRegister, chainReplication, checkLinearizable, crash, drop, fencedLease, multiLeader } from "distlab";
import { multiPaxos, pause, primaryBackup, quorumStore, raft, simulate, withClients } from "distlab";
import type { Fault, SimulateOptions } from "distlab";
import type { StorageState } from "../../../lib/protocols/election/fenced-lease";

const write = (value: string) => ({ kind: "write", value }) as const;
const read = { kind: "read" } as const;
const network = { latencyMs: 5 };

describe("a client restarts between two writes, and then reads the second one", () => {
  const work = [write("red"), write("blue"), read];
  const atA = work.map((operation) => ({ ...operation, at: "A" }));
  const pauseMs = [100, 100] as const;
  const Ann = { operations: work.map((operation) => ({ ...operation, key: "x" })), pauseMs };

  test.each<[string, SimulateOptions["protocol"], number]>([
    ["chain", chainReplication({ clients: { Ann: work }, pauseMs }), 50],
    ["quorum store", quorumStore({ clients: { Ann: work }, pauseMs }), 150],
    ["ABD", abdRegister({ clients: { Ann: work }, pauseMs }), 150],
    ["primary-backup", primaryBackup({ clients: { Ann: atA }, pauseMs }), 150],
    ["multi-leader", multiLeader({ clients: { Ann: atA }, pauseMs }), 150],
    ["Raft", withClients(raft({ members: 3, firstLeader: "A" }), { Ann }), 150],
    ["Multi-Paxos", withClients(multiPaxos({ firstLeader: "A" }), { Ann }), 150],
  ])("%s", (_name, protocol, atMs) => {
    const faults = [crash("Ann", { atMs, restartAtMs: atMs + 10 })];
    const { history } = simulate({ protocol, network, faults, untilMs: 600, trace: false });
    expect(history.map(({ result }) => result)).toEqual([null, null, "blue"]);
  });
});

describe("chain replication", () => {
  const historyOf = (clients: Parameters<typeof chainReplication>[0]["clients"], faults: readonly Fault[]) =>
    simulate({ protocol: chainReplication({ clients, pauseMs: [100, 100] }), network, faults, untilMs: 3000 }).history;

  test("a write of a client that has restarted is not taken for its first one", () => {
    const clients = { Ann: [write("red"), read], Bob: [read, write("blue")] };
    const history = historyOf(clients, [crash("Ann", { atMs: 50, restartAtMs: 500 })]);
    expect(checkLinearizable(history).verdict).toBe("linearizable");
  });

  test.each([
    ["A", "B"],
    ["B", "C"],
  ])("two copies from %s to %s are lost and their clients are gone: a later write gets through", (from, to) => {
    const clients = { Ann: [write("red")], Eve: [write("green")], Bob: [read, write("blue"), read] };
    const lost = [1, 2].map((nth) => drop({ from, to, nth }));
    const history = historyOf(clients, [...lost, crash("Ann", { atMs: 50 }), crash("Eve", { atMs: 50 })]);
    expect(history.at(-1)).toMatchObject({ client: "Bob", result: "blue" });
  });
});

test("a lock service that has restarted gives out a higher token, and the old holder is fenced off", () => {
  const faults = [
    pause("A", { atMs: 20, untilMs: 300 }),
    crash("lock", { atMs: 30, restartAtMs: 40 }),
    crash("B", { atMs: 30, restartAtMs: 50 }),
  ];
  const { states } = simulate({ protocol: fencedLease(), network, faults });
  expect((states["storage"] as StorageState).writes.map(({ by, token }) => `${by} ${token}`)).toEqual(["B 34", "B 34"]);
});
