/** Draws random valid designs: no labels overlap or are clipped, and every count is the result's. */
import { expect, test } from "vitest";
import { label, layer } from "../../../lib/load/picture/shapes";
import { collisionsOf, labelsIn, testDesigns } from "./random-pictures";

testDesigns(1, 3);

test("the check notices labels that meet or are clipped", () => {
  const labels = labelsIn(
    layer([label(50, 20, "one", "ink"), label(60, 26, "two", "ink"), label(95, 45, "far", "ink")]),
  );
  expect(collisionsOf(labels, 100, 50)).toEqual(["one meets two", "far is clipped"]);
});
