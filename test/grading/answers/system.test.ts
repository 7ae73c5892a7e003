/** A whole system in the answer's realm: it behaves as it does natively, and what breaks a limit is a handler that fails. */
import { expect, test } from "vitest";
import { grading } from "distlab";
import type { AnyProtocol, Data } from "distlab";
import { withTimeLimit } from "../../../lib/course/grading/realm/realm";
import { step } from "../../../lib/base/step";
import { gossip, inCheck, load, run } from "./gossip-system";

inCheck("an old state can be stepped again, and a view keeps what has not changed", () => {
  const { system } = load(gossip());
  const environment = { localTime: () => 0, choose: () => 1 };
  const take = (state: Data, round: number) =>
    step(system.protocol, "A", state, { kind: "message", from: "B", message: { entry: { round } } }, environment).state;
  const first = take(step(system.protocol, "A", null, { kind: "start", saved: null }, environment).state, 1);
  const [left, right] = [take(first, 2), take(first, 3)];
  const viewOf = (state: Data) => system.viewOf(state) as { log: { round: number }[]; told: Data };
  expect([take(left, 4), right].map((state) => viewOf(state).log.map(({ round }) => round))).toEqual([
    [1, 2, 4],
    [1, 3],
  ]);
  expect(viewOf(right).log[0]).toBe(viewOf(first).log[0]);
  expect(viewOf(right).told).toBe(viewOf(first).told);
});

inCheck("nodes share no variables, and a crash loses them", () => {
  const { system } = load(`let boots = 0; ${gossip()}`.replace("rounds: 0", "rounds: 0, boots: ++boots"));
  expect(Object.values(run(system.withStates).states).map((state) => (state as { boots: number }).boots)).toEqual([
    1, 1, 1,
  ]);
});

test.each([
  ["globalThis.disk = state.log;", "globalThis"],
  ["Math.disk ??= new Map();", "Math"],
  ["Array.prototype.push.disk = state.log;", "Array.prototype.push"],
  ["Math.hypot = () => state.log;", "Math"],
  ["Object.getPrototypeOf([].keys()).disk = state.log;", "an iterator's prototype"],
  ["out.send.disk = state.log;", "out.send"],
])("data cannot outlive a crash by %s", (line, object) =>
  withTimeLimit(600_000, () => {
    const { system } = load(gossip(line));
    expect(run(system.protocol).failure?.reason).toContain(`the answer has changed ${object}, which all nodes share`);
  }),
);

inCheck("a reserved name that is added to a state fails the run that is shown", () => {
  const { system } = load(gossip("state.table = state.rounds > 4 ? { ['__proto__']: 1 } : {};"));
  expect(run(system.withStates, 1, { faults: [] }).failure?.reason).toContain(
    "state.table.__proto__ is a field with a reserved name",
  );
});

inCheck("the last match of a pattern does not outlive a crash", () => {
  const { system } = load(gossip("/.+/.test('disk');").replace("rounds: 0", "rounds: 0, found: RegExp.input"));
  expect(run(system.withStates).states["B"]).toMatchObject({ found: "" });
});

inCheck("messages among peers stay unread, and the run is the same", () => {
  const { native, nativeView, answer } = load(gossip());
  const system = grading.systemFrom(answer, "server", [["A", "B", "C"]], { view: "view", peers: ["A", "B"] });
  const [expected, { trace, states }] = [run(native), run(system.protocol)];
  expect(system.viewOf(states["B"]!)).toEqual(nativeView(expected.states["B"]!));
  const read = trace.events.flatMap((one) => (one.kind === "send" && "entry" in Object(one.message) ? [one.to] : []));
  expect(new Set(read)).toEqual(new Set(["C"]));
  expect(run(system.withStates).trace.events).toEqual(expected.trace.events);
});

inCheck("each save is what the data was at that moment, however it has changed since the last", () => {
  const { native, system } = load(
    gossip(`
      const shapes = [1, "a\\n", null, [], {}, [1, 2], { a: 1 }, { b: 1, a: [2] }, [[[[[[[[[0]]]]]]]]], state.log[0] ?? 0];
      state.disk ??= [{}];
      for (let change = 0; change < 6; change++) {
        let place = state.disk;
        const inner = () => Object.values(place).filter((one) => one && typeof one === "object" && !Object.isFrozen(one));
        while (inner().length > 0 && out.choose([true, true, true, false])) place = out.choose(inner());
        const field = Array.isArray(place) ? out.choose([0, place.length]) : out.choose(["a", "b", "c"]);
        if (out.choose([true, true, false])) place[field] = out.choose(shapes.map((one) => Object.isFrozen(one) ? one : JSON.parse(JSON.stringify(one))));
        else if (Array.isArray(place)) place.shift();
        else delete place[field];
        out.save({ log: [], disk: state.disk });
      }`),
  );
  const saves = (protocol: AnyProtocol) =>
    run(protocol).trace.events.flatMap((one) => (one.kind === "save" ? [JSON.stringify(one.saved)] : []));
  expect(new Set(saves(native)).size).toBeGreaterThan(100);
  expect(saves(system.withStates)).toEqual(saves(native));
});

inCheck("a change inside a shallowly frozen object is saved, viewed and made only once", () => {
  const change = "state.told.box.log.push(state.rounds); out.save(state.told.box);";
  const { native, nativeView } = load(gossip(`state.told.box ??= { log: [] }; ${change}`));
  const { system } = load(gossip(`state.told.box ??= Object.freeze({ log: [] }); ${change}`));
  const [expected, actual] = [run(native), run(system.withStates)];
  expect(expected.failure).toBeUndefined();
  expect(actual.trace.events).toEqual(expected.trace.events);
  expect(system.viewOf(actual.states["A"]!)).toEqual(nativeView(expected.states["A"]!));
});
