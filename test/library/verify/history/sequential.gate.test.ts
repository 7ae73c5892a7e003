/** `checkSequential` on long histories, and compared with trying out every order. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Operation } from "../../../../lib/base/protocol";
import { checkSequential } from "../../../../lib/verify/history/sequential";
import { bruteForce, explains, realTime } from "./brute-force";
import type { Precedes } from "./brute-force";
import { drawnHistory, historyOf, read, subjectOf, write } from "./histories";

const programOrder: Precedes = (history, before, after) =>
  history[before]!.client === history[after]!.client && realTime(history, before, after);

test("among many operations the wrong ones are found", () => {
  const noise = Array.from({ length: 120 }, (_, at): readonly Operation[] => {
    const key = `k${at % 5}`;
    const client = `N${at % 3}`;
    return historyOf(
      [client, write(at, key), null, 10 * at, 10 * at + 2],
      [client, read(key), at, 10 * at + 3, 10 * at + 5],
    );
  }).flat();
  const wrong = historyOf(
    ["A", write(1, "x"), null, 300, 305],
    ["A", write(2, "x"), null, 310, 315],
    ["B", read("x"), 2, 320, 325],
    ["B", read("x"), 1, 330, 335],
  );
  const history = [...noise, ...wrong].toSorted((a, b) => a.invoked - b.invoked);
  const found = checkSequential(history);
  expect(found.verdict).toBe("violation");
  expect(found.wrong!.map((index) => history[index]!)).toEqual(wrong);
});

describe("compared with trying out every order", () => {
  test("the verdict is the same on 4,000 random histories, and the order that it gives explains them", async () => {
    const counted = { held: 0, violated: 0, onlyWithoutTimes: 0 };
    for (const { of, history } of await fc.sample(drawnHistory(), { seed: 11, numRuns: 4_000 })) {
      const { model, definition } = subjectOf(of);
      const { verdict, linearization } = checkSequential(history, model);
      const expected = bruteForce(history, definition, programOrder);
      expect(verdict, JSON.stringify({ of, history })).toBe(expected ? "sequentially consistent" : "violation");
      if (expected) counted.held++;
      else counted.violated++;
      if (linearization === undefined) continue;
      // What one client did at one moment is only compared within a part where an order of the parts was enough.
      const precedes: Precedes = model.partition ? strictly : programOrder;
      expect(explains(history, definition, linearization, precedes), JSON.stringify({ of, history })).toBe(true);
      if (bruteForce(history, definition) === undefined) counted.onlyWithoutTimes++;
    }
    expect(Math.min(counted.held, counted.violated)).toBeGreaterThan(1_000);
    expect(counted.onlyWithoutTimes).toBeGreaterThan(200);
  });

  test("whatever the others did, the wrong part is wrong, and none of it can be let go", async () => {
    let found = 0;
    for (const { of, history } of await fc.sample(drawnHistory(), { seed: 12, numRuns: 700 })) {
      const { model, definition } = subjectOf(of);
      const { wrong, origins = [] } = checkSequential(history, model);
      if (wrong === undefined) continue;
      found++;
      const all = bruteForce(letGo(history, wrong), definition, orderAmong(history, wrong));
      expect(all, JSON.stringify({ of, history })).toBeUndefined();
      for (const spared of wrong.filter((each) => !origins.includes(each))) {
        const fewer = wrong.filter((each) => each !== spared);
        const others = bruteForce(letGo(history, fewer), definition, orderAmong(history, fewer));
        expect(others, JSON.stringify({ of, history, wrong, spared })).toBeDefined();
      }
    }
    expect(found).toBeGreaterThan(150);
  });
});

const strictly: Precedes = (history, before, after) =>
  history[before]!.client === history[after]!.client &&
  (history[before]!.returned ?? Infinity) < history[after]!.invoked;

/** What is not wrong may take effect at any time, or never. */
function letGo(history: readonly Operation[], wrong: readonly number[]): readonly Operation[] {
  return history.map((each, index) => {
    const { returned, ...others } = each;
    return wrong.includes(index) && returned !== undefined ? each : others;
  });
}

/** The clients' orders, without those operations that returned and have been let go. */
function orderAmong(given: readonly Operation[], wrong: readonly number[]): Precedes {
  return (history, before, after) => {
    const isLetGo = given[after]!.returned !== undefined && !wrong.includes(after);
    return !isLetGo && programOrder(history, before, after);
  };
}
