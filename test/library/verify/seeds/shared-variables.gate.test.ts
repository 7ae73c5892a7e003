/** The replay that detects shared variables raises no false alarm, whatever the faults. */
import { expect, test } from "vitest";
import { randomOptions } from "../../sim/random-options";
import { replayDoubts } from "./shared-variables-setup";

test("no kind of fault makes a replay differ", () => {
  for (let seed = 1; seed <= 200; seed++) expect(replayDoubts(seed, () => randomOptions(seed))).toEqual([]);
});
