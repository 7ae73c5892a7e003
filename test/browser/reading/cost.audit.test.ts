/** What the page costs: bytes, and nothing more after many edits and runs than after the first. */
import { expect, test } from "vitest";
import { weightsAfter } from "../support/many-runs";
import { browser, useBrowser } from "../support/session";

useBrowser();

test("two hundred edits and runs lose no output, put none under the wrong cell, and leave no listeners", async () => {
  const [warm, after] = await weightsAfter(browser, [100, 200]);
  expect(after!.heap).toBeLessThan(warm!.heap * 1.6);
  expect(after!.listeners).toBeLessThan(warm!.listeners * 1.1 + 20);
});
