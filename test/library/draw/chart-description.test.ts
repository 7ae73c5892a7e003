/** A chart's description says what its rows say, and its caption says how the rows were combined. */
import { expect, test } from "vitest";
import { figureOf } from "../../../lib/draw/chart/build";
import { numbers } from "./scenes";

const rowsOf = (ys: readonly number[]) => ys.map((y, x) => ({ x, y }));
const axes = { x: "x", y: "y" };

test("an outage is named with its times, in the axes' units, before the caption", () => {
  const { description } = figureOf("line", rowsOf([1, 1, 0, 0, 1]), {
    x: { field: "x", title: "time", unit: "s" },
    y: { field: "y", title: "served", percent: true },
    caption: "One pool.",
  });
  expect(description).toBe(
    "Line chart of served by time (s): first 100% from 0 s to 1 s, lowest 0% from 2 s to 3 s, last 100% at 4 s. Caption: One pool.",
  );
});

test("a dip is named even if the ends are the extremes", () => {
  expect(figureOf("line", rowsOf([0, 90, 10, 100]), axes).description).toContain("then 90 at 1, then 10 at 2");
});

test("a value is not said to last through a gap in its line", () => {
  expect(figureOf("line", rowsOf([5, Infinity, 5]), axes).description).toContain("first 5 at 0, last 5 at 2");
});

test.each(["line", "points", "bar"] as const)(
  "200 random %s charts name their ends and extremes, and only true values",
  (kind) => {
    for (let seed = 1; seed <= 200; seed++) {
      const random = numbers(seed);
      const ys = Array.from({ length: 1 + (seed % 40) }, () => Math.floor(random() * (seed % 3 === 0 ? 3 : 900)));
      const { description } = figureOf(kind, rowsOf(ys), axes);
      const said = new Map<number, number>();
      for (const [, word, y, from, to = from] of description.matchAll(
        /(\w*) (\d+) (?:at|for|from) (\d+)(?: to (\d+))?/g,
      )) {
        for (let x = Number(from); x <= Number(to); x++) said.set(x, Number(y));
        if (word === "lowest") expect(Number(y), description).toBe(Math.min(...ys));
        if (word === "highest") expect(Number(y), description).toBe(Math.max(...ys));
      }
      for (const [x, y] of said) expect(y, description).toBe(ys[x]);
      expect([...said.keys()], description).toEqual(expect.arrayContaining([0, ys.length - 1]));
      expect([...said.values()], description).toEqual(expect.arrayContaining([Math.min(...ys), Math.max(...ys)]));
      if (kind === "bar" && ys.length <= 24) expect(said.size, description).toBe(ys.length);
    }
  },
);

test("a histogram of integers names the integers, and not the edges of their bins", () => {
  expect(figureOf("histogram", rowsOf([1, 1, 1, 3]), { x: "y" }).description).toBe(
    "Histogram of runs by y: 3 at 1, 1 at 3.",
  );
});

test("a distribution names its ends and percentiles, in the unit of its field's name", () => {
  const rows = Array.from({ length: 100 }, (_, index) => ({ latencyMs: 2 * (index + 1) }));
  expect(figureOf("cdf", rows, { x: "latencyMs" }).description).toContain(
    "1% up to 2 ms, 50% up to 100 ms, 90% up to 180 ms, 99% up to 198 ms, 100% up to 200 ms.",
  );
});

const swept = [1, 2, 3].flatMap((seed) => [0, 1].map((x) => ({ seed, x, y: seed })));

test.each([
  ["mean of 3 runs per point · 6 runs, seeds 1 to 3", figureOf("line", swept, axes)],
  ["median of 3 runs per bar · 6 runs, seeds 1 to 3", figureOf("bar", swept, { ...axes, of: "median" })],
  ["mean of 2 to 3 runs per point · 5 runs, seeds 1 to 3", figureOf("line", swept.slice(1), axes)],
  ["2 runs, seed 1", figureOf("line", swept.slice(0, 2), axes)],
])("a sweep's caption is “%s”", (expected, { caption }) => {
  expect(caption).toBe(expected);
});
