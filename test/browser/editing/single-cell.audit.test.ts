/** On a fresh copy, Run on one cell late in a chapter runs what it needs, and gives its committed result. */
import { test } from "vitest";
import { faultsOfSingleRuns } from "../support/single-cell";
import { browser, useBrowser } from "../support/session";
import { expectOnce } from "../support/harness";

useBrowser();

test("a cell that needs names from above, and a database that other cells have changed", async () => {
  expectOnce(await faultsOfSingleRuns(browser, "17-two-and-three-phase-commit", () => ["the-lock"])).toEqual([]);
});
