/** Every cell of every chapter of earlier releases runs with today's library. */
import { describe, expect, test } from "vitest";
import { keptPrograms } from "../../formats/programs/read";
import { faultsOf } from "../../formats/programs/run";

describe.each(keptPrograms)("of $release", ({ notebooks }) => {
  test.each(Object.entries(notebooks))("%s", (name, cells) => {
    expect(cells).not.toEqual([]);
    expect(faultsOf(name, cells)).toBe("");
  });
});
