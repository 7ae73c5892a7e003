/** Reads: by the log, by a read index, by leases; and what goes wrong without a majority, a clock or sessions. */
import { describe, expect, test } from "vitest";
import { checkLinearizable, clock, explore, partition, raft } from "distlab";
import { simulate } from "distlab";
import type { KeyValueOperation, RaftOptions, Run } from "distlab";
import { expectTrace } from "../../support/traces";
import { get, judge, put, store } from "./raft-reads-setup";

const append = (value: string): KeyValueOperation => ({ kind: "append", key: "x", value });

describe("leases (dissertation, section 6.4.1)", () => {
  test("a read costs 2 messages with a lease, and 6 by read index or by the log of three servers", () => {
    const sent = (reads: RaftOptions["reads"], count: number): number => {
      const options = { members: 3, firstLeader: "A", heartbeatMs: 50, reads: reads! };
      const operations = Array.from({ length: count }, () => get);
      const protocol = store(options, { Ann: { operations, pauseMs: [200, 200] } });
      const run = simulate({ protocol, network: { latencyMs: 5 }, untilMs: 2100, trace: false });
      expect(run.history.filter(({ returned }) => returned !== undefined)).toHaveLength(count);
      return run.counts.sent;
    };
    const each = (reads: RaftOptions["reads"]): number => (sent(reads, 8) - sent(reads, 0)) / 8;
    expect([each("lease"), each("read index"), each("log")]).toEqual([2, 6, 6]);
  });

  const cutOff = (driftPpm: number): Run => {
    const options = { members: 3, firstLeader: "A", reads: "lease", driftPpmMax: 10_000 } as const;
    const protocol = store(options, {
      Ann: { servers: ["A"], operations: [get], pauseMs: [600, 600] },
      Bob: { servers: ["B", "C"], operations: [put(1)], pauseMs: [100, 100], timeoutMs: 100 },
    });
    const faults = [clock("A", { driftPpm }), partition([["A", "Ann"]], { atMs: 40 })];
    return simulate({ protocol, faults, untilMs: 660 });
  };

  test("a leader that was cut off does not answer when its lease has run out", () => {
    const { history } = cutOff(-10_000);
    expect(history.map(({ client, returned }) => [client, returned !== undefined])).toEqual([
      ["Bob", true],
      ["Ann", false],
    ]);
  });

  test("a clock that is slow beyond the bound: a read is stale, and the history says so", () => {
    const run = cutOff(-900_000);
    expect(run.history.map(({ client, result }) => [client, result])).toEqual([
      ["Bob", null],
      ["Ann", null],
    ]);
    expect(checkLinearizable(run.history).verdict).toBe("violation");
    expectTrace(run.trace, "raft-lease-stale-read");
  });

  test("a bound that is no bound is refused", () => {
    expect(() => raft({ driftPpmMax: 1e6 })).toThrow("driftPpmMax is 1000000; it must be 0 or more and less");
  });
});

describe("broken twins, and the shortest run of each", () => {
  test("a machine without sessions carries out a request that arrives again late; one server is enough", () => {
    const options = {
      protocol: store({ members: 1, firstLeader: "A" }, { Ann: { operations: [append("a"), append("b"), get] } }),
      properties: judge,
      time: "asynchronous",
      faults: { duplicates: 1 },
      firings: 0,
      limits: { states: 100_000 },
    } as const;
    expect(explore(options)).toMatchObject({ complete: true });
    const { counterexample } = explore({ ...options, knockedOut: ["applies each command once"] });
    expect(counterexample?.steps).toMatchInlineSnapshot(`7`);
    expectTrace(counterexample!.trace, "raft-without-sessions");
  });
});
