/** The player in the course's own chapters, at a desk, on a phone and on a wall; and a long run, played to its end. */
import { writeFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { copyOfTheCourse, type CourseFolder } from "../support/course";
import { withPlainElection } from "../support/plain-election";
import { cellOf, expectOnce, newContext, open, poll, run, scrollTo, TestServer } from "../support/harness";
import {
  answerIsInWindow,
  buttonOf,
  chooseFromMenu,
  clickBeside,
  isInWindow,
  momentOf,
  inMotion,
  timesWhilePressing,
  openMore,
} from "../support/player-parts";
import { browser, useBrowser } from "../support/session";

let course: CourseFolder;
let server: TestServer;
let faults: readonly string[] = [];

useBrowser();
beforeAll(async () => {
  course = withPlainElection(copyOfTheCourse("committed"));
  server = new TestServer(course, true);
  await server.start();
});
afterEach(async () => {
  await Promise.all(browser.contexts().map((context) => context.close()));
  expect(faults).toEqual([]);
});
afterAll(async () => {
  await server?.close();
  course?.remove();
});

async function pageOf(chapter: string, width: number, height: number): Promise<Page> {
  const context = await newContext(browser, server, { viewport: { width, height }, hasTouch: width < 500 });
  const opened = await open(context, server, chapter);
  ({ faults } = opened);
  return opened.page;
}

const allInView = [true, true, true, true];

describe("the answer is in view without scrolling", () => {
  test("chapter 05 on a phone: the reply is lost, and the narrator says so", async () => {
    const cell = cellOf(await pageOf("05-two-generals", 390, 844), "quiet-day");
    await scrollTo(cell.locator(".outputs"));
    const next = cell.getByRole("button", { name: /^Next/ });
    for (const stop of [2, 3, 4]) {
      await next.click();
      await poll(() => cell.locator(".dln-place").innerText()).toMatch(new RegExp(`^${stop} of`));
    }
    await cell.getByRole("button", { name: /^stored/ }).click();
    await cell.getByRole("menuitem", { name: "is lost", exact: true }).click();
    await poll(() => isInWindow(cell.getByText("“stored” from the replica to the primary is lost").first())).toBe(true);
  });

  test.each([
    ["12-leader-election", "fenced", 1360, 900, "A", "is cut off"],
    ["15-raft-log", "sam-and-ben", 390, 844, "C", "crashes"],
  ])("%s: %s at %i × %i", async (chapter, id, width, height, node, verb) => {
    const cell = cellOf(await pageOf(chapter, width, height), id);
    await scrollTo(cell);
    await clickBeside(cell, node, 0, 0.3);
    expectOnce(await chooseFromMenu(cell, verb)).toContain(`What if ${node} ${verb} at`);
    await poll(() => answerIsInWindow(cell)).toEqual(allInView);
  });
});

/** The size on the screen of the smallest letters in a player and around it. */
function smallestLetters(cell: Locator): Promise<number> {
  return cell.page().evaluate<number>(`(() => {
    const output = document.activeElement.closest(".player-output");
    const parts = [output, output.querySelector(".player-host").shadowRoot].flatMap((root) => [...root.querySelectorAll("*")]);
    const written = parts.filter((part) => part.checkVisibility() && part.tagName !== "title" &&
      [...part.childNodes].some((child) => child.nodeType === Node.TEXT_NODE && child.data.trim() !== ""));
    const scale = (part) => (part.ownerSVGElement ? part.getScreenCTM().d : part.currentCSSZoom);
    return Math.min(...written.map((part) => Math.round(10 * parseFloat(getComputedStyle(part).fontSize) * scale(part)) / 10));
  })()`);
}

test("on a wall of 1280 × 720, keys step through a run, and drawing and choices are seen together in large letters", async () => {
  const page = await pageOf("14-raft-election", 1280, 720);
  const present = async (id: string): Promise<Locator> => {
    await page.goto("about:blank");
    await page.goto(`${server.origin}/14-raft-election.html?present#cell-${id}`);
    await page.locator("html[data-live]").waitFor({ state: "attached" });
    await scrollTo(cellOf(page, id));
    return cellOf(page, id);
  };
  const election = await present("player");
  await clickBeside(election, "B", 0, 0.4);
  await election.getByRole("menu").waitFor();
  const [slide, clicked] = [await page.locator(".presenter-step").innerText(), await momentOf(election)];
  await page.keyboard.press("ArrowRight");
  expectOnce(await momentOf(election)).not.toBe(clicked);
  await page.keyboard.press("n");
  expectOnce(await momentOf(election)).toMatch(/A crashes$/);
  await poll(() => page.locator(".presenter-step").innerText()).toBe(slide);
  expectOnce(await smallestLetters(election)).toBeGreaterThanOrEqual(18);
  await clickBeside(election, "B", 0, 0.4);
  await chooseFromMenu(election, "crashes");
  await poll(() => answerIsInWindow(election)).toEqual(allInView);
  expectOnce(await smallestLetters(election)).toBeGreaterThanOrEqual(18);

  const byHand = await present("by-hand");
  await buttonOf(byHand, "What next …").click();
  for (const step of ["A's “election” timer fires", "B receives “RequestVote (term 1)” from A"]) {
    await buttonOf(byHand, step).waitFor();
    const parts = [buttonOf(byHand, step), byHand.locator(".what-if"), byHand.locator(".dlp-panes")];
    await poll(() => Promise.all(parts.map(isInWindow))).toEqual([true, true, true]);
    expectOnce(await smallestLetters(byHand)).toBeGreaterThanOrEqual(18);
    await buttonOf(byHand, step).click();
  }
});

test("a quiet run that comes in many parts is played and stepped to its end", async () => {
  const id = "quiet";
  const untilMs = 9000;
  const code = {
    cell_type: "code",
    id,
    metadata: {},
    execution_count: null,
    outputs: [],
    source: `import { player, raft, simulate } from "distlab";
player(simulate({ protocol: raft({ members: 5, firstLeader: "A" }), untilMs: ${untilMs} }));`,
  };
  writeFileSync(
    course.notebook("quiet"),
    JSON.stringify({ cells: [code], metadata: {}, nbformat: 4, nbformat_minor: 5 }),
  );
  const page = await pageOf("quiet", 1360, 900);
  await page.emulateMedia(inMotion);
  const cell = cellOf(page, id);
  await run(page, id);
  const slider = cell.getByRole("slider");
  await poll(async () => Number(await slider.getAttribute("max"))).toBeGreaterThan(untilMs / 5);
  await openMore(cell);
  await cell.getByLabel("Speed").selectOption("4");
  await buttonOf(cell, "Play").click();
  await buttonOf(cell, "To the end").and(page.locator(":disabled")).waitFor();
  expect(parseFloat(await momentOf(cell))).toBeGreaterThan(untilMs - 60);
  await slider.fill(String(Math.round(Number(await slider.getAttribute("max")) * 0.9)));
  await poll(async () => parseFloat(await momentOf(cell))).toBeLessThan(untilMs * 0.92);
  const times = [parseFloat(await momentOf(cell)), ...(await timesWhilePressing(cell, "Step forward"))];
  expect(times).toEqual(times.toSorted((one, other) => one - other));
  expect(times.at(-1)).toBeGreaterThan(untilMs - 60);
});
