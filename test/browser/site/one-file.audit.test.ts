/** A chapter as one HTML file: opened by double-click, without the internet, from a folder with an awkward name. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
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
  textOf,
  type as typeInto,
  exerciseIn,
} from "../support/harness";
import { browser, useBrowser } from "../support/session";

const repository = join(import.meta.dirname, "../../..");
const parent = mkdtempSync(join(tmpdir(), "distlab-file-"));
const folder = join(parent, "Über uns");
const file = join(folder, "05-two-generals.html");

let context: BrowserContext;
let page: Page;
let asked: string[];
let faults: string[];

useBrowser();
beforeAll(async () => {
  mkdirSync(folder);
  execFileSync(process.execPath, [join(repository, "app/bin/distlab.mjs"), "site", "--one-file", "5", "--out", folder]);
});
afterAll(async () => {
  rmSync(parent, { recursive: true });
});
beforeEach(async () => {
  [asked, faults] = [[], []];
  context = await browser.newContext({ viewport: { width: 1280, height: 900 }, offline: true });
  context.on("request", (request) => asked.push(request.url()));
  page = await context.newPage();
  await page.addInitScript("if (self === top) localStorage.setItem('distlab:outcomes', 'shown')");
  page.on("pageerror", (error) => faults.push(error.message));
  page.on("console", (message) => message.type() === "error" && faults.push(message.text()));
  await page.goto(pathToFileURL(file).href);
  await page.locator(".cell").first().waitFor();
});
afterEach(async () => {
  await context.close();
  expect(faults).toEqual([]);
  const addresses = new Set(asked.filter((url) => !url.startsWith("data:") && !url.startsWith("blob:")));
  expect([...addresses]).toEqual([pathToFileURL(file).href]);
});

test("cells run, an edited one and one with a chart among them", async () => {
  await run(page, "two-bobs");
  await poll(() => outputOf(page, "two-bobs").textContent()).toContain("10 Bob");
  await typeInto(page, "two-bobs", "const mine: number = 20 + 1;\nmine * 2");
  await run(page, "two-bobs");
  await poll(() => outputOf(page, "two-bobs").textContent()).toContain("42");
  await savedIs(page, "saved");
  await cellOf(page, "acknowledgements").getByRole("button", { name: "Run", exact: true }).click();
  await ended(page, "acknowledgements");
  await outputOf(page, "acknowledgements").locator("svg, canvas").first().waitFor();
});

test("an exercise is checked, and its answer is there after the file was closed", async () => {
  const id = "05-two-generals/idempotent-receiver";
  const exercise = exerciseIn(page, id);
  await exercise.locator(".cm-content").first().click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(readFileSync(join(repository, `solutions/${id}.ts`), "utf8"));
  await exercise.getByRole("button", { name: "Check", exact: true }).click();
  await exercise.getByText("11 of 11 points").first().waitFor();
  await page.reload();
  await exercise.getByText("11 of 11 points").first().waitFor();
});

test("its links lead to places in itself", async () => {
  await editorOf(page, "two-bobs").waitFor();
  const text = await textOf(page, "two-bobs");
  const places = await page
    .locator("a[href]")
    .evaluateAll((links) =>
      links.map((link) => (link as unknown as { href: string }).href).filter((href) => !href.startsWith("http")),
    );
  expect(places.length).toBeGreaterThan(5);
  expect(places.filter((href) => !href.startsWith(`${pathToFileURL(file).href}#`))).toEqual([]);
  await page.getByRole("link", { name: "Going deeper" }).first().click();
  await poll(() => page.url()).toContain("#/05-two-generals/");
  await poll(() => textOf(page, "two-bobs")).toBe(text);
});
