/** `testAgreement` compares every history checker with its definition, on generated histories. */
import { describe, expect, test } from "vitest";
import {
  checkCausal,
  checkConvergence,
  checkLinearizable,
  checkSequential,
  checkSession,
  models,
  sessionGuarantees,
} from "../../../../lib/verify/history";
import type { HistoryVerdict } from "../../../../lib/verify/history";
import { lazy } from "../../../support/lazy";
import { everyPair } from "../pairs";
import { convergenceOutcome, isCausal, isLinearizable, isSequential, sessionOutcome } from "./definitions";
import type { Call, Outcome } from "./definitions";
import { storeHistory } from "./store-histories";

type Example = ReturnType<typeof storeHistory>;
const heldIf = (holds: boolean): Outcome => (holds ? "held" : "violation");
const describeCall = ({ client, isWrite, key, value, invoked, returned }: Call) =>
  `${client} ${isWrite ? "put" : "get"} ${key}=${value} ${invoked}-${returned}`;

export function testAgreement(firstSeed: number, count: number): void {
  describe(`on ${count} histories`, () => {
    const examples = lazy(() => Array.from({ length: count }, (_, index) => storeHistory(firstSeed + index)));

    function expectAgreement(check: (example: Example) => HistoryVerdict, define: (example: Example) => Outcome): void {
      const tally = { held: 0, violation: 0, unknown: 0 };
      const disagreements = examples().flatMap((example) => {
        const { verdict, checked } = check(example);
        const expected = define(example);
        tally[expected]++;
        if (verdict === (expected === "held" ? checked : expected)) return [];
        const calls = example.calls.map(describeCall).join(", ");
        return `seed ${example.seed}: "${verdict}" instead of "${expected}" for ${calls}, initially ${example.initial}`;
      });
      const shortest = disagreements.toSorted((a, b) => a.length - b.length).slice(0, 3);
      expect(shortest, `${disagreements.length} disagreements`).toEqual([]);
      expect(tally.held).toBeGreaterThan(count / 10);
      expect(tally.violation).toBeGreaterThan(count / 500);
    }

    test("checkLinearizable agrees with the definition", () => {
      expectAgreement(
        ({ history, initial, time }) => checkLinearizable(history, models.keyValue({ initial }), { time }),
        ({ calls, initial }) => heldIf(isLinearizable(calls, initial)),
      );
    });

    test("checkSequential agrees with the definition", () => {
      expectAgreement(
        ({ history, initial, time }) => checkSequential(history, models.keyValue({ initial }), { time }),
        ({ calls, initial }) => heldIf(isSequential(calls, initial)),
      );
    });

    test.each(["weak", "memory", "convergent"] as const)("checkCausal agrees with the definition: %s", (variant) => {
      expectAgreement(
        ({ history, initial, time }) => checkCausal(history, { initial, time, variant }),
        ({ calls, initial }) => heldIf(isCausal(calls, initial, variant)),
      );
    });

    test.each(everyPair({ guarantee: sessionGuarantees, writeOrder: ["real time", "any"] }))(
      "checkSession agrees with the definition: $guarantee, with writes in $writeOrder order",
      ({ guarantee, writeOrder }) => {
        expectAgreement(
          ({ history, initial, time }) => checkSession(history, guarantee, { initial, time, writeOrder }),
          ({ calls, initial }) => sessionOutcome(calls, initial, guarantee, writeOrder),
        );
      },
    );

    test.each([0, 2])("checkConvergence agrees with the definition, with %i ms to settle", (settleMs) => {
      expectAgreement(
        ({ history, initial, time }) => checkConvergence(history, { initial, time, settleMs }),
        ({ calls, initial }) => convergenceOutcome(calls, initial, settleMs),
      );
    });
  });
}
