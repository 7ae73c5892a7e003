/** SWIM: one probe a period, suspicion that can be denied, and death that cannot. */
import { describe, expect, test } from "vitest";
import { crash, cutLinks, explore, pause, simulate, swim, swimHandlers, swimWith } from "distlab";
import type { SwimRumour, Run, SwimMessage, SwimState } from "distlab";
import { nobodyAliveIsDeclaredDead, overrides, someoneDenies } from "../../../lib/protocols/failure-detection/swim";
import { expectTrace } from "../../support/traces";
import { roundsUpTo, small } from "./swim-setup";

const states = (run: Run): readonly SwimState[] =>
  Object.values(run.states).flatMap((state) => (state === null ? [] : [state as SwimState]));
const dead = (run: Run): readonly string[] =>
  states(run).map(({ beliefs }) =>
    Object.keys(beliefs)
      .filter((node) => beliefs[node]!.status === "dead")
      .join(),
  );

describe("SWIM (Das, Gupta and Motivala 2002)", () => {
  test("a crashed member is suspected, then declared dead, and everybody hears it as gossip", () => {
    const run = simulate({
      protocol: swim({ members: 3, suspicionMs: 2000 }),
      network: { latencyMs: 10 },
      faults: [crash("C", { atMs: 500 })],
      properties: [nobodyAliveIsDeclaredDead],
      untilMs: 6000,
    });
    expect(run.violation).toBeUndefined();
    expect(dead(run)).toEqual(["C", "C"]);
    expectTrace(run.trace, "swim-a-member-dies");
  });

  test("a link that is bad between two members alone makes no suspect: a third one pings for them", () => {
    const faults = [cutLinks(["A"], ["B"], { atMs: 0 }), cutLinks(["B"], ["A"], { atMs: 0 })];
    const rumours = (helpers: number): number =>
      simulate({ protocol: swim({ members: 3, helpers }), faults, untilMs: 10_000 }).trace.events.filter(
        (event) =>
          event.kind === "deliver" &&
          (event.message as SwimMessage).news.some((rumour) => rumour.status === "suspected"),
      ).length;
    expect(rumours(3)).toBe(0);
    expect(rumours(0)).toBeGreaterThan(0);
  });

  test("a member that pauses for two periods is suspected, denies it and is trusted again", () => {
    const faults = [pause("C", { atMs: 1900, untilMs: 4500 })];
    const run = simulate({ protocol: swim(), faults, properties: [nobodyAliveIsDeclaredDead], untilMs: 20_000 });
    expect(run.violation).toBeUndefined();
    expect(states(run).map(({ beliefs }) => beliefs["C"])).toEqual(
      Array.from({ length: 5 }, () => ({ status: "alive", incarnation: 1 })),
    );
  });

  test("round robin: nobody waits for longer than 2n − 1 rounds of the same member to be probed (section 4.3)", () => {
    const members = 6;
    const run = simulate({ protocol: swim({ members }), network: { latencyMs: 10 }, untilMs: 200_000 });
    const last = new Map<string, number>();
    const gaps: number[] = [];
    for (const event of run.trace.events) {
      if (event.kind !== "deliver") continue;
      const message = event.message as SwimMessage;
      if (message.kind !== "Ping") continue;
      const pair = `${message.asker} ${event.node}`;
      gaps.push(message.round - (last.get(pair) ?? 0));
      last.set(pair, message.round);
    }
    expect(gaps.length).toBeGreaterThan(1000);
    expect(Math.max(...gaps)).toBeLessThanOrEqual(2 * members - 1);
    expect(Math.max(...gaps)).toBeGreaterThan(members);
  });

  test("which rumour is newer (section 4.2)", () => {
    const alive = (incarnation: number) => ({ status: "alive" as const, incarnation });
    const suspected = (incarnation: number) => ({ status: "suspected" as const, incarnation });
    const gone = (incarnation: number) => ({ status: "dead" as const, incarnation });
    expect(overrides(suspected(1), alive(1))).toBe(true);
    expect(overrides(suspected(0), alive(1))).toBe(false);
    expect(overrides(alive(1), suspected(1))).toBe(false);
    expect(overrides(alive(2), suspected(1))).toBe(true);
    expect(overrides(suspected(1), suspected(1))).toBe(false);
    expect(overrides(gone(0), alive(7))).toBe(true);
    expect(overrides(alive(7), gone(0))).toBe(false);
    expect(overrides(gone(1), gone(0))).toBe(false);
  });

  test("in synchronous time two members are accurate, and no crash is missed, in every interleaving of five rounds", () => {
    const verdict = explore({ protocol: swim(small), faults: { crashes: 1 }, within: roundsUpTo(5) });
    // Whether a crash in the last round will be found lies beyond the bounds.
    expect(verdict.verdicts.map(({ outcome }) => outcome)).toEqual(["held", "unknown"]);
    expect(verdict.distinct).toMatchInlineSnapshot(`185`);
  });

  test("where one message may be lost, a member may suspect the other, and hears the denial in time", () => {
    const verdict = explore({
      protocol: swim(small),
      properties: [nobodyAliveIsDeclaredDead, someoneDenies],
      faults: { drops: 1 },
      within: roundsUpTo(6),
    });
    expect(verdict.verdicts.map(({ outcome }) => outcome)).toEqual(["held", "held"]);
    expect(verdict.distinct).toMatchInlineSnapshot(`438`);
  });

  test("in asynchronous time a living member is declared dead: the shortest run", () => {
    const { counterexample } = explore({ protocol: swim(small), time: "asynchronous", firings: 3 });
    expect(counterexample?.sentence).toMatch(/has declared . dead, but . is running/);
    expectTrace(counterexample!.trace, "swim-in-asynchronous-time");
  });

  test.each([
    [{ periodMs: 0 }, "periodMs is 0; it must be a time above 0"],
    [{ answerTimeoutMs: 1000 }, "answerTimeoutMs is 1000; it must be a time below periodMs, 1000"],
    [{ helpers: -1 }, "helpers is -1; it must be a whole number, 0 or more"],
    [{ tellings: 0 }, "tellings is 0; it must be a whole number, 1 or more"],
  ])("%o is refused", (options, message) => {
    expect(() => swim(options)).toThrow(message);
  });
});

describe("broken twins of SWIM are caught", () => {
  test("no suspicion: whoever does not answer once is dead, and one lost message kills", () => {
    const hasty = swimWith({ unanswered: swimHandlers.confirm });
    const { counterexample } = explore({
      protocol: hasty(small),
      properties: [nobodyAliveIsDeclaredDead],
      faults: { drops: 1 },
    });
    expect(counterexample?.sentence).toMatch(/has declared . dead, but . is running/);
    expectTrace(counterexample!.trace, "swim-without-suspicion");
    const paused = simulate({ protocol: hasty(), faults: [pause("C", { atMs: 1900, untilMs: 4500 })] });
    expect(dead(paused).some((list) => list.includes("C"))).toBe(true);
  });

  test("a denial with the old incarnation number is no news to anybody", () => {
    const mumbling = swimWith({
      accused(state, rumour: SwimRumour, _out, config) {
        state.news = [{ about: state.self, timesLeft: config.tellings }];
        state.beliefs[state.self] = { status: "alive", incarnation: rumour.incarnation };
      },
    });
    const { counterexample } = explore({
      protocol: mumbling(small),
      properties: [nobodyAliveIsDeclaredDead],
      faults: { drops: 1 },
    });
    expect(counterexample?.sentence).toMatch(/has declared . dead, but . is running/);
    expectTrace(counterexample!.trace, "swim-that-denies-with-the-old-number");
  });
});
