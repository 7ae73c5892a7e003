/** How fast gossip spreads among 100 nodes. */
import { describe, expect, test } from "vitest";
import { gossip, simulate } from "distlab";
import type { GossipMessage } from "distlab";
import { lazy } from "../../support/lazy";
import { lamp, names, seeds } from "./gossip-setup";

const exchanges = ["push", "pull", "push-pull"] as const;

/** How many of `count` nodes have not heard after each round of anti-entropy; all call at the same moment. */
function unaware(exchange: (typeof exchanges)[number], count: number, seed: number): readonly number[] {
  const members = names(count);
  const run = simulate({
    protocol: gossip({ members, exchange, ways: "anti-entropy", compareMs: 100, news: { N1: lamp(1, "sold") } }),
    network: { latencyMs: 1 },
    seed,
    untilMs: 2050,
  });
  const roundOf = new Map([["N1", 0]]);
  for (const event of run.trace.events) {
    if (event.kind !== "deliver" || roundOf.has(event.node)) continue;
    const message = event.message as GossipMessage;
    if ("entries" in message && "lamp" in message.entries) roundOf.set(event.node, Math.floor(event.at / 100));
  }
  return Array.from({ length: 21 }, (_, round) => count - [...roundOf.values()].filter((one) => one <= round).length);
}

describe("gossip (Demers and others 1987)", () => {
  describe("who tells whom, among 100 nodes, ten times over (section 1.3)", () => {
    const count = 100;
    const runs = lazy(() =>
      Object.fromEntries(
        exchanges.map((exchange) => [exchange, seeds(10).map((seed) => unaware(exchange, count, seed))]),
      ),
    );
    /** How many rounds a run takes, in the mean, from the first after which at most so many have not heard. */
    const rounds = (exchange: string, from: number): number => {
      const tookOf = (left: readonly number[]): number => left.indexOf(0) - left.findIndex((one) => one <= from);
      return runs()[exchange]!.reduce((sum, left) => sum + tookOf(left), 0) / 10;
    };
    /** Once half have heard: what each round leaves, in all, as a share of what the law says of the round before. */
    const asPredicted = (exchange: string, law: (left: number) => number): number => {
      const sums = { left: 0, foretold: 0 };
      for (const left of runs()[exchange]!) {
        for (const [round, before] of left.slice(0, -1).entries()) {
          if (before > count / 2) continue;
          sums.left += left[round + 1]!;
          sums.foretold += law(before);
        }
      }
      return sums.left / sums.foretold;
    };

    test("all have heard soonest by push-pull, then by pull, then by push", () => {
      expect(exchanges.map((exchange) => rounds(exchange, count - 1))).toEqual([12.6, 9.8, 5.9]);
    });

    test("the last tenth costs push three times as many rounds as the others", () => {
      expect(exchanges.map((exchange) => rounds(exchange, count / 10))).toEqual([3.5, 1, 0.9]);
    });

    test("pull squares the share of those who have not heard, push divides it by e^(1 - share): to within 10%", () => {
      const pull = (left: number): number => (left * Math.max(0, left - 1)) / (count - 1);
      const push = (left: number): number => left * (1 - 1 / (count - 1)) ** (count - left);
      expect(Math.abs(asPredicted("pull", pull) - 1)).toBeLessThan(0.1);
      expect(Math.abs(asPredicted("push", push) - 1)).toBeLessThan(0.1);
      // Each is far from the other's law.
      expect(asPredicted("pull", push)).toBeLessThan(0.8);
      expect(asPredicted("push", pull)).toBeGreaterThan(1.2);
    });
  });
});
