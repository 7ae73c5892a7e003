/** The teacher publishes a week, on a host that sends no Cache-Control and whose files were a week old. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import type { BrowserContext, Page } from "playwright-core";
import { onTestFinished, test } from "vitest";
import { exercise, first, second, smallCourse } from "../../programs/site/small-course";
import { expectOnce, poll, savedIs, textOf, type as typeInto } from "../support/harness";
import { allowPageError } from "../support/page-errors";
import { browser, useBrowser } from "../support/session";

useBrowser();

const types: Readonly<Record<string, string>> = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css" };
const dayMs = 86_400_000;

/**
 * A host of the folder `site`, and a browser that visits it.
 * @param hasWorker false for a host without HTTPS, where a browser offers no service worker
 */
async function hostOf(site: string, hasWorker: boolean) {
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
    dateFiles(daysAgo: number): void {
      writtenAt = Math.floor((now - daysAgo * dayMs) / 1000) * 1000;
    },
    async visit(name: string): Promise<Page> {
      const page = await context.newPage();
      await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/${name}`);
      return page;
    },
  };
}

function newClass() {
  const { root, type } = smallCourse();
  return {
    root,
    site: join(root, "site"),
    async publish(publish: string): Promise<void> {
      const weeks = [
        { title: "Locks", read: [first], publish: "chapters" },
        { title: "Retries", handIn: [exercise], publish },
      ];
      writeFileSync(join(root, "course.json"), JSON.stringify({ title: "CS 417", leaveOut: "others", weeks }));
      expectOnce(await type("site", "--out", "site")).toMatchObject({ exitCode: 0 });
    },
  };
}

test("a returning learner gets the new week, with and without a service worker, whatever the dates of the files", async () => {
  const { site, publish } = newClass();
  await publish("nothing");
  // A copy that keeps the dates of files, or a restored backup, makes the host answer "not modified".
  const variants = [0, 7].flatMap((daysAgo) => [true, false].map((hasWorker) => ({ daysAgo, hasWorker })));
  const hosts = await Promise.all(
    variants.map(async ({ daysAgo, hasWorker }) => {
      const host = await hostOf(site, hasWorker);
      host.dateFiles(7);
      const [home, placeholder] = [await host.visit("index.html"), await host.visit(`${second}.html`)];
      for (const page of [home, placeholder]) await page.getByText("not published yet").first().waitFor();
      if (hasWorker) await poll(() => home.evaluate("navigator.serviceWorker.controller !== null")).toBe(true);
      for (const page of [home, placeholder]) await page.close();
      return { ...host, daysAgo };
    }),
  );

  await publish("chapters");
  for (const { dateFiles, daysAgo, visit } of hosts) {
    dateFiles(daysAgo);
    const page = await visit("index.html");
    await page.locator(`main a[href^="${second}.html"]`).first().click();
    await page.getByRole("heading", { name: "Two generals" }).waitFor();
    await page.locator("html[data-live]").waitFor();
    await page.close();
  }
});

test("an open tab goes on with the new files, and reloads with its edit if the chapter's own are gone", async () => {
  const { root, site, publish } = newClass();
  const { dateFiles, visit } = await hostOf(site, false);
  await publish("chapters");
  dateFiles(7);
  const page = await visit(`${second}.html`);
  await page.locator("html[data-live]").waitFor();
  await typeInto(page, "sum", '"mine"');
  await savedIs(page, "saved");
  await page.evaluate("globalThis.isFirstLoad = true");

  const chapter = join(root, `notebooks/${first}.ipynb`);
  writeFileSync(chapter, readFileSync(chapter, "utf8").replace("# Locks", "# Locks\\n\\n## Zebras at dawn"));
  await publish("chapters");
  dateFiles(0);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Search" }).first().click();
  await page.keyboard.type("zebras");
  await page.getByText("Zebras at dawn").first().waitFor();
  expectOnce(await page.evaluate("globalThis.isFirstLoad")).toBe(true);
  await page.keyboard.press("Escape");

  // As after an update of the course, whose scripts have other names.
  await typeInto(page, "sum", '"mine, too"');
  await publish("solutions");
  allowPageError(/gone-AAAAAAAA/);
  await page.evaluate('void import("./parts/gone-AAAAAAAA.js")');
  await poll(() => page.evaluate("globalThis.isFirstLoad").catch(() => true)).toBeUndefined();
  await poll(() => textOf(page, "sum")).toContain("mine, too");
});
