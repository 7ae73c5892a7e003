/** Replicas in a row: what is written once, in order and on disk, is read by everybody. */
import { describe, expect, test } from "vitest";
import { chainInOrder, chainReplication, chainReplicationWith, simulate } from "distlab";
import { chainAnswers } from "../../../lib/protocols/replication/chain-replication";
import { clients, noOldPrice, read, search, write } from "./chain-replication-setup";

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

  test("in every run with three timers, no old price is read and the replicas agree", () => {
    const { verdicts } = search([noOldPrice, chainInOrder, chainAnswers]);
    expect(verdicts.map(({ outcome }) => outcome)).toEqual(["held", "held", "held"]);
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
