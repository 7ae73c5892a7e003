/** The steps that partial-order reduction skips change nothing, on random small protocols. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { always } from "../../../../lib/base/protocol";
import type { World } from "../../../../lib/base/protocol";
import { explore } from "../../../../lib/verify/explore";
import type { ExploreOptions } from "../../../../lib/verify/explore";
import { randomProtocol, tables } from "./random-protocol";
import type { RandomState } from "./random-protocol";

const names = ["A", "B", "C"];

const setting = fc.record({
  time: fc.constantFrom("asynchronous" as const, "synchronous" as const),
  network: fc.constantFrom("unordered" as const, "ordered" as const, "persistent" as const),
  crashes: fc.nat(2),
  restarts: fc.nat(1),
  lostSaves: fc.nat(1),
  drops: fc.constantFrom(0, 1, Infinity),
  duplicates: fc.constantFrom(0, Infinity),
});

const cases: fc.Arbitrary<ExploreOptions> = fc.tuple(tables, setting).map(([table, raw]) => {
  const nodes = names.slice(0, table.nodes);
  const persistent = raw.network === "persistent";
  const drops = persistent ? 0 : raw.drops;
  const duplicates = persistent ? 0 : raw.duplicates;
  const { time, network, crashes, restarts, lostSaves } = raw;
  const protocol = randomProtocol(table, nodes);
  const faults = { crashes, restarts, lostSaves, drops, duplicates };
  return { protocol, nodes, time, network, faults, properties: [] };
});

function worldStates(world: World): (RandomState | null)[] {
  return world.nodes.map((node) => world.state(node) as RandomState | null);
}

/** 150 protocols take some five seconds; more can be asked for: `RUNS=3000`. */
const numRuns = Number(process.env.RUNS ?? 150);

describe("explore", () => {
  it("finds the same states in the same order when it takes every step, as it does with `within`", async () => {
    await fc.assert(
      fc.property(cases, fc.boolean(), (options, isEndless) => {
        const faults = isEndless ? { ...options.faults, crashes: Infinity } : options.faults!;
        const visit = (more: Partial<ExploreOptions>): unknown => {
          const seen: string[] = [];
          const note = always("noted", (world) => seen.push(JSON.stringify([worldStates(world), world.messages])) > 0);
          const { generated, deadEnds } = explore({
            ...options,
            faults,
            limits: { states: 1000 },
            properties: [note],
            ...more,
          });
          return JSON.stringify({ seen, generated, deadEnds });
        };
        expect(visit({})).toBe(visit({ within: () => true }));
      }),
      { numRuns, seed: 3 },
    );
  });
});
