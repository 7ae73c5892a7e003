/** One way to give properties, clients and faults serves `simulate`, `explore` and `checkSeeds`. */
import { always, canAlwaysReach, checkSeeds, explore, simulate, sometimes, spaceTime } from "distlab";
import type { Data, ExploreOptions, FaultBounds, Protocol, Script, SimulateOptions } from "distlab";
import { describe, expect, test } from "vitest";

type Request = { kind: "Add"; id: number } | { kind: "Sum"; id: number; sum: number };

/** Counts what it is asked to, and forgets the requests that it has seen. */
const counter: Protocol<{ sum: number }, Request, never, number> = {
  name: "counter",
  members: ["bank"],
  start: (_self, saved) => ({ sum: saved ?? 0 }),
  onMessage(state, message, from, out) {
    if (message.kind !== "Add") return;
    state.sum += 1;
    out.save(state.sum);
    out.send(from, { kind: "Sum", id: message.id, sum: state.sum });
  },
};

/** Asks again, once, if no answer comes. */
function* ann(client: Parameters<Script>[0]): ReturnType<Script> {
  const add = { to: "bank", request: { kind: "Add", id: 1 }, operation: "add one", timeoutMs: 200 } as const;
  const reply = yield client.call(add);
  if (reply === null) yield client.call(add);
}

const sumOf = (state: Data): number => (state as { sum: number } | null)?.sum ?? 0;
const properties = [
  always("one request counts once", (world) => sumOf(world.state("bank")) <= 1 || "it counted twice"),
  sometimes("something is counted", (world) => sumOf(world.state("bank")) === 1),
  canAlwaysReach("the bank can be up", (world) => world.state("bank") !== null),
];
const setting = { protocol: counter, clients: { ann }, properties };

describe("the same properties, clients and faults", () => {
  const faults: FaultBounds = { drops: 1 };

  test("explore judges all of them, and tries every moment of the fault", () => {
    expect(explore({ ...setting, time: "synchronous" }).holds).toBe(true);
    const found = explore({ ...setting, faults, time: "synchronous" });
    expect(found.counterexample?.sentence).toBe("one request counts once: it counted twice");
    expect(found.counterexample?.lines).toEqual([
      "bank receives Add id=1 from ann, saves 1, sends Sum id=1 sum=1 to ann",
      "Sum id=1 sum=1 from bank to ann is lost",
      'ann\'s timer wait fires, calls "add one", sends Add id=1 to bank',
      "bank receives Add id=1 from ann, saves 2, sends Sum id=1 sum=2 to ann",
    ]);
    expect(String(spaceTime(found.counterexample!))).toContain("ann");
  });

  test("simulate draws the moment from the seed, and says what it cannot judge", () => {
    const run = simulate({ ...setting, faults, seed: 1 });
    expect(run.options.faults).toHaveLength(1);
    expect(run.notJudged).toEqual(["the bank can be up"]);
    expect(String(run)).toContain("not judged: the bank can be up");
    expect(simulate(run.options).trace).toEqual(run.trace);
    expect(simulate({ ...setting, faults, seed: 2 }).options.faults).not.toEqual(run.options.faults);
  });

  test("checkSeeds finds a seed whose moment matters", () => {
    const report = checkSeeds({ seeds: 100, run: (seed) => ({ ...setting, faults, seed }) });
    expect(report.failing.length).toBeGreaterThan(0);
    expect(report.smallest?.sentence).toContain("it counted twice");
    expect(report.notJudged).toEqual(["the bank can be up"]);
    expect(String(report)).toContain("not judged: the bank can be up");
  });
});

