/** Raft in every run of the size at which raft-mistakes.gate.test.ts finds its mistakes. */
import { expect, test } from "vitest";
import { raft } from "../../../lib/protocols/raft/complete";
import { everything, options } from "./raft-mistakes-setup";

test("in every run of this size figure 3 holds", () => {
  const found = everything(raft(options));
  expect(found.counterexample?.property).toBeUndefined();
  expect(found.complete).toBe(true);
  expect(found.distinct).toBe(571_513);
});
