/** No tick without a check: what a handler does in vain, and what leaves a check empty, is told by every host. */
import { randomBytes, randomInt } from "node:crypto";
import {
  always,
  checkSeeds,
  everyStep,
  explore,
  raftElection,
  simulate,
  snapshots,
  sometimes,
  withoutGuards,
} from "distlab";
import type { AnyProtocol, Property } from "distlab";
import { describe, expect, test } from "vitest";
import { counter, isUp } from "./no-empty-tick-setup";
import type { Out, State } from "./no-empty-tick-setup";

type Host = (protocol: AnyProtocol, properties?: readonly Property[]) => unknown;
const hosts: readonly (readonly [string, Host])[] = [
  ["explore", (protocol, properties = [isUp]) => explore({ protocol, properties })],
  ["simulate", (protocol, properties = [isUp]) => simulate({ protocol, properties })],
  [
    "checkSeeds",
    (protocol, properties = [isUp]) => checkSeeds({ seeds: 3, run: () => ({ protocol }), properties, shrink: false }),
  ],
];

describe.each(hosts)("%s", (_name, host) => {
  /** What the user reads: the result, or the error. */
  function told(...given: Parameters<Host>): string {
    try {
      return String(host(...given));
    } catch (error) {
      return `error: ${(error as Error).message}`;
    }
  }
  const refused = /^error: |^0 of 3 seeds passed/;

  const { random } = Math;
  const { now } = Date;
  test.each<[string, AnyProtocol, string]>([
    [
      "returns a copy",
      counter({ onMessage: (state: State) => ({ ...state, count: 1 }) }),
      "in place instead (state.count = …)",
    ],
    ["returns some fields", counter({ onTimer: () => ({ count: 9 }) }), "returned a new state"],
    ["returns a longer list", counter({ onMessage: (state: number[]) => [...state, 1] }, []), "state.push(…)"],
    [
      "returns a record's first entry",
      counter({ onMessage: (state: object) => ({ ...state, A: true }) }, {}),
      "returned a new state",
    ],
    ["returns a number as its state", counter({ onMessage: (state: number) => state + 1 }, 0), "{ value: 0 }"],
    [
      "assigns a copy to its parameter",
      counter({ onMessage: (state: State) => void (state = { ...state, count: 1 }) }),
      "assigns to its parameter `state`",
    ],
    [
      "counts in its parameter",
      counter({ onMessage() {}, onTimer: (n: number) => void ++n }, 0),
      "onTimer assigns to its parameter `n`",
    ],
    [
      "is a generator",
      counter({
        *onMessage() {
          yield 1;
        },
      }),
      "is a generator",
    ],
    [
      "is an async generator",
      counter({
        async *onTimer() {
          yield 1;
        },
      }),
      "is a generator",
    ],
    [
      "starts as a generator",
      counter({
        *start() {
          yield 1;
        },
      }),
      "is a generator",
    ],
    [
      "sets a real interval",
      counter({ onTimer: () => void setInterval(() => expect.unreachable(), 1) }),
      "used setInterval(); use out.setTimer",
    ],
    [
      "queues a microtask",
      counter({ onTimer: () => queueMicrotask(() => expect.unreachable()) }),
      "used queueMicrotask()",
    ],
    [
      "has kept Math.random",
      counter({ onTimer: (state: State) => void (random() < 1e-9 && state.count++) }),
      "used Math.random(); use out.choose",
    ],
    ["has kept Date.now", counter({ onTimer: () => void now() }), "used Date.now()"],
    ["imports randomInt", counter({ onTimer: () => void randomInt(9) }), "used crypto.randomInt()"],
    ["imports randomBytes", counter({ onTimer: () => void randomBytes(1) }), "used crypto.randomBytes()"],
    ["is misspelt", counter({ onMessage: undefined, onmessage() {} }), "onMessage is missing"],
    [
      "has no start",
      counter({ start: undefined, init: () => null }),
      "start is missing; write start(self, saved, out)",
    ],
  ])("refuses a handler that %s", (_what, protocol, advice) => {
    const text = told(protocol);
    expect(text).toMatch(refused);
    expect(text).toContain(advice);
  });

  const seen: Record<number, boolean> = {};
  const kept: { state?: State; out?: Out } = {};
  const initial = { count: 0 };
  const log: number[] = [];
  const sendOne = (self: string, out: Out) => self === "A" && out.send("B", null);
  const next = (state: State): State => ({ ...state, count: 1 });
  test.each<[string, AnyProtocol, string]>([
    ["returns a reply", counter({ onMessage: () => ({ kind: "Added" }) }), "send a reply with out.send(from, …)"],
    [
      "returns a state with effects",
      counter({ onMessage: (state: State) => [next(state), []] }),
      "onMessage returns an object, which is ignored",
    ],
    [
      "assigns a result to its parameter",
      counter({ onMessage: (state: State) => void (state = next(state)) }),
      "assigns to its parameter `state`",
    ],
    [
      "counts in a field that it took",
      counter({ onMessage: ({ count }: State) => void count++ }),
      "assigns to its parameter `count`",
    ],
    [
      "changes a copy of its state",
      counter({ onMessage: (state: State) => void structuredClone(state).count++ }),
      "No handler ever changed",
    ],
    [
      "writes to a record around it, and reads it",
      counter({
        onTimer(state: State) {
          seen[state.count] = true;
          state.box = { isNew: seen[-1] === true };
        },
      }),
      "onTimer writes to `seen`, outside",
    ],
    ["keeps its state", counter({ onTimer: (state: State) => void (kept.state = state) }), "writes to `kept`"],
    [
      "keeps its out",
      counter({ onTimer: (_state: State, _timer: string, out: Out) => void (kept.out = out) }),
      "the out that each handler is given",
    ],
    [
      "writes to its protocol",
      counter({
        calls: 0,
        onTimer(this: { calls: number }) {
          this.calls = 1;
        },
      }),
      "writes to `this`",
    ],
    ["waits for a promise", counter({ onTimer: () => void Promise.resolve().then(() => 1) }), "leaves work for later"],
    ["is never called", counter({ onRestart() {} }), "onRestart is never called"],
    ["never runs", counter({ start: () => ({ count: 0 }) }), "Nothing happened after the nodes started"],
    ["has no such guard", withoutGuards(counter({}), ["counts once"]), 'No handler reached a guard "counts once"'],
  ])("is unknown for a handler that %s", (_what, protocol, advice) => {
    const text = told(protocol);
    expect(text).not.toMatch(refused);
    expect(text).not.toMatch(/✓|seeds passed/);
    expect(host(protocol)).toMatchObject({ holds: false });
    expect(
      text
        .split("\n")
        .filter((line) => line.startsWith("? "))
        .join("\n"),
    ).toContain(advice);
  });

  test.each<[string, () => unknown, (state: State & { deep: { box: State } }) => unknown, string]>([
    ["the state", () => initial, (state) => state.count++, "state"],
    ["a deep part", () => ({ deep: { box: initial } }), (state) => state.deep.box.count++, "state.deep.box"],
  ])("gives no tick if start shares %s, and a handler changes it", (_what, stateOf, onMessage, path) => {
    const start = (self: string, _saved: null, out: Out) => (sendOne(self, out), stateOf());
    const text = told(counter({ start, onMessage }));
    expect(text).toContain(`? counter: start returns the same ${path} each time`);
    expect(text).not.toMatch(/✓|seeds passed/);
  });

  test.each<[string, object]>([
    [
      "shares a part that handlers only replace",
      {
        start: (self: string, _saved: null, out: Out) => (sendOne(self, out), { box: initial }),
        onMessage: (state: State) => void (state.box = { count: -1 }),
      },
    ],
    [
      "fills a log that nothing reads",
      {
        onTimer(state: State) {
          log.push(state.count);
        },
      },
    ],
    [
      "calls its own onTick by a name that it puts together",
      {
        onTick() {},
        onTimer(this: Record<string, () => void>, _state: State, timer: string) {
          this[`on${timer.replace("t", "T")}`]!();
        },
      },
    ],
  ])("holds for a protocol that %s", (_what, handlers) => {
    expect(host(counter(handlers))).toMatchObject({ holds: true, remarks: [] });
  });

  const key = Symbol("key");
  test.each<[string, (state: State) => unknown, string]>([
    [
      "a getter",
      (state) =>
        (state.log[0] = {
          get count() {
            return 1;
          },
        }),
      "state.log[0].count is a getter or setter",
    ],
    ["a symbol as a key", (state) => (state.box = { [key]: 1 }), "state.box[Symbol(key)] is a field whose key is"],
    ["a named key on an array", (state) => Reflect.set(state.log, "ann", 1), "state.log.ann is a named field of an"],
    ["a hidden field", (state) => Object.defineProperty(state.box, "n", { value: 1 }), "state.box.n is a field that"],
  ])("refuses a state with %s", (_what, change, advice) => {
    expect(() => host(counter({ onTimer: (state: State) => void change(state) }))).toThrow(advice);
  });

  test("is unknown for a property that reads a list which a helper fills", () => {
    const note = (count: number) => log.push(count);
    const text = told(counter({ onTimer: (state: State) => note(state.count) }), [
      always("short", () => log.length < 1e6),
    ]);
    expect(text).toContain('? The property "short" does not look at its argument');
  });

  /** A property about the nodes' counts, which reach 2. */
  const counts = (world: { nodes: readonly string[]; state(node: string): unknown }) =>
    world.nodes.map((node) => (world.state(node) as State | null)?.count ?? 0);
  test.each<[string, Property]>([
    ["a sentence inside every", always("low", (world) => counts(world).every((n) => n < 2 || `${n} is high`))],
    ["a sentence inside every", always("low", (world) => counts(world).every((n) => (n > 1 ? "high: " + n : true)))],
    ["a sentence inside some", sometimes("high", (world) => counts(world).some((n) => n > 2 || "low"))],
    [
      "a sentence inside every",
      everyStep(
        "falls",
        (state: State) => state.count,
        (before, after) => [after].every((n) => n < before || "it rose"),
      ),
    ],
    [
      "its verdict inside forEach",
      always("low", (world) => {
        counts(world).forEach(function (n) {
          if (n > 1) return `${n} is high`;
        });
        return world.nodes.length > 0;
      }),
    ],
    [
      "its verdict inside forEach",
      always("distinct", (world) => {
        const known = new Set();
        counts(world).forEach((n) => {
          if (known.has(n)) return false;
          known.add(n);
        });
        return true;
      }),
    ],
  ])("is unknown for a property that returns %s", (advice, property) => {
    expect(host(counter({}), [property])).toMatchObject({ holds: false });
    expect(told(counter({}), [property])).toContain(`? The property "${property.name}" returns ${advice}`);
  });

  test.each<[string, Property["holds"]]>([
    ["after every", (world) => counts(world).every((n) => n < 3) || "too high"],
    ["that it compares", (world) => counts(world).every((n) => n < 0 || "n is " + n !== "n is 3")],
    ["as a default", (world) => world.nodes.every((node) => (node || "no name") !== "no name")],
    ["that some takes for a find", (world) => !counts(world).some((n) => n > 2 && "too high")],
    [
      "from an inner function",
      (world) =>
        counts(world).every((n) => {
          const word = () => {
            return n > 2 ? "too high" : "low";
          };
          return word() === "low";
        }),
    ],
    [
      "that forEach stores",
      (world) => {
        let verdict: true | string = true;
        counts(world).forEach((n) => (verdict = n > 2 ? "too high" : verdict));
        return verdict;
      },
    ],
    [
      "and false for continue",
      (world) => {
        let sum = 0;
        counts(world).forEach((n) => {
          if (n === 0) return false;
          sum += n;
        });
        return sum < 3 || "too high";
      },
    ],
  ])("holds for a property with a sentence %s", (_what, holds) => {
    expect(host(counter({}), [always("low", holds)])).toMatchObject({ holds: true, remarks: [] });
  });

  test.each([
    ["a list", () => [true], "returned a list; it must return true or false. Did you mean every"],
    ["nothing", () => undefined, "returned undefined; it must return true or false"],
    ["a promise", async () => true, "returned a promise"],
  ])("refuses a property that returns %s", (_what, holds, advice) => {
    expect(told(counter({}), [always("vague", holds as never)])).toContain(advice);
  });

  const sets = { add: (list: object[], item: object) => list.push(item) };
  test.each<[string, (state: State, message: { by: number }, from: string, out: Out) => unknown]>([
    ["a sum", (state) => (state.count += 1)],
    ["an object that it stores", (state) => (state.box = { count: 5 })],
    ["an object that it stores deep down", (state) => (state.log[0] = { count: 5 })],
    ["an entry that it takes out", (state) => state.log.pop()],
    ["entries that it takes out", (state) => state.log.splice(0)],
    ["the state itself", (state) => Object.assign(state, { count: 3 })],
    ["a copy of the state as it now is", (state) => (state.count++, { ...state })],
    ["a list of nothing", (state) => [1, 2].map(() => void state.count++)],
    ["a call of a helper named add", (state) => sets.add(state.log, { count: 1 })],
    [
      "locals and inner parameters",
      (state, { by }) => {
        const text = "state = {} // total += 1";
        let sum = 0,
          [one] = [1];
        // state = { count: 1 }
        for (let left = by; left > 0; left--) sum += one++;
        [[0]].forEach((list) => list.push(text.length));
        return (state.count += sum);
      },
    ],
  ])("says nothing of a handler that ends in %s", (_what, onMessage) => {
    expect(told(counter({ onMessage }))).not.toMatch(/^error|^!|^\? counter|failure/m);
  });

  test("refuses one name where a list of guards belongs", () => {
    expect(() => host(withoutGuards(counter({}), "save"))).toThrow('it must be a list of names: ["save"]');
  });
});

