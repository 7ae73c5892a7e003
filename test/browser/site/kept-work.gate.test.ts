/** On a site, what a reader writes is in the browser only: the page says when it is not saved, and when it will be deleted. */
import type { BrowserContext, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, onTestFinished, test } from "vitest";
import { poll, exerciseIn } from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";
import { rendered } from "../support/idle";

const id = "05-two-generals/idempotent-receiver";
/** Where pictures go, when they are wanted. */
const pictures = process.env["PICTURES"];

let server: StaticServer;
useBrowser();
beforeAll(async () => {
  server = await serveFolder(await sharedSite(), "/some/course/");
});
afterAll(async () => {
  await server?.close();
});

async function newReader(options?: BrowserContextOptions): Promise<BrowserContext> {
  const context = await browser.newContext(options);
  onTestFinished(() => context.close());
  return context;
}

const exerciseOn = (page: Page) => exerciseIn(page, id);

/** Writes at the beginning of the answer. */
async function write(page: Page, text: string): Promise<void> {
  await exerciseOn(page).locator(".cm-content").first().click();
  await page.keyboard.press("ControlOrMeta+Home");
  await page.keyboard.insertText(text);
}

async function openExercise(context: BrowserContext): Promise<Page> {
  const page = await context.newPage();
  await page.addInitScript("if (self === top) localStorage.setItem('distlab:outcomes', 'shown')");
  await page.goto(`${server.address}#/05-two-generals`);
  await exerciseOn(page).waitFor();
  // Wait until all cells are laid out, so that nothing moves later.
  await rendered(page);
  return page;
}

const saved = (page: Page) => exerciseOn(page).locator('[data-answer="saved"]');

test("an answer is saved after the browser has closed the database", async () => {
  const context = await newReader();
  await context.addInitScript(`
    const transaction = IDBDatabase.prototype.transaction;
    IDBDatabase.prototype.transaction = function (...args) {
      window.database = this;
      return transaction.apply(this, args);
    };`);
  const page = await openExercise(context);
  await write(page, "// before\n");
  await saved(page).waitFor();
  await page.evaluate("window.closedDatabase = window.database, window.database.close()");
  await write(page, "// after\n");
  await poll(() => page.evaluate("window.database !== window.closedDatabase")).toBe(true);
  await saved(page).waitFor();
});

test("on a full disk the page says that an answer is not saved, and the text stays until it is", async () => {
  const context = await newReader();
  // Chromium remembers the free space for 30 s after a write, and a chapter soon writes its progress.
  const home = await context.newPage();
  await home.goto(server.address);
  await home.locator(".map-row").first().waitFor();
  const session = await context.newCDPSession(home);
  const { origin } = new URL(server.address);
  await session.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: 1 });
  const page = await openExercise(context);
  await write(page, `// mine\n`);
  await exerciseOn(page).getByText("not saved: this browser has no space left").waitFor();
  if (pictures !== undefined) await page.screenshot({ path: `${pictures}/full-disk.png` });
  await poll(() => exerciseOn(page).locator(".cm-content").first().textContent()).toContain("// mine");
  await session.send("Storage.overrideQuotaForOrigin", { origin });
  await saved(page).waitFor();
  await page.reload();
  await poll(() => exerciseOn(page).locator(".cm-content, .still-code").first().textContent()).toContain("// mine");
});

test("where the browser deletes work after a week, the home page reminds the reader of the file, and a phone sends it", async () => {
  const context = await newReader({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  await context.addInitScript(`
    Object.defineProperty(navigator, "vendor", { get: () => "Apple Computer, Inc." });
    navigator.canShare = () => true;
    navigator.share = async ({ files }) => { globalThis.shared = files[0].name; };`);
  const page = await openExercise(context);
  await write(page, "// mine\n");
  await saved(page).waitFor();
  await page.goto(server.address);
  const reminder = page.getByRole("note").filter({ hasText: "if you use it on seven days without visiting this site" });
  await reminder.waitFor();
  if (pictures !== undefined) await page.screenshot({ path: `${pictures}/reminder.png`, fullPage: true });
  await reminder.getByRole("button").click();
  await poll(() => page.evaluate("globalThis.shared")).toBe("distlab-work.json.txt");
  await poll(() => reminder.count()).toBe(0);
  await page.getByRole("button", { name: "Send the file" }).waitFor();
});
