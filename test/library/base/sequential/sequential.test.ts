/** Sequential nodes: calls, requests, crashes, the cost of a step, and the tools that branch or replay a run. */
import ts from "typescript";
import { describe, expect, test } from "vitest";
import { always, crash, drop, endings, explore, keyValueService, notYet, rowStore, sequential, service } from "distlab";
import { simulate, snapshots } from "distlab";
import { withChanges } from "../../../../lib/explain/what-if/changes";
import type { Data, SequentialNode, StateOf, Steps, World } from "distlab";
import { withCounters } from "../../../../lib/explain/line-coverage/counters";
import { allowCounters } from "../../../../lib/explain/line-coverage/counter-runtime";
import { rulesOf } from "../../../../lib/explain/line-coverage/hits-to-lines";
import { linesOfRun } from "../../../../lib/explain/line-coverage/replay-with-counters";
import { appended, emptyJournal, entriesOf } from "../../../../lib/base/sequential/journal";

type Code = (node: SequentialNode) => Steps<unknown>;
type NodeState = StateOf<ReturnType<typeof echoAfter>>;

const kv = keyValueService().at("kv");
const steady = { network: { latencyMs: 5 } };

function* increment() {
  while (true) {
    const value = yield* kv.read<number>("n");
    if (yield* kv.compareAndSet("n", value, (value ?? 0) + 1)) return (value ?? 0) + 1;
  }
}

/** The result of `code`, run on a node beside these others. */
function resultOf(code: Code, others = {}, options = {}) {
  const ann = sequential({
    state: () => ({ result: null as Data }),
    *main(node) {
      const result = yield* code(node);
      yield* node.local((state) => void (state.result = result as Data));
    },
  });
  return simulate({ protocol: { ann, ...others }, ...steady, ...options }).states.ann!.result;
}

const echoAfter = (ms: number) =>
  sequential({
    requests: {
      *ping(_request, node) {
        yield* node.sleep(ms);
        return node.self;
      },
    },
  });

describe("calls", () => {
  test.each([1, 2, 3, 4, 5])("take effect once at the key-value service, on a bad network (seed %i)", (seed) => {
    const three = sequential({ retryMs: 30, main: (node) => node.all([increment(), increment(), increment()]) });
    const network = { loss: 0.3, duplication: 0.3, reordering: 0.3, reorderingMs: 200 };
    const faults = [crash("kv", { atMs: 50, restartAtMs: 70 })];
    const run = simulate({ protocol: { ann: three, bob: three, kv: keyValueService() }, network, faults, seed });
    expect([run.why, run.states.kv!.values]).toEqual(["quiet", { n: 6 }]);
  });

  test("take effect twice at a service without `once`, if a reply is lost", () => {
    const balances = (once: boolean) => {
      const bank = service({
        once,
        state: { balance: 100 },
        requests: { pay: (state, { amount }: { amount: number }) => (state.balance -= amount) },
      });
      const ann = sequential(() => bank.at("bank").pay({ amount: 30 }));
      return endings({ ann, bank }, { drops: 1 }, (states) => states.bank.balance).values;
    };
    expect([balances(false), balances(true)]).toEqual([[40, 70], [70]]);
  });

  test("a reply to the node's earlier life is not taken for a new one", () => {
    const tickets = service({ state: { next: 0 }, requests: { take: (state) => ++state.next } });
    const faults = [crash("ann", { atMs: 1, restartAtMs: 2 })];
    expect(resultOf(() => tickets.at("tickets").take(), { tickets }, { faults })).toBe(2);
  });

  test("all, first and within", () => {
    const others = { slow: echoAfter(300), quick: echoAfter(10), middle: echoAfter(100) };
    const pings = (node: SequentialNode) => Object.keys(others).map((to) => node.call(to, { kind: "ping" }));
    expect(resultOf((node) => node.all(pings(node)), others)).toEqual(["slow", "quick", "middle"]);
    expect(resultOf((node) => node.first(2, pings(node)), others)).toEqual(["quick", "middle"]);
    const patient = (node: SequentialNode) => node.all(pings(node).map((ping) => node.within(200, ping)));
    const results = function* (node: SequentialNode) {
      return (yield* patient(node)).map((name) => name ?? "too late");
    };
    expect(resultOf(results, others)).toEqual(["too late", "quick", "middle"]);
  });

  test("code may end with the results of steps that return nothing", () => {
    const naps = (node: SequentialNode) => node.all([node.sleep(5), node.sleep(9)]);
    expect(simulate({ protocol: { ann: sequential(naps) } }).why).toBe("quiet");
    const bed = sequential({ requests: { nap: (_request, node) => node.all([naps(node), naps(node)]) } });
    const both = [null, null];
    expect(resultOf((node) => node.call("bed", { kind: "nap" }), { bed })).toEqual([both, both]);
  });

  test("an abandoned call is not retried", () => {
    const ann = sequential((node) => node.within(50, kv.read("n")));
    const run = simulate({ protocol: { ann, kv: keyValueService() }, faults: [crash("kv", { atMs: 0 })] });
    expect([run.why, run.counts.sent]).toEqual(["quiet", 1]);
  });

  test("a held request is answered when another has changed the state", () => {
    const lock = service({
      once: true,
      state: { owner: "" },
      requests: {
        acquire: (state, _request, from) => (state.owner === "" ? void (state.owner = from) : notYet),
        release: (state) => void (state.owner = ""),
      },
    });
    const db = rowStore({ count: 0 });
    const adder = sequential(function* () {
      yield* lock.at("lock").acquire();
      yield* db.at("db").save({ count: (yield* db.at("db").load()).count + 1 });
      yield* lock.at("lock").release();
    });
    const faults = { drops: 1, crashes: { lock: 1 } };
    expect(endings({ ann: adder, bob: adder, lock, db }, faults, (states) => states.db.count).values).toEqual([2]);
  });
});

