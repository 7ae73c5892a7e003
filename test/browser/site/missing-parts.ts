/** What missing-parts.gate.test.ts and missing-parts.audit.test.ts share. Importing it adds its hooks. */
import type { BrowserContext, Page, Route } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach } from "vitest";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

export let server: StaticServer;
export let context: BrowserContext;
export let page: Page;

useBrowser();
beforeAll(async () => {
  server = await serveFolder(await sharedSite(), "/course/");
});
afterAll(async () => {
  await server?.close();
});
beforeEach(async () => {
  // What a browser has kept of an earlier visit would take the place of the missing part.
  context = await browser.newContext({ viewport: { width: 1280, height: 900 }, serviceWorkers: "block" });
  page = await context.newPage();
});
afterEach(() => context.close());

export const message = (): Promise<string> => page.locator(".stuck").innerText();
export const isLive = (): Promise<void> => page.locator("html[data-live]").waitFor({ state: "attached" });

export const stops = (route: Route): Promise<void> => route.abort("blockedbyclient");

export const banner = (): Promise<string> => page.locator(".banner").filter({ hasText: "Code cannot run" }).innerText();
