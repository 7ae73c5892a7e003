/** A system in the answer's realm runs as it does natively, and a handler that breaks a limit fails. */
import { describe, expect } from "vitest";
import { always, checkSeeds, explore } from "distlab";
import type { AnyProtocol, Data } from "distlab";
import { snapshots } from "../../../lib/base/trace/replay";
import { gossip, inCheck, load, run } from "./gossip-system";

const asText = (value: unknown) => JSON.parse(JSON.stringify(value));
const withoutSaved = (value: unknown) => JSON.stringify(value, (field, item) => (field === "saved" ? 0 : item));

describe.each([
  ["chance", ""],
  ["a clock that is read now and then", "if (to === 'B') state.told.at = out.localTime;"],
  [
    "lists in a list that shrink",
    "(state.rows ??= [[1], [2, 3]])[state.rounds % 2].length = 1; state.rows[0].push(to);",
  ],
  [
    "a field that moves to the end",
    "const { log } = state; delete state.log; state.log = log; delete state.told[out.choose(peers)];",
  ],
  ["one object in two places", "state.again ??= state.told; state.again.twice = state.rounds;"],
])("a system with %s", (_name, line) => {
  inCheck("runs as it does natively", () => {
    const { native, nativeView, system } = load(gossip(line));
    for (const seed of [1, 2, 3]) {
      const [expected, fast, open] = [run(native, seed), run(system.protocol, seed), run(system.withStates, seed)];
      expect(expected.failure).toBeUndefined();
      expect(open.trace.events).toEqual(expected.trace.events);
      expect(asText(open.states)).toEqual(expected.states);
      expect(withoutSaved(fast.trace.events)).toBe(withoutSaved(expected.trace.events));
      for (const [found, node] of [
        [fast, "A"],
        [open, "B"],
      ] as const) {
        expect(system.viewOf(found.states[node]!)).toEqual(nativeView(expected.states[node]!));
        expect(system.sizeOf(found.saved[node]!)).toBe(JSON.stringify(expected.saved[node]).length);
      }
      // The run that is shown is played again, on copies.
      expect(JSON.stringify(snapshots(open))).toBe(JSON.stringify(snapshots(expected)));
    }
    expect(system.readsClock()).toBe(line.includes("localTime"));
  });
});

inCheck("explore and the shrinker find what they find natively", () => {
  const { native, nativeView, system } = load(gossip());
  const short = (viewOf: (state: Data) => Data) =>
    always("the log is short", (world) => (viewOf(world.state("A")) as { log: Data[] }).log.length < 2);
  const explored = (protocol: AnyProtocol, viewOf: (state: Data) => Data) => {
    const found = explore({ protocol, nodes: 3, firings: 2, properties: [short(viewOf)], onFailure: "report" });
    return [found.distinct, found.counterexample!.lines];
  };
  expect(explored(system.withStates, system.viewOf)).toEqual(explored(native, nativeView));
  const shrunk = (protocol: AnyProtocol, viewOf: (state: Data) => Data) =>
    checkSeeds({ seeds: 1, run: (seed) => ({ protocol, nodes: 3, seed, untilMs: 200 }), properties: [short(viewOf)] })
      .smallest!.schedule;
  expect(shrunk(system.protocol, system.viewOf)).toEqual(shrunk(native, nativeView));
});

describe.each([
  ["for (;;) {}", "was stopped after 1000000 steps"],
  ["try { for (;;) {} } catch {}", "was stopped after 1000000 steps"],
  ["for (let turn = 0; turn < 900_000; turn++) {}", "more than 50000000 steps since it started"],
  ["for (;;) out.send(to, 1);", "called out more than 5000 times"],
  ["out.send(to, 'x'.repeat(100_001));", "message has more than 100000 characters"],
  ["state.big = 'x' + state.big + state.big + state.big;", "state has more than 1000000 characters"],
  ["state.big = state.big?.concat(state.big) ?? [1];", "state has more than 1000000 characters"],
  ["state.seen = new Set();", "state.seen is an object of a class"],
  ["out.send(to, { at: undefined });", "message.at is nothing"],
  ["out.send('Z', 1);", "called send: to is Z"],
  ["state.told.none.count = 1;", "failed with TypeError"],
  ["if (state.log[0]) state.log[0].round = 0;", "frozen, so copy them first"],
  ["return { ...state };", "returned a new state"],
  ["out.complete(1);", "only for the clients"],
])("a handler that does %s", (line, reason) => {
  inCheck("fails, at the same step in both protocols", () => {
    const { system } = load(gossip(line));
    const [fast, open] = [system.protocol, system.withStates].map((one) => run(one, 1, { untilMs: 2000, faults: [] }));
    expect(fast!.failure?.reason).toContain(reason);
    expect([open!.failure?.message, open!.events]).toEqual([fast!.failure!.message, fast!.events]);
  });
});

inCheck("the steps of nodes are not among those of the check", () => {
  const { system, answer } = load(gossip("for (let turn = 0; turn < 900_000; turn++) {}"));
  answer.inOneCheck!(() => {
    // 110 calls of 900,000 steps are all that a check has.
    for (const seed of [1, 2, 3]) expect(run(system.protocol, seed).failure).toBeUndefined();
    expect(answer.call("view", { log: [], told: 1 })).toEqual({ log: [], told: 1 });
  });
});
