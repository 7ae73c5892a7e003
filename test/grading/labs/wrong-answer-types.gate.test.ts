/** Only the audit judges the wrong answers of labs and repairs, but compiling them takes a moment. */
import { expect, test } from "vitest";
import { typeCheckMutants } from "../../../app/tools/mutants/type-check";
import { root } from "../answers/both-ways";
import { labs } from "./lab-ids";

test("the wrong answers of labs and repairs compile", async () => {
  expect(labs).toContain("13-paxos/two-taxis");
  expect([...(await typeCheckMutants(root, labs)).values()].flat()).toEqual([]);
});
