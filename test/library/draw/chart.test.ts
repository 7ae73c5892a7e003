/** Charts: what is drawn is what the rows say, in all three forms, and the same bytes each time. */
import { describe, expect, test } from "vitest";
import { chart } from "../../../lib/draw/chart";
import { figureOf } from "../../../lib/draw/chart/build";
import { logTicks } from "../../../lib/draw/chart/channels";
import { positionOf, valueAt } from "../../../lib/draw/chart/domain";
import { spread } from "../../../lib/draw/chart/labels";
import { recoloured } from "../../../lib/draw/chart/recolour";
import { colourValue } from "../../../lib/draw/theme";
import type { Read } from "./markup";
import { allOf, readMarkup } from "./markup";
import { numbers } from "./scenes";
import { kinds, pictures } from "./chart-setup";

const vegaLite = "application/vnd.vegalite.v5+json";

describe.each(kinds)("a %s chart", (kind) => {
  test("is as it was reviewed, in a terminal", async () => {
    await expect(`${String(pictures[kind]())}\n`).toMatchFileSnapshot(`snapshots/chart-${kind}.txt`);
  });

  test("is as it was reviewed, as a picture", async () => {
    await expect(`${pictures[kind]().toSvg().replaceAll("><", ">\n<")}\n`).toMatchFileSnapshot(
      `snapshots/chart-${kind}.svg`,
    );
  });

  test("is well formed, with no references and no digits that differ between machines", () => {
    const svg = pictures[kind]().toSvg();
    expect(() => readMarkup(svg)).not.toThrow();
    expect(svg).not.toMatch(/url\(|\sid="|NaN|undefined/);
    // What is written for the reader has been rounded before, to significant digits.
    expect(svg.replaceAll(/>[^<]+<| aria-label="[^"]*"/g, "")).not.toMatch(/\d\.\d{3}/);
  });

  test("has both themes, and every colour in it follows them", () => {
    const svg = pictures[kind]().toSvg();
    expect(svg).toContain("prefers-color-scheme:dark");
    const style = /<style>(.*?)<\/style>/s.exec(svg)![1]!;
    const colours = new Set(
      [...svg.replace(/<style>.*?<\/style>/s, "").matchAll(/ (fill|stroke)="(#\w+|black|white)"/g)].map(
        ([, property, colour]) => `[${property}="${colour}"]`,
      ),
    );
    expect(colours.size).toBeGreaterThan(1);
    for (const selector of colours) expect(style).toContain(selector);
  });

  test("is a Vega-Lite 5 specification beside a picture and a text, and no HTML, which Jupyter would prefer", () => {
    const bundle = pictures[kind]().toMimeBundle();
    expect(Object.keys(bundle)).toEqual([vegaLite, "image/svg+xml", "text/plain"]);
    expect((bundle[vegaLite] as { $schema: string }).$schema).toBe("https://vega.github.io/schema/vega-lite/v5.json");
  });
});

describe("what is drawn", () => {
  const texts = (svg: string): readonly Read[] => allOf(readMarkup(svg)).filter(({ tag }) => tag === "text");

  test("axes say their units, and the caption the seeds and the number of runs", () => {
    const words = texts(pictures.cdf().toSvg()).map(({ text }) => text);
    expect(words).toContain("time without a leader (ms)");
    expect(words).toContain("share of runs");
    expect(words).toContain("1000 runs, seeds 1 to 500");
    expect(String(pictures.line())).toContain("Two generals · mean and 95% interval · 2000 runs, seeds 1 to 400");
  });

  test("series are named at their lines and not in a legend", () => {
    const svg = pictures.line().toSvg();
    expect(texts(svg).map(({ text }) => text)).toEqual(expect.arrayContaining(["30%", "10%"]));
    expect(svg).not.toContain("legend");
  });

  test("a series' name stands where vega draws the end of its line", () => {
    const root = readMarkup(
      chart
        .line(
          [
            { x: 1, y: 3, s: "one" },
            { x: 9, y: 7, s: "one" },
          ],
          { x: "x", y: "y", series: "s" },
        )
        .toSvg(),
    );
    const path = allOf(root).find(({ tag, attributes }) => tag === "path" && attributes["stroke-width"] === "2.2")!;
    const [, endX, endY] = /L(-?[\d.]+),(-?[\d.]+)$/.exec(path.attributes["d"]!)!;
    const name = allOf(root).find(({ text }) => text === "one")!;
    const [, x, y] = /translate\((-?[\d.]+),(-?[\d.]+)\)/.exec(name.attributes["transform"]!)!;
    expect(Number(x) - Number(endX)).toBeCloseTo(8, 1);
    expect(Math.abs(Number(y) - Number(endY))).toBeLessThan(6);
  });

  test("a calculated value among measured ones is not counted as a run", () => {
    const measured = [1, 2, 3].map((seed) => ({ seed, loss: 0.3, kind: "measured", alone: 0.3 }));
    const rows = [...measured, { loss: 0.3, kind: "calculated", alone: 0.3 }];
    expect(String(chart.line(rows, { x: "loss", y: "alone", series: "kind" }))).toContain("3 runs, seeds 1 to 3");
  });

  test("published values are there, named, and beside the measured ones in the text", () => {
    expect(texts(pictures.line().toSvg()).map(({ text }) => text)).toContain("published");
    expect(String(pictures.line())).toMatch(/ 5 {2}.*31%\n/);
    expect(String(pictures.bar())).toContain("1.2  (Dean 2012 1.5)");
    expect(String(pictures.histogram())).toContain("expected: 4");
  });

  test("bars lie down where their names would not fit under them", () => {
    const spec = (name: "bar" | "groups"): { layer: { encoding: { x: { type: string } } }[] } =>
      pictures[name]().toMimeBundle()[vegaLite] as never;
    expect(spec("bar").layer[0]!.encoding.x.type).toBe("nominal");
    expect(spec("groups").layer[0]!.encoding.x.type).toBe("quantitative");
  });

  test("a page's theme takes the place of the series' colours", () => {
    const text = JSON.stringify(
      recoloured(pictures.line().toMimeBundle()[vegaLite] as never, (colour) => colourValue(colour, "dark")),
    );
    expect(text).toContain(colourValue("n1", "dark"));
    expect(text).not.toContain("#2296d6");
  });

  test("a sentence says what there is to see", () => {
    const { attributes } = readMarkup(pictures.log().toSvg());
    expect(attributes["aria-label"]).toBe(
      "Line chart of messages by nodes: first 1 at 1, last 1024 at 32. Messages of an election.",
    );
  });

  test("true and false are 1 and 0, and null is no value", () => {
    const { series } = figureOf(
      "line",
      [
        { x: 1, y: true },
        { x: 1, y: false },
        { x: 2, y: null },
      ],
      { x: "x", y: "y" },
    );
    expect(series[0]!.points).toEqual([{ x: 1, y: 0.5 }]);
  });

  test("rows of limits can be given ready", () => {
    const { series, limits } = figureOf("line", [{ x: 1, y: 5, from: 4, to: 7 }], {
      x: "x",
      y: "y",
      limits: ["from", "to"],
    });
    expect(series[0]!.points).toEqual([{ x: 1, y: 5, low: 4, high: 7 }]);
    expect(limits).toBe(true);
  });

  test("bins on a logarithmic axis are of equal width there, and hold every value", () => {
    const values = [0.3, 1, 2, 9, 50, 51, 700].map((ms) => ({ ms }));
    const { points } = figureOf("histogram", values, { x: { field: "ms", scale: "log" }, bins: 8 }).series[0]!;
    expect(points.reduce((sum, { y }) => sum + y, 0)).toBe(7);
    const widths = points.map(({ x, x2 }) => Math.round(1000 * Math.log10(x2! / Number(x))));
    expect(new Set(widths).size).toBe(1);
  });

  test("a distribution of very many values keeps its extremes and few points", () => {
    const values = Array.from({ length: 20_000 }, (_, index) => ({ ms: index }));
    const points = figureOf("cdf", values, { x: "ms" }).series[0]!.points;
    expect(points.length).toBeLessThan(200);
    expect([points[0]!.x, points.at(-1)!.x]).toEqual([0, 19_999]);
  });
});

describe("options", () => {
  const rows = [{ nodes: 3, messages: 9 }];
  test.each([
    [
      "a field that is not there",
      () => chart.line(rows, { x: "node", y: "messages" }),
      'x is "node"; the rows have nodes and messages',
    ],
    [
      "a default field that is not there",
      () => chart.line(rows, { x: "nodes" }),
      'y is "value"; the rows have nodes and messages',
    ],
    [
      "a series that is not there",
      () => chart.bar(rows, { x: "nodes", y: "messages", series: "who" }),
      'series is "who"',
    ],
    [
      "published values without the field",
      () => chart.line(rows, { x: "nodes", y: "messages", published: [{ nodes: 3 }] }),
      'published: y is "messages"; the rows have nodes',
    ],
    ["no rows", () => chart.line([], { x: "nodes" }), "rows is an empty list"],
    ["rows that are none", () => chart.line([7] as unknown as object[], { x: "nodes" }), "rows[0] is 7"],
    [
      "a text where a number belongs",
      () => chart.line([{ x: 1, y: "many" }], { x: "x", y: "y" }),
      'y: y is "many" in a row',
    ],
    [
      "a logarithm of nothing",
      () => chart.line(rows, { x: { field: "nodes", scale: "log", domain: [0, 9] }, y: "messages" }),
      "x.domain is [0, 9]; it must be [least, most] above 0, with least < most",
    ],
    [
      "another scale",
      () => chart.line(rows, { x: { field: "nodes", scale: "pow" as "log" }, y: "messages" }),
      "x.scale is pow; it must be linear or log",
    ],
    [
      "a size",
      () => chart.line(rows, { x: "nodes", y: "messages", width: 1 }),
      "width is 1; it must be from 160 to 1600",
    ],
  ])("%s is refused with a sentence", (_, draw, message) => {
    expect(draw).toThrow(message);
  });
});

describe("axes", () => {
  const axis = (scale: "linear" | "log", low: number, high: number) => ({
    title: "",
    scale,
    domain: [low, high] as const,
    categories: [],
    percent: false,
  });

  test("a place is the inverse of a value", () => {
    for (const [scale, value] of [
      ["linear", 37],
      ["log", 37],
    ] as const) {
      expect(valueAt(axis(scale, 1, 1000), positionOf(axis(scale, 1, 1000), value, 280), 280)).toBeCloseTo(value, 9);
    }
  });

  test.each([
    [
      [1, 10],
      [1, 2, 5, 10],
    ],
    [
      [1, 1000],
      [1, 3, 10, 30, 100, 300, 1000],
    ],
    [
      [0.001, 1000],
      [0.001, 0.01, 0.1, 1, 10, 100, 1000],
    ],
  ] as const)("logarithmic ticks of %o", (domain, ticks) => {
    expect(logTicks(domain)).toEqual(ticks);
  });

  test.each([
    [
      [0, 100],
      [0, 100],
    ],
    [[0, 3], [3 / 2 - 7, 3 / 2 + 7].map((at) => Math.max(0, at))],
  ])("labels at %o keep apart", (wanted) => {
    const places = spread(wanted, 14, 280);
    expect(places[1]! - places[0]!).toBeGreaterThanOrEqual(14 - 1e-9);
    expect(places[0]).toBeGreaterThanOrEqual(0);
  });

  test("names that simply stood at their ends would overlap: the measure sees it", () => {
    const random = numbers(3);
    const heights = Array.from({ length: 8 }, () => random() * 280).toSorted((one, other) => one - other);
    expect(heights.some((height, index) => index > 0 && height - heights[index - 1]! < 14)).toBe(true);
  });
});

test("a histogram takes plain numbers, and bars without a value count their rows", () => {
  expect(String(chart.histogram([1, 2, 2]))).toBe(
    String(
      chart.histogram(
        [1, 2, 2].map((value) => ({ value })),
        { x: "value" },
      ),
    ),
  );
  const counts = [
    { winner: "A", count: 2 },
    { winner: "B", count: 1 },
  ];
  const rows = ["A", "B", "A"].map((winner, seed) => ({ seed, winner }));
  expect(String(chart.bar(rows, { x: "winner" }))).toBe(String(chart.bar(counts, { x: "winner", y: "count" })));
});

test.each([87, 100])("the legend stands above the axis title, with a bar of %i", (y) => {
  const rows = [
    { x: "a", s: "stored", y: 10 },
    { x: "a", s: "written", y },
  ];
  const svg = chart.bar(rows, { x: "x", y: "y", series: "s" }).toSvg();
  const legendTop = Number(/role-legend"><g transform="translate\([^,]+,([^)]+)/.exec(svg)![1]);
  const titleBaseline = Number(/translate\([^,]+,([^)]+)\)[^>]*>y</.exec(svg)![1]);
  expect(legendTop + 12).toBeLessThanOrEqual(titleBaseline - 12);
});
