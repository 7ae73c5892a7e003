/** On a fresh copy, Run on any single cell gives its committed result. */
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { faultsOfSingleRuns } from "../../browser/any-cell";
import { launch } from "../../browser/harness";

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
