/** On a site, too, a pass that a cell finds counts as progress. */
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import {
  launch,
  newContext,
  open,
  outputOf,
  poll,
  run,
  scrollTo,
  type as typeInto,
  exerciseIn,
} from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder } from "../support/static-server";

const id = "05-two-generals/idempotent-receiver";

test("an answer that only a cell has checked is passed after a reload", async () => {
  const files = await serveFolder(await sharedSite(), "/some/course/");
  onTestFinished(() => files.close());
  const browser = await launch();
  onTestFinished(() => browser.close());
  const site = { origin: files.address.replace(/\/$/, ""), enter: async () => {} };
  const { page, faults } = await open(await newContext(browser, site), site, "05-two-generals");
  const exercise = exerciseIn(page, id).last();
  await scrollTo(exercise);
  await exercise.locator(".cm-content").first().click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(readFileSync(new URL(`../../../solutions/${id}.ts`, import.meta.url), "utf8"));
  await typeInto(page, "same-state", `import { check } from "distlab";\nawait check("${id}", undefined);`);
  await run(page, "same-state");
  await outputOf(page, "same-state").getByText("11 of 11 points").waitFor();
  await page.reload();
  await scrollTo(exercise);
  await poll(() => exercise.innerText()).toContain("11 of 11");
  expect(faults).toEqual([]);
});
