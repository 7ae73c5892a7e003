/** The store's workbench: what is in view together, and a check on a site. */
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, onTestFinished, test } from "vitest";
import { expectOnce, newContext, open, poll } from "../support/harness";
import { siteWith } from "../support/shared-site";
import { serveFolder } from "../support/static-server";
import { browser, course, server } from "../support/session";
import { exerciseOf, picture, pictures, press, says, showFirstSolution, write } from "./stages";

/** Runs in the page: how many of these elements are in the window, with nothing in front of them. */
const inView = (selector: string): string => `[...document.querySelectorAll(".workbench ${selector}")].filter((one) => {
  const { left, top, bottom } = one.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => one.contains(document.elementFromPoint(left + 5, y)));
}).length`;

test("at 1366 × 768, thirty lines, the broken rule and the storyboard are in view together", async () => {
  const store = "24-build-a-store/store";
  const right = readFileSync(`${course.path}/solutions/${store}.ts`, "utf8");
  writeFileSync(course.exercise(store), right.replace("if (entries.length > 0) save(state, out);", ""));
  const context = await newContext(browser, server, { viewport: { width: 1366, height: 768 } });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(`${server.origin}/24-build-a-store.html#workbench-store`);
  await press(page, "Check");
  // The first runs of four stages are judged, and a failure is shrunk.
  await exerciseOf(page)
    .getByRole("heading", { name: /^Step 15:/ })
    .waitFor();
  await press(page, "Stop");
  await says(page, "The check ended before its last run");
  await page.locator(".story-frame", { hasText: "gets Request from" }).first().click();
  const marked = page.locator(".step-line", { hasText: "state.log.push" });
  await marked.hover({ position: { x: 80, y: 8 } });
  await page
    .locator(".step-value")
    .getByText(/^state\.log = .* before this step/)
    .waitFor();
  await picture(page, "stages-storyboard");
  await page.mouse.move(0, 0);
  await poll(() => page.evaluate(inView(".cm-line"))).toBeGreaterThanOrEqual(30);
  await poll(() => page.evaluate(inView(".broken-rule"))).toBe(1);
  await poll(() => page.evaluate(inView(".hints"))).toBe(1);
  // The click has left the table scrolled, with a part of a row at each edge.
  await page.locator(".story-rows").evaluate((rows) => rows.scrollTo(0, 0));
  await poll(() => page.evaluate(inView(".story-frame.is-chosen"))).toBe(1);
  await poll(() => page.evaluate(inView(".story-frame"))).toBeGreaterThanOrEqual(5);
  const cutOff = await page
    .locator(".stage-tabs, .stage-tabs span")
    .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length);
  expect(cutOff).toBe(0);
  await page.evaluate(readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8"));
  const violations =
    "axe.run('.workbench').then((all) => all.violations.map((one) => [one.id, one.nodes[0].html, one.nodes[0].failureSummary]))";
  expectOnce(await page.evaluate(violations)).toEqual([]);

  // At 400% zoom the editor still has room for several lines.
  const size = page.viewportSize()!;
  await page.setViewportSize({ width: 320, height: 256 });
  await poll(async () => (await page.locator(".workbench-editor").boundingBox())!.height).toBeGreaterThan(6 * 17);
  await page.setViewportSize(size);

  // The marks follow an edit above them, also into the whole run.
  await marked.click();
  for (const key of ["ArrowUp", "End", "Enter"]) await page.keyboard.press(key);
  await press(page, "Open the whole run");
  await exerciseOf(page).getByRole("slider", { name: "Moment" }).waitFor();
  await marked.waitFor();

  await page.evaluate("Object.defineProperty(navigator, 'clipboard', { value: undefined }), null");
  await exerciseOf(page).getByText("Code to replay this run").click();
  await press(page, "Copy");
  await says(page, "The code is selected");
  const code = await exerciseOf(page).locator(".replay pre").textContent();
  await poll(() => page.evaluate("getSelection().getRangeAt(0).toString()")).toBe(code);

  // The next check begins with stage 4, and shows its failure while the earlier stages are checked.
  await press(page, "Check");
  await exerciseOf(page).getByText("Stage 4 fails. Checking the other stages").waitFor();
  await poll(() => page.locator(".story-frame").count()).toBeGreaterThan(0);
  await picture(page, "stages-early");
  await press(page, "Stop");
  await says(page, "The check ended before its last run");
});

// It brings its own site, so one place is enough.
test("on a site, a check awards the points of the store's first stage, and can be stopped", async () => {
  const files = await serveFolder(await siteWith("24"), "/some/course/");
  onTestFinished(() => files.close());
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 } });
  const site = { origin: files.address.replace(/\/$/, ""), enter: () => Promise.resolve() };
  const { page, faults } = await open(context, site, "24-build-a-store");
  await showFirstSolution(page);
  await press(page, "Go on from this solution");
  await says(page, "Continued from the course's solution of stage 1");
  await press(page, "Check");
  // The rule is listed while the check is still under way, so only the points show its end.
  await exerciseOf(page)
    .locator(".points", { hasText: /^10 of 100 points$/ })
    .waitFor();
  await exerciseOf(page).getByText("No two servers ever lead the same epoch").first().waitFor();
  await picture(page, "stages-site");

  await write(page, '/(a+)+b/.test("a".repeat(60)); export const server = 1, view = 1;');
  await press(page, "Check");
  await press(page, "Stop");
  await says(page, "The check ended before its last run");

  await page.goto(files.address);
  await page
    .locator(".map-row")
    .getByText(/\d+ min \+ several evenings/)
    .first()
    .waitFor();
  if (pictures !== undefined) await page.screenshot({ path: `${pictures}/stages-home.png` });
  expect(faults).toEqual([]);
  await context.close();
});