describe("a node that serves requests", () => {
  const front = (once: boolean) => sequential({ once, requests: { next: increment } });
  const system = (once: boolean) => ({
    ann: sequential(() => front(once).at("front").next()),
    front: front(once),
    kv: keyValueService(),
  });

  test("calls others and answers, several requests at a time", () => {
    const calls = front(false).at("front");
    const results = resultOf((node) => node.all([calls.next(), calls.next(), calls.next()]), {
      front: front(false),
      kv: keyValueService(),
    });
    expect((results as number[]).toSorted()).toEqual([1, 2, 3]);
  });

  test("ignores the repeat of an unfinished request, and with `once` that of a finished one", () => {
    const value = (once: boolean, from: string, to: string) =>
      simulate({ protocol: system(once), ...steady, faults: [drop({ from, to, nth: 1 })] }).states.kv!.values;
    expect([value(false, "kv", "front"), value(false, "front", "ann"), value(true, "front", "ann")]).toEqual([
      { n: 1 },
      { n: 2 },
      { n: 1 },
    ]);
  });

  test("finds what it saved after a crash", () => {
    const ann = sequential({
      state: (saved: number | null) => ({ lives: saved ?? 0 }),
      main: (node) => node.local((state, out) => out.save(++state.lives)),
    });
    const faults = [10, 30].map((atMs) => crash("ann", { atMs, restartAtMs: atMs + 5 }));
    expect(simulate({ protocol: { ann }, faults }).states.ann!.lives).toBe(3);
  });
});

