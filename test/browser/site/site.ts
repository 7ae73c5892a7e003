/** What site.gate.test.ts and site.audit.test.ts share. Importing it adds its hooks. */
import { join } from "node:path";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect } from "vitest";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

let folder: string;
export let server: StaticServer;
export let context: BrowserContext;
export let asked: string[];

useBrowser();
beforeAll(async () => {
  folder = await sharedSite();
  server = await serveFolder(folder, "/some/course/");
});
afterAll(async () => {
  await server?.close();
});
beforeEach(async () => {
  context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
  asked = [];
  context.on("request", (request) => asked.push(request.url()));
});
afterEach(async () => {
  await context.close();
  const foreign = asked.filter((url) => !url.startsWith(server.address) && !url.startsWith("data:"));
  expect(foreign).toEqual([]);
});

export const partOf = (url: string): string => join(folder, url.slice(server.address.length) || "index.html");

export async function openChapter(chapter: string): Promise<Page> {
  const page = await context.newPage();
  await page.addInitScript("if (self === top) localStorage.setItem('distlab:outcomes', 'shown')");
  await page.goto(`${server.address}#/${chapter}`);
  await page.locator(".cell").first().waitFor();
  return page;
}
