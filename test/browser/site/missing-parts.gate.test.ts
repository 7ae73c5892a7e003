/** A site that does not get one of its files, or whose browser is too old to read it, says so, or loads the page again. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Route } from "playwright-core";
import { beforeEach, describe, expect, test } from "vitest";
import { cellOf, expectOnce, poll } from "../support/harness";
import { allowPageError } from "../support/page-errors";
import { banner, isLive, message, page, server, stops } from "./missing-parts";

describe("an extension stops a part of the page", () => {
  beforeEach(() => allowPageError(/Failed to fetch dynamically imported module/));

  test("the search", async () => {
    await page.route(/\/parts\/search-dialog-\w+\.js/, stops);
    await page.goto(`${server.address}05-two-generals.html`);
    await isLive();
    await page.keyboard.press("/");
    expectOnce(await message()).toContain("ad blocker");
  });
});

test("the manual names the browsers that the page is built for", () => {
  const root = join(import.meta.dirname, "../../..");
  const { chrome, firefox, safari } = JSON.parse(readFileSync(join(root, "app/site/browsers.json"), "utf8"));
  const manual = readFileSync(join(root, "docs/site.md"), "utf8").replaceAll(/\s+/g, " ");
  expect(manual).toContain(`Chrome or Edge ${chrome}, Firefox ${firefox}, Safari ${safari}`);
});

test("a download that fails just after Back loads the page again, as Safari needs", async () => {
  await page.goto(`${server.address}05-two-generals.html`);
  await isLive();
  const failure = `{ promise: Promise.resolve(), reason: new TypeError("Importing a module script failed.") }`;
  await Promise.all([
    page.waitForEvent("load"),
    page.evaluate(`dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }));
      dispatchEvent(new PromiseRejectionEvent("unhandledrejection", ${failure}));`),
  ]);
  await isLive();
  expectOnce(await page.locator(".stuck").count()).toBe(0);
});

/** What a browser says to syntax that is newer than it is. */
const unreadable = (route: Route): Promise<void> =>
  route.fulfill({ contentType: "text/javascript", body: "const newer = /(?<=a)b/y2;" });

describe("a browser that is too old", () => {
  beforeEach(() => allowPageError(/Invalid regular expression flags/));

  test.each(["main", "start", "editor"])("for %s is told which one is needed", async (name) => {
    await page.route(new RegExp(`/parts/${name}-\\w+\\.js`), unreadable);
    await page.goto(`${server.address}05-two-generals.html`);
    expectOnce(await message()).toMatch(/needs Chrome or Edge \d+, Firefox \d+, Safari [\d.]+/);
    await poll(() => cellOf(page, "quiet-day").isVisible()).toBe(true);
  });

  test("for the kernel is told so, too", async () => {
    await page.route(/\/parts\/cells-\w+\.js/, unreadable);
    await page.goto(`${server.address}05-two-generals.html`);
    await isLive();
    expectOnce(await banner()).toMatch(/needs Chrome or Edge \d+/);
  });
});
