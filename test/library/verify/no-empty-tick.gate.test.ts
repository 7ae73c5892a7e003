/** Checks of a system that never stops sending give no tick. */
import { checkSeeds, explore } from "distlab";
import { describe, expect, test } from "vitest";
import { counter, isUp } from "./no-empty-tick-setup";
import type { Out, State } from "./no-empty-tick-setup";

describe("an exploration", () => {
  test("ends a loop that keeps sending", () => {
    const onTimer = (_state: State, _timer: string, out: Out) => {
      for (let sent = 0; sent <= 1_000_000; sent++) out.send("A", null);
      throw new Error("the loop came to its end");
    };
    expect(() => explore({ protocol: counter({ onTimer }) })).toThrow("more than 1,000,000 messages in one step");
  });
});

describe("many seeds", () => {
  test("fail at once where time never advances", () => {
    const echo = counter({ onTimer: (_state: State, _timer: string, out: Out) => out.setTimer("tick", [0, 0]) });
    const report = checkSeeds({ seeds: 3, run: () => ({ protocol: echo }), properties: [isUp] });
    expect([report.total, report.passed]).toEqual([1, 0]);
    expect(String(report)).toMatch(/Time never advances beyond 50 ms.*onTimer\(tick\) on node B/);
  });
});
