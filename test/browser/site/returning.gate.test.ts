/** The teacher publishes a week, on a host that sends no Cache-Control and whose files were a week old. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import type { BrowserContext, Page } from "playwright-core";
import { onTestFinished, test } from "vitest";
import { exercise, first, second, smallCourse } from "../../programs/site/small-course";
import { sampledIf } from "../../support/sample";
import { expectOnce, poll, savedIs, textOf, type as typeInto } from "../support/harness";
import { allowPageError } from "../support/page-errors";
import { browser, useBrowser } from "../support/session";

useBrowser();

const types: Readonly<Record<string, string>> = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" };
const dayMs = 86_400_000;

/** @param hasWorker false for a host without HTTPS, where a browser offers no service worker */
async function classOf(hasWorker: boolean) {
  const { root, type } = smallCourse();
  const site = join(root, "site");
  const now = Date.now();
  let writtenAt = 0;
  const server = createServer((request, response) => {
    const file = join(site, new URL(request.url!, "http://127.0.0.1").pathname.replace(/\/$/, "/index.html"));
    if (!existsSync(file)) return void response.writeHead(404).end();
    if (Date.parse(request.headers["if-modified-since"] ?? "") >= writtenAt) return void response.writeHead(304).end();
    const headers = {
      "content-type": types[extname(file)] ?? "text/plain",
      "last-modified": new Date(writtenAt).toUTCString(),
    };
    response.writeHead(200, headers).end(readFileSync(file));
  });
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
  const context: BrowserContext = await browser.newContext();
  if (!hasWorker) await context.addInitScript("delete Navigator.prototype.serviceWorker");
  onTestFinished(async () => {
    await context.close();
    server.closeAllConnections();
    server.close();
  });
  return {
    root,
    async publish(daysAgo: number, publish: string, ...flags: string[]): Promise<void> {
      const weeks = [
        { title: "Locks", read: [first], publish: "chapters" },
        { title: "Retries", handIn: [exercise], publish },
      ];
      writeFileSync(join(root, "course.json"), JSON.stringify({ title: "CS 417", leaveOut: "others", weeks }));
      expectOnce(await type("site", "--out", "site", ...flags)).toMatchObject({ exitCode: 0 });
      writtenAt = Math.floor((now - daysAgo * dayMs) / 1000) * 1000;
    },
    async visit(name: string): Promise<Page> {
      const page = await context.newPage();
      await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${name}`);
      return page;
    },
  };
}

async function expectNewWeek(hasWorker: boolean, daysAgo: number): Promise<void> {
  const { publish, visit } = await classOf(hasWorker);
  await publish(7, "nothing");
  const [home, placeholder] = [await visit("index.html"), await visit(`${second}.html`)];
  for (const page of [home, placeholder]) await page.getByText("not published yet").first().waitFor();
  if (hasWorker) await poll(() => home.evaluate("navigator.serviceWorker.controller !== null")).toBe(true);
  for (const page of [home, placeholder]) await page.close();

  await publish(daysAgo, "chapters");
  const page = await visit("index.html");
  await page.locator(`main a[href^="${second}.html"]`).first().click();
  await page.getByRole("heading", { name: "Two generals" }).waitFor();
  await page.locator("html[data-live]").waitFor();
}

// A copy that keeps the dates of files, or a restored backup, makes the host answer "not modified".
for (const daysAgo of [0, 7])
  for (const hasWorker of [true, false]) {
    const title = `a returning learner gets the new week: ${JSON.stringify({ hasWorker, daysAgo })}`;
    // The gate has one case with a worker and old dates, and one with neither.
    test(title, sampledIf(daysAgo === (hasWorker ? 7 : 0)), () => expectNewWeek(hasWorker, daysAgo));
  }

test("an open tab goes on with the new files, and reloads with its edit if the chapter's own are gone", async () => {
  const { root, publish, visit } = await classOf(false);
  await publish(7, "chapters");
  const page = await visit(`${second}.html`);
  await page.locator("html[data-live]").waitFor();
  await typeInto(page, "sum", '"mine"');
  await savedIs(page, "saved");
  await page.evaluate("globalThis.isFirstLoad = true");

  const chapter = join(root, `notebooks/${first}.ipynb`);
  writeFileSync(chapter, readFileSync(chapter, "utf8").replace("# Locks", "# Locks\\n\\n## Zebras at dawn"));
  await publish(0, "chapters");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Search" }).first().click();
  await page.keyboard.type("zebras");
  await page.getByText("Zebras at dawn").first().waitFor();
  expectOnce(await page.evaluate("globalThis.isFirstLoad")).toBe(true);
  await page.keyboard.press("Escape");

  // As after an update of the course, whose scripts have other names.
  await typeInto(page, "sum", '"mine, too"');
  await publish(0, "solutions");
  allowPageError(/gone-AAAAAAAA/);
  await page.evaluate('void import("./parts/gone-AAAAAAAA.js")');
  await poll(() => page.evaluate("globalThis.isFirstLoad").catch(() => true)).toBeUndefined();
  await poll(() => textOf(page, "sum")).toContain("mine, too");
});
