/** Editing on a site: the caret stays visible, and nothing is lost or moves while the page waits. */
import { readFileSync } from "node:fs";
import type { BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { expectOnce, letTimePass, beginToOpen, poll, exerciseIn } from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";
import { rendered } from "../support/idle";

const chapter = "05-two-generals";
const id = `${chapter}/idempotent-receiver`;
let server: StaticServer;
useBrowser();
beforeAll(async () => {
  server = await serveFolder(await sharedSite(), "/some/course/");
});
afterAll(async () => {
  await server?.close();
});

/** @param held files that do not arrive before `release` is called */
async function reader(options: BrowserContextOptions = {}, held = /^$/) {
  const context = await browser.newContext({
    viewport: { width: 1366, height: 768 },
    serviceWorkers: "block",
    ...options,
  });
  onTestFinished(() => context.close());
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await context.route(held, (route) => released.then(() => route.continue()));
  const site = { origin: server.address.slice(0, -1), enter: () => Promise.resolve() };
  return { context, release, visit: async (name: string) => (await beginToOpen(context, site, name)).page };
}

const exerciseOn = (page: Page) => exerciseIn(page, id);

test("the caret never goes behind the Check bar", async () => {
  const page = await (await reader()).visit(chapter);
  await exerciseOn(page).locator(".cm-line").last().click();
  await exerciseOn(page)
    .locator(".check-bar")
    .evaluate((bar) => bar.scrollIntoView({ block: "end" }));
  const boxOf = async (selector: string) => (await exerciseOn(page).locator(selector).boundingBox())!;
  for (let line = 0; line < 12; line++) await page.keyboard.press("Enter", { delay: 30 });
  await poll(async () => (await boxOf(".check-bar")).y - (await boxOf(".cm-cursor")).y).toBeGreaterThan(15);
});

test("the toolbar leads to a conflict, and the saved file has the conflicting text", async () => {
  const { visit } = await reader();
  const home = await visit("");
  const draft = JSON.stringify({ text: "// from the other tab", base: "an older version" });
  await home.evaluate(`localStorage.setItem("distlab:draft:closed:exercises/${id}.ts", ${JSON.stringify(draft)})`);
  const page = await visit(chapter);
  await page.getByRole("button", { name: "Unsaved answer. Show it" }).click();
  await poll(async () => (await page.getByRole("button", { name: "Keep my text" }).boundingBox())!.y).toBeLessThan(768);
  const [download] = await Promise.all([
    home.waitForEvent("download"),
    home.getByRole("button", { name: "Save as a file" }).click(),
  ]);
  expect(readFileSync(await download.path(), "utf8")).toContain("// from the other tab");

  const elsewhere = await reader({}, /exercises[.-].*json/);
  const other = await elsewhere.visit("");
  const work = JSON.parse(readFileSync(await download.path(), "utf8"));
  work.files[`exercises/${id}.ts`] = { text: "// saved", at: new Date().toISOString() };
  await other
    .getByLabel("File of saved work")
    .setInputFiles({ name: "work.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(work)) });
  await other.locator(".notebooks").getByText("Loading work.json").waitFor();
  elsewhere.release();
  await other.locator(".notebooks").getByText("Loaded 1 file").waitFor();
});

test("a slider that is moved before the page is live keeps its value", async () => {
  const { context, release } = await reader({}, /\/start-.*\.js$/);
  const page = await context.newPage();
  await page.goto(`${server.address}06-failure-detection.html`, { waitUntil: "domcontentloaded" });
  await page.evaluate("for (const fold of document.querySelectorAll('details.held-back')) fold.open = true");
  const slider = page.locator(".control input[type=range]").first();
  await slider.press("End");
  expectOnce(await page.locator("html[data-live]").count()).toBe(0);
  release();
  await page.locator(".control-reset").waitFor();
  expectOnce(await slider.inputValue()).toBe(await slider.getAttribute("max"));
});

test.each(["auto", "none"])(
  "on a phone, the text below a player stays put when that loads (scroll anchoring: %s)",
  async (anchoring) => {
    const { visit, release } = await reader({ viewport: { width: 390, height: 844 }, isMobile: true }, /page-player-/);
    const page = await visit(chapter);
    const player = "document.querySelector('.player-output')";
    const bottom = () => page.evaluate<number>(`${player}.getBoundingClientRect().bottom`);
    await page.evaluate(`document.body.style.overflowAnchor = "${anchoring}"; scrollBy(0, ${(await bottom()) - 300})`);
    await letTimePass(300);
    const before = await bottom();
    release();
    await page.locator(".player-host:not(.unseen)").first().waitFor();
    await rendered(page);
    expect(Math.abs((await bottom()) - before)).toBeLessThan(2);
  },
);
