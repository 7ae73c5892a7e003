/**
 * Walks through each chapter's narrated run, and does one thing to try of each kind. With DISTLAB_STOPS set to a folder,
 * it does them all, and saves a screenshot of each stop there.
 */
import { join } from "node:path";
import type { BrowserContextOptions, Locator, Page } from "playwright-core";
import { afterEach, expect, test } from "vitest";
import { stories, type StoryChange } from "../../notebooks/narration/chapters";
import { copyOfTheCourse } from "../support/course";
import { cellOf, expectOnce, newContext, open, poll, scrollTo } from "../support/harness";
import { buttonOf, chooseFromMenu, isInWindow } from "../support/player-parts";
import { browser, server, useCourse } from "../support/session";

export const election = "14-raft-election";
let faults: readonly string[] = [];

useCourse(() => copyOfTheCourse("committed", [...new Set(stories.map(({ chapter }) => chapter))]));
afterEach(async () => {
  await Promise.all(browser.contexts().map((context) => context.close()));
  expect(faults).toEqual([]);
});

export async function playerIn(chapter: string, cell: string, options: BrowserContextOptions = {}): Promise<Locator> {
  const opened = await open(
    await newContext(browser, server, { viewport: { width: 1280, height: 720 }, ...options }),
    server,
    chapter,
  );
  ({ faults } = opened);
  return playerOf(opened.page, cell);
}

async function playerOf(page: Page, cell: string): Promise<Locator> {
  await scrollTo(cellOf(page, cell).locator(".outputs"));
  const player = cellOf(page, cell).locator(".player-output:has([data-narrated])").last();
  await player.locator(".dln-sentence").waitFor();
  await scrollTo(player);
  return player;
}

export const sentenceOf = (player: Locator): Promise<string> => player.locator(".dln-sentence").innerText();
export const placeOf = (player: Locator): Promise<string> => player.locator(".dln-place").innerText();
export const press = (player: Locator, key: string): Promise<void> => player.locator(".dlp").press(key);

export async function save(player: Locator, chapter: string, name: string): Promise<void> {
  const folder = process.env["DISTLAB_STOPS"];
  if (folder) await player.screenshot({ path: join(folder, chapter.slice(0, 2), `${name}.png`) });
}

export async function next(player: Locator): Promise<boolean> {
  const button = player.locator(".dln-next");
  if ((await button.getAttribute("aria-disabled")) === "true") return false;
  // While outputs above it load, the button moves by less than a pixel. Playwright would then scroll it to the window's edge.
  await button.click({ force: true });
  return true;
}

export async function make(player: Locator, { stop, click, choose, isControl }: StoryChange): Promise<void> {
  if (isControl) {
    const outputs = player.locator("xpath=ancestor::*[@class='outputs']");
    return outputs.locator(".output", { hasText: click }).getByRole("radio", { name: choose, exact: true }).click();
  }
  if (stop)
    while (!stop.test(await sentenceOf(player))) expectOnce(await next(player), `a stop that says ${stop}`).toBe(true);
  if ((await player.locator(".dlm").count()) === 0) await clickInDiagram(player, click);
  else {
    const names = await player.locator(".dlm button").allTextContents();
    expect(names).toContainEqual(expect.stringMatching(click));
    const target = buttonOf(player.locator(".dlm"), click).first();
    // A message's words may cover the spot of a link's button.
    await (names.find((name) => click.test(name))!.startsWith("Link between") ? target.press("Enter") : target.click());
  }
  await chooseFromMenu(player, choose);
}

/** Clicks a node's line at the current moment, or else the last visible label of a message. */
async function clickInDiagram(player: Locator, name: RegExp): Promise<void> {
  const nodes = player.locator(".dlp-head [font-weight]");
  const lane = (await nodes.allTextContents()).findIndex((node) => name.test(`${node}:`));
  const target = lane < 0 ? player.locator(".dlp-main .halo text:visible", { hasText: name }).last() : nodes.nth(lane);
  const { x, width } = (await target.boundingBox())!;
  const { y, height } = (await (lane < 0 ? target : player.locator("path.dlp-line")).boundingBox())!;
  await player.page().mouse.click(x + width / 2, y + height / 2);
}

/** A cell for each kind of change. test/notebooks/narration/reader.gate.test.ts solves every task without a page. */
const triedCells = {
  "a link is cut": "retried-order",
  "a message is lost": "quiet-day",
  "a message is late": "stale-price",
  "a click in a diagram": "three-nodes",
  "a machine restarts": "first-run",
  "a machine resumes": "fenced",
  "several machines crash": "player",
  "a link is repaired": "sam-and-ben",
  "a control is set": "harmful-run",
};

/** Walks through a story's stops, and does its thing to try if `triedCells` has it. */
async function walk(player: Locator, { chapter, cell, solution }: (typeof stories)[number]): Promise<void> {
  const isTried = Object.values(triedCells).includes(cell) || Boolean(process.env["DISTLAB_STOPS"]);
  const heights: number[] = [];
  do {
    heights.push((await player.boundingBox())!.height);
    await save(player, chapter, `${cell}-${String(heights.length).padStart(2, "0")}`);
  } while (await next(player));
  await poll(() => placeOf(player)).toContain(`${heights.length} of ${heights.length}`);
  expect([new Set(heights).size, await isInWindow(player)], `${cell} has the heights ${heights}`).toEqual([1, true]);
  expect(solution.length).toBeLessThanOrEqual(5);
  if (!isTried) return;
  await buttonOf(player, "Try it").click();
  await player.locator(".dln-hint.is-task").waitFor();
  await player.evaluate(`(() => {
      const output = document.activeElement.closest(".outputs");
      new ResizeObserver(() => (window.lowest = Math.min(window.lowest ?? Infinity, output.offsetHeight))).observe(output);
    })()`);
  for (const change of solution) await make(player, change);
  await press(player, "End");
  await save(player, chapter, "tried");
  await poll(() => player.locator(".dln-try").innerText()).toMatch(/^✓ You did it/);
  // The first change runs the cell again, and the player stays meanwhile.
  await poll(() => player.page().evaluate<number>("lowest")).toBeGreaterThan(0.8 * heights[0]!);
}

/** One case for each chosen chapter, whose stories share a page. */
export function testStoriesOf(isChosen: (chapter: string) => boolean): void {
  const chosen = stories.filter(({ chapter }) => isChosen(chapter));
  for (const [chapter, own] of Map.groupBy(chosen, (story) => story.chapter))
    test(`${chapter}: the stops of ${own.map(({ cell }) => cell).join(", ")} fit 1280 × 720`, async () => {
      const page = (await playerIn(chapter, own[0]!.cell)).page();
      for (const story of own) await walk(await playerOf(page, story.cell), story);
    });
}
