/**
 * Whatever `simulate` reaches, `explore` reaches within the same bounds, or a remark says what it left out. Random
 * protocols and sequential programs are made of ordinary statements; those of a `plain` system only copy values.
 */
import seedrandom from "seedrandom";
import { expect, test } from "vitest";
import { always, crash, drop, duplicate, explore, notYet, sequential, service, simulate, snapshots } from "distlab";
import type { AnyProtocol, Data, Fault, Out, SequentialNode, Steps, World } from "distlab";
import { canonical } from "../../../../lib/base/data/data";

type Choose = <const Item>(items: readonly Item[]) => Item;
type Box = { n: number };
type State = { one: Box; list: Box[]; keys: { [key: string]: number }; left: number };
type Effects = Pick<Out<Data, string, Data>, "send" | "save" | "choose" | "localTime">;
type Statement = (state: State, given: Box, out: Effects, peer: string) => unknown;
type System = { A: AnyProtocol; B: AnyProtocol };

const fresh = (n: number): State => ({ one: { n }, list: [{ n: 0 }], keys: { b: 1, a: 2 }, left: 2 });

const changes: readonly Statement[] = [
  (state) => (state.one.n += 1),
  (state) => (state.list[0]!.n += 2),
  (state, given) => (state.one = { ...given }),
  (state) => (state.list = [{ ...state.one }]),
];
const references: readonly Statement[] = [
  (state) => (state.one = state.list[0]!),
  (state) => state.list.unshift(state.one),
  (state, given) => (state.one = given),
  (state, given) => (given.n = state.one.n + 1),
];
const effects: readonly Statement[] = [
  (state, _given, out, peer) => out.send(peer, { kind: "put", box: state.one }),
  (state, _given, out, peer) => out.send(peer, { kind: "put", box: state.list[0]! }),
  (state, _given, out) => out.save(state.one.n + 1),
  (state, _given, out) => (state.one = { n: out.choose([0, 1]) }),
];
const surroundings: readonly Statement[] = [
  (state) => (state.one = { n: Object.values(state.keys)[0]! }),
  (state, _given, out) => (state.one = { n: out.localTime >= 0 ? 7 : 8 }),
];

/** A few statements, sometimes inside a `try`. */
function randomBlock(choose: Choose, statements: readonly Statement[]): Statement {
  const block = Array.from({ length: choose([1, 2, 3]) }, () => choose(statements));
  const catches = choose([true, false, false]);
  return (...given) => {
    try {
      for (const statement of block) statement(...given);
    } catch (error) {
      if (!catches) throw error;
    }
  };
}

function randomHandlers(choose: Choose, extra: readonly Statement[]): System {
  const nodeWith = (peer: string): AnyProtocol => {
    const [start, receive, fire] = [0, 1, 2].map(() => randomBlock(choose, [...changes, ...effects, ...extra]));
    return {
      name: `peer of ${peer}`,
      start(_self, saved, out) {
        const state = fresh(Number(saved));
        if (peer === "B") out.setTimer("tick", [1, 30]);
        start!(state, { n: 3 }, out, peer);
        return state;
      },
      onMessage(state: State, { box }: { box: Box }, _from, out) {
        if (state.left === 0) return;
        state.left -= peer === "B" ? 2 : 1;
        receive!(state, box, out, peer);
      },
      onTimer: (state: State, _timer, out) => void fire!(state, { n: 4 }, out, peer),
    };
  };
  return { A: nodeWith("B"), B: nodeWith("A") };
}

function randomSequential(choose: Choose, extra: readonly Statement[]): System {
  const put = randomBlock(choose, [...changes, ...extra.filter((statement) => references.includes(statement))]);
  const B = service({
    state: fresh(0),
    once: choose([true, false]),
    durable: choose([true, false]),
    requests: {
      put: (state, { box }: { box: Box }) => void put(state, box, undefined as never, "A"),
      get: (state) => (state.one.n > 0 ? state.one.n : notYet),
    },
  });
  const store = B.at("B");
  type Line = (node: SequentialNode<State>, box: Box) => Steps<unknown>;
  const local = (): Line => {
    const block = randomBlock(choose, [...changes, ...effects, ...extra]);
    return (node, box) => node.local((state, out) => block(state, box, out, "B"));
  };
  const waits: readonly Line[] = [
    (_node, box) => store.put({ box }),
    (node) => node.sleep(10),
    (node, box) => node.within(15, store.put({ box })),
    (node, box) => node.first(1, [store.get(), store.put({ box })]),
    function* (node, box) {
      box.n = (yield* node.within(15, store.get())) ?? 5;
    },
  ];
  const lines = [local(), choose(waits), choose([local(), local(), choose(waits)])];
  const A = sequential({
    state: (saved: number | null) => fresh(saved ?? 0),
    *main(node) {
      const box = { n: 3 };
      for (const line of lines) yield* line(node, box);
      yield* node.local((state) => (state.left = box.n));
    },
  });
  return { A, B };
}

