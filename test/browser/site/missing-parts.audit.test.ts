/**
 * A site whose browser gets only a part of it: the connection drops, or an extension stops a file.
 * The page says so, whichever part it is, and goes on where it can.
 */
import type { Route } from "playwright-core";
import { beforeEach, describe, expect, test } from "vitest";
import {
  cellOf,
  editorOf,
  expectOnce,
  openDeeperSections,
  outputOf,
  poll,
  run,
  textOf,
  type as typeInto,
} from "../support/harness";
import { allowPageError } from "../support/page-errors";
import { banner, context, isLive, message, page, server, stops } from "./missing-parts";

/** What a reader does in the first minute: runs a cell, edits it, and searches. */
async function use(): Promise<void> {
  await run(page, "same-state");
  await editorOf(page, "same-state").click();
  await page.keyboard.type("XYZ");
  await poll(() => textOf(page, "same-state")).toContain("XYZ");
}

describe("the connection drops", () => {
  beforeEach(() => allowPageError(/Failed to fetch dynamically imported module/));

  test("while a chapter loads: the page says so, goes on by itself, and is where its reader was", async () => {
    await page.goto(`${server.address}05-two-generals.html`, { waitUntil: "commit" });
    await page.locator("#cell-quiet-day").waitFor({ state: "attached" });
    await context.setOffline(true);
    expectOnce(await message()).toContain("no connection");
    await page.mouse.wheel(0, 1500);
    await poll(() => page.evaluate("scrollY")).toBe(1500);
    const top = (): Promise<unknown> =>
      page.evaluate("Math.round(document.querySelector('#cell-quiet-day').getBoundingClientRect().top)");
    const before = await top();
    await context.setOffline(false);
    await isLive();
    expectOnce(await page.locator(".stuck").count()).toBe(0);
    expect(Math.abs(Number(await top()) - Number(before))).toBeLessThan(80);
    await use();
  });

  test("before the first script: the page says so, and goes on by itself", async () => {
    await page.route(/\/parts\//, (route) => route.abort("internetdisconnected"));
    await page.goto(`${server.address}05-two-generals.html`);
    await page.getByRole("alert").getByText("when the connection is back").waitFor();
    await page.unrouteAll();
    await isLive();
    expectOnce(await page.getByText("when the connection is back").count()).toBe(0);
    await use();
  });

  test("after the scripts, before the kernel: it starts when the connection is back", async () => {
    await page.route(/\/parts\/cells-\w+\.js/, (route) => route.abort("internetdisconnected"));
    await page.goto(`${server.address}05-two-generals.html`);
    await isLive();
    await page.locator('[data-kernel="failed"]').waitFor();
    await page.unrouteAll();
    await context.setOffline(true);
    await poll(() => page.evaluate("navigator.onLine")).toBe(false);
    await context.setOffline(false);
    await page.locator('[data-kernel="idle"]').waitFor();
    await use();
  });
});

test.each(["05-two-generals", "06-failure-detection"])("%s keeps the room that its player will take", async (id) => {
  const held: Route[] = [];
  await page.route(/\/parts\/page-player-\w+\.js/, (route) => void held.push(route));
  await page.goto(`${server.address}${id}.html`, { waitUntil: "domcontentloaded" });
  await isLive();
  await openDeeperSections(page);
  const player = page.locator(".player-output").first();
  // The live chapter may still take the place of the one that came with the page.
  await poll(async () => {
    await player.evaluate((element) => element.scrollIntoView({ block: "center" }));
    return held.length;
  }).toBe(1);
  const height = async (): Promise<number> => (await player.boundingBox())!.height;
  const kept = await height();
  await held[0]!.continue();
  await player.locator(".dlp").waitFor();
  await poll(async () => Math.abs((await height()) - kept)).toBeLessThan(4);
});

test("the text stays in place when a player above it loads", async () => {
  const held: Route[] = [];
  await page.route(/\/parts\/page-player-\w+\.js/, (route) => void held.push(route));
  await page.goto(`${server.address}05-two-generals.html`, { waitUntil: "domcontentloaded" });
  await isLive();
  await page.mouse.wheel(0, 1500);
  await poll(() => page.evaluate("scrollY")).toBe(1500);
  await poll(async () => held.length).toBe(1);
  const cell = cellOf(page, "quiet-day");
  const bottom = (): Promise<number> => cell.evaluate((element) => element.getBoundingClientRect().bottom);
  const before = await bottom();
  await held[0]!.continue();
  await cell.locator(".dlp").waitFor();
  await page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
  expect(Math.abs((await bottom()) - before)).toBeLessThan(2);
});

describe("an extension stops a part of the page", () => {
  beforeEach(() => allowPageError(/Failed to fetch dynamically imported module/));

  test.each(["main", "start", "editor", "open-kernel"])("%s, which it begins with", async (name) => {
    await page.route(new RegExp(`/parts/${name}-\\w+\\.js`), stops);
    await page.goto(`${server.address}05-two-generals.html`);
    expectOnce(await message()).toMatch(/did not load.*ad blocker/s);
    await poll(() => cellOf(page, "quiet-day").isVisible()).toBe(true);
    await page.unrouteAll();
    await page.getByRole("button", { name: "Reload the page" }).click();
    await isLive();
    await use();
  });

  test("the kernel's program: the page does not speak of a missing connection", async () => {
    await page.route(/\/parts\/cells-\w+\.js/, stops);
    await page.goto(`${server.address}05-two-generals.html`);
    expectOnce(await banner()).toMatch(/cells-.*ad blocker/s);
    expectOnce(await banner()).not.toContain("no connection");
  });
});

test("a browser without WebAssembly says that PostgreSQL needs it, and the chapter goes on", async () => {
  await page.route(/\/parts\/cells-\w+\.js/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `delete globalThis.WebAssembly;\n${await response.text()}` });
  });
  await page.goto(`${server.address}05-two-generals.html`);
  await isLive();
  const code = 'import { openPostgres } from "distlab";\nawait openPostgres() === null;';
  await typeInto(page, "same-state", code);
  await run(page, "same-state");
  const said = await outputOf(page, "same-state").innerText();
  expect(said).toContain("This browser does not allow WebAssembly, which PostgreSQL needs.");
  expect(said).toContain("true");
  expect(said).not.toContain("npm install");
});
