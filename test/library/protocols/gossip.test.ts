/** Gossip: rumours are quick and may leave somebody out; anti-entropy leaves nobody out. */
import { describe, expect, test } from "vitest";
import { crash, explore, gossip, simulate, storedValues } from "distlab";
import type { GossipOptions, GossipState, Run } from "distlab";
import { allCanKnow, nobodyForgets, somethingSpreads } from "../../../lib/protocols/replication/gossip";
import { expectTrace } from "../../support/traces";
import { lamp, names, seeds } from "./gossip-setup";

const knowing = (run: Run, version: number): number =>
  Object.values(run.states).filter((state) => (state as GossipState | null)?.entries["lamp"]?.version === version)
    .length;

describe("gossip (Demers and others 1987)", () => {
  test("a rumour reaches everybody, and then it is quiet", () => {
    const run = simulate({ protocol: gossip({ ways: "rumours", news: { A: lamp(1, "sold") } }), seed: 2 });
    expect(knowing(run, 1)).toBe(3);
    expect(Object.values(run.states).every((state) => Object.keys((state as GossipState).hot).length === 0)).toBe(true);
    expectTrace(run.trace, "gossip-rumour");
  });

  test("with rumours alone some of 100 never hear; with anti-entropy too, all do", () => {
    const members = names(100);
    const after = (ways: NonNullable<GossipOptions["ways"]>): number =>
      knowing(
        simulate({
          protocol: gossip({ members, ways, boredAfter: 1, news: { N1: lamp(1, "sold") } }),
          seed: 1,
          untilMs: 8000,
          trace: false,
        }),
        1,
      );
    expect(after("rumours")).toBeGreaterThan(60);
    expect(after("rumours")).toBeLessThan(100);
    expect(after("both")).toBe(100);
  });

  test("of two versions everybody keeps the newer, whatever the order of arrival", () => {
    const news = { A: lamp(1, "for sale"), C: lamp(2, "sold") };
    for (let seed = 1; seed <= 200; seed++) {
      expect(
        knowing(simulate({ protocol: gossip({ news }), seed, untilMs: 5000, trace: false }), 2),
        `seed ${seed}`,
      ).toBe(3);
    }
  });

  test("who was down while the rumour went round learns it by comparing", () => {
    const faults = [crash("C", { atMs: 1, restartAtMs: 3000 })];
    const heard = (ways: NonNullable<GossipOptions["ways"]>): number =>
      knowing(
        simulate({ protocol: gossip({ ways, news: { A: lamp(1, "sold") } }), faults, seed: 1, untilMs: 6000 }),
        1,
      );
    expect([heard("rumours"), heard("both")]).toEqual([2, 3]);
  });

  test.each([
    ["push", 3046],
    ["pull", 13_273],
    ["push-pull", 10_790],
  ] as const)(
    "exhaustively, three nodes that compare by %s, one that crashes: all can always come to know",
    (exchange, distinct) => {
      const protocol = gossip({ ways: "anti-entropy", exchange, news: { A: lamp(1, "for sale"), B: lamp(2, "sold") } });
      const within = (world: { messages: readonly unknown[] }): boolean => world.messages.length <= 2;
      const found = explore({
        protocol,
        faults: { crashes: { B: 1 }, restarts: { B: 1 } },
        within,
        properties: [allCanKnow, nobodyForgets, somethingSpreads],
      });
      expect([found.complete, found.counterexample, found.distinct]).toEqual([true, undefined, distinct]);
    },
  );
});

test("a node that takes whatever it hears goes back in time", () => {
  const protocol = gossip({ ways: "rumours", news: { A: lamp(1, "for sale"), B: lamp(2, "sold") } });
  const found = explore({
    protocol,
    properties: [nobodyForgets],
    firings: 3,
    knockedOut: ["keeps only newer versions"],
  });
  expect(found.counterexample?.property).toBe(nobodyForgets.name);
  expectTrace(found.counterexample!.trace, "gossip-without-keeps-what-is-newer");
});

describe("tombstones (section 2): N10 is down for 3 s, and the others delete the lamp meanwhile", () => {
  const members = names(10);
  const deleted = { lamp: { version: 2, value: null, deletedAtMs: 0 } };
  const news = Object.fromEntries(members.map((name) => [name, name === "N1" ? deleted : lamp(1, "for sale")]));
  const withLamp = (options: Partial<GossipOptions>, seed = 1) => {
    const faults = [crash("N10", { atMs: 0, restartAtMs: 3000 })];
    const run = simulate({ protocol: gossip({ members, news, ...options }), faults, seed, untilMs: 10_000 });
    return members.filter((name) => storedValues(run, name).includes("for sale")).length;
  };

  test("kept for longer, they delete it everywhere; thrown away before, the lamp comes back everywhere", () => {
    for (const seed of seeds(10)) {
      expect([withLamp({}, seed), withLamp({ tombstoneMs: 8000 }, seed)], `seed ${seed}`).toEqual([0, 0]);
      expect(withLamp({ tombstoneMs: 2500 }, seed), `seed ${seed}`).toBe(10);
    }
  });

  test("once old, nobody holds one or takes one from others", () => {
    const run = simulate({ protocol: gossip({ members, news: { N1: deleted }, tombstoneMs: 2000 }), untilMs: 10_000 });
    expect(members.map((name) => (run.states[name] as GossipState).entries)).toEqual(members.map(() => ({})));
  });
});

test("options are checked", () => {
  expect(() => gossip({ news: { Z: {} } })).toThrow("news names Z; it must be one of A, B, C");
  expect(() => gossip({ news: {}, boredAfter: 0 })).toThrow("boredAfter is 0; it must be a whole number, 1 or more");
  expect(() => gossip({ news: {}, exchange: "poll" as "pull" })).toThrow(
    "exchange is poll; it must be one of push, pull, push-pull",
  );
  expect(() => gossip({ news: {}, compareMs: 0 })).toThrow("compareMs is 0; it must be a time above 0");
  expect(() => gossip({ news: {}, tombstoneMs: 0 })).toThrow("tombstoneMs is 0; it must be a time above 0");
});

test("a node that is alone calls nobody", () => {
  const run = simulate({ protocol: gossip({ members: 1, news: { A: lamp(1, "on") } }), untilMs: 1000 });
  expect([knowing(run, 1), run.counts.sent]).toEqual([1, 0]);
});
