/** Rounding in tables and charts hides nothing that was measured. */
import { chart, table } from "distlab";
import { expect, test } from "vitest";

test.each([
  [0.999992, "0.99999"],
  [1 - 1e-12, "0.999999999999"],
  [1.00002, "1.00002"],
  [99.9992, "99.999"],
  [2e-12, "2e−12"],
  [0.7 + 0.2 + 0.1, "1"],
  [0.123456, "0.1235"],
])("a table shows %d as %s", (value, text) => {
  expect(
    String(table([{ value }]))
      .split(/\s+/)
      .at(-1),
  ).toBe(text);
});

test.for([
  [1_767_000_000_000, 60_000],
  [1_767_000_000_001, 1],
  [1_767_000_000.25, 0.25],
  [0.9999991, 1e-7],
] as const)("a chart keeps apart values from %d in steps of %d", ([first, step]) => {
  const rows = [0, 1, 2, 3].map((y) => ({ x: first + step * y, y }));
  const marks = chart.points(rows, { x: "x", y: "y" }).toSvg().split("mark-symbol role-mark")[1]!.split("</g>")[0]!;
  const places = [...marks.matchAll(/translate\(([-\d.e]+),/g)].map((match) => Number(match[1]));
  expect(places).toHaveLength(4);
  expect(places[3]! - places[0]!).toBeGreaterThan(300);
  expect(places[1]! - places[0]!).toBeCloseTo(places[3]! - places[2]!, 0);
  const lines = String(chart.line(rows, { x: "x", y: "y" }))
    .split("\n")
    .slice(-4);
  for (const [index, line] of lines.entries())
    expect((Number.parseFloat(line.replaceAll(",", "")) - first) / step).toBeCloseTo(index, 2);
});
