/** What links.gate.test.ts and links.audit.test.ts share. Importing it adds its hooks. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach } from "vitest";
import { codeVersionOf } from "../../../app/course/earlier-chapter-versions";
import { encodeLink } from "../../../app/page/model/share-link";
import { readNotebook } from "../../../app/notebook/notebook";
import { copyOfTheCourse, type CourseFolder } from "../support/course";
import { newContext, TestServer } from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

const repository = join(import.meta.dirname, "../../..");
export const chapter = "05-two-generals";
export const notebook = readNotebook(JSON.parse(readFileSync(join(repository, `notebooks/${chapter}.ipynb`), "utf8")));
export const original = notebook.cells.find(({ id }) => id === "two-bobs")!.source;

const folder = mkdtempSync(join(tmpdir(), "distlab-links-"));
export let files: StaticServer;
let course: CourseFolder;
export let server: TestServer;
export let context: BrowserContext;

useBrowser();
beforeAll(async () => {
  files = await serveFolder(await sharedSite(), "/some/course/");
  course = copyOfTheCourse("committed");
  rmSync(join(course.path, "package.json"));
  writeFileSync(join(course.path, "package.json"), '{ "homepage": "https://course.example/distlab" }');
  server = new TestServer(course);
  await server.start();
});
afterAll(async () => {
  await server?.close();
  await files?.close();
  course?.remove();
  rmSync(folder, { recursive: true });
});
beforeEach(async () => {
  context = await newContext(browser, server, { permissions: ["clipboard-read", "clipboard-write"] });
});
afterEach(() => context.close());

export async function openAt(address: string): Promise<Page> {
  const page = await context.newPage();
  await page.addInitScript("if (self === top) localStorage.setItem('distlab:outcomes', 'shown')");
  await page.goto(address);
  await page.locator("html[data-live]").waitFor({ state: "attached" });
  return page;
}

export const linked = (page: Page) => page.getByRole("region", { name: "Code from a link" });
export const press = (page: Page, name: string): Promise<void> =>
  linked(page).getByRole("button", { name, exact: true }).click();

/** Does what gives the reader a file. @returns where it is */
export async function savedBy(page: Page, act: () => Promise<void>): Promise<string> {
  const download = page.waitForEvent("download");
  await act();
  const file = join(folder, "for you.html");
  await (await download).saveAs(file);
  return file;
}

export const linkWith = (source: string): Promise<string> =>
  encodeLink({
    cells: [{ cell: "two-bobs", original, source, controls: [] }],
    codeVersion: codeVersionOf(notebook),
  });
