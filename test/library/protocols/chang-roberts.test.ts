/** Chang and Roberts' ring: who wins, and how many messages it takes. */
import { describe, expect, test } from "vitest";
import { changRoberts, explore, simulate } from "distlab";
import type { ChangRobertsState, Run } from "distlab";
import { expectTrace } from "../../support/traces";
import { candidateMessages, ring } from "./chang-roberts-setup";

function leaders(run: Run): readonly (number | null)[] {
  return Object.values(run.states).map((state) => (state as ChangRobertsState).leader);
}

describe("Chang and Roberts 1979", () => {
  test("the highest number wins and everybody knows", () => {
    const run = simulate({ protocol: changRoberts({ members: 5 }) });
    expect(leaders(run)).toEqual([5, 5, 5, 5, 5]);
    expectTrace(simulate({ protocol: ring([2, 3, 1]) }).trace, "chang-roberts-three-nodes");
  });

  test.each([4, 16, 64])("at worst, numbers falling around a ring of %i, n(n + 1) / 2 messages", (count) => {
    expect(candidateMessages(Array.from({ length: count }, (_, place) => count - place))).toBe(
      (count * (count + 1)) / 2,
    );
  });

  test("in every interleaving of three and four nodes: only the highest is elected", () => {
    const verdicts = [
      [2, 3, 1],
      [3, 1, 2],
      [4, 2, 3, 1],
      [1, 2, 3, 4],
    ].map((numbers) => explore({ protocol: ring(numbers) }));
    expect(verdicts.map((verdict) => [verdict.holds, verdict.complete])).toEqual(verdicts.map(() => [true, true]));
    expect(verdicts.map((verdict) => verdict.distinct)).toMatchInlineSnapshot(`
      [
        28,
        28,
        108,
        72,
      ]
    `);
  });

  test("a broken twin that believes whoever passes by is caught", () => {
    const good = ring([1, 3, 2]);
    const broken: typeof good = {
      ...good,
      onMessage(state, message, from, out) {
        if (message.kind === "Candidate" && message.number > state.number) state.leader = message.number;
        good.onMessage(state, message, from, out);
      },
    };
    const { counterexample } = explore({ protocol: broken });
    expect(counterexample?.sentence).toMatch(/takes . for the leader/);
    expectTrace(counterexample!.trace, "chang-roberts-that-believes-whoever-passes-by");
  });

  test("numbers that are not all different are refused", () => {
    expect(() => ring([1, 1])).toThrow("numbers has one twice");
  });

  test("numbers that lack just one node are refused", () => {
    expect(() => changRoberts({ members: 3, numbers: { A: 1, B: 2 } })).toThrow("or lacks a node");
  });
});