const bounds = [
  {},
  { drops: 1 },
  { duplicates: 1 },
  { crashes: 1 },
  { crashes: 1, restarts: 1 },
  { crashes: 1, restarts: 1, lostSaves: 1 },
] as const;

function faultsWithin(choose: Choose, bound: object): Fault[] {
  const [from, to] = choose([
    ["A", "B"],
    ["B", "A"],
  ]);
  if ("drops" in bound) return [drop({ from, to, nth: choose([1, 2]) })];
  if ("duplicates" in bound) return [duplicate({ from, to, nth: choose([1, 2]), afterMs: choose([1, 30]) })];
  if (!("crashes" in bound)) return [];
  const saved = "lostSaves" in bound ? choose(["kept", "lost"]) : "kept";
  const [atMs, downMs] = [choose([0, 5, 15, 30]), choose([1, 40])];
  const inStep = { event: choose([1, 2, 3]), effects: choose([0, 1, 2]), saved };
  if (!("restarts" in bound)) return [choose([crash(from, { atMs }), crash(from, inStep)])];
  return [
    choose([
      crash(from, { atMs, saved, restartAtMs: atMs + downMs }),
      crash(from, { ...inStep, restartAfterMs: downMs }),
    ]),
  ];
}

const collectInto = (seen: Set<string>) =>
  always(
    "collected",
    (world: World) => seen.add(canonical(world.nodes.map((node) => [world.state(node), world.saved(node)]))).size > 0,
  );

const firings = 2;

/** @returns whether the search was complete without a remark, so that it was compared with simulations */
function compare(make: typeof randomHandlers, seed: number, isPlain: boolean): boolean {
  const random = seedrandom(String(seed));
  const choose: Choose = (items) => items[Math.floor(random() * items.length)]!;
  const protocol = make(choose, isPlain ? [] : [choose(references), choose([...references, ...surroundings])]);
  const faults = choose(bounds);
  const explored = new Set<string>();
  const properties = [collectInto(explored)];
  const found = explore({ protocol, faults, firings, properties, limits: { states: 3000 }, onFailure: "report" });
  const excuses = [
    ...found.remarks.filter((remark) => remark.includes("left out")),
    ...(found.failure ? ["refused"] : []),
  ];
  if (isPlain) expect(excuses, `seed ${seed}`).toEqual([]);
  if (excuses.length > 0 || found.distinct >= 3000) return false;
  for (let round = 0; round < 12; round++) {
    const reached = new Set<string>();
    const options = { protocol, seed: round, network: { reordering: 0.5, reorderingMs: 30 }, untilMs: 1500 };
    const run = simulate({
      ...options,
      faults: faultsWithin(choose, faults),
      properties: [collectInto(reached)],
      onFailure: "report",
    });
    if (run.counts.timers > firings) continue;
    expect(run.failure?.reason, `seed ${seed}`).toBeUndefined();
    expect(
      [...reached].filter((world) => !explored.has(world)),
      `seed ${seed}, ${JSON.stringify(faults)}`,
    ).toEqual([]);
    expect(snapshots(run).findLast(({ node }) => node === "B")?.state ?? null).toEqual(run.states.B);
  }
  return true;
}

const runs = Number(process.env.RUNS ?? 50);

test.for([
  ["plain handlers", randomHandlers, true],
  ["any handlers", randomHandlers, false],
  ["plain sequential code", randomSequential, true],
  ["any sequential code", randomSequential, false],
] as const)("explore covers simulate: %s", ([, make, isPlain]) => {
  const compared = Array.from({ length: runs }, (_, seed) => compare(make, seed, isPlain)).filter(Boolean);
  expect(compared.length).toBeGreaterThan(runs / 3);
});
