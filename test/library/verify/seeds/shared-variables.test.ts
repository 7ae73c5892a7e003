/** Variables outside the nodes' states: those that decide something are observed, and the others keep their tick. */
import {
  adversary,
  always,
  checkSeeds,
  createRandom,
  explore,
  sequential,
  service,
  simulate,
  toSimulation,
} from "distlab";
import type { AnyProtocol, ExploreOptions, Out, SimulateOptions } from "distlab";
import { describe, expect, test } from "vitest";
import { subjects } from "../../protocols/subjects";
import { replayDoubts } from "./shared-variables-setup";

type State = { self: string; value: number };
type OnTimer = (state: State, timer: string, out: Out<null, string>) => void;

const isUp = always("A has a state", (world) => world.state("A") !== undefined);
const systemWith = (onTimer: OnTimer, members = ["A", "B"]): ExploreOptions => ({
  protocol: {
    name: "node",
    members,
    start: (self, _saved, out) => (out.setTimer("first", [10, 20]), { self, value: 0 }),
    onMessage() {},
    onTimer,
  } as AnyProtocol,
  properties: [isUp],
});

const sharing = {
  "the first to ask wins, in a helper"() {
    let winner: string | undefined;
    const wins = (node: string): boolean => (winner ??= node) === node;
    return systemWith((state) => void (state.value = wins(state.self) ? 1 : 2));
  },
  "the first to ask wins, in a class"() {
    const lock = new (class {
      holder?: string;
      take = (node: string): boolean => (this.holder ??= node) === node;
    })();
    return systemWith((state) => void (state.value = lock.take(state.self) ? 1 : 2));
  },
  "only the winner sets a timer"() {
    let winner: string | undefined;
    const wins = (node: string): boolean => (winner ??= node) === node;
    return systemWith((state, timer, out) => {
      if (timer === "first" && wins(state.self)) out.setTimer("second", [1, 1]);
    });
  },
  "one node keeps its first choice for ever"() {
    let first: number | undefined;
    const keep = (value: number): number => (first ??= value);
    return systemWith((state, _timer, out) => void (state.value = keep(out.choose([1, 2, 3, 4, 5, 6, 7]))), ["A"]);
  },
};

const right = {
  "a memo"() {
    const memo: { [node: string]: number } = {};
    return systemWith((state) => {
      memo[state.self] ??= state.self.length;
      state.value = memo[state.self]!;
    });
  },
  "a counter that is logged"() {
    let count = 0;
    const lines: string[] = [];
    return systemWith((state) => {
      count += 1;
      lines.push(`step ${count}`);
      state.value = 1;
    });
  },
  "sequential code"(): ExploreOptions {
    const shop = service({ state: { sold: 0 }, once: true, requests: { sell: (state) => ++state.sold } });
    const A = sequential(function* () {
      yield* shop.at("shop").sell();
    });
    return { protocol: { A, shop }, network: "persistent", properties: [isUp] };
  },
};

const seedsOf = (build: () => ExploreOptions) => {
  const simulation = toSimulation(build());
  return { seeds: 10, run: () => simulation };
};

describe.each([
  ["explore", (build: () => ExploreOptions) => explore({ ...build(), reload: build })],
  [
    "checkSeeds",
    (build: () => ExploreOptions) => {
      const copies = new Map<string, ReturnType<typeof seedsOf>>();
      return checkSeeds({
        ...seedsOf(build),
        reload: (node) => copies.getOrInsertComputed(node, () => seedsOf(build)),
      });
    },
  ],
])("%s with reload", (_name, check) => {
  test.each(Object.entries(sharing))("is unknown if %s", (_title, build) => {
    expect(check(build).doubts).toMatchObject([{ text: expect.stringContaining("behaves differently") }]);
  });

  test.each(Object.entries(right))("holds with %s", (_title, build) => {
    expect(check(build)).toMatchObject({ doubts: [], holds: true });
  });

  test("is unknown if a property reads a variable that the handlers write", () => {
    const build = (): ExploreOptions => {
      let most = 0;
      const isLow = always("low", (world) => world.nodes.length + most < 9);
      return { ...systemWith((state) => void (most = state.value = 1)), properties: [isLow] };
    };
    expect(check(build).doubts).toMatchObject([{ text: expect.stringContaining("writes to `most`") }]);
  });
});