describe("long and branching runs", () => {
  function counting(rounds: number) {
    const work = { lines: 0 };
    const db = rowStore({ count: 0 });
    const ann = sequential(function* () {
      for (let count = 1; count <= rounds; count++) {
        work.lines += 1;
        yield* db.at("db").save({ count });
      }
    });
    return { work, run: simulate({ protocol: { ann, db }, ...steady, untilMs: 1e6 }) };
  }

  test("each line runs once in a simulation, and once more when the run is replayed", () => {
    const { work, run } = counting(3000);
    expect([run.states.db!.count, work.lines]).toEqual([3000, 3000]);
    const [before, last] = snapshots(run)
      .filter(({ node }) => node === "ann")
      .slice(-3, -1)
      .map(({ state }) => (state as NodeState).running.tasks[0]!.journal);
    expect(work.lines).toBe(6000);
    // What a step copies is what its state does not share with the one before.
    const partsOf = (value: unknown): unknown[][] => (Array.isArray(value) ? [value, ...value.flatMap(partsOf)] : []);
    const shared = new Set(partsOf(before));
    expect(
      partsOf(last)
        .filter((part) => !shared.has(part))
        .flat().length,
    ).toBeLessThan(40);
  });

  test("a journal gives back its entries at every length", () => {
    let journal = emptyJournal();
    const entries = Array.from({ length: 600 }, (_, index) => [[index]]);
    for (const [index, entry] of entries.entries()) {
      journal = appended(journal, entry);
      if (index % 7 === 0) expect(entriesOf(journal)).toEqual(entries.slice(0, index + 1));
    }
  });

  test("What if changes a run, and Show code replays it", () => {
    const { run } = counting(5);
    const changed = withChanges(run, [{ at: 22, kind: "crash", node: "ann" }]).run;
    expect(snapshots(changed).findLast(({ node }) => node === "db")!.state).toMatchObject({ count: 3 });
    const { differsAt, steps } = linesOfRun(run);
    expect([differsAt, steps.length]).toEqual([undefined, run.counts.steps]);
  });

  test("Show code marks only the lines between one call and the next", () => {
    const text = `function* main() {
      const one = yield* kv.read("a");
      const other = yield* kv.read("b");
      if (one === other)
        yield* kv.write("c", 1);
    }`;
    const { file, code } = withCounters(ts, { name: "cell.ts", text }, '"cell"');
    allowCounters();
    const main = new Function("kv", `return ${code}`)(kv);
    const { steps } = linesOfRun(simulate({ protocol: { ann: sequential(main), kv: keyValueService() } }));
    const marked = steps.filter(({ node }) => node === "ann").map((step) => rulesOf([file], step)[0]?.lines);
    expect(marked).toEqual([[2], [3], [4, 5], undefined]);
  });

  test("the checker finds the lost update, and none with compare-and-set", () => {
    function* careless() {
      yield* kv.write("n", ((yield* kv.read<number>("n")) ?? 0) + 1);
    }
    const holds = (main: Code) => {
      const protocol = { ann: sequential(main), bob: sequential(main), kv: keyValueService() };
      const isDone = (world: World) =>
        ["ann", "bob"].every((node) => (world.state(node) as NodeState).running.tasks.length === 0);
      const both = always<typeof protocol>(
        "both count",
        (world) => !isDone(world) || world.state("kv")!.values["n"] === 2,
      );
      return explore({ protocol, properties: [both], firings: 1, faults: { duplicates: 1 } }).holds;
    };
    expect([holds(careless), holds(increment)]).toEqual([false, true]);
  });
});

describe("mistakes are named", () => {
  const run = (main: unknown) => () => simulate({ protocol: { ann: sequential(main as Code), kv: keyValueService() } });

  test.each([
    [
      function* () {
        yield kv.read("n");
      },
      /write yield\* before each call/,
    ],
    [() => 1, /main is a plain function/],
    [async () => 1, /main is async.*yield\* in place of await/],
    [
      function* (node: SequentialNode) {
        while (true) yield* node.local(() => 1);
      },
      /10000 steps without waiting/,
    ],
    [(node: SequentialNode) => node.call("kv", { kind: "read", id: 3 }), /has a field id/],
    [
      (node: SequentialNode) => node.call("kv", { kind: "raed" }),
      /"raed"; this node serves read, write, compareAndSet/,
    ],
    [(node: SequentialNode) => node.local(() => new Map()), /result of node.local is a Map/],
  ])("case %#", (main, message) => expect(run(main)).toThrow(message));

  test("code that does something else when it is run again", () => {
    let calls = 0;
    const ann = sequential(() => kv.read(`key ${calls++}`));
    const { trace, protocols } = simulate({ protocol: { ann, kv: keyValueService() } });
    const states = new Map(
      snapshots({ trace, protocols })
        .slice(0, 2)
        .map(({ node, state }) => [node, structuredClone(state)]),
    );
    const event = trace.events.findIndex(({ kind }) => kind === "deliver");
    expect(() => snapshots({ trace, protocols }, { event, states })).toThrow(
      /did something else when it was run again/,
    );
  });
});

test("with retryMs: Infinity, an unanswered call is sent only once", () => {
  const callsSent = (retryMs: number): number => {
    const client = sequential({ retryMs, main: (node) => node.call("silent", { kind: "ask" }) });
    const silent = { name: "silent", start: () => ({}), onMessage() {} };
    return simulate({ protocol: { client, silent }, untilMs: 2500 }).counts.sent;
  };
  expect(callsSent(1000)).toBe(3);
  expect(callsSent(Infinity)).toBe(1);
});
