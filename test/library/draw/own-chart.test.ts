/** `show` draws a reader's own Vega-Lite specification, which reaches nothing outside, and names its mistakes. */
import { afterEach, expect, test, vi } from "vitest";
import type { Spec } from "../../../lib/draw/chart/channels";
import { ownChart } from "../../../lib/draw/chart/custom-spec";
import { show } from "../../../lib/draw/show";
import { colourValue } from "../../../lib/draw/theme";
import { allOf, readMarkup } from "./markup";

const values = [
  { r: 1, w: 1, stale: 1 },
  { r: 1, w: 1, stale: 0 },
  { r: 2, w: 2, stale: 0 },
];
const x = { field: "r", type: "ordinal" };
const y = { field: "stale", type: "quantitative" };
const bars = { data: { values }, mark: "bar", encoding: { x, y } };
const heatMap = {
  data: { values },
  mark: "rect",
  encoding: { x, y: { field: "w", type: "ordinal" }, color: { field: "stale", aggregate: "mean" } },
};

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

test("a terminal gets the mark, the fields and the values that are drawn", () => {
  const log = vi.spyOn(console, "log").mockReturnValue();
  show(heatMap);
  expect(log.mock.calls[0]![0].split("\n")).toEqual([
    "Chart of rect marks, with r as x, w as y and mean of stale as color.",
    "",
    "r: 1; w: 1; Mean of stale: 0.5",
    "r: 2; w: 2; Mean of stale: 0",
  ]);
});

const listedRows = (spec: Spec): readonly string[] => String(ownChart(spec)).split("\n").slice(2);

test("a row that two layers draw is listed once, in the format of its label", () => {
  const { color, ...encoding } = heatMap.encoding;
  const layer: Spec[] = [
    { mark: "rect", encoding: { color } },
    { mark: "text", encoding: { text: { ...color, format: ".0%" } } },
  ];
  expect(listedRows({ data: { values }, encoding, layer })).toEqual([
    "r: 1; w: 1; Mean of stale: 50%",
    "r: 2; w: 2; Mean of stale: 0%",
  ]);
});

test("stacked bars share their rows with points, and a rule at the mean has its own", () => {
  const layer: Spec[] = [
    { mark: "bar", encoding: { x, y, color: { field: "w" } } },
    { mark: "point", encoding: { x, y } },
    { mark: "rule", encoding: { y: { ...y, aggregate: "mean" } } },
  ];
  expect(listedRows({ data: { values: [values[0]!, values[2]!] }, layer })).toEqual([
    "r: 1; stale: 1; w: 1",
    "r: 2; stale: 0; w: 2",
    "Mean of stale: 0.5",
  ]);
});

test("equal values in two facets are both listed, each with its facet", () => {
  const spec = { data: { values: values.slice(1) }, mark: "bar", encoding: { y, column: { field: "w" } } };
  expect(listedRows(spec)).toEqual(["w: 1; stale: 0", "w: 2; stale: 0"]);
});

test("a chart with a gradient is the same bytes each time", () => {
  const first = ownChart(heatMap).toSvg();
  expect(first).toContain("<linearGradient");
  expect(ownChart(heatMap).toSvg()).toBe(first);
});

test("marks have the course's colour, unless the reader sets another", () => {
  expect(ownChart(bars).toSvg()).toContain(` fill="${colourValue("n1", "light")}"`);
  expect(ownChart({ ...bars, config: { mark: { color: "teal" } } }).toSvg()).toContain(' fill="teal"');
});

test("the reader's description and title stay the text that they were", () => {
  const text = `<b role="x" id="y"> $& a="0.12345"`;
  const root = readMarkup(ownChart({ ...bars, title: text, description: text }).toSvg());
  expect(root.attributes["aria-label"]).toBe(text);
  expect(allOf(root).flatMap((node) => (node.tag === "text" ? node.text : []))).toContain(text);
});

test("an expression is evaluated without being compiled", () => {
  const compiled: string[] = [];
  const apply = (target: FunctionConstructor, _: unknown, parts: string[]): unknown => {
    compiled.push(...parts);
    return target(...parts);
  };
  vi.stubGlobal("Function", new Proxy(Function, { apply }));
  const drawn = ownChart({ ...bars, transform: [{ calculate: "datum.r * 321", as: "stale" }] });
  expect(String(drawn)).toContain("stale: 642");
  expect(compiled.join()).not.toContain("321");
});

test.each<[string, Spec]>([
  ["rows with fields named url and href", { ...bars, data: { values: [{ ...values[0]!, url: "a", href: "b" }] } }],
  ["a named data set", { ...bars, data: { name: "runs" }, datasets: { runs: values } }],
  ["a box plot", { ...bars, mark: "boxplot" }],
  ["layers", { data: { values }, encoding: { x, y }, layer: [{ mark: "line" }, { mark: "point" }] }],
  ["facets", { data: { values }, facet: { column: { field: "w" } }, spec: { mark: "bar", encoding: { x, y } } }],
  ["folded fields", { ...bars, transform: [{ fold: ["w"] }], encoding: { x, y: { ...y, field: "value" } } }],
  ["its container's width", { ...bars, width: "container" }],
  ["a slider", { ...bars, params: [{ name: "p", value: 1, bind: { input: "range", min: 0, max: 2 } }] }],
  ["a selection", { ...bars, params: [{ name: "chosen", select: "point" }] }],
])("a specification with %s is drawn", (_, spec) => {
  const drawn = ownChart(spec);
  expect(String(drawn)).toContain("r: 1");
  expect(Number(readMarkup(drawn.toSvg()).attributes["height"])).toBeGreaterThan(320);
});

