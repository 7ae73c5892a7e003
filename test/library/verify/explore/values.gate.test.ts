/** How the checker stores the values in states. */
import { describe, expect, test } from "vitest";
import { Values } from "../../../../lib/verify/explore/values";
import { exploreMachine } from "./machine";
import type { Machine } from "./machine";

describe("large sets", () => {
  test("are remembered by what they add to others, and are what they were", () => {
    const values = new Values();
    const names = Array.from({ length: 30 }, (_, index) => `m${index}`);
    const sets: Record<string, true>[] = [];
    for (let bits = 0; bits < 25_000; bits++) {
      const members = names.filter((_, place) => ((bits * 2654435761) >>> place) & 1);
      sets.push(Object.fromEntries((bits % 2 ? members : members.toReversed()).map((name) => [name, true as const])));
    }
    const numbers = sets.map((set) => values.intern(set));
    expect(sets.every((set, index) => values.intern({ ...set }) === numbers[index])).toBe(true);
    for (const index of [0, 1, 2, 100, 19_999, 20_500, 24_999]) {
      const value = values.value(numbers[index]!);
      expect(value).toEqual(sets[index]);
      expect(Object.keys(value as object)).toEqual(Object.keys(sets[index]!).toSorted());
      expect(Object.isFrozen(value)).toBe(true);
    }
    expect(new Set(numbers).size).toBe(new Set(sets.map((set) => Object.keys(set).toSorted().join())).size);
  });

  test("in a state are told apart", () => {
    const facts = Array.from({ length: 12 }, (_, index) => `fact ${index}`);
    const machine: Machine<{ known: Record<string, true> }> = {
      initial: { known: {} },
      next: ({ known }) => facts.filter((fact) => !known[fact]).map((fact) => ({ known: { ...known, [fact]: true } })),
    };
    expect(exploreMachine({ machine })).toMatchObject({ complete: true, distinct: 2 ** 12 });
  });
});

test("the order of a state's fields does not make it another state", () => {
  const machine: Machine<{ pair: { n: number; fixed: number } }> = {
    initial: { pair: { n: 0, fixed: 7 } },
    next: ({ pair: { n, fixed } }) => [{ pair: { fixed, n: (n + 1) % 3 } }],
  };
  expect(exploreMachine({ machine })).toMatchObject({ complete: true, distinct: 3 });
});
