/** A site that does not get one of its files says so, or loads the page again. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, test } from "vitest";
import { expectOnce } from "../support/harness";
import { allowPageError } from "../support/page-errors";
import { isLive, message, page, server, stops } from "./missing-parts";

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
