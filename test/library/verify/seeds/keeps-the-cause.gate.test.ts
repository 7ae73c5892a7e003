/** A shrunk run keeps the fault that caused its failure, and is possible under the stated network and time. */
import { always, checkSeeds, crash, drop, duplicate, explore, holdLinks, linkFault, partition, pause } from "distlab";
import { delay, shrinkRun, toSimulation } from "distlab";
import type { Fault, Out, Protocol, SimulateOptions } from "distlab";
import { expect, test } from "vitest";

type Node = Protocol<{ count: number }, string, string, string>;

function beat(out: Out<string, string, string>): void {
  out.send("B", "beat");
  out.setTimer("beat", [100, 100]);
}

/** A backup takes over when the heartbeats stop, which needs a fault. */
function pair(timeoutMs: number): { P: Node; B: Node } {
  return {
    P: {
      name: "primary",
      start(_self, _saved, out) {
        beat(out);
        return { count: 0 };
      },
      onTimer: (_state, _timer, out) => beat(out),
      onMessage() {},
    },
    B: {
      name: "backup",
      start(_self, _saved, out) {
        out.setTimer("takeOver", [timeoutMs, timeoutMs]);
        return { count: 0 };
      },
      onTimer: (state) => void (state.count += 1),
      onMessage: (_state, _message, _from, out) => out.setTimer("takeOver", [timeoutMs, timeoutMs]),
    },
  };
}

const properties = [always("B does not take over", (world) => !Object(world.state("B")).count)];
const synchronous = {
  protocol: pair(150),
  properties,
  time: "synchronous",
  network: "ordered",
  faults: { drops: 1 },
} as const;
const window = { atMs: 1000, untilMs: 3000 };

test("a loss on an ordered link stays, also if the run is shrunk again", () => {
  const { smallest } = checkSeeds({ seeds: 20, failuresMax: 1, run: () => toSimulation(synchronous) });
  expect(String(smallest)).toContain("is lost");
  expect(String(shrinkRun(smallest!))).toContain("is lost");
});

test("a synchronous counterexample keeps its loss, unless asynchronous time is asked for", () => {
  const run = explore(synchronous).counterexample!;
  expect(String(shrinkRun(run))).toContain("is lost");
  expect(shrinkRun(run, { time: "asynchronous" })!.size).toBe(1);
});

test.each<[string, Fault, string]>([
  ["a partition", partition([["P"], ["B"]], { atMs: 1000 }), "is lost"],
  ["a lossy link", linkFault("P", "B", { ...window, loss: 1 }), "is lost"],
  ["a pause", pause("P", window), 'pause("P"'],
  ["a held link", holdLinks(["P"], ["B"], { atMs: 1000 }), 'holdLinks(["P"]'],
])("a long run shows %s, and no fault that it does not need", (_name, fault, cause) => {
  const faults = [fault, holdLinks(["B"], ["P"], { atMs: 1 })];
  const text = String(shrinkRun({ protocol: pair(1000), properties, faults, untilMs: 5000 }, { movesMax: 10_000 }));
  expect(text).toContain(cause);
  expect(text).not.toContain('holdLinks(["B"]');
});

test.each([false, true])("a late copy may hold up an ordered link (original lost: %s)", (isLost) => {
  const losses = isLost ? [linkFault("P", "B", { atMs: 0, untilMs: 1, loss: 1 })] : [];
  const faults = [...losses, duplicate({ from: "P", to: "B", nth: 1, afterMs: 500 })];
  const failure = shrinkRun({ protocol: pair(150), properties, faults, network: { ordered: true }, untilMs: 1000 });
  expect(failure!.schedule.moves.map(({ kind }) => kind)).toContain("duplicate");
});

test("a crash does not excuse a timer that was overdue before it", () => {
  const { P, B } = pair(150);
  const counting: Node = { ...P, onTimer: (state) => void (state.count += 1) };
  // B reports its timeout to P, which must hear of it before it crashes.
  const reporting: Node = { ...B, onTimer: (_state, _timer, out) => out.send("P", "report") };
  const protocol = {
    P: { ...counting, onMessage: (_state, _message, _from, out) => out.save("heard") } satisfies Node,
    B: reporting,
  };
  const survives = always("P survives the report", (world) => world.state("P") !== null || world.saved("P") === null);
  const faults = [drop({ from: "P", to: "B", nth: 1 }), crash("P", { atMs: 500 })];
  const { moves } = shrinkRun({ protocol, properties: [survives], faults }, { time: "as simulated" })!.schedule;
  expect(moves).toContainEqual({ kind: "timer", node: "P", timer: "beat", atMs: 100 });
});

test("a timer does not keep the shorter delay that a removed step had given it", () => {
  const { P, B } = pair(150);
  const hurried: Node = { ...B, onMessage: (_state, _message, _from, out) => out.setTimer("takeOver", [1, 1]) };
  const { moves } = shrinkRun({ protocol: { P, B: hurried }, properties, untilMs: 500 })!.schedule;
  expect(moves.map(({ kind }) => kind)).toEqual(["deliver", "timer"]);
});

const loss = drop({ from: "P", to: "B", nth: 2 });
const generous = { bandwidthBytesPerMs: 1e6 };

test.each<[string, Partial<SimulateOptions>]>([
  ["a pause after the failure", { faults: [loss, pause("B", { atMs: 5000, untilMs: 5010 })] }],
  ["a short pause before it", { faults: [loss, pause("P", { atMs: 20, untilMs: 21 })] }],
  ["a tiny delay", { faults: [loss, delay({ from: "P", to: "B", nth: 1, byMs: 1 })] }],
  [
    "the latency of a lossy link",
    { faults: [linkFault("P", "B", { atMs: 50, untilMs: 900, loss: 1, latencyMs: 11 })] },
  ],
  ["a generous bandwidth", { faults: [loss], network: generous }],
  ["one link's bandwidth", { faults: [loss], network: { links: { "P->B": generous } } }],
])("%s does not take the place of a loss", (_name, harmless) => {
  const options = { protocol: pair(150), properties, ...harmless };
  for (const report of [shrinkRun(options, { movesMax: 2000 }), checkSeeds({ seeds: 1, run: () => options })]) {
    expect(String(report)).toContain("is lost");
    expect(String(report)).not.toContain("Its timing");
  }
});

test("of two pauses of one node, only the harmful one is named", () => {
  const faults = [pause("P", { atMs: 20, untilMs: 21 }), pause("P", { atMs: 50, untilMs: 900 })];
  const text = String(shrinkRun({ protocol: pair(150), properties, faults }, { movesMax: 2000 }));
  expect(text.match(/atMs: \d+/g)).toEqual(["atMs: 50"]);
});

test("a delay that the budget leaves untried is only a possible cause", () => {
  const faults = [drop({ from: "P", to: "B", nth: 100 }), pause("B", { atMs: 20, untilMs: 21 })];
  const failure = shrinkRun({ protocol: pair(150), properties, faults, untilMs: 20_000 }, { movesMax: 1500 });
  expect(String(failure)).toContain("Its timing may come from");
});
