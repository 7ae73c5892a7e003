/** A score depends on the answer alone. test/search/ has the same with more answers and more processes beside them. */
import { expect, test } from "vitest";
import { gradedUnderLoad } from "../class/under-load";

test("a small batch gets the same reports alone and beside busy processes", async () => {
  const batch = { exercises: ["05-two-generals/find-disagreement"], mutants: 1 };
  const alone = await gradedUnderLoad({ ...batch, busy: 0 });
  expect(alone).toHaveLength(3);
  expect(await gradedUnderLoad({ ...batch, busy: 2 })).toEqual(alone);
});
