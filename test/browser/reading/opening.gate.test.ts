/** A long chapter opens at once, and nothing moves while its parts arrive. */
import { expect, test } from "vitest";
import { beginToOpen, cellOf, expectOnce, newContext, open, poll, scrollTo } from "../support/harness";
import { browser, server } from "../support/session";
import { rendered } from "../support/idle";
import { holdScript } from "./opening";

test("the text stays in place when a chart above it is drawn", async () => {
  const context = await newContext(browser, server);
  let allow = (): void => {};
  const isAllowed = new Promise<void>((resolve) => (allow = resolve));
  await context.route(/\/bundled-vega-\w+\.js/, (route) => isAllowed.then(() => route.continue()));
  const { page } = await beginToOpen(context, server, "02-a-chart");
  const paragraph = cellOf(page, "text-40");
  await scrollTo(paragraph);
  const before = (await paragraph.boundingBox())!.y;
  expectOnce(await page.locator(".chart-place svg").count()).toBe(0);
  allow();
  await page.locator(".chart-place:not(.unseen) svg").waitFor();
  expectOnce(Math.abs((await paragraph.boundingBox())!.y - before)).toBeLessThan(1);
  await context.close();
});

const heightOf = "Math.round(document.querySelector('.cells').getBoundingClientRect().height)";

test.for(["shown", "held back"] as const)(
  "all text is there at once, editors come as the reader nears them, and nothing moves, results %s",
  async (results) => {
    // At this width, the code wraps.
    const context = await newContext(browser, server, { viewport: { width: 390, height: 800 } });
    const { page, faults } = await open(context, server, "01-a-long-chapter", results);
    const [drawn, far] = [page.locator('[data-cell="cell-36"]'), page.locator('[data-cell="cell-30"]')];
    expectOnce(await far.textContent()).toContain("This is cell 30.");
    expectOnce(await drawn.locator("svg text").count()).toBeGreaterThan(0);
    expectOnce(await page.locator('[data-cell="problem"] .problem-title').count()).toBe(1);
    expectOnce(await page.locator(".cm-editor").count()).toBeLessThan(8);
    const height = await page.evaluate(heightOf);
    await scrollTo(far);
    await rendered(page);
    expectOnce(await far.locator(".cm-editor").count()).toBe(1);
    expectOnce(await page.locator(".cm-editor").count()).toBeLessThan(16);
    expect(Math.abs(Number(await page.evaluate(heightOf)) - Number(height))).toBeLessThan(4);
    expect(faults).toEqual([]);
    await context.close();
  },
);

test("what is clicked, selected and scrolled before the script is there stays so", async () => {
  const context = await newContext(browser, server);
  const page = await context.newPage();
  const goOn = await holdScript(page);
  await page.goto(`${server.origin}/01-a-long-chapter.html#cell-cell-20`, { waitUntil: "domcontentloaded" });
  const [cell, other] = [
    page.locator('[data-cell="cell-20"]'),
    page.locator('[data-cell="cell-21"] .still-code > div'),
  ];
  await cell.waitFor();
  const top = async (): Promise<number> => Math.round((await cell.boundingBox())!.y);
  expectOnce(await top()).toBeLessThan(100);
  await page.mouse.wheel(0, 150);
  await poll(top).toBeLessThan(0);
  await other.first().selectText();
  await cell.getByRole("button", { name: "Run", exact: true }).click();
  const before = await top();
  goOn();
  await cell.locator(".run-note").filter({ hasText: /^ran/ }).waitFor();
  expect(Math.abs((await top()) - before)).toBeLessThan(4);
  await poll(() => page.evaluate("String(getSelection())")).toContain("This is cell 21");
  await context.close();
});

test("a linked cell is held in view while the chapter is laid out, and the browser reports no error", async () => {
  const context = await newContext(browser, server);
  // A ResizeObserver's loop is an error event without an exception, which Playwright does not report.
  await context.addInitScript("self.errors = []; addEventListener('error', ({ message }) => errors.push(message))");
  const page = await context.newPage();
  await page.goto(`${server.origin}/01-a-long-chapter.html#cell-cell-3`);
  await rendered(page);
  expectOnce(await page.evaluate("errors")).toEqual([]);
  const { y } = (await page.locator('[data-cell="cell-3"]').boundingBox())!;
  expect([y > 0, y < 100]).toEqual([true, true]);
  await context.close();
});
