/** SWIM in large groups, and in every run of a small one. */
import { describe, expect, test } from "vitest";
import { always, explore, simulate, swim, swimHandlers, swimWith } from "distlab";
import type { SwimState } from "distlab";
import { nobodyAliveIsDeclaredDead, someoneDenies } from "../../../lib/protocols/failure-detection/swim";
import { expectTrace } from "../../support/traces";
import { roundsUpTo, small } from "./swim-setup";

const nobodyIsSuspected = always<SwimState>("nobody is suspected", (world) =>
  world.nodes.every((node) =>
    Object.values(world.state(node)?.beliefs ?? {}).every((belief) => belief.status !== "suspected"),
  ),
);

describe("SWIM (Das, Gupta and Motivala 2002)", () => {
  test("each member sends one ping and one answer a period in the mean, however many there are", () => {
    for (const members of [5, 20, 80]) {
      const run = simulate({ protocol: swim({ members }), network: { latencyMs: 10 }, trace: false, untilMs: 9999 });
      expect(run.counts.sent).toBe(10 * 2 * members);
    }
  });

  test("among three, where a third one can ping, one lost message makes no suspect at all; two can, and it denies", () => {
    const three = (drops: number) =>
      explore({
        protocol: swim({ ...small, members: 3, suspicionMs: 300 }),
        properties: drops === 1 ? [nobodyIsSuspected] : [nobodyAliveIsDeclaredDead, someoneDenies],
        faults: { drops },
        within: roundsUpTo(drops === 1 ? 2 : 3),
      });
    const once = three(1);
    expect([once.holds, once.complete]).toEqual([true, true]);
    const twice = three(2);
    expect([once.distinct, twice.distinct]).toMatchInlineSnapshot(`
      [
        1025,
        9664,
      ]
    `);
    expect(twice.verdicts.map(({ outcome }) => outcome)).toEqual(["held", "held"]);
  });
});

describe("broken twins of SWIM are caught", () => {
  test("one that denies a suspicion only once is declared dead by whom the denial has not reached", () => {
    const once = swimWith({
      accused(state, rumour, out, config) {
        if (rumour.incarnation < state.beliefs[state.self]!.incarnation) return;
        swimHandlers.accused(state, rumour, out, config);
      },
    });
    const options = { ...small, members: 3, helpers: 0, suspicionMs: 400, tellings: 1 };
    const verdict = (protocol: typeof swim) =>
      explore({
        protocol: protocol(options),
        properties: [nobodyAliveIsDeclaredDead],
        faults: { drops: 1 },
        within: roundsUpTo(7),
      });
    const right = verdict(swim);
    expect([right.holds, right.complete, right.distinct]).toEqual([true, true, 25_473]);
    const { counterexample } = verdict(once);
    expect(counterexample?.sentence).toMatch(/has declared . dead, but . is running/);
    expectTrace(counterexample!.trace, "swim-that-denies-once");
  });
});
