/** A thousand edits and runs in one page. */
import { expect, test } from "vitest";
import { launch } from "../browser/support/harness";
import { weightsAfter } from "../browser/support/many-runs";

/** What is left of a run when it is over may not be more than this; a kept output or view is ten times that. */
const bytesAllowedPerRun = 2500;

test("a thousand edits and runs leave nothing behind", async () => {
  const browser = await launch();
  const [warm, middle, after] = await weightsAfter(browser, [100, 550, 1000]);
  await browser.close();
  // Compiled code and the editors' bounded undo still grow in the first half; a leak grows in the second as well.
  expect(after!.heap - middle!.heap).toBeLessThan(450 * bytesAllowedPerRun);
  expect(after!.heap).toBeLessThan(warm!.heap * 1.6);
  // The browser's own undo keeps the lines that were replaced, for up to a thousand steps.
  expect(after!.nodes).toBeLessThan(warm!.nodes + 12_000);
  expect(after!.listeners).toBeLessThan(middle!.listeners * 1.1 + 20);
});
