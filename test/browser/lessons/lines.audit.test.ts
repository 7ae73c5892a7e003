/** The code beside a run, in chapter 14, on one page with one kernel. players/lines.audit.test.ts has chapter 17 and the site. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import type { CourseFolder } from "../support/course";
import {
  cellOf,
  expectOnce,
  launch,
  newContext,
  open,
  openDeeperSections,
  poll,
  run,
  scrollTo,
  serve,
} from "../support/harness";
import {
  compareSteps,
  countOfElection,
  election,
  panelOf,
  showCode,
  twoChapters,
  type PlainCount,
} from "../support/lines-parts";
import type { CourseServer } from "../support/place";
import { answerIsInWindow, buttonOf, isInWindow, momentOf, touchPlayer } from "../support/player-parts";
import { flush } from "../support/idle";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const raft = readFileSync(join(import.meta.dirname, "../../../lib/protocols/raft/raft.ts"), "utf8").split("\n");
const lineWith = (text: string): number => raft.findIndex((line) => line.includes(text)) + 1;
const oncePerTerm = "Run without the guard “votes once per term”";
const [desk, phone] = [
  { width: 1360, height: 900 },
  { width: 390, height: 844 },
];

let browser: Browser;
let course: CourseFolder;
let server: CourseServer;
let page: Page;
let faults: readonly string[];
let cell: Locator;
let count: PlainCount;

beforeAll(async () => {
  course = twoChapters();
  [browser, server, count] = await Promise.all([launch(), serve(course), countOfElection()]);
  const options = { viewport: desk, hasTouch: true, reducedMotion: "reduce" } as const;
  ({ page, faults } = await open(await newContext(browser, server, options), server, election));
  cell = cellOf(page, "player");
  await showCode(cell);
});
afterEach(async () => {
  await page.setViewportSize(desk);
  expect(faults).toEqual([]);
});
afterAll(async () => {
  await browser?.close();
  await server?.close();
  course?.remove();
});

/** Goes to the step in which D gives its vote. */
async function goToVote(): Promise<void> {
  const slider = cell.getByRole("slider", { name: "Moment" });
  await slider.fill("30");
  expectOnce(await momentOf(cell)).toMatch(/RequestVote\b.*→ D/);
}

const marked = async (): Promise<number[]> =>
  (await cell.locator(".dlp-ran path").evaluateAll((all) => all.map((one) => one.getAttribute("data-event")))).map(
    Number,
  );

const shownEvent = async (): Promise<number> => Number(await panelOf(cell).getAttribute("data-event"));

test("each step of the election marks the lines that a plain count finds", async () => {
  expectOnce(await compareSteps(cell, count)).toBe(count.ran.size);
});

