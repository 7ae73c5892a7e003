/** Faults that react to a run, and links that are held. */
import { describe, expect, test } from "vitest";
import { crash, cutLinks, drop, faultText, holdLinks, pause, simulate } from "../../../lib/sim";
import type { Adversary, LiveRun, Run } from "../../../lib/sim";
import { stream, ticker } from "./small";

const network = { latencyMs: 1 };
const arrivals = ({ trace }: Pick<Run, "trace">) =>
  trace.events.flatMap((event) => (event.kind === "deliver" ? [event.at] : []));

/** Runs with the adversary, and again with the faults that it left behind. */
function attacked(faults: Adversary) {
  const run = simulate({ protocol: ticker, network, untilMs: 55, faults });
  const again = simulate(run.options);
  expect([again.trace.events, again.events, again.notes]).toEqual([run.trace.events, run.events, run.notes]);
  return { run, faults: run.options.faults!.map(faultText) };
}

describe("links that are held", () => {
  const faults = [holdLinks(["A"], ["B"], { atMs: 1.5, healAtMs: 5 })];

  test("deliver everything at the end, in order, also before what arrives at that very moment", () => {
    const run = simulate({ protocol: stream(5), network, faults });
    expect(arrivals(run)).toEqual([5, 5, 5, 5, 6]);
    expect(run.states["B"]!.got.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5]);
    expect(run.trace.events.flatMap((event) => (event.kind === "condition" ? [event.what] : []))).toEqual([
      "has to wait for messages from A",
      "gets messages from A again",
    ]);
  });

  test("keep their messages among those on their way", () => {
    const run = simulate({ protocol: stream(5), network, faults, until: ({ messages }) => messages.length === 3 });
    expect(run.endedAtMs).toBe(3);
  });

  test.each([4.5, 6.5, 8.5])("keep the order with what waits at a node that is paused until %d ms", (untilMs) => {
    const both = [pause("B", { atMs: 1.5, untilMs }), holdLinks(["A"], ["B"], { atMs: 3.5, healAtMs: 6.5 })];
    for (const schedule of [both, both.toReversed()]) {
      const { states } = simulate({ protocol: stream(6), network, faults: schedule });
      expect(states["B"]!.got.map(({ number }) => number)).toEqual([1, 2, 3, 4, 5, 6]);
    }
  });

  test("wait for the last of two holds", () => {
    const both = [...faults, holdLinks(["A"], ["B"], { atMs: 4, healAtMs: 9 })];
    expect(arrivals(simulate({ protocol: stream(2), network, faults: both }))).toEqual([9, 9]);
  });
});

describe("an adversary", () => {
  test("sees each step with its input and its effects, and nothing of the nodes' states", () => {
    const steps: unknown[] = [];
    attacked((run) =>
      run.afterStep(({ node, input, effects }) => steps.push([node, input, effects.map(({ kind }) => kind)])),
    );
    expect(steps.slice(2, 4)).toEqual([
      ["A", { kind: "timer", timer: "tick" }, ["save", "send", "setTimer"]],
      ["B", { kind: "message", from: "A", message: { kind: "Tick", number: 1 } }, []],
    ]);
  });

  test("crashes a node right after a step, and restarts it when it likes", () => {
    const { run, faults } = attacked((live) => {
      live.afterStep(({ effects }) => {
        if (live.nowMs !== 20 || effects[0]?.kind !== "save") return;
        const down = live.inject(crash("A", { atMs: live.soonMs }));
        expect(live.isUp("A")).toBe(false);
        live.at(33, () => live.end(down));
      });
    });
    expect(faults).toEqual(['crash("A", { atMs: 20.01, restartAtMs: 33.01 })']);
    expect(arrivals(run).map(Math.round)).toEqual([11, 21, 44, 54]);
  });

  test("crashes a node between two effects", () => {
    const { run, faults } = attacked((live) =>
      live.beforeEffect((_step, effect) => (effect.kind === "send" && live.nowMs === 20 ? {} : undefined)),
    );
    expect(faults).toEqual(['crash("A", { event: 3, effects: 1 })']);
    expect([run.saved["A"]?.ticks, arrivals(run)]).toEqual([2, [11]]);
  });

  test("holds a link until it releases it", () => {
    const { run } = attacked((live) => {
      const held = live.inject(holdLinks(["A"], ["B"], { atMs: live.soonMs }));
      live.at(35, () => live.end(held));
    });
    expect(arrivals(run)).toEqual([35.01, 35.01, 35.01, 41, 51]);
  });

  test("injects faults that come first at their moment, like planned ones", () => {
    const { run } = attacked((live) => live.at(25, () => live.inject(crash("A", { atMs: 30 }))));
    expect(run.saved["A"]?.ticks).toBe(2);
  });

  test("does not prolong a run with its alarms", () => {
    let rang = 0;
    const run = simulate({ protocol: stream(1), network, faults: (live) => live.at(500, () => (rang = live.nowMs)) });
    expect([rang, run.endedAtMs, run.why]).toEqual([500, 2, "quiet"]);
  });

  test.each<readonly [string, (live: LiveRun) => unknown]>([
    [
      "inject(fault).atMs is 25; it must be run.soonMs, which is 25.01",
      (live) => live.inject(crash("A", { atMs: 25 })),
    ],
    ["inject(fault).node", (live) => live.inject(crash("Z", { atMs: 30 }))],
    ["inject(fault).kind", (live) => live.inject(drop({ from: "A", to: "B", nth: 9 }) as never)],
    ["an earlier fault has crashed it", (live) => [30, 40].map((atMs) => live.inject(crash("A", { atMs })))],
    ["that has no end yet", (live) => live.end(live.inject(cutLinks(["A"], ["B"], { atMs: 30, healAtMs: 40 })))],
    ["at(atMs) is 3", (live) => live.at(3, () => {})],
    ["restartAfterMs is -1", (live) => live.beforeEffect(() => ({ restartAfterMs: -1 }))],
  ])("is told its own mistake, which is not the protocol's: %s", (message, mistake) => {
    const faults: Adversary = (live) => live.at(25, () => mistake(live));
    expect(() => simulate({ protocol: ticker, faults, onFailure: "report" })).toThrow(message);
  });
});
