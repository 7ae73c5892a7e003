/** Windows in event time: what is not published, but expected. The published sums are in `test/library/figures/`. */
import { expect, test } from "vitest";
import { watermarkBehind, windowSums } from "distlab";

const length = 10;
const values = [
  { happened: 0, arrived: 1, value: 1 },
  { happened: 15, arrived: 2, value: 1 },
  { happened: 14, arrived: 3, value: 1 },
  { happened: 3, arrived: 4, value: 1 },
  { happened: 22, arrived: 5, value: 1 },
];

test("values that arrive after the watermark are dropped, unless late panes are wanted", () => {
  const watermark = watermarkBehind(values, 5);
  const sums = (late: "drop" | "emit"): readonly number[] =>
    windowSums(values, { length, watermark, late }).map(({ sum }) => sum);
  expect(sums("drop")).toEqual([1]);
  expect(sums("emit")).toEqual([1, 2]);
});

test("a window whose values are all late has only late panes", () => {
  const watermark = [{ happened: 100, arrived: 0 }];
  const panes = windowSums(values, { length, watermark, late: "emit" });
  expect(panes.every(({ timing }) => timing === "late")).toBe(true);
  expect(windowSums(values, { length, watermark })).toEqual([]);
});

test("a watermark that stays behind the newest value never goes back", () => {
  const watermark = watermarkBehind(values, 10);
  expect(watermark).toEqual([
    { happened: -10, arrived: 1 },
    { happened: 5, arrived: 2 },
    { happened: 12, arrived: 5 },
  ]);
});

test("without a watermark no window is ever due", () => {
  expect(windowSums(values, { length, watermark: [], late: "emit" })).toEqual([]);
});

test.each([
  [{ length: 0, watermark: [] }, "length is 0; it must be a number above 0"],
  [{ length, watermark: [], earlyAfter: 0 }, "earlyAfter is 0; it must be a number above 0"],
])("%j is refused", (options, message) => {
  expect(() => windowSums(values, options)).toThrow(message);
});

test("a negative delay is refused", () => {
  expect(() => watermarkBehind(values, -1)).toThrow("delay is -1; it must be 0 or more");
});

test.each(["late", "panes"])("a misspelt choice for %s is refused", (name) => {
  expect(() => windowSums([], { length: 10, watermark: [], [name]: "emitt" })).toThrow(`${name} is "emitt"`);
});
