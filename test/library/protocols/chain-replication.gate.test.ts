/** Chain replication needs each of its rules. */
import { describe, expect, test } from "vitest";
import { chainInOrder } from "distlab";
import { noOldPrice, search } from "./chain-replication-setup";

describe("chain replication (van Renesse and Schneider 2004)", () => {
  test("each rule that is left out is noticed by one of the two claims", () => {
    const repeated = ["writes a repeated request once"];
    expect(search([noOldPrice], repeated).counterexample?.sentence).toMatch(/read 480/);
    expect(search([chainInOrder], repeated).verdicts[0]?.outcome).toBe("held");
    expect(search([chainInOrder], ["copies writes in order"]).counterexample?.sentence).toMatch(/B has 450/);
    expect(search([noOldPrice], ["save"], 1).verdicts[0]?.outcome).toBe("violated");
  });
});
