/**
 * For every part that a chapter's page loads: if the browser does not get it, the page either works without it or says
 * what the reader can do.
 */
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { cellOf, type as typeInto } from "../support/harness";
import { allowPageError } from "../support/page-errors";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

let server: StaticServer;

useBrowser();
beforeAll(async () => {
  server = await serveFolder(await sharedSite(), "/course/");
});
afterAll(async () => {
  await server?.close();
});

const notices = ".stuck, .banner, .output-error, .search-note";
const advice = /did not load|ad blocker|needs Chrome/;

/** Reads, runs, edits and searches as a reader does. @returns the first thing that does not work */
async function use(page: Page): Promise<string | null> {
  const steps: readonly (readonly [name: string, step: () => Promise<unknown>])[] = [
    ["the page", () => page.locator("html[data-live]").waitFor({ state: "attached" })],
    ["an edited cell", () => typeInto(page, "same-state", "const mine: number = 6 * 7;\nmine;")],
    ["Run", () => cellOf(page, "same-state").getByRole("button", { name: "Run", exact: true }).click()],
    ["its result", () => cellOf(page, "same-state").locator(".outputs").getByText("42").waitFor()],
    ["the search", () => page.locator(".search-button").first().click()],
    ["what is found", () => page.getByRole("combobox", { name: /^Search/ }).waitFor()],
  ];
  // Once the page says what is missing, there is nothing more to wait for.
  const advised = page
    .locator(notices)
    .filter({ hasText: advice })
    .first()
    .waitFor({ timeout: 0 })
    .then(
      () => false,
      () => false,
    );
  for (const [name, step] of steps) {
    const works = step().then(
      () => true,
      () => false,
    );
    if (!(await Promise.race([works, advised]))) return name;
  }
  return null;
}

async function visit(missing: string | null): Promise<{ loaded: string[]; fails: string | null; says: string }> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, serviceWorkers: "block" });
  const page = await context.newPage();
  const loaded: string[] = [];
  page.on("request", (request) => loaded.push(new URL(request.url()).pathname));
  if (missing !== null)
    await page.route(
      (url) => url.pathname === missing,
      (route) => route.abort("blockedbyclient"),
    );
  await page.goto(`${server.address}05-two-generals.html`);
  const fails = await use(page);
  const says = (await page.locator(notices).allInnerTexts()).join(" ");
  await context.close();
  return { loaded, fails, says };
}

test("a page without one of its files works, or says so", async () => {
  const whole = await visit(null);
  expect(whole.fails).toBeNull();
  allowPageError(/Failed to fetch dynamically imported module|the browser did not load/);
  const files = [...new Set(whole.loaded)].filter((path) => /\/parts\/.+\.(?:js|json|css)$/.test(path));
  expect(files.length).toBeGreaterThan(20);
  // A missing chunk fails the named files that import it. Each of those has its own visit, so some chunks are enough.
  const chunks = files.filter((path) => path.includes("/chunk-")).toSorted();
  const named = files.filter((path) => !chunks.includes(path));
  const someChunks = chunks.filter((_, index) => index % 5 === 0);
  const silent: string[] = [];
  for (const file of [...named, ...someChunks]) {
    const { fails, says } = await visit(file);
    if (fails !== null && !advice.test(says)) silent.push(`${file}: ${fails}; ${says}`);
  }
  expect(silent).toEqual([]);
});
