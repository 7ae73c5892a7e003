/** Stopping early, and saying so. */
import { describe, expect, test } from "vitest";
import { explore } from "../../../../lib/verify/explore";
import type { Progress } from "../../../../lib/verify/explore";
import { exploreMachine } from "./machine";
import type { Claim, Machine } from "./machine";
import { endless, growing, invariants } from "./limits-setup";
import type { Grid } from "./limits-setup";

const properties: readonly Claim<Grid>[] = [
  { kind: "always", name: "x is not negative", holds: ({ x }) => x >= 0 },
  { kind: "sometimes", name: "far away", holds: ({ x }) => x > 1e9 },
  { kind: "canAlwaysReach", name: "x is 0", holds: ({ x }) => x === 0 },
];

describe("limits", () => {
  test("on states", () => {
    const found = exploreMachine({ machine: endless, properties, limits: { states: 100 } });
    expect(found).toMatchObject({ complete: false, stoppedBy: "states", holds: false });
    expect(found.distinct).toBeGreaterThanOrEqual(100);
    expect(found.distinct).toBeLessThan(103);
    expect(found.verdicts[0]!.text).toBe(
      "no violation so far: checked 100 states up to depth 12, then stopped at the limit on states",
    );
  });

  test("on depth: every state so far away, in both orders", () => {
    const found = exploreMachine({ machine: endless, properties, limits: { depth: 14 } });
    expect(found).toMatchObject({ stoppedBy: "depth", depth: 14, distinct: (15 * 16) / 2 });
    expect(found.verdicts.map(({ text }) => text)).toEqual([
      "no violation so far: checked 120 states up to depth 14, then stopped at the limit on depth",
      "not reached so far: checked 120 states up to depth 14, then stopped at the limit on depth",
      "unknown: checked 120 states up to depth 14, then stopped at the limit on depth",
    ]);
    const deep = exploreMachine({ machine: endless, properties, limits: { depth: 14 }, order: "depth-first" });
    expect(deep).toMatchObject({ stoppedBy: "depth", distinct: 120 });
  });

  test("a limit on depth that is never met does not make the verdict less", () => {
    const short: Machine<Grid> = {
      ...endless,
      next: (state) => endless.next(state).filter(({ x, y }) => x + y < 5),
    };
    expect(exploreMachine({ machine: short, limits: { depth: 6 } })).toMatchObject({
      complete: true,
      distinct: 15,
      depth: 4,
    });
    expect(exploreMachine({ machine: short, limits: { depth: 6 }, order: "depth-first" })).toMatchObject({
      complete: true,
      distinct: 15,
    });
  });

  test("on time", () => {
    const found = exploreMachine({
      machine: endless,
      properties: properties.slice(0, 1),
      limits: { milliseconds: 30 },
    });
    expect(found).toMatchObject({ stoppedBy: "time", holds: false });
    expect(found.verdicts[0]!.text).toMatch(
      /^no violation so far: checked [\d,]+ states up to depth \d+, then stopped at the limit on time$/,
    );
  });

  test("on memory", () => {
    const found = exploreMachine({ machine: endless, properties: properties.slice(0, 1), limits: { megabytes: 1 } });
    expect(found).toMatchObject({ stoppedBy: "memory" });
    expect(found.verdicts[0]!.text).toContain("ran out of memory");
  });

  test("a typed array that cannot grow is memory that ran out, not a crash", () => {
    const greedy: Machine<Grid> = {
      ...endless,
      next(state) {
        if (state.x === 50) throw new RangeError("Array buffer allocation failed");
        return endless.next(state);
      },
    };
    // A handler's own RangeError is the protocol's, not the checker's.
    expect(() => exploreMachine({ machine: greedy })).toThrow("threw RangeError: Array buffer allocation failed");
    const within = (): boolean => {
      throw new RangeError("Array buffer allocation failed");
    };
    expect(exploreMachine({ machine: endless, within })).toMatchObject({ stoppedBy: "memory", distinct: 1 });
  });
});

describe("what never ends", () => {
  test("ends with an honest verdict and the option to set, though no limit was given", () => {
    const found = explore({ protocol: growing, properties: invariants });
    expect(found).toMatchObject({ holds: false, complete: false, stoppedBy: "depth", distinct: 10_001 });
    expect(found.verdicts[0]).toMatchObject({ outcome: "unknown" });
    expect(String(found)).toContain("Not all states were seen: there are more beyond 10,000 steps.");
    expect(String(found)).toContain("set `limits: { depth: … }` higher");
  });

  test("shows its progress at once to who asks for it", () => {
    const seen: Progress[] = [];
    explore({ protocol: growing, properties: invariants, onProgress: (progress) => seen.push(progress) });
    expect(seen.length).toBeGreaterThan(0);
  });
});

test("a depth-first search with a depth limit expands a state again when it finds a shorter path to it", () => {
  // Through 2 and 3, state 4 is at the limit. Through 1, its successor 5 is within it.
  for (const first of [
    [1, 2],
    [2, 1],
  ]) {
    const successors = [first, [4], [3], [4], [5], []];
    const machine: Machine<{ n: number }> = {
      initial: { n: 0 },
      next: ({ n }) => successors[n]!.map((to) => ({ n: to })),
    };
    expect(exploreMachine({ machine, order: "depth-first", limits: { depth: 3 } }).distinct).toBe(6);
  }
});
