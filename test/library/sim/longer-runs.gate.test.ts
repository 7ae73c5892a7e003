/** What the longer runs of `checkSeeds` cost. */
import { always, checkSeeds, raftElection } from "distlab";
import { simulate } from "distlab";
import type { SimulateOptions } from "distlab";
import { describe, expect, test } from "vitest";
import { below, lease, properties, ticker, writer } from "./longer-runs-setup";

test.each<[string, SimulateOptions, number, string]>([
  ["a timer that is always reset", { protocol: lease(15_000, { isRenewed: true }), properties }, 11_000, "held"],
  ["heartbeats", { protocol: raftElection({ members: 3 }), properties }, 10_000, "held"],
  ["a run without properties", { protocol: lease(15_000) }, 10_000, "not judged"],
  ["a run with untilMs", { protocol: lease(15_000), properties, untilMs: 10_000 }, 10_000, "held"],
  ["a timer of hours", { protocol: lease(7_200_000), properties }, 7_200_000, "violated"],
  ["a timer that no run can afford", { protocol: lease(864_000_000), properties }, 10_000, "unknown"],
  ["a second long timer", { protocol: lease(20_000, { firstMs: 15_000 }), properties }, 35_000, "violated"],
])("%s", (_what, options, endedAtMs, outcome) => {
  const run = simulate(options);
  expect(run).toMatchObject({ endedAtMs, outcome });
  if (outcome === "unknown") expect(String(run)).toMatch(/\? No run lasted as long as B's timer lease, 10 days\./);
});

test.each<[string, SimulateOptions]>([
  ["a backoff that doubles without a limit", { protocol: ticker((n) => 100 * 2 ** n), properties: [below(1000)] }],
  ["one that grows fivefold", { protocol: ticker((n) => 100 * 5 ** n), properties: [below(1000)] }],
  ["a daily timer", { protocol: ticker(() => 86_400_000), properties: [below(1000)] }],
  ["a heartbeat of 50 ms and a lease of 9 minutes", writer(50, 540_000, true)],
  ["a heartbeat of 5 ms and a lease of 5 minutes", writer(5, 300_000, true)],
])("%s gets its tick, also without seed 1", (_what, options) => {
  expect(checkSeeds({ seeds: [2, 3], run: () => options }).outcome).toBe("held");
});

describe("the cost", () => {
  test("of a heartbeat of 50 ms with a lease of 30 s is at most three times that of 10 s runs", () => {
    const eventsOf = (limit: { untilMs?: number }): number =>
      checkSeeds({ seeds: 300, run: () => ({ ...writer(50, 30_000, true), ...limit }) }).events;
    expect(eventsOf({}) / eventsOf({ untilMs: 10_000 })).toBeLessThan(3);
  });

  test("of a property that reads the messages does not grow with the square of a timer", () => {
    const shownWith = (timerMs: number): number => {
      let shown = 0;
      const counts = always("counts", (world) => (shown += world.messages.length) >= 0);
      checkSeeds({ seeds: 1, run: () => ({ ...writer(50, timerMs, true), properties: [counts] }) });
      return shown;
    };
    expect(shownWith(300_000) / shownWith(30_000)).toBeLessThan(2);
  });
});