describe("an exploration", () => {
  const protocol = counter({});
  const properties = [isUp];

  test("without a property counts the states, and does not hold", () => {
    expect(explore({ protocol })).toMatchObject({ holds: false, complete: true, distinct: 8 });
    expect(String(explore({ protocol }))).toContain("? No property was checked");
    expect(() => explore({ protocol: counter({ properties }) })).toThrow("Put properties beside the protocol");
  });

  test("refuses a bound that returns nothing, at once or later on, or a promise", () => {
    const within = (world: { state(node: string): unknown }) =>
      ((world.state("B") as State).count < 1 || undefined) as boolean;
    expect(() => explore({ protocol, properties, within })).toThrow("within returned undefined");
    expect(() => explore({ protocol, within: (() => {}) as never })).toThrow("within returned undefined");
    expect(() => explore({ protocol, within: (async () => false) as never })).toThrow("within returned a promise");
  });

  test("gives no tick where the bound leaves out everything", () => {
    const found = explore({ protocol, properties, within: (world) => world.nodes.length > 2 });
    expect([found.holds, found.remarks]).toEqual([false, [expect.stringContaining("no step was taken")]]);
  });

  test("does not blame the order of fields for a switch outside the state", () => {
    let calls = 0;
    const onMessage = (state: State) => void (state.count = calls++ % 2);
    expect(() => explore({ protocol: counter({ onMessage }), properties })).toThrow("must be in its state");
  });
});