test("a property that reads a counter of the handlers gets no counterexample either", () => {
  let charges = 1;
  const once = always("charges once", (world) => world.nodes.length > 0 && charges <= 1);
  const system = { ...systemWith((state) => void (charges += state.value = 1), ["A"]), properties: [once] };
  for (const result of [explore(system), checkSeeds(seedsOf(() => system)), simulate(toSimulation(system))]) {
    expect([result.holds, result.violation]).toEqual([false, undefined]);
    expect(result.doubts).toMatchObject([{ text: expect.stringContaining("writes to `charges`") }]);
  }
  const unchanged = always<State>("nothing changes", ({ nodes, state }) => nodes.every((node) => !state(node)?.value));
  const report = checkSeeds(seedsOf(() => ({ ...system, properties: [once, unchanged] })));
  expect(report.smallest?.property).toBe("nothing changes");
});

describe("source that only looks like a write", () => {
  // oxlint-disable-next-line unicorn/no-thenable -- the name is the point
  const heap = { push: (state: State) => void state.value++, then: (value: number) => value };

  test.each<[string, OnTimer, RegExp | undefined]>([
    ["a helper's push", (state) => void [heap.push(state), heap], /may change `heap`/],
    ["a method then", (state) => void (state.value = heap.then(1)), /calls a method then/],
    [
      "a field of a local class",
      (state) => {
        class Tally {
          total = 0;
        }
        const tally = new Tally();
        tally.total += 1;
        state.value = tally.total;
      },
      undefined,
    ],
    [
      "a variable after a regular expression",
      (state) => {
        for (let url = /^\w+:\/\//, count = 0; count < 1;) {
          count = Number(url.test("a://"));
          state.value = count;
        }
      },
      undefined,
    ],
  ])("keeps its tick: %s", (_title, onTimer, warning) => {
    const { holds, remarks } = explore(systemWith(onTimer));
    expect({ holds, remarks }).toEqual({ holds: true, remarks: warning ? [expect.stringMatching(warning)] : [] });
  });
});

test("checkSeeds without reload finds a variable that makes a seed's second run differ", () => {
  const seen = new Set<string>();
  const isNew = (node: string): boolean => !seen.has(node) && Boolean(seen.add(node));
  const report = checkSeeds(seedsOf(() => systemWith((state) => void (state.value = Number(isNew(state.self))))));
  expect(report.doubts).toMatchObject([{ text: expect.stringContaining("behaves differently") }]);
});

test("statistics that only update themselves need no reload", () => {
  const counts: { [timer: string]: number } = {};
  let most = 0;
  const system = systemWith((state, timer) => {
    state.value = 1;
    counts[timer] = (counts[timer] ?? 0) + 1;
    most = Math.max(most, state.value);
  });
  expect(explore(system).holds).toBe(true);
});

test("a state that rightly never changes holds, if a handler has an effect", () => {
  const refusing = systemWith((state, _timer, out) => out.send(state.self, null));
  expect([explore(refusing).holds, checkSeeds(seedsOf(() => refusing)).holds]).toEqual([true, true]);
});

test.each(Object.entries(subjects))("%s behaves the same in a replay", (_name, subject) => {
  const run = (): SimulateOptions => {
    const { protocol, network = {}, attack } = subject(createRandom(1, "subject"));
    return { protocol: protocol as AnyProtocol, network, faults: adversary(attack), untilMs: attack.untilMs };
  };
  expect(replayDoubts(1, run)).toEqual([]);
});
