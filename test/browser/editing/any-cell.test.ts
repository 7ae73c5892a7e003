/** On a fresh copy, Run on any single cell gives its committed result. */
// @module-tag release
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { faultsOfSingleRuns } from "../support/any-cell";
import { launch } from "../support/harness";

let browser: Browser;

beforeAll(async () => {
  browser = await launch();
});
afterAll(async () => {
  await browser.close();
});

test.each([
  ["09-sharding", ["moved"]],
  ["17-two-and-three-phase-commit", ["the-lock"]],
])("in %s: %j", async (chapter, cells) => {
  expect(await faultsOfSingleRuns(browser, chapter, () => cells)).toEqual([]);
});
