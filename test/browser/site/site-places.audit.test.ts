/** Where a site may stand: in the frame of another page, and beside a second site of the same origin. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { deadLinks } from "../support/dead-links";
import { outputOf, poll, run, savedIs, textOf, type as typeInto } from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

const folder = mkdtempSync(join(tmpdir(), "distlab-places-"));

let server: StaticServer;
let context: BrowserContext;

useBrowser();
beforeAll(async () => {
  const site = await sharedSite();
  for (const name of ["one", "other"]) cpSync(site, join(folder, name), { recursive: true });
  server = await serveFolder(folder, "/");
});
afterAll(async () => {
  await server?.close();
  rmSync(folder, { recursive: true });
});
beforeEach(async () => {
  context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
});
afterEach(() => context.close());

test("no link leads nowhere", () => {
  expect(deadLinks(join(folder, "one"))).toEqual([]);
});

test("cells run in a frame that belongs to no site and keeps nothing", async () => {
  const page = await context.newPage();
  const faults: string[] = [];
  page.on("pageerror", ({ message }) => faults.push(message));
  const address = `${server.address}one/05-two-generals.html#cell-same-state`;
  await page.setContent(`<iframe sandbox="allow-scripts" width="1200" height="800" src="${address}"></iframe>`);
  const frame = page.frameLocator("iframe");
  await frame.locator("html[data-live]").waitFor();
  const cell = frame.locator('[data-cell="same-state"]');
  await cell.locator(".cm-content").first().click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText("const mine: number = 20 + 1;\nmine * 2");
  await cell.getByRole("button", { name: "Run", exact: true }).click();
  await cell.locator(".outputs").getByText("42").waitFor();
  await frame.locator('[data-save="saved"]').waitFor();
  expect(faults).toEqual([]);
});

async function open(name: string): Promise<Page> {
  const page = await context.newPage();
  await page.addInitScript("if (self === top) localStorage.setItem('distlab:outcomes', 'shown')");
  await page.goto(`${server.address}${name}/05-two-generals.html`);
  await page.locator("html[data-live]").waitFor();
  return page;
}

/** The files of a site that the browser has kept, as one text. */
const keptOf = (page: Page, name: string): Promise<string> =>
  page.evaluate(
    `caches.open("distlab:/${name}/").then((one) => one.keys()).then((all) => all.map(({ url }) => url).join())`,
  );
/** The file that is kept last. */
const last = "06-failure-detection-cells";

test("two sites of one origin leave each other's files alone, and the reader's work is there in both", async () => {
  const one = await open("one");
  await typeInto(one, "two-bobs", "const mine: number = 20 + 1;\nmine * 2");
  await savedIs(one, "saved");
  await poll(() => keptOf(one, "one")).toContain(last);
  const other = await open("other");
  await poll(() => textOf(other, "two-bobs")).toContain("20 + 1");
  await poll(() => keptOf(other, "other")).toContain(last);
  await context.setOffline(true);
  const runs = async (page: Page): Promise<void> => {
    await page.reload();
    await page.locator("html[data-live]").waitFor();
    await run(page, "two-bobs");
    await poll(() => outputOf(page, "two-bobs").textContent()).toContain("42");
  };
  await runs(one);
  await runs(other);
});
