/** A store of quorums: what overlap promises, what it does not, and what a sloppy quorum takes back. */
import { describe, expect, test } from "vitest";
import { acknowledgedIsMet, checkLinearizable, explore, models, partition, quorumRules } from "distlab";
import { quorumStore, quorumStoreWith, simulate } from "distlab";
import type { Operation, QuorumOperation, QuorumReplicaState, Run } from "distlab";
import { expectTrace } from "../../support/traces";
import { every, read, strict, twoWrites, write } from "./quorum-store-setup";

const held = (run: Run, replica: string): unknown => (run.states[replica] as QuorumReplicaState).held?.value ?? null;

describe("a store of quorums (Dynamo 2007)", () => {
  test("a write waits for two of three, a read takes two answers and repairs who is behind", () => {
    const protocol = quorumStore({ clients: { Ann: [write("red")], Ben: [read, read] }, pauseMs: [10, 10] });
    const network = { latencyMs: 5, links: { "Ann->C": { latencyMs: 60 } } };
    const run = simulate({ protocol, network, untilMs: 55 });
    expect(run.history.map(({ result }) => result)).toEqual([null, "red", "red"]);
    expect(held(run, "C")).toBe("red");
    expectTrace(run.trace, "quorum-store");
  });
});

describe("what overlap does not promise", () => {
  test("W + R = N: a read that begins after the write has ended does not see it", () => {
    const found = every({ clients: { U: [write("u")], R: [read] }, writeQuorum: 2, readQuorum: 1 });
    expectTrace(found.counterexample!.trace, "quorum-store-without-overlap");
  });

  test("a sloppy quorum is answered on both sides of a cut, and the overlap is gone until the hint is handed over", () => {
    const clients = { Ann: [write("red")], Ben: [read, read] };
    const cut = partition([["A", "D", "Ann"]], { atMs: 0, healAtMs: 600 });
    const common = { network: { latencyMs: 5 }, faults: [cut], untilMs: 1500 };
    const sloppy = { ...strict, standIns: ["D"], clients, pauseMs: [200, 200] as const };
    const run = simulate({ ...common, protocol: quorumStore(sloppy) });
    expect(run.history.map(({ client, result }) => [client, result])).toEqual([
      ["Ann", null],
      ["Ben", null],
      ["Ben", null],
    ]);
    expect(checkLinearizable(run.history, models.register()).verdict).toBe("violation");
    expect([held(run, "B"), (run.states["D"] as QuorumReplicaState).hints]).toEqual(["red", {}]);
    const met = simulate({ ...common, protocol: quorumStore(sloppy), properties: [acknowledgedIsMet(strict)] });
    expect(met.violation?.what).toContain("B, C hold older versions");
    const waits = simulate({
      untilMs: 590,
      faults: [partition([["A", "Ann"]], { atMs: 0 })],
      protocol: quorumStore({ ...sloppy, standIns: [] }),
    });
    expect(waits.history[0]).not.toHaveProperty("returned");
  });
});

describe("broken twins of the quorum store are caught", () => {
  test("a message that comes late writes the older version back", () => {
    const protocol = quorumStoreWith({ keeps: () => true })({ ...strict, clients: twoWrites, retryMs: Infinity });
    const found = explore({ protocol, properties: [acknowledgedIsMet(strict)] });
    expectTrace(found.counterexample!.trace, "quorum-store-keeps-what-comes-last");
  });

  test("the first answer instead of the newest", () => {
    const newest: typeof quorumRules.newest = (answers) => answers[0] ?? null;
    const clients = { U: [write("u")], R: [read, read, read, read, read, read] };
    const protocol = quorumStoreWith({ newest })({ ...strict, clients, readRepair: false, pauseMs: [1, 100] });
    const runOf = (seed: number): Run =>
      simulate({
        protocol,
        seed,
        trace: false,
        network: { latencyMs: [1, 40], links: { "U->C": { latencyMs: 250 } } },
      });
    expect(Array.from({ length: 100 }, (_, seed) => isRegular(runOf(seed).history))).toContain(false);
  });
});

test("quorums that cannot be, and names that are used twice, are refused", () => {
  expect(() => quorumStore({ clients: {}, writeQuorum: 4 })).toThrow(
    "writeQuorum is 4; it must be a whole number from 1 to 3",
  );
  expect(() => quorumStore({ clients: { A: [] } })).toThrow("A plays two parts; each node needs its own name");
  expect(() => quorumStore({ clients: {}, retryMs: 0 })).toThrow("retryMs is 0; it must be a time above 0");
});

/** Every read returns a write that it overlaps, or one after which no other had begun and ended before the read. */
function isRegular(history: readonly Operation[]): boolean {
  const writes = history.filter(({ operation }) => (operation as QuorumOperation).kind === "write");
  const reads = history.filter(({ operation, returned }) => (operation as QuorumOperation).kind === "read" && returned);
  return reads.every(({ result, invoked, returned }) => {
    const seen = writes.find(({ operation }) => (operation as { value?: string }).value === result);
    if (seen === undefined) return result === null && writes.every((one) => (one.returned ?? Infinity) >= invoked);
    const isReplaced = writes.some(
      (one) => one.invoked > (seen.returned ?? Infinity) && (one.returned ?? Infinity) < invoked,
    );
    return seen.invoked <= returned! && !isReplaced;
  });
}
