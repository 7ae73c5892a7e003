/** A figure or a chart never shows something false, also where its input does not fit. */
import { chart, figure } from "distlab";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { textWidth } from "../../../lib/draw/measure";
import { layoutFaults, textsIn, widthOf } from "./figure-faults";

type Drawn = { toSvg(): string };

const shapes = (drawing: Drawn) => drawing.toSvg().replace(/^.*<\/desc>/s, "");
const placesOf = (drawing: Drawn, text: string) =>
  [...drawing.toSvg().matchAll(new RegExp(`<text (x="[^"]+" y="[^"]+")[^>]*>${text}<`, "g"))].map(([, place]) => place);
const placeOf = (drawing: Drawn, text: string) =>
  /x="(.+)" y="(.+)"/.exec(placesOf(drawing, text)[0]!)!.slice(1).map(Number) as [number, number];
const rectangles = (drawing: Drawn, rx: number) =>
  [...drawing.toSvg().matchAll(/<rect x="([^"]+)" y="([^"]+)" width="([^"]+)" height="([^"]+)" rx="([^"]+)"/g)]
    .map((match) => match.slice(1).map(Number) as [number, number, number, number, number])
    .filter((rectangle) => rectangle[4] === rx);

describe("boxes", () => {
  const names = ["p", "q", "r", "s", "t", "u"];
  const enclosed = (drawing: Drawn) =>
    names.filter((name) => {
      const [x, y] = placeOf(drawing, name);
      return rectangles(drawing, 12).some(([left, top, w, h]) => x > left && x < left + w && y > top && y < top + h);
    });

  test("a group's border encloses its members and no other box", async () => {
    const arrows = fc.array(fc.shuffledSubarray(names, { minLength: 2, maxLength: 2 }), { maxLength: 5 });
    const property = fc.property(
      arrows,
      fc.subarray(names, { minLength: 1 }),
      fc.boolean(),
      (list, members, isPlaced) => {
        const boxes = isPlaced ? names.map((name, index) => ({ name, at: [index % 3, Math.floor(index / 3)] })) : names;
        expect(enclosed(figure.boxes({ boxes, arrows: list, groups: [{ name: "ours", members }] }))).toEqual(members);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 25 });
  });

  test("a box stands to the right of the longest path to it", () => {
    const arrows = [
      ["p", "s"],
      ["p", "q"],
      ["q", "r"],
      ["r", "s"],
      ["t", "s"],
    ];
    for (const boxes of [names.slice(0, 5), names.slice(0, 5).toReversed()]) {
      const drawing = figure.boxes({ boxes, arrows });
      for (const [from, to] of arrows) expect(placeOf(drawing, to!)[0]).toBeGreaterThan(placeOf(drawing, from!)[0]);
    }
  });
});

test("a number keeps its digits", () => {
  const entries = [99.999, 1234.56, 0.1 + 0.2, 1 / 3, 100 - 1 / 3000, -2.5e-7];
  expect(String(figure.logs({ rows: [{ name: "up", entries }] })).match(/\[.*?]/g)).toEqual(
    ["99.999", "1234.56", "0.3", "0.3333", "99.9997", "−2.5e-7"].map((text) => `[${text}]`),
  );
  const bar = chart.bar([{ x: "up", y: 0.99999 }], { x: "x", y: { field: "y", percent: true } });
  expect(String(bar)).toContain("99.999%");
});

test("an arrow past a log says its position, and two such arrows stay two", () => {
  const rows = [..."ABC"].map((name) => ({ name, entries: ["w", "x", "y", "z"] }));
  const drawing = figure.logs({ rows, arrows: [2, 4].map((at) => ({ from: "A", to: "C", at })) });
  expect(textsIn(drawing.toSvg()).map(({ text }) => text)).toEqual(expect.arrayContaining(["at 2", "at 4"]));
  expect(new Set(drawing.toSvg().match(/d="M[^"]*C[^"]*"/g)).size).toBe(2);
});

describe("intervals", () => {
  const axis = { unit: "ms", from: 0, to: 100 };
  const lease = (to: number) =>
    figure.intervals({ ...axis, rows: [{ name: "A", bars: [{ from: 20, to, text: "lease" }] }] });

  test("a bar beyond the axis is cut at its end, shows that it goes on, and keeps its length in the text", () => {
    expect(rectangles(lease(500), 4)).toEqual(rectangles(lease(100), 4));
    expect(shapes(lease(500))).not.toBe(shapes(lease(100)));
    expect(String(lease(500))).toContain("from 20 to 500 ms");
  });

  test("an arrow that leaves the axis is drawn up to its end", () => {
    const arrows = [{ from: ["A", 30], to: ["B", 400], text: "late" }] as const;
    const drawing = figure.intervals({ ...axis, rows: [{ name: "A" }, { name: "B" }], arrows });
    expect(placesOf(drawing, "late")).toHaveLength(1);
    expect(widthOf(drawing.toSvg())).toBeLessThanOrEqual(widthOf(lease(100).toSvg()) + 4);
  });

  test("times of thirteen digits get different ticks that do not overlap", () => {
    const bars = [{ from: 1700000000001, to: 1700000000009 }];
    const svg = figure.intervals({ unit: "ms", rows: [{ name: "A", bars }] }).toSvg();
    expect(layoutFaults(svg)).toEqual([]);
    expect(textsIn(svg).map(({ text }) => text)).toContain("1,700,000,000,002");
  });
});

