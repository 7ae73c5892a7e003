/** Charts are the same bytes each time, and the labels of random ones keep apart. */
import { describe, expect, test } from "vitest";
import { figureOf } from "../../../lib/draw/chart/build";
import { positionOf } from "../../../lib/draw/chart/domain";
import { endLabels } from "../../../lib/draw/chart/labels";
import { numbers } from "./scenes";
import { kinds, pictures } from "./chart-setup";

describe.each(kinds)("a %s chart", (kind) => {
  test("is the same bytes each time, also after others were drawn", () => {
    const first = JSON.stringify(pictures[kind]().toMimeBundle());
    for (const other of kinds) pictures[other]().toSvg();
    expect(JSON.stringify(pictures[kind]().toMimeBundle())).toBe(first);
  });
});

describe("axes", () => {
  test("names at the ends of 200 random charts never overlap", () => {
    for (let seed = 1; seed <= 200; seed++) {
      const random = numbers(seed);
      const rows = Array.from({ length: 8 }, (_, index) =>
        [1, 2].map((x) => ({ x, y: random(), s: `series ${index}` })),
      ).flat();
      const figure = figureOf("line", rows, { x: "x", y: "y", series: "s" });
      const heights = endLabels(figure)
        .map(({ y }) => positionOf(figure.y, y, figure.height))
        .toSorted((one, other) => one - other);
      for (const [index, height] of heights.entries())
        if (index > 0) expect(height - heights[index - 1]!).toBeGreaterThanOrEqual(13.99);
    }
  });
});
