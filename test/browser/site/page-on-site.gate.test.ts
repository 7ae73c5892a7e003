/**
 * What a reader can do in the page, once each on a site of static files. test/browser/hosting/ runs more of the page's tests
 * there, too.
 */
import type { BrowserContext } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import {
  cellOf,
  expectOnce,
  newContext,
  open,
  outputOf,
  poll,
  run,
  savedIs,
  scrollTo,
  type as typeInto,
} from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

let files: StaticServer;
let context: BrowserContext;
const site = { origin: "", enter: async () => {} };

useBrowser();
beforeAll(async () => {
  files = await serveFolder(await sharedSite(), "/some/course/");
  site.origin = files.address.replace(/\/$/, "");
});
afterAll(async () => {
  await files?.close();
});
beforeEach(async () => {
  context = await newContext(browser, site, { serviceWorkers: "block" });
});
afterEach(() => context.close());

test("a result follows its slider", async () => {
  const { page, faults } = await open(context, site, "05-two-generals");
  await run(page, "bad-day");
  const before = await outputOf(page, "bad-day").innerHTML();
  await cellOf(page, "bad-day").getByRole("slider").first().focus();
  await page.keyboard.press("ArrowRight");
  await poll(async () => (await outputOf(page, "bad-day").innerHTML()) === before).toBe(false);
  await cellOf(page, "bad-day")
    .getByRole("button", { name: /^Reset to/ })
    .click();
  expect(faults).toEqual([]);
});

test("a prediction uncovers the result, and is there after a reload", async () => {
  const { page } = await open(context, site, "05-two-generals", "held back");
  await page.locator(".held-back").first().waitFor();
  expectOnce(await cellOf(page, "thousand-afternoons").isVisible()).toBe(false);
  const question = cellOf(page, "predict-once").getByRole("region", { name: "Prediction" });
  await question.getByRole("button").first().click();
  await question.getByRole("button", { name: "90%" }).click();
  await cellOf(page, "thousand-afternoons").waitFor();
  await page.reload();
  await question.getByText(/You said .*90% sure/).waitFor();
  // The page then writes the chapter anew, since it came with another text.
  await typeInto(page, "same-state", "const mine: number = 1;");
  await savedIs(page, "saved");
  await page.reload();
  await question.getByText(/You said .*90% sure/).waitFor();
});

test("a run is changed at one moment, and goes on differently", async () => {
  const { page, faults } = await open(context, site, "06-failure-detection");
  const cell = cellOf(page, "indirect-run");
  await scrollTo(cell);
  const player = cell.getByRole("group", { name: /^Player/ }).first();
  await player.getByRole("button", { name: "What if …" }).click();
  const offer = cell.getByRole("region", { name: "What if" });
  await offer.getByRole("button", { name: "A → B is repaired" }).click();
  await cell.getByText(/^What if the cut from A to B is repaired at/).waitFor();
  expect(faults).toEqual([]);
});

test("the search finds a word, and a chapter is presented", async () => {
  const { page } = await open(context, site, "");
  await page.keyboard.press("/");
  await page.getByRole("combobox", { name: /^Search/ }).waitFor();
  await page.keyboard.type("idempotent");
  await page
    .getByRole("option", { name: /idempotent/ })
    .first()
    .waitFor();
  await page.keyboard.press("Enter");
  await page.waitForURL(/05-two-generals/);
  await page.goto(`${site.origin}/05-two-generals.html?present#section-a-number-for-every-request`);
  await page.getByRole("toolbar", { name: "Presentation" }).waitFor();
  await poll(() => page.locator(".cells h2:visible").count()).toBe(1);
});

test("on a phone, nothing is wider than the screen, and the chapters are in a menu", async () => {
  const phone = await newContext(browser, site, {
    viewport: { width: 360, height: 740 },
    isMobile: true,
    hasTouch: true,
  });
  const { page } = await open(phone, site, "05-two-generals");
  await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(360);
  await page.getByRole("button", { name: "Chapters" }).tap();
  await page
    .getByRole("navigation", { name: "Chapters" })
    .getByRole("link", { name: /only slow/ })
    .tap();
  await page.waitForURL(/06-failure-detection/);
  await phone.close();
});
