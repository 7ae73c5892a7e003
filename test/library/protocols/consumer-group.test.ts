/** A consumer group: members take over from each other, and a member that was only paused does no harm. */
import { describe, expect, test } from "vitest";
import { consumerGroup, explore, pause, resultsInOrder, simulate } from "distlab";
import type { Exploration, ExploreOptions, GroupLogState } from "distlab";
import { expectTrace } from "../../support/traces";

const resultsIn = (states: { readonly [node: string]: unknown }): readonly (readonly string[])[] =>
  (states["log"] as GroupLogState).partitions.map(({ results }) => results);

describe("a consumer group (Kreps, Narkhede and Rao 2011, section 3.2)", () => {
  test("members share the partitions, and each partition stays in order", () => {
    const run = simulate({ protocol: consumerGroup({ members: 3, partitions: 4 }) });
    expect(resultsIn(run.states)).toEqual([
      ["order-1", "order-5"],
      ["order-2", "order-6"],
      ["order-3", "order-7"],
      ["order-4", "order-8"],
    ]);
  });

  test("a member that pauses is replaced, and its late answer is refused", () => {
    const faults = [pause("A", { atMs: 5, untilMs: 150 })];
    const run = simulate({ protocol: consumerGroup(), faults });
    expect(resultsIn(run.states)[0]).toEqual(["order-1", "order-3"]);
    expectTrace(run.trace, "consumer-group");
    const unfenced = simulate({ protocol: consumerGroup({ fencing: false }), faults });
    expect(resultsIn(unfenced.states)[0]).toEqual(["order-1", "order-3", "order-1"]);
  });
});

describe("exhaustively", () => {
  type Conditions = Pick<ExploreOptions, "faults" | "firings" | "knockedOut" | "properties" | "time">;
  const everything = (conditions: Conditions, fencing = true): Exploration =>
    explore({ protocol: consumerGroup({ partitions: 1, fencing }), ...conditions });
  const faults = [{}, { crashes: 1, restarts: 1 }, { drops: 1 }];

  test.each(faults)("each order has one result, in order, however slow the reader is: %j", (some) => {
    const found = everything({ firings: 2, faults: some, properties: [resultsInOrder] });
    expect([found.holds, found.complete]).toEqual([true, true]);
  });

  test.each(faults)("every order is handled if timers are slower than messages: %j", (some) => {
    const found = everything({ time: "synchronous", faults: some });
    expect([found.holds, found.complete]).toEqual([true, true]);
  });

  test("without generations, a reader that was only slow adds its result again", () => {
    const found = everything({ firings: 1 }, false);
    expect(found.counterexample?.property).toBe("each order has one result, in the order of its partition");
    expectTrace(found.counterexample!.trace, "consumer-group-without-generations");
    const knockedOut = everything({ firings: 1, knockedOut: ["refuses results of an older generation"] });
    expect(knockedOut.holds).toBe(false);
  });
});

test.each([
  [{ members: [] }, "members is []; it must be a list with at least one item"],
  [{ members: ["log", "A"] }, "a member is called log, like the log; use any other name"],
  [{ partitions: 0 }, "partitions is 0; it must be a whole number, 1 or more"],
])("%j is refused", (options, message) => {
  expect(() => consumerGroup(options)).toThrow(message);
});