test("the rule, the lines with an effect and what changed are there in words", async () => {
  await goToVote();
  const words = await panelOf(cell).ariaSnapshot();
  expect(words).toContain("D · requestVote");
  await poll(() => panelOf(cell).locator(".code-summary").innerText()).toMatch(
    /if \(voteGranted[^]*votedFor = candidate/,
  );
  expect(words).toContain(`button "Line ${lineWith('"votes once per term"')}, ran"`);
  expect(words).toContain('img "(true)"');
  await poll(() => cell.locator(`[data-line="${lineWith('"votes once per term"')}"] .is-guard`).innerText()).toBe(
    "passed",
  );
  await poll(() => cell.getByRole("list", { name: "Fields that changed" }).textContent()).toContain(
    "currentTerm was 1 →and is now 2",
  );
  await page.evaluate(axe);
  const found = `axe.run(".code-panel", { resultTypes: ["violations"] }).then((r) => r.violations.map((v) => v.id + v.nodes[0].html + v.nodes[0].failureSummary))`;
  expectOnce(await page.evaluate(found)).toEqual([]);
});

test("by keyboard, a line leads to its moments and each moment back to the line", async () => {
  await goToVote();
  await cell.getByRole("group", { name: "Lines", exact: true }).focus();
  for (const key of ["Tab", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  const line = await cell.locator(".code-line.is-chosen").getAttribute("data-line");
  const moments = [...count.ran].flatMap(([event, lines]) => (lines.includes(`raft.ts:${line}`) ? event : []));
  expect(moments.length).toBeGreaterThan(2);
  expectOnce(await marked()).toEqual(moments);
  await poll(() => panelOf(cell).getByRole("status").innerText()).toContain(
    `Line ${line} of raft.ts ran in ${moments.length} steps of this run.`,
  );
  // The line leaves the panel, and the keys still work.
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowRight");
  await poll(shownEvent).toBe([...count.ran.keys()][5]);
  for (const event of moments) {
    await buttonOf(cell, "Next time it ran").press("Enter");
    await poll(shownEvent).toBe(event);
    await poll(() => buttonOf(cell, `Line ${line}, ran`).getAttribute("aria-pressed")).toBe("true");
  }
  await page.keyboard.press("Escape");
  await poll(marked).toEqual([]);
});

test("the whole file says which lines never ran", async () => {
  await goToVote();
  await buttonOf(cell, "Read the protocol").click();
  const reader = page.getByRole("dialog", { name: "Read the protocol" });
  await poll(() => reader.locator(".code-line").count()).toBe(raft.length);
  const line = lineWith('"removes only conflicting entries"');
  await reader.locator(`[data-line="${lineWith('"votes once per term"')}"]`).scrollIntoViewIfNeeded();
  await buttonOf(reader, `Line ${line}, never ran`).click();
  await reader.waitFor({ state: "detached" });
  await poll(() => panelOf(cell).getByRole("status").innerText()).toContain(
    `Line ${line} of raft.ts never ran in a step of this run.`,
  );
  await buttonOf(cell, "Unmark").click();
});

test.for([desk, phone])("at $width px a line and a guard answer within the window", async (size) => {
  await page.setViewportSize(size);
  await buttonOf(cell, "Hide code").tap();
  await goToVote();
  await buttonOf(cell, "Show code").tap();
  await buttonOf(cell, `Line ${lineWith('"votes once per term"')}, ran`).tap();
  await poll(async () => (await marked()).length).toBeGreaterThan(2);
  for (const part of [".dlp > .dlp-bar", ".dlp-panes", ".code-panel"])
    await poll(() => isInWindow(cell.locator(part)), part).toBe(true);
  await cell.getByRole("group", { name: "When the line ran" }).getByRole("button", { name: /^C · / }).first().tap();
  await poll(() => momentOf(cell)).toMatch(/RequestVote\b.*→ C/);
  await buttonOf(cell, "Unmark").tap();
  await buttonOf(cell, oncePerTerm).tap();
  await cell.getByRole("heading", { name: "What if the guard “votes once per term” is switched off?" }).waitFor();
  await cell.locator(".code-lines").waitFor();
  await poll(() => answerIsInWindow(cell)).toEqual([true, true, true, true]);
  await buttonOf(cell, "Undo").tap();
});

test("a rule that is written in a cell is shown among the course's", async () => {
  await openDeeperSections(page);
  const own = cellOf(page, "half-is-enough");
  await scrollTo(own.locator(".outputs"));
  await buttonOf(own, "Play or change this run").click();
  await showCode(own);
  await own.getByRole("slider", { name: "Moment" }).press("End");
  const rule = own.getByRole("group", { name: "requestVoteReply in a cell" });
  while ((await rule.count()) === 0) await buttonOf(own, "Step back").click();
  const lines = await rule.locator(".has-run").evaluateAll((all) => all.map((one) => one.getAttribute("data-line")));
  expect(lines).toEqual(["3", "4", "5"]);
  // The colours come after the lines, and divide them anew.
  await poll(async () => (await rule.locator(".is-skipped").allTextContents()).join("")).toBe("return;");
  await poll(() => rule.locator("[data-effect]").first().innerText()).toContain("votesGranted");
});

test("the protocol opens from the chapter and from the search", async () => {
  const reader = page.getByRole("dialog", { name: "Read the protocol" });
  await page.getByRole("button", { name: "Chapter actions" }).click();
  await page.getByRole("menuitem", { name: "Read the protocol" }).click();
  await reader.getByRole("group", { name: "raft-election.ts" }).waitFor();
  await page.keyboard.press("Escape");
  await reader.waitFor({ state: "detached" });
  await page.keyboard.press("ControlOrMeta+k");
  await page.getByRole("combobox", { name: /^Search/ }).fill("read the protocol two-phase-commit");
  await page.getByRole("option", { name: /^Read the protocol: two-phase-commit/ }).waitFor();
  await page.keyboard.press("Enter");
  await reader.getByRole("group", { name: "two-phase-commit.ts" }).waitFor();
  await buttonOf(reader, "Close").click();
});

test("the code is loaded ahead for a reader who has run a cell, and for nobody else", async () => {
  const context = await newContext(browser, server);
  let isLoaded = false;
  context.on("request", (request) => void (isLoaded ||= request.url().includes("/player-code-panel-")));
  const { page: other } = await open(context, server, election);
  const player = cellOf(other, "player");
  await scrollTo(player.locator(".outputs"));
  await touchPlayer(player);
  await buttonOf(player, "Show code").waitFor();
  await flush(other);
  expect(isLoaded).toBe(false);
  await run(other, "player");
  await poll(() => isLoaded).toBe(true);
  await context.close();
});
