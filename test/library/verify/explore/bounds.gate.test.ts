/** What `explore` finds within bounds is true of the whole, for random graphs and protocols. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { always, canAlwaysReach, sometimes } from "../../../../lib/base/protocol";
import type { Property } from "../../../../lib/base/protocol";
import { explore } from "../../../../lib/verify/explore";
import type { Exploration } from "../../../../lib/verify/explore";
import { verdictsAsSearched } from "../ticks/as-searched";
import { judge, reachable } from "../ticks/oracle";
import { randomProtocol, tables } from "./random-protocol";
import type { RandomState } from "./random-protocol";
import { exploreMachine } from "./machine";
import type { Machine } from "./machine";

type Kind = Property["kind"];
const kinds: readonly Kind[] = ["always", "sometimes", "canAlwaysReach"];

/** What is true of a whole graph, where nothing is bounded. */
function truths(next: readonly (readonly number[])[], good: readonly boolean[]): { readonly [kind in Kind]: boolean } {
  const reached = new Set([0]);
  for (const state of reached) for (const target of next[state]!) reached.add(target);
  const states = [...reached];
  const leads = new Set(states.filter((state) => good[state]));
  for (let size = -1; size !== leads.size;) {
    size = leads.size;
    for (const state of states) if (next[state]!.some((target) => leads.has(target))) leads.add(state);
  }
  return {
    always: states.every((state) => good[state]),
    sometimes: states.some((state) => good[state]),
    canAlwaysReach: leads.size === states.length,
  };
}

/** Whether each verdict agrees with what is true of the whole; "always" may be said of what is within the bounds. */
function expectHonest(found: Exploration, truth: { readonly [kind in Kind]: boolean }, isBounded: boolean): void {
  for (const { kind, outcome, text } of verdictsAsSearched(found)) {
    if (!isBounded) expect([kind, outcome]).toEqual([kind, truth[kind] ? "held" : "violated"]);
    else if (outcome === "violated") expect([kind, truth[kind]]).toEqual([kind, false]);
    else if (outcome === "held" && !text.endsWith("within the bounds"))
      expect([kind, truth[kind]]).toEqual([kind, true]);
    if (text.endsWith("within the bounds")) expect([kind, isBounded]).toEqual(["always", true]);
  }
  expect(found.holds).toBe(found.complete && found.verdicts.every(({ outcome }) => outcome === "held"));
}

describe("what is found within bounds is true of the whole", () => {
  const graph = fc.integer({ min: 1, max: 8 }).chain((size) =>
    fc.record({
      next: fc.array(fc.uniqueArray(fc.nat(size - 1), { maxLength: 3 }), { minLength: size, maxLength: size }),
      good: fc.array(fc.boolean(), { minLength: size, maxLength: size }),
      inside: fc.array(fc.boolean(), { minLength: size, maxLength: size }),
    }),
  );
  const search = fc.record({
    isWithin: fc.boolean(),
    states: fc.constantFrom(undefined, 1, 2, 4),
    depth: fc.constantFrom(undefined, 1, 2, 3),
    order: fc.constantFrom("breadth-first" as const, "depth-first" as const),
    until: fc.constantFrom("first violation" as const, "everything" as const),
  });

  test("for any graph of states, with every kind of bound", async () => {
    const seen = new Set<string>();
    const check = ({ next, good, inside }: Graph, { isWithin, states, depth, order, until }: Bounds): void => {
      const machine: Machine<{ at: number }> = {
        initial: { at: 0 },
        next: ({ at }) => next[at]!.map((to) => ({ at: to })),
      };
      const properties = kinds.map((kind) => ({ kind, name: kind, holds: ({ at }: { at: number }) => good[at]! }));
      const within = isWithin ? { within: ({ at }: { at: number }) => inside[at]! } : {};
      const limits = { ...(states === undefined ? {} : { states }), ...(depth === undefined ? {} : { depth }) };
      const found = exploreMachine({ machine, properties, limits, order, until, ...within });
      expectHonest(found, truths(next, good), !found.complete || found.leftOut > 0);
      for (const { kind, outcome } of found.verdicts) seen.add(`${kind} ${outcome}`);
    };
    type Graph = Parameters<Parameters<typeof graph.map>[0]>[0];
    type Bounds = Parameters<Parameters<typeof search.map>[0]>[0];
    await fc.assert(fc.property(graph, search, check), { numRuns: 1_000, seed: 3 });
    expect(seen.size).toBe(9);
  });

  test("for protocols whose timers may fire only so often", async () => {
    const nodes = ["A", "B", "C"];
    const seen = new Set<string>();
    await fc.assert(
      fc.property(
        tables,
        fc.nat(2),
        fc.constantFrom("asynchronous" as const, "synchronous" as const),
        fc.nat(2),
        (table, firings, time, most) => {
          const members = nodes.slice(0, table.nodes);
          const protocol = randomProtocol(table, members);
          const whole = reachable(
            { protocol, nodes: members, time, network: "unordered", faults: {}, knockedOut: [] },
            2000,
          );
          fc.pre(whole !== undefined);
          const isGood = (states: readonly unknown[]): boolean =>
            states.every((state) => (state as RandomState).value <= most);
          const properties = [always, sometimes, canAlwaysReach].map((make) =>
            make("values are low", (world) => isGood(world.nodes.map((node) => world.state(node)))),
          );
          const found = explore({ protocol, properties, time, firings, until: "everything" });
          const isTrue = (kind: Kind): boolean => judge(whole!, properties[kinds.indexOf(kind)]!).outcome === "held";
          const truth = {
            always: isTrue("always"),
            sometimes: isTrue("sometimes"),
            canAlwaysReach: isTrue("canAlwaysReach"),
          };
          expectHonest(found, truth, found.heldBack > 0);
          for (const { kind, outcome } of verdictsAsSearched(found)) seen.add(`${kind} ${outcome}`);
        },
      ),
      { numRuns: 100, seed: 4 },
    );
    expect([...seen].toSorted()).toEqual(
      kinds
        .flatMap((kind) => ["held", "unknown", "violated"].map((o) => `${kind} ${o}`))
        .filter((s) => s !== "always unknown")
        .toSorted(),
    );
  });
});
