/** Figures in real chapters follow an edit, a slider and a player's step; summaries hide their answers, and can be printed. */
import type { BrowserContext, Locator } from "playwright-core";
import { afterEach, beforeEach, expect, test } from "vitest";
import { copyOfTheCourse } from "../support/course";
import { cellOf, chooseForCell, expectOnce, newContext, open, poll, scrollTo } from "../support/harness";
import { buttonOf, touchPlayer } from "../support/player-parts";
import { browser, server, useCourse } from "../support/session";

const chapters = ["09-sharding", "11-quorums", "15-raft-log"];
let context: BrowserContext;

useCourse(() => copyOfTheCourse("committed", chapters));
beforeEach(async () => {
  context = await newContext(browser, server);
});
afterEach(() => context.close());

async function openCell(chapter: string, id: string): Promise<Locator> {
  const cell = cellOf((await open(context, server, chapter)).page, id);
  await scrollTo(cell);
  return cell;
}

const pictureIn = (cell: Locator): Locator => cell.locator(":is(.figure, .dlp-figure) svg:visible").first();
/** The words that are drawn, and the description for screen readers. */
const wordsIn = async (cell: Locator): Promise<string> =>
  (await pictureIn(cell).locator("text").allTextContents()).join(" ");
const descriptionOf = (cell: Locator): Promise<string | null> => pictureIn(cell).getAttribute("aria-label");

test("another node changes chapter 09's ring, which stands above its code and is laid out anew on a phone", async () => {
  const cell = await openCell("09-sharding", "ring-figure");
  expectOnce(await wordsIn(cell)).toMatch(/\bE\b/);
  await cell.getByRole("radio", { name: "F", exact: true }).click();
  await poll(() => wordsIn(cell)).toMatch(/\bF\b/);
  expectOnce(await wordsIn(cell)).not.toMatch(/\bE\b/);
  await cell.locator(".cell-bar").waitFor({ state: "hidden" });
  await chooseForCell(cell.page(), "ring-figure", "Show code");
  await cell.locator(".cell-bar").waitFor();
  const wide = (await pictureIn(cell).boundingBox())!;
  expect(wide.y).toBeLessThan((await cell.locator(".cell-bar").boundingBox())!.y);
  await cell.page().setViewportSize({ width: 390, height: 844 });
  await poll(async () => (await pictureIn(cell).boundingBox())?.height).toBeGreaterThan(1.5 * wide.height);
});

test("a smaller quorum removes the overlap from chapter 11's figure", async () => {
  const cell = await openCell("11-quorums", "quorum-figure");
  expectOnce(await wordsIn(cell)).toMatch(/C (?:is )?in both/);
  await cell.getByRole("slider", { name: "Write quorum W" }).press("ArrowLeft");
  await poll(() => wordsIn(cell)).toContain("no replica is in both");
});

test("another crash changes chapter 15's logs, in a strip and in a player", async () => {
  const strip = await openCell("15-raft-log", "come-back-run");
  const [aDown, cDown] = [/A \([^)]*down\)/, /C \([^)]*down\)/];
  await poll(() => descriptionOf(strip)).toMatch(aDown);
  await strip.getByRole("radio", { name: "C", exact: true }).click();
  await poll(() => descriptionOf(strip)).toMatch(cDown);
  expectOnce(await descriptionOf(strip)).not.toMatch(aDown);

  const cell = cellOf(strip.page(), "sam-and-ben");
  await scrollTo(cell.locator(".outputs"));
  const player = cell.getByRole("group", { name: /^Player/ });
  await touchPlayer(cell);
  await player.press("End");
  await poll(() => wordsIn(cell)).toContain("Ben");
  await player.press("Home");
  await poll(() => wordsIn(cell)).not.toContain("Ben");
  await buttonOf(cell, "What if …").click();
  await buttonOf(cell, "C crashes").click();
  await poll(() => cell.locator(".future-first").innerText()).toMatch(/^Now: .+ Before: .+/);
  await poll(() => cell.locator(".future-head button").allInnerTexts()).toEqual([
    "Before",
    "After",
    "Undo",
    "Copy link",
  ]);
  await player.press("End");
  await poll(() => descriptionOf(cell)).toMatch(cDown);
  await buttonOf(cell, "Before").click();
  await poll(() => descriptionOf(cell)).not.toMatch(cDown);
});

test("a summary's answer stays folded in its chapter until it is asked for, and is not on the page of all summaries", async () => {
  await context.addInitScript("if (origin !== 'null') localStorage.setItem('distlab:code', 'shown')");
  const cell = await openCell("15-raft-log", "summary-code");
  await buttonOf(cell, /Spoiler: this code answers/).waitFor();
  expectOnce(await cell.locator(".cell-editor").isVisible()).toBe(false);
  await buttonOf(cell, /Spoiler: this code answers/).click();
  const firstLine = await cell.locator(".cm-line", { hasText: "//" }).first().innerText();

  const page = cell.page();
  await page.getByRole("link", { name: "Summaries" }).click();
  const sections = page.locator(".summaries > section");
  await poll(() => sections.count()).toBe(chapters.length);
  expectOnce(await sections.last().textContent()).not.toContain(firstLine);
  await poll(() => sections.last().getByRole("link", { name: "The running code and its checks" }).count()).toBe(1);
  await page.emulateMedia({ media: "print" });
  for (const section of await sections.all()) await poll(() => pictureIn(section).isVisible()).toBe(true);
  expectOnce(await page.getByRole("navigation").count()).toBe(0);
});