describe("in a strip", () => {
  const logs = (names: string, first = 1) =>
    figure.logs({
      first,
      rows: [...names].map((name) => ({ name, entries: [`${name}${first}`, `${name}${first + 1}`] })),
    });
  const times = (names: string) =>
    figure.intervals({ rows: [...names].map((name) => ({ name, points: [{ at: 1 }] })) });

  test.each([
    ["a node of a ring", "B", ["ABC", "ABCD"].map((names) => figure.ring({ nodes: [...names] }))],
    [
      "a node of a set",
      "C",
      ["ABC", "AC"].map((names) => figure.sets({ nodes: [...names], sets: [{ name: "one", members: ["A"] }] })),
    ],
    ["a log", "C", [logs("ABC"), logs("AC")]],
    ["a position", "A2", [logs("A"), logs("A", 2)]],
    ["a time line", "C", [times("AC"), times("ABC")]],
  ])("%s keeps its place", (_name, text, frames) => {
    const places = placesOf(figure.strip(frames), text);
    expect(places).toEqual([places[0], places[0]]);
  });

  test("a node that joins a ring takes keys only for itself", () => {
    const keys = [0.2, 0.3, 0.6].map((at, index) => ({ at, name: `k${index}` }));
    const text = String(figure.strip(["ABC", "ABCD"].map((names) => figure.ring({ nodes: [...names], keys }))));
    for (const name of "BC") expect(new Set(text.match(new RegExp(`^${name}: .*`, "gm"))).size).toBe(1);
  });
});

test("the plain picture has room for its texts in a wider font", () => {
  const caption = "Whenever two majorities are chosen among these nodes, they share one";
  const svg = figure.strip([figure.logs({ rows: [{ name: "A", entries: [1] }] })], { note: caption }).toSvg();
  expect(widthOf(svg)).toBeGreaterThanOrEqual(textWidth(caption, 13));
});

describe("a chart", () => {
  const runs = (...times: number[]) => times.map((ms) => ({ ms }));
  const percentile = (drawing: Drawn, share: number) =>
    new RegExp(`^ +${share}% +(\\w.*)$`, "m").exec(String(drawing))![1];

  test("counts every row of a distribution, and says which it does not draw", () => {
    const endless = chart.cdf(runs(10, 20, Infinity, Infinity), { x: "ms" });
    expect([percentile(endless, 50), percentile(endless, 75)]).toEqual(["20", "off the axis"]);
    expect(String(endless)).toContain("off the axes: ∞ and ∞");
    const zoomed = chart.cdf(runs(1, 20, 30, 900), { x: { field: "ms", domain: [10, 50] } });
    expect([25, 50, 75, 100].map((share) => percentile(zoomed, share))).toEqual([
      "off the axis",
      "20",
      "30",
      "off the axis",
    ]);
  });

  test("breaks a line at a value that it cannot draw", () => {
    const line = (...times: number[]) =>
      chart.line(
        times.map((ms, load) => ({ load, ms })),
        { x: "load", y: "ms" },
      );
    const pieces = (drawing: Drawn) => drawing.toSvg().match(/<path d="M[\d.]+,[\d.]+L/g)!.length;
    expect([pieces(line(5, 6, 7, 7, 8)), pieces(line(5, 6, Infinity, 7, 8))]).toEqual([1, 2]);
    expect(String(line(5, Infinity, 7))).toContain("off the axes: ∞ at 1");
  });

  test("names a bar that it cannot draw, and keeps a median that is finite", () => {
    const rows = [1, 2, Infinity].map((ms) => ({ mode: "sync", ms }));
    expect(String(chart.bar([...rows, { mode: "async", ms: 1 }], { x: "mode", y: "ms" }))).toContain("∞ at sync");
    expect(String(chart.bar(rows, { x: "mode", y: "ms", of: "median" }))).toMatch(/sync +█+\S? 2\n/);
  });

  test("says NaN when it refuses NaN", () => {
    expect(() => chart.cdf(runs(1, NaN), { x: "ms" })).toThrow("ms is NaN in a row");
  });
});
