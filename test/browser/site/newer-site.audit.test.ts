/** A newer version of the site is published while a reader has a tab open: the tab goes on, and nothing is lost. */
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import {
  cellOf,
  expectOnce,
  outputOf,
  poll,
  run,
  savedIs,
  textOf,
  type as typeInto,
  exerciseIn,
} from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

const repository = join(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "distlab-newer-"));
const [newerCourse, newer, site] = ["course", "newer", "site"].map((name) => join(folder, name)) as [
  string,
  string,
  string,
];
let older: string;

/** Replaces a text in a file of the newer course. */
function rewrite(path: string, before: string, after: string): void {
  const file = join(newerCourse, path);
  const text = readFileSync(file, "utf8");
  expect(text, `${path} has "${before}"`).toContain(before);
  writeFileSync(file, text.replace(before, after));
}

/** The course with another text, another page and another kernel. Its command first rebuilds what has changed. */
function makeNewerCourse(): void {
  for (const name of [
    "app",
    "lib",
    "notebooks",
    "solutions",
    "test/exercises",
    "package.json",
    "package-lock.json",
    "tsconfig.json",
  ]) {
    cpSync(join(repository, name), join(newerCourse, name), { recursive: true });
  }
  symlinkSync(join(repository, "node_modules"), join(newerCourse, "node_modules"));
  rewrite("notebooks/05-two-generals.ipynb", "## One row", "## One row, told anew");
  rewrite("app/page/views/chapter/toolbar.tsx", 'idle: "Ready"', 'idle: "Newer kernel"');
  rewrite("app/kernel/runtime/cell-runner.ts", "a browser cannot run shell commands", "no browser runs shell commands");
}

let server: StaticServer;
let context: BrowserContext;

useBrowser();
beforeAll(async () => {
  makeNewerCourse();
  const command = join(newerCourse, "app/bin/distlab.mjs");
  execFileSync(process.execPath, [command, "site", "--out", newer, "05", "06"]);
  older = await sharedSite();
});
afterAll(async () => {
  rmSync(folder, { recursive: true });
});
beforeEach(async () => {
  cpSync(older, site, { recursive: true });
  server = await serveFolder(site, "/course/");
  context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
});
afterEach(async () => {
  await context.close();
  await server.close();
  rmSync(site, { recursive: true });
});

async function openChapter(): Promise<Page> {
  const page = await context.newPage();
  await page.addInitScript("if (self === top) localStorage.setItem('distlab:outcomes', 'shown')");
  await page.goto(`${server.address}05-two-generals.html`);
  await page.locator("html[data-live]").waitFor();
  return page;
}

/** The files that the browser has kept for later, by their names. */
const kept = (page: Page): Promise<readonly string[]> =>
  page.evaluate(`caches.keys().then((names) => Promise.all(names.map((name) => caches.open(name).then((one) => one.keys()))))
    .then((kept) => kept.flat().map(({ url }) => url.slice(url.lastIndexOf("/") + 1)))`);
async function isKept(page: Page, name: string): Promise<void> {
  await poll(() => kept(page)).toContain(name);
}
const partOf = (version: string, name: string): string => {
  const [, list = ""] =
    /content="parts\/(list-\w+\.json)"/.exec(readFileSync(join(version, "index.html"), "utf8")) ?? [];
  const { files } = JSON.parse(readFileSync(join(version, "parts", list), "utf8")) as {
    files: { [name: string]: string };
  };
  return files[name]!.slice("parts/".length);
};
const last = "notebooks/06-failure-detection.cells.json";

const words = (page: Page): Promise<string | null> => page.locator(".kernel-words").first().textContent();

test("a newer version replaces the older one, as on GitHub Pages", async () => {
  expect(partOf(newer, "cells.js")).not.toBe(partOf(older, "cells.js"));
  const page = await openChapter();
  await typeInto(page, "two-bobs", "const mine: number = 20 + 1;\nmine * 2");
  await savedIs(page, "saved");
  await isKept(page, partOf(older, last));

  rmSync(site, { recursive: true });
  cpSync(newer, site, { recursive: true });
  expect(existsSync(join(site, "parts", partOf(older, "cells.js")))).toBe(false);
  // Another tab gets the newer version, and keeps that for later.
  const other = await openChapter();
  await poll(() => words(other)).toBe("Newer kernel");
  await other.getByRole("heading", { name: "One row, told anew" }).waitFor();
  await isKept(other, partOf(newer, last));

  // The older tab can do what it has never done before: run a cell, check an answer.
  expectOnce(await words(page)).toBe("Ready");
  await run(page, "two-bobs");
  await poll(() => outputOf(page, "two-bobs").textContent()).toContain("42");
  const exercise = exerciseIn(page, "05-two-generals/idempotent-receiver");
  await exercise.getByRole("button", { name: "Check", exact: true }).click();
  await exercise.getByText("of 11 points").first().waitFor();
  await typeInto(page, "same-state", '"mine, too"');
  // It changes over while this is not saved yet.
  await page.reload();
  await poll(() => words(page)).toBe("Newer kernel");
  await page.getByRole("heading", { name: "One row, told anew" }).waitFor();
  await poll(() => textOf(page, "two-bobs")).toContain("20 + 1");
  await poll(() => textOf(page, "same-state")).toContain("mine, too");
  await cellOf(page, "two-bobs").waitFor();
  await savedIs(page, "saved");
});
