/** Zipf's law: how often each item is drawn. */
import { expect, test } from "vitest";
import { createRandom, zipf } from "distlab";

test("the second item is drawn half as often as the first, and the tenth a tenth as often", () => {
  const draw = zipf(100, createRandom(1).next);
  const counts = Array.from({ length: 100 }, () => 0);
  for (let drawn = 0; drawn < 200_000; drawn++) counts[draw()]! += 1;
  expect(counts[1]! / counts[0]!).toBeCloseTo(1 / 2, 1);
  expect(counts[9]! / counts[0]!).toBeCloseTo(1 / 10, 2);
  expect(Math.min(...counts)).toBeGreaterThan(0);
});

test("the largest chance draws the last item, and there must be an item", () => {
  expect(zipf(3, () => 1 - Number.EPSILON)()).toBe(2);
  expect(() => zipf(0, () => 0)).toThrow("items is 0; it must be a whole number, 1 or more");
});
