/** The course as static files: what a reader does there, in a real browser, with no server but one that hands out files. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import {
  cellOf,
  editorOf,
  ended,
  outputOf,
  poll,
  run,
  savedIs,
  stop,
  textOf,
  type as typeInto,
} from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

/** Where pictures go, when they are wanted. */
const pictures = process.env["PICTURES"];

let folder: string;
let server: StaticServer;
let context: BrowserContext;
let asked: string[];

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

const partOf = (url: string): string => join(folder, url.slice(server.address.length) || "index.html");

async function openChapter(chapter: string): Promise<Page> {
  const page = await context.newPage();
  await page.addInitScript("if (self === top) localStorage.setItem('distlab:outcomes', 'shown')");
  await page.goto(`${server.address}#/${chapter}`);
  await page.locator(".cell").first().waitFor();
  return page;
}

test("the home page lists the chapters", async () => {
  const page = await context.newPage();
  await page.goto(server.address);
  await poll(() => page.locator(".map-row").count()).toBe(2);
  if (pictures !== undefined) await page.screenshot({ path: `${pictures}/site-home.png`, fullPage: true });
});

test("without scripts, the first page leads to the chapters", async () => {
  const bare = await browser.newContext({ javaScriptEnabled: false });
  const page = await bare.newPage();
  await page.goto(server.address);
  await page.getByRole("link", { name: "Two generals" }).click();
  await page.getByRole("heading", { name: "Two generals", level: 1 }).waitFor();
  await bare.close();
});

test("a chapter can be read after 200 kB, before the page's scripts are asked for", { tags: "sample" }, async () => {
  const page = await context.newPage();
  await page.goto(`${server.address}05-two-generals.html`);
  await page.locator("html[data-live]").waitFor();
  const before = asked.slice(
    0,
    asked.findIndex((url) => /\/(?:chunk|editor|start)-/.test(url)),
  );
  expect(before.some((url) => url.endsWith(".css"))).toBe(true);
  expect(before.filter((url) => url.endsWith(".woff2")).length).toBeGreaterThan(1);
  const sizes = before.map((url) => gzipSync(readFileSync(partOf(url))).length);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(200_000);
});

test("a cell runs with what it needs, edited or not, and the work is there after a reload", async () => {
  const page = await openChapter("05-two-generals");
  await run(page, "two-bobs");
  await poll(() => outputOf(page, "two-bobs").textContent()).toContain("10 Bob");
  await typeInto(page, "two-bobs", "const mine: number = 20 + 1;\nmine * 2");
  await run(page, "two-bobs");
  await poll(() => outputOf(page, "two-bobs").textContent()).toContain("42");
  await savedIs(page, "saved");
  await page.reload();
  await poll(() => textOf(page, "two-bobs")).toContain("20 + 1");
});

test("a chart is drawn, and the page loads Vega from the same file as the cell", async () => {
  const page = await openChapter("05-two-generals");
  await run(page, "thousand-afternoons");
  await cellOf(page, "thousand-afternoons").locator(".chart-place svg").first().waitFor();
  const large = [...new Set(asked)].filter(
    (url) => url.startsWith(server.address) && gzipSync(readFileSync(partOf(url))).length > 250_000,
  );
  expect(large.filter((url) => url.includes("vega"))).toHaveLength(1);
});

test("an endless cell can be stopped, and the next one runs again what it needs", async () => {
  const page = await openChapter("05-two-generals");
  // The cell that came with the page is no editor yet.
  await editorOf(page, "two-bobs").click();
  await poll(() => textOf(page, "two-bobs")).toContain("storedIn");
  const code = await textOf(page, "two-bobs");
  await typeInto(page, "two-bobs", "while (true);");
  await cellOf(page, "two-bobs").getByRole("button", { name: "Run", exact: true }).click();
  await page.locator('[data-kernel="busy"]').waitFor();
  await stop(page, "two-bobs");
  await ended(page, "two-bobs");
  await typeInto(page, "two-bobs", code);
  await run(page, "two-bobs");
  await poll(() => outputOf(page, "two-bobs").textContent()).toContain("10 Bob");
});

test("after a visit the course opens and runs without a connection", { tags: "sample" }, async () => {
  const page = await openChapter("05-two-generals");
  // The last file that is kept for the next visit.
  const last = "06-failure-detection-cells";
  const isKept = `caches.keys().then((names) => Promise.all(names.map((name) => caches.open(name).then((one) => one.keys()))))
    .then((kept) => kept.flat().some(({ url }) => url.includes("${last}")))`;
  await poll(() => page.evaluate(isKept)).toBe(true);
  await context.setOffline(true);
  await page.reload();
  await page.locator(".cell").first().waitFor();
  await run(page, "two-bobs");
  await poll(() => outputOf(page, "two-bobs").textContent()).toContain("10 Bob");
  // What has scripts of its own is shown without them.
  await typeInto(page, "two-bobs", 'import { display } from "tslab";\ndisplay.html("<p>seen</p><script>1</script>");');
  await run(page, "two-bobs");
  await outputOf(page, "two-bobs").frameLocator("iframe").getByText("seen").waitFor();
  await savedIs(page, "saved");
  await page.getByRole("link", { name: "distlab" }).click();
  await page.getByRole("link", { name: /Continue where you left off/ }).click();
  await page.locator(".cell").first().waitFor();
});
