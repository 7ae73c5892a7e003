/**
 * A cell with its code as a link, on the course's own server and on a site: the code stands beside the reader's, runs only
 * when she says so, and reaches nothing of hers.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { codeVersionOf } from "../../../app/course/earlier-chapter-versions";
import { readNotebook } from "../../../app/notebook/notebook";
import { encodeLink } from "../../../app/page/model/share-link";
import { copyOfTheCourse, type CourseFolder } from "../support/course";
import {
  cellOf,
  expectOnce,
  newContext,
  outputOf,
  poll,
  run,
  savedIs,
  TestServer,
  textOf,
  type as typeInto,
  exerciseIn,
} from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

const repository = join(import.meta.dirname, "../../..");
const chapter = "05-two-generals";
const notebook = readNotebook(JSON.parse(readFileSync(join(repository, `notebooks/${chapter}.ipynb`), "utf8")));
const original = notebook.cells.find(({ id }) => id === "two-bobs")!.source;
const linkWith = (source: string): Promise<string> =>
  encodeLink({
    cells: [{ cell: "two-bobs", original, source, controls: [] }],
    codeVersion: codeVersionOf(notebook),
  });

const folder = mkdtempSync(join(tmpdir(), "distlab-links-"));
let files: StaticServer;
let course: CourseFolder;
let server: TestServer;
let context: BrowserContext;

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

async function openAt(address: string): Promise<Page> {
  const page = await context.newPage();
  await page.addInitScript("if (self === top) localStorage.setItem('distlab:outcomes', 'shown')");
  await page.goto(address);
  await page.locator("html[data-live]").waitFor({ state: "attached" });
  return page;
}

const linked = (page: Page) => page.getByRole("region", { name: "Code from a link" });
const press = (page: Page, name: string): Promise<void> =>
  linked(page).getByRole("button", { name, exact: true }).click();

async function copyLink(page: Page): Promise<void> {
  await cellOf(page, "two-bobs").getByTitle("Cell actions").click();
  await page.getByRole("menuitem", { name: "Copy a link to this cell" }).click();
}

/** Tries what would reach the reader's work, and says what it got. */
const curious = `import { existsSync, readdirSync } from "node:fs";
const got: string[] = [];
const here = globalThis as unknown as { indexedDB?: { open(name: string): unknown }; caches?: { keys(): Promise<string[]> } };
try { here.indexedDB!.open("distlab:distributed-systems"); got.push("database"); } catch {}
try { got.push(...(await here.caches!.keys())); } catch {}
if (existsSync("/course/exercises")) got.push(...readdirSync("/course/exercises"));
for (const address of ["/", "https://course.invalid/"]) try { await fetch(new URL(address, "ADDRESS")); got.push(address); } catch {}
// The reader's own cells get her answers when they say "check".
console.log("got", JSON.stringify(got), insertBob.client);`;

const places = [
  ["the course's server", () => `${server.origin}/${chapter}.html`],
  ["a site", () => `${files.address}${chapter}.html`],
] as const;

/** Does what gives the reader a file. @returns where it is */
async function savedBy(page: Page, act: () => Promise<void>): Promise<string> {
  const download = page.waitForEvent("download");
  await act();
  const file = join(folder, "for you.html");
  await (await download).saveAs(file);
  return file;
}

test.each(places)("on %s, code from a link stands beside the reader's and runs apart", async (_, address) => {
  const page = await openAt(address());
  await typeInto(page, "two-bobs", '"my own"');
  await savedIs(page, "saved");
  const answer = exerciseIn(page, "05-two-generals/idempotent-receiver");
  await answer.locator(".cm-content").first().click();
  await page.keyboard.type("// my answer");
  await answer.locator('[data-answer="saved"]').waitFor();
  await page.close();

  const hash = await linkWith(curious.replace("ADDRESS", new URL(address()).origin));
  const again = await openAt(`${address()}#${hash}`);
  await linked(again).getByText("It runs only when you press Run below").waitFor();
  await run(again, "two-bobs");
  await poll(() => outputOf(again, "two-bobs").textContent()).toContain("my own");
  expectOnce(await linked(again).locator(".outputs").count()).toBe(0);

  await press(again, "Run");
  await linked(again)
    .getByText(/got \[/)
    .waitFor();
  await poll(() => linked(again).locator(".outputs").textContent()).toContain("got [] primary");
  await poll(() => textOf(again, "two-bobs")).toBe('"my own"');

  // A second link in the same tab, which the reader takes over.
  await again.evaluate(`location.hash = ${JSON.stringify(await linkWith('"second"'))}`);
  await linked(again).getByText('"second"').waitFor();
  await press(again, "Add to my notebook");
  await poll(() => linked(again).count()).toBe(0);
  await poll(() => textOf(again, "two-bobs")).toBe('"my own"');
  await again.locator(".cell-editor").getByText('"second"').waitFor();
  expect(again.url()).toBe(address());
});

test("a published course gives a link, which opens the code as it was", async () => {
  const page = await openAt(`${server.origin}/${chapter}.html`);
  await typeInto(page, "two-bobs", `${original}\n"and more"`);
  await copyLink(page);
  await page
    .getByText(/The link was copied \(\d+ characters\)/)
    .first()
    .waitFor();
  const link = (await page.evaluate("navigator.clipboard.readText()")) as string;
  expect(link).toMatch(/^https:\/\/course\.example\/distlab\/05-two-generals\.html#code-4-two-bobs_[\w-]{20,100}$/);
  const other = await openAt(`${files.address}${chapter}.html${new URL(link).hash}`);
  await press(other, "Run");
  await linked(other).locator(".outputs").getByText("and more").waitFor();
});

test("a link in which a mail program has replaced the # still opens", async () => {
  const page = await context.newPage();
  await page.goto(`${files.address}${chapter}.html%23${await linkWith('"by mail"')}`);
  await linked(page).getByText('"by mail"').waitFor();
});

test("where the course has no address, the cell is passed on as a file that runs", async () => {
  const page = await openAt(`${files.address}${chapter}.html`);
  await typeInto(page, "two-bobs", 'insertBob.client + " from a file"');
  await copyLink(page);
  const file = await savedBy(page, () => page.getByRole("button", { name: "Save a file" }).click());
  const other = await openAt(pathToFileURL(file).href);
  await linked(other).getByText("from a file").waitFor();
  await press(other, "Run");
  await linked(other).locator(".outputs").getByText("primary from a file").waitFor();
});

test("a chapter is saved as a file with the reader's own text, and a newer file is not taken for an older one", async () => {
  const page = await openAt(`${server.origin}/${chapter}.html`);
  const save = async (text: string): Promise<Page> => {
    await typeInto(page, "two-bobs", text);
    await page.getByRole("button", { name: "Chapter actions" }).click();
    const file = await savedBy(page, () => page.getByRole("menuitem", { name: "Save as one file" }).click());
    return openAt(pathToFileURL(file).href);
  };
  const first = await save('"my own"');
  await poll(() => textOf(first, "two-bobs")).toBe('"my own"');
  await run(first, "two-bobs");
  await savedIs(first, "saved");
  await first.close();
  const second = await save('"my newer one"');
  await poll(() => textOf(second, "two-bobs")).toBe('"my newer one"');
});