describe("many seeds", () => {
  const run = () => ({ protocol: counter({}) });

  test("are unknown without a property", () => {
    expect(checkSeeds({ seeds: 2, run })).toMatchObject({
      holds: false,
      outcome: "unknown",
      remarks: [expect.stringContaining("No property was checked")],
    });
  });

  test("refuse a check that returns nothing, and one run for all seeds", () => {
    expect(() => checkSeeds({ seeds: 2, run, check: ((seen: unknown) => void seen) as never })).toThrow(
      "check returned undefined",
    );
    const fixed = (networkOf: (seed: number) => object) => () =>
      checkSeeds({ seeds: 3, run: (seed) => ({ ...run(), seed: 7, network: networkOf(seed) }), properties: [isUp] });
    expect(fixed(() => ({}))).toThrow("run sets the fixed seed 7");
    expect(fixed((seed) => ({ latencyMs: seed < 3 ? 1 : 2 }))().holds).toBe(true);
  });

  test("are unknown if check returns its sentence inside every", () => {
    const report = checkSeeds({
      seeds: 2,
      run,
      check: ({ states }) => Object.values(states).every((state) => state === null || "it is up") || "no",
    });
    expect([report.holds, report.remarks]).toEqual([false, [expect.stringContaining("a sentence inside every")]]);
  });

  test("take false from check for a failure", () => {
    expect(checkSeeds({ seeds: 2, run, check: (() => false) as never }).failing[0]!.sentence).toBe(
      "check returned false",
    );
  });

  test("say nothing of what only some runs lack", () => {
    const protocol = withoutGuards(raftElection({ members: 3 }), ["votes only in the current term"]);
    const report = checkSeeds({ seeds: 2, run: (seed) => ({ protocol, untilMs: seed === 1 ? 1 : 1000 }) });
    expect([report.holds, report.remarks]).toEqual([true, []]);
  });
});

test("restarts without crashes are refused", () => {
  const options = { protocol: counter({}), faults: { restarts: 1 } };
  expect(() => explore(options)).toThrow("add crashes: 1");
  expect(() => simulate(options)).toThrow("add crashes: 1");
});

test("guards that are taken out twice are both out, and the run can still be replayed", () => {
  const onTimer = (state: State, _timer: string, out: Out) => {
    if (out.guard("one", false) && out.guard("two", false)) state.count = out.localTime;
  };
  const run = simulate({ protocol: withoutGuards(withoutGuards(counter({ onTimer }), ["one"]), ["two"]) });
  expect([run.states["B"], snapshots(run).at(-1)!.state]).toMatchObject([{ count: 50 }, { count: 50 }]);
  expect(run.remarks).toEqual([]);
});
