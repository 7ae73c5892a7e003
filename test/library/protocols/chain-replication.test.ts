/** Replicas in a row: what is written once, in order and on disk, is read by everybody. */
import { describe, expect, test } from "vitest";
import { chainInOrder, chainReplication, chainReplicationWith, explore, linearizable, models, simulate } from "distlab";
import type { ChainOperation, Property } from "distlab";
import { chainAnswers } from "../../../lib/protocols/replication/chain-replication";

const write = (value: number): ChainOperation => ({ kind: "write", value });
const read: ChainOperation = { kind: "read" };
const clients = { Ann: [write(480)], Ben: [read, write(450), read] };
const noOldPrice = linearizable(models.register());

describe("chain replication (van Renesse and Schneider 2004)", () => {
  test("a write is acknowledged when the tail has it, and every replica has it then", () => {
    const run = simulate({ protocol: chainReplication({ clients: { Ann: [write(1), read] } }) });
    expect(run.history.map(({ result }) => result)).toEqual([null, 1]);
    for (const replica of ["A", "B", "C"]) expect(run.states[replica]).toMatchObject({ log: [{ value: 1 }] });
  });

  test("the tail answers reads, so a write that is still on its way is not read", () => {
    const protocol = chainReplication({ clients: { Ann: [write(1)], Ben: [read] } });
    const links = { "A->B": { latencyMs: 100 } };
    const run = simulate({ protocol, network: { latencyMs: 10, links } });
    expect(run.history.find(({ client }) => client === "Ben")?.result).toBe(null);
  });

  const search = (properties: readonly Property[], knockedOut: readonly string[] = [], crashes = 0) =>
    explore({
      protocol: chainReplication({ replicas: 2, clients }),
      properties,
      knockedOut,
      time: "asynchronous",
      faults: { crashes: { B: crashes }, restarts: crashes },
      firings: 3,
    });

  test("in every run with three timers, no old price is read and the replicas agree", () => {
    const { verdicts } = search([noOldPrice, chainInOrder, chainAnswers]);
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(["held", "held", "held"]);
  });

  test("each rule that is left out is noticed by one of the two claims", () => {
    const repeated = ["writes a repeated request once"];
    expect(search([noOldPrice], repeated).counterexample?.sentence).toMatch(/read 480/);
    expect(search([chainInOrder], repeated).verdicts[0]?.outcome).toBe("held");
    expect(search([chainInOrder], ["copies writes in order"]).counterexample?.sentence).toMatch(/B has 450/);
    expect(search([noOldPrice], ["save"], 1).verdicts[0]?.outcome).toBe("violated");
  });

  test("options that mean nothing are refused", () => {
    expect(() => chainReplication({ clients: { A: [read] } })).toThrow(/A, which is the name of a replica/);
    expect(() => chainReplication({ clients, replica: 3 } as never)).toThrow(/replica/);
  });
});

test("a head's own rule is what runs: one that appends every request writes a retry twice", () => {
  const given = { clients: { Ann: [{ kind: "write", value: 7 }] }, retryMs: 30 } as const;
  const tailOf = (protocol: ReturnType<typeof chainReplication>) =>
    (simulate({ protocol, network: { latencyMs: 10 } }).states["C"] as { log: readonly unknown[] }).log.length;
  expect(tailOf(chainReplicationWith({ append: (log, entry) => log.push(entry) - 1 })(given))).toBe(2);
  expect(tailOf(chainReplicationWith({})(given))).toBe(1);
});
