/** On a fresh copy, Run on any single cell gives its committed result. */
// @module-tag release
import { expect, test } from "vitest";
import { faultsOfSingleRuns } from "../support/any-cell";
import { browser, useBrowser } from "../support/session";

useBrowser();

test.each([
  ["09-sharding", ["moved"]],
  ["17-two-and-three-phase-commit", ["the-lock"]],
])("in %s: %j", async (chapter, cells) => {
  expect(await faultsOfSingleRuns(browser, chapter, () => cells)).toEqual([]);
});
