/** What hosts of static files do: they send a policy of their own, and answer for pages that do not exist. */
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { cellOf } from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

let context: BrowserContext;
let page: Page;

useBrowser();
beforeEach(async () => {
  context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
  page = await context.newPage();
});
afterEach(() => context.close());

describe("an address that does not exist", () => {
  let server: StaticServer;
  beforeAll(async () => {
    server = await serveFolder(await sharedSite(), "/some/course/");
  });
  afterAll(() => server?.close());

  test.each(["nothing", "nothing/", "notes/of/mine.html", "99-nothing.html"])(
    "%s leads to the course's first page",
    async (address) => {
      await page.goto(server.address + address);
      const link = page.getByRole("link", { name: "Go to the course" });
      await expect.poll(() => link.getAttribute("href")).toBe("/some/course/");
      await link.click();
      await page.locator(".map-row").first().waitFor();
    },
  );

  test.each(["05-two-generals/", "05-two-generals", "05-Two-Generals.HTML", "05-two-generals.html/"])(
    "%s opens the chapter",
    async (address) => {
      await page.goto(`${server.address}${address}#cell-two-bobs`);
      await page.waitForURL(`${server.address}05-two-generals.html#cell-two-bobs`);
      await cellOf(page, "two-bobs").waitFor();
    },
  );
});