test.each<[string, object]>([
  ['data.url is "rows.json"; it must be left out', { data: { url: "rows.json" } }],
  ["transform[0].from.data.url is", { transform: [{ lookup: "r", from: { data: { url: "a.csv" }, key: "r" } }] }],
  ["encoding.href is", { encoding: { href: { field: "r" } } }],
  ["config.mark.href is", { config: { mark: { href: "page.html" } } }],
  ["config.style.data.values.href is", { config: { style: { "data.values": { href: "page.html" } } } }],
  ['mark.point.type is "image"', { mark: { type: "line", point: { type: "image" } } }],
  ["params[0].bind.src", { params: [{ name: "p", bind: { input: "image", src: "a.png" } }] }],
  ["usermeta is", { usermeta: { embedOptions: {} } }],
  ['mark is "image"', { mark: "image" }],
  ['layer[0].mark.type is "image"', { mark: undefined, layer: [{ mark: { type: "image" } }] }],
  ["a mark's fill is url(a.svg#b)", { mark: { type: "bar", fill: "url(a.svg#b)" } }],
  ['mark is "heatmap"; it must be "arc" or', { mark: "heatmap" }],
  ["data is a list; it must be { values: rows }", { data: values }],
  ["data is undefined; it must be { values: rows }", { data: undefined }],
  ["data.values is undefined", { data: { name: "runs" } }],
  ["Unrecognized scheme name: red", { encoding: { x, color: { ...y, scale: { scheme: "red" } } } }],
  ['encoding.x is "r"; it must be { field, type }', { encoding: { x: "r" } }],
  ["did you mean `encoding.color`?", { encoding: { colour: x } }],
  ['encoding.x.field names the field "R"; the rows have r, w and stale', { encoding: { x: { field: "R" } } }],
  ['encoding.y.type is "number"', { encoding: { y: { ...y, type: "number" } } }],
  ['encoding.y.aggregate is "avg"', { encoding: { y: { ...y, aggregate: "avg" } } }],
  ["the rows have r and n", { transform: [{ aggregate: [{ op: "count", as: "n" }], groupby: ["r"] }] }],
  ["filter is a function", { transform: [{ filter: () => true }] }],
  ["Vega cannot draw the chart", { transform: [{ filter: "datum.r.a.b" }] }],
])("a mistake is refused with: %s", (message, change) => {
  expect(() => show({ ...bars, ...change })).toThrow(message);
});

test("a value that a notebook cannot store is not left out silently", () => {
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  ownChart({ ...bars, data: { values: [...values, { r: 3, stale: Infinity }] } });
  expect(warn).toHaveBeenCalledWith("The chart leaves out the rows in which stale is Infinity.");
});

test("a filter on a field that no row has is drawn, with a warning", () => {
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  expect(listedRows({ ...bars, transform: [{ filter: "!datum.error" }] })).toHaveLength(3);
  expect(warn.mock.calls).toEqual([['transform[0].filter names the field "error"; the rows have r, w and stale']]);
});

test.each<[string, Spec]>([
  ["a brush", { ...bars, params: [{ name: "brush", select: "interval" }] }],
  ["an empty layer", { layer: [bars, { ...bars, data: { values: [] } }] }],
])("a chart with %s gets no warning", (_, spec) => {
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  expect(listedRows(spec)).toHaveLength(3);
  expect(warn).not.toHaveBeenCalled();
});

test("equal rows are counted, however many layers draw them", () => {
  const data = { values: [values[0]!, values[0]!, { ...values[0]!, w: 7 }, values[2]!] };
  const spec = { data, encoding: { x, y }, layer: [{ mark: "bar" }, { mark: "point" }] };
  expect(listedRows(spec)).toEqual(["r: 1; stale: 1 (3 times)", "r: 2; stale: 0"]);
});

test.each<Spec>([
  { mark: { type: "errorbar", extent: "ci" } },
  { transform: [{ calculate: "random()", as: "stale" }] },
])("a chart with random numbers is the same each time: %j", (change) => {
  const data = { values: Array.from({ length: 20 }, (_, index) => ({ r: 1, stale: Math.sqrt(index) })) };
  const draw = () => ownChart({ ...bars, data, ...change }).toSvg();
  expect(draw()).toBe(draw());
});

test("categories are turned and labels have no halo, as in Vega-Lite", () => {
  const svg = ownChart({ ...bars, mark: "text", encoding: { x, text: y } }).toSvg();
  expect(svg).toContain("rotate(270)");
  expect(svg).not.toContain(".mark-text.role-mark");
});

test("CSV text is stored as rows", () => {
  const drawn = ownChart({ ...bars, data: { values: "r,stale\na,2", format: { type: "csv" } } });
  expect(String(drawn)).toContain("r: a; stale: 2");
  expect(drawn.toMimeBundle()["application/vnd.vegalite.v5+json"]).toMatchObject({
    data: { values: [{ r: "a", stale: "2" }] },
  });
});
