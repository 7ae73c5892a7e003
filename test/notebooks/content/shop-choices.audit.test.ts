/** The changes to the shop that chapters 01, 03 and 04 name do not owe their success to the chapters' seed. */
import { expect, test } from "vitest";
import { steps, workingByPrice } from "./shop-choices";

test.each(steps)("$chapter $cell: the same changes work with other seeds", (step) => {
  expect(workingByPrice(step, [2, 3, 4])).toEqual(step.working);
});