describe("a script that explore runs", () => {
  const chosen = (pick: (client: Parameters<Script>[0]) => Data): readonly Data[] => {
    const seen = new Set<Data>();
    function* one(client: Parameters<Script>[0]): ReturnType<Script> {
      const request = pick(client);
      yield client.call({ to: "bank", request });
    }
    const watch = always("watched", ({ history }) => history.every(({ operation }) => seen.add(operation)));
    explore({ protocol: counter, clients: { one }, properties: [watch] });
    return [...seen].toSorted();
  };

  test("has all its chance gone through", () => {
    expect(chosen(({ random }) => random.pick(["x", "y", "z"]))).toEqual(["x", "y", "z"]);
    expect(chosen(({ random }) => (random.chance(0.1) ? "yes" : "no"))).toEqual(["no", "yes"]);
    expect(chosen(({ random }) => random.shuffled(["a", "b"]).join(""))).toEqual(["ab", "ba"]);
  });

  test("may not draw from endlessly many numbers, nor read the time", () => {
    expect(() => chosen(({ random }) => random.next())).toThrow(/used client\.random\.next, .*pick, chance/);
    expect(() => chosen(({ nowMs }) => nowMs)).toThrow("read client.nowMs; the checker has no clock");
  });

  test("does not crash, and is no node that properties see", () => {
    const seen = always("only the bank", (world) => world.nodes.join() === "bank" && world.state("ann") === null);
    const found = explore({ ...setting, properties: [seen], faults: { crashes: 2, restarts: 2 } });
    expect(found.holds).toBe(true);
    expect(simulate({ ...setting, properties: [seen] }).violation).toBeUndefined();
  });

  test("has a name of its own, and is a generator", () => {
    expect(() => explore({ ...setting, clients: { bank: ann } })).toThrow('clients is "bank"; it must be a name that');
    expect(() => explore({ ...setting, clients: { ann: 5 as never } })).toThrow(
      "clients.ann is 5; it must be a generator",
    );
  });
});

describe("what is no property and no client is refused alike by", () => {
  const hosts: readonly (readonly [name: string, run: (wrong: object) => unknown])[] = [
    ["simulate", (wrong) => simulate({ protocol: counter, ...wrong })],
    ["explore", (wrong) => explore({ protocol: counter, ...wrong })],
    ["checkSeeds", (wrong) => checkSeeds({ seeds: 1, run: () => ({ protocol: counter, ...wrong }) })],
  ];
  test.each(hosts)("%s", (_name, run) => {
    const one = always("one", () => true);
    expect(() => run({ properties: one })).toThrow('properties is {"kind":"always","name":"one"}; it must be a list');
    expect(() => run({ properties: null })).toThrow("properties is null; it must be a list");
    expect(() => run({ properties: [5] })).toThrow('properties[0] is 5; it must be always("a claim"');
    for (const clients of [5, null, ann, [ann]]) {
      expect(() => run({ clients })).toThrow("it must be a record: { ann: function* (client) { … } }");
    }
  });

  test("checkSeeds, among its own options", () => {
    const run = (): SimulateOptions => ({ protocol: counter });
    expect(() => checkSeeds({ run, properties: {} as never })).toThrow("properties is {}; it must be a list");
  });
});

describe("bounds on faults in a simulation", () => {
  const faultsOf = (faults: FaultBounds, seed: number): readonly { readonly kind: string }[] =>
    simulate({ protocol: { ...counter, members: ["A", "B", "C"] }, faults, seed }).options.faults!;

  test("are kept to, for all nodes together or for each", () => {
    for (let seed = 1; seed <= 200; seed++) {
      const drawn = faultsOf({ crashes: 2, restarts: 1, drops: 1, duplicates: 1 }, seed);
      const crashes = drawn.filter(({ kind }) => kind.startsWith("crash"));
      expect(crashes.length).toBeLessThanOrEqual(2);
      expect(crashes.filter((crash) => "restartAtMs" in crash || "restartAfterMs" in crash).length).toBeLessThanOrEqual(
        1,
      );
      expect(drawn.filter(({ kind }) => kind === "drop").length).toBeLessThanOrEqual(1);
      expect(faultsOf({ crashes: { B: 1 } }, seed)).toMatchObject([{ node: "B" }]);
    }
  });

  test("are refused like those of explore, which refuses moments", () => {
    const protocol = counter;
    const either = [(options: SimulateOptions) => simulate(options), (options: ExploreOptions) => explore(options)];
    for (const run of either as readonly ((options: object) => unknown)[]) {
      expect(() => run({ protocol, faults: { crash: 1 } as never })).toThrow("did you mean `faults.crashes`?");
      expect(() => run({ protocol, faults: { crashes: -1 } })).toThrow(
        "faults.crashes is -1; it must be a whole number",
      );
      expect(() => run({ protocol, faults: { crashes: { Z: 1 } } })).toThrow("names the node Z; the nodes are bank");
    }
    const list = [{ kind: "crash", node: "bank", atMs: 5 }] as never;
    expect(() => explore({ protocol, faults: list })).toThrow("which only simulate can play");
  });
});
