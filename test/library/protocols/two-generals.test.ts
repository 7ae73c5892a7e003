/** The two generals: certainty is never reached, whatever the acknowledgements. */
import { describe, expect, test } from "vitest";
import { drop, explore, simulate, twoGenerals } from "distlab";
import { agreement, attackIsPossible } from "../../../lib/protocols/messaging/two-generals";
import { expectTrace } from "../../support/traces";
import { decisions } from "./two-generals-setup";

const properties = [agreement, attackIsPossible];

describe("two generals (Akkoyunlu, Ekanadham and Huber 1975)", () => {
  test.each([0, 1, 2, 3, 7])("with %i acknowledgements both attack when no messenger is caught", (acknowledgements) => {
    const run = simulate({ protocol: twoGenerals({ acknowledgements }), properties });
    expect(decisions(run)).toEqual(["attack", "attack"]);
    expect(run.neverHeld).toEqual([]);
    if (acknowledgements === 2) expectTrace(run.trace, "two-generals-quiet-night");
  });

  test.each([0, 1, 2, 3, 7])(
    "with %i acknowledgements, losing only the last messenger leaves one to attack alone",
    (acknowledgements) => {
      const sender = acknowledgements % 2 === 0 ? ["A", "B"] : ["B", "A"];
      const nth = Math.floor(acknowledgements / 2) + 1;
      const faults = [drop({ from: sender[0]!, to: sender[1]!, nth })];
      const run = simulate({ protocol: twoGenerals({ acknowledgements }), faults, properties });
      expect(run.violation?.what).toMatch(new RegExp(`^${sender[0]} attacks alone`));
    },
  );

  test("losing every messenger, B holds", () => {
    const run = simulate({ protocol: twoGenerals({ acknowledgements: 1 }), network: { loss: 1 } });
    expect(decisions(run)).toEqual(["hold", "hold"]);
  });

  test.each([0, 1, 2, 3])(
    "%i acknowledgements: every run without loss is safe, and one lost messenger is enough to break it",
    (count) => {
      const protocol = twoGenerals({ acknowledgements: count });
      const safe = explore({ protocol, faults: { duplicates: 1 } });
      expect([safe.holds, safe.complete]).toEqual([true, true]);
      const { counterexample } = explore({ protocol, faults: { drops: 1 } });
      expect(counterexample?.property).toBe(agreement.name);
      if (count === 2) expectTrace(counterexample!.trace, "two-generals-attack-alone");
    },
  );

  test("a broken twin that attacks once it was asked to is caught when the last word is late", () => {
    const good = twoGenerals({ acknowledgements: 2 });
    const broken: typeof good = {
      ...good,
      onTimer(state) {
        state.decision = state.heard > 0 ? "attack" : "hold";
      },
    };
    const { counterexample } = explore({ protocol: broken, faults: { drops: 1 } });
    expect(counterexample?.property).toBe(agreement.name);
    expectTrace(counterexample!.trace, "two-generals-that-attack-when-asked");
  });

  test("counts that are none are refused", () => {
    expect(() => twoGenerals({ acknowledgements: -1 })).toThrow(
      "acknowledgements is -1; it must be a whole number, 0 or more",
    );
    expect(() => twoGenerals({ acknowledgements: 1, copies: 0 })).toThrow("copies is 0");
  });
});
