/** The session guarantees on random histories. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Operation } from "../../../../lib/base/protocol";
import { checkConvergence } from "../../../../lib/verify/history/convergence";
import { checkLinearizable } from "../../../../lib/verify/history/linearizable";
import { checkSession, sessionGuarantees } from "../../../../lib/verify/history/session";
import type { SessionGuarantee, SessionOptions } from "../../../../lib/verify/history/session";
import { lazy } from "../../../support/lazy";
import { drawnHistory, subjects } from "./histories";
import { storeHistory } from "./store-histories";

const broken = (history: readonly Operation[], options?: SessionOptions): readonly SessionGuarantee[] =>
  sessionGuarantees.filter((guarantee) => checkSession(history, guarantee, options).verdict === "violation");

const drawn = lazy(() =>
  fc.sample(drawnHistory(subjects.filter(({ name }) => ["register", "key-value"].includes(name))), {
    seed: 31,
    numRuns: 3_000,
  }),
);

test("what is linearizable keeps all four, and converges", async () => {
  let linearizable = 0;
  for (const { history } of await drawn()) {
    if (checkLinearizable(history).verdict !== "linearizable") continue;
    linearizable++;
    expect(broken(history), JSON.stringify(history)).toEqual([]);
    if (history.some(({ returned }) => returned === undefined)) continue;
    expect(checkConvergence(history).verdict, JSON.stringify(history)).not.toBe("violation");
  }
  expect(linearizable).toBeGreaterThan(500);
});

test("the wrong part breaks the guarantee by itself, and no longer does without any one of its operations", async () => {
  const counted = new Map<SessionGuarantee, number>();
  const stores = Array.from({ length: 9000 }, (_, seed) => storeHistory(seed)).filter(
    ({ initial }) => initial === null,
  );
  for (const { history } of [...(await drawn()), ...stores]) {
    for (const guarantee of sessionGuarantees) {
      const { wrong, why } = checkSession(history, guarantee);
      if (wrong === undefined) continue;
      counted.set(guarantee, (counted.get(guarantee) ?? 0) + 1);
      const part = wrong.map((index) => history[index]!);
      expect(checkSession(part, guarantee).verdict, JSON.stringify({ history, wrong })).toBe("violation");
      // Such a report lists every write that a read may have seen, and stays a violation with fewer of them.
      if (why.includes("whichever writes they saw")) continue;
      for (const place of part.keys()) {
        expect(checkSession(part.toSpliced(place, 1), guarantee).verdict, JSON.stringify({ part, place })).not.toBe(
          "violation",
        );
      }
    }
  }
  expect(Math.min(...sessionGuarantees.map((guarantee) => counted.get(guarantee) ?? 0))).toBeGreaterThan(4);
});
