/** The rule against short properties that stock tslab cannot run. */
import { expect, test } from "vitest";
import { fromElsewhere } from "./shorthand";

test("finds the names that a cell takes from an earlier one", () => {
  expect(fromElsewhere("const a = 1; run({ a, b }); run({ c: c }); ((d) => ({ d, e }))(1);")).toEqual(["b", "e"]);
});
