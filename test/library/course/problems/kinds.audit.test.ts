/** Later rounds of every kind of problem than those of kinds.gate.test.ts. */
import { test } from "vitest";
import { kinds } from "../../../../lib/course/problems/kinds";
import { expectCentralCase } from "./central-cases";

test.each(kinds)("$id: each of rounds 3 to 20 contains the chapter's central case", (kind) => {
  for (let seed = 3; seed <= 20; seed++) expectCentralCase(kind, seed);
});
