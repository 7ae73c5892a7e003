/** A small chapter with the places of the ninety-minute plan: the presenter's keys and tools, and its runs. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { player, sequential, service, simulate, tell } from "distlab";
import type { BrowserContextOptions, Page } from "playwright-core";
import { renderSVG } from "uqr";
import { expect, onTestFinished, test } from "vitest";
import { controlMime } from "../../../app/notebook/display";
import { makeCourse, shown, type CellSource } from "../support/course";
import { cellOf, expectOnce, newContext, poll } from "../support/harness";
import { buttonOf, momentOf, inMotion } from "../support/player-parts";
import { browser, course, server, useCourse } from "../support/session";

const chapter = "05-two-generals";
const exercise = `${chapter}/idempotent-receiver`;
const bank = service({ state: { balance: 100 }, requests: { pay: (state) => (state.balance -= 30) } });
const Ann = sequential((node) => node.within(100, bank.at("bank").pay()));
const run = simulate({ protocol: { Ann, bank }, network: { latencyMs: 12 } });
const story = player(run, { narrator: { rules: [], step: (step) => tell.call(step), ending: () => "It is paid." } });

const text = (id: string, source: string): CellSource => ({ id, type: "markdown", source });
const question = { id: `${chapter}/rows`, question: "How many rows?", choices: ["one", "two"] };
const load = { control: "slider", label: "Load", value: 5, initial: 5, min: 0, max: 10, step: 1 };
const cells: readonly CellSource[] = [
  text("title", "# Generals"),
  text("row", "## One row"),
  {
    id: "predict",
    source: "1;",
    metadata: { distlab: { prediction: { right: "two", why: "It was sent again." } } },
    outputs: [shown({ "application/vnd.distlab.predict+json": question })],
  },
  text("ids", `## A number for every request${"\n\nA line.".repeat(14)}`),
  text("task-idempotent-receiver", "## Your turn"),
  { id: "check", source: `await check("${exercise}");` },
  text("told", "## A story"),
  { id: "story", source: "2;", outputs: [shown(story.toMimeBundle())] },
  text("moral", "Ann has paid once."),
  text("played", "## A run"),
  { id: "run", source: "3;", outputs: [shown(player(run, { begin: "start" }).toMimeBundle())] },
  text("end", "## Summary"),
  { id: "load", source: "const load = slider(5, { min: 0, max: 10 });", outputs: [shown({ [controlMime]: load })] },
];

useCourse(() => {
  const made = makeCourse([{ id: chapter, distlab: { id: chapter, title: "Generals" }, cells }], {
    [exercise]: "export const answer = 0;\n",
  });
  writeFileSync(join(made.path, "package.json"), JSON.stringify({ homepage: "https://example.org/ds" }));
  return made;
});

async function openAt(place: string, options: BrowserContextOptions = {}): Promise<Page> {
  const context = await newContext(browser, server, { viewport: { width: 1280, height: 720 }, ...options });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(`${server.origin}/${chapter}.html${place}`);
  await page.locator("html[data-live]").waitFor();
  if (place.startsWith("?present")) await button(page, "Address").waitFor();
  return page;
}

const button = (page: Page, name: string | RegExp) => buttonOf(page.locator("body"), name);
const placeOf = (page: Page): string => page.url().split(".html")[1]!;
const scrollOf = (page: Page): Promise<number> => page.evaluate("scrollY");
const expectStep = (page: Page, step: number, heading: string): Promise<void> =>
  poll(async () =>
    (await page.locator(".cells .prose :is(h1, h2):visible, .presenter-step").allInnerTexts()).toSorted(),
  ).toEqual([`${step} of 7`, heading]);

test("Present begins with the address; keys and buttons move by sections, and End shows the chapter again", async () => {
  const page = await openAt("");
  await button(page, "Chapter actions").click();
  await page.getByRole("menuitem", { name: "Present" }).click();
  const slide = page.getByRole("dialog");
  await poll(() => slide.locator("p, h2").allInnerTexts()).toEqual(["example.org/ds/", "Generals"]);
  await page.keyboard.press("ArrowRight");
  await slide.waitFor({ state: "hidden" });
  for (const key of ["PageUp", "Control+ArrowRight", "Alt+ArrowRight", "Meta+ArrowRight"])
    await page.keyboard.press(key);
  await expectStep(page, 1, "Generals");
  for (const [forwards, backwards] of [
    [() => page.keyboard.press("ArrowRight"), () => page.keyboard.press("ArrowLeft")],
    [() => page.keyboard.press("PageDown"), () => page.keyboard.press("PageUp")],
    [() => button(page, "Next").click(), () => button(page, "Previous").click()],
  ] as const) {
    await forwards();
    await expectStep(page, 2, "One row");
    expect(placeOf(page)).toBe("?present#section-one-row");
    await backwards();
    await expectStep(page, 1, "Generals");
    expect(placeOf(page)).toBe("?present");
  }
  await button(page, "End").click();
  await cellOf(page, "end").waitFor();
  expect([placeOf(page).includes("present"), await page.locator(".presenter, [data-presenting]").count()]).toEqual([
    false,
    0,
  ]);
});

test("the lesson begins with a QR code of its question; a typed address and typed hands outlast a reload", async () => {
  const page = await openAt("?present#section-one-row");
  const slide = page.getByRole("dialog");
  await poll(() => slide.locator("h2").allInnerTexts()).toEqual(["Generals › One row"]);
  await slide.getByRole("textbox").fill("");
  await slide.getByText("Where do your learners find the course?").waitFor();
  expectOnce(await slide.getByRole("img").count()).toBe(0);
  await slide.getByRole("textbox").fill(" example.com/autumn ");
  await page.keyboard.press("ArrowRight");
  await button(page, "Continue").click();
  // A digit finds the first count by itself.
  await page.keyboard.type("123\n4x5");
  await page.reload();
  await button(page, "Continue").click();
  await button(page, "Address").click();
  const url = `https://example.com/autumn/${chapter}.html#cell-predict`;
  const image = await page.getByAltText(`QR code for ${url}`).getAttribute("src");
  expect(decodeURIComponent(image!)).toBe(`data:image/svg+xml,${renderSVG(url, { ecc: "M", border: 4 })}`);
  await page.keyboard.press("Escape");
  const hands = () =>
    Promise.all(question.choices.map((choice) => page.getByLabel(`Hands for: ${choice}`).inputValue()));
  await poll(() => hands()).toEqual(["123", "45"]);
  await button(page, "Add a hand to: two").click();
  await poll(hands).toEqual(["123", "46"]);
  await page.keyboard.type("7");
  await poll(hands).toEqual(["123", "7"]);
  await page.keyboard.press("ArrowRight");
  await page.getByText("two. It was sent again.").waitFor();
});

test("the notes follow the wall and lead it; a press too many is undone; the mouse lifts the curtain", async () => {
  const page = await openAt("?present#cell-row");
  expectOnce(await page.getByRole("dialog").count()).toBe(0);
  const [notes] = await Promise.all([page.context().waitForEvent("page"), button(page, "Notes and clock").click()]);
  const noted = () => notes.locator(".is-now button, section p, [aria-current=step]").allInnerTexts();
  await poll(noted).toEqual(["Two Bobs", "How many rows?", "two. It was sent again.", "One row"]);
  await button(notes, /^Next, at minute 15/).click();
  await poll(noted).toEqual(["An id for each request", "A number for every request"]);
  expect(placeOf(page)).toBe("?present#section-a-number-for-every-request");

  await page.locator(".curtain").waitFor({ state: "attached" });
  await page.getByText("A line.").nth(3).click();
  await page.locator(".curtain").waitFor({ state: "detached" });
  await page.keyboard.press("PageDown");
  await poll(() => scrollOf(page)).toBeGreaterThan(0);
  const leftAt = await scrollOf(page);
  await page.keyboard.press("PageDown");
  await expectStep(page, 4, "Your turn");
  await poll(() => scrollOf(page)).toBe(0);
  await page.keyboard.press("PageUp");
  await poll(() => scrollOf(page)).toBe(leftAt);
  await page.keyboard.press("Escape");
  await page.locator(".presenter").waitFor({ state: "detached" });
});

test("a step in the notes closes the address slide", async () => {
  const page = await openAt("?present#cell-row");
  const [notes] = await Promise.all([page.context().waitForEvent("page"), button(page, "Notes and clock").click()]);
  await notes.locator("[aria-current=step]").waitFor();
  for (const [takeStep, step, heading] of [
    [() => notes.keyboard.press("Space"), 2, "One row"],
    [() => button(notes, /^Next, at minute 15/).click(), 3, "A number for every request"],
  ] as const) {
    await button(page, "Address").click();
    await page.getByRole("dialog").waitFor();
    await takeStep();
    await page.getByRole("dialog").waitFor({ state: "hidden" });
    await expectStep(page, step, heading);
  }
});

test("Space in the notes moves the wall, also after Enter has pressed a button", async () => {
  const page = await openAt("?present#cell-title");
  const [notes] = await Promise.all([page.context().waitForEvent("page"), button(page, "Notes and clock").click()]);
  await notes.locator("[aria-current=step]").waitFor();
  await button(notes, "Reset").press("Enter");
  await notes.keyboard.press("Space");
  await expectStep(page, 2, "One row");
});

test("at an exercise the countdown names a further task, the teacher's answer is hidden, and the editor keeps its arrow keys", async () => {
  writeFileSync(course.exercise(exercise), "// rehearsed\n");
  const page = await openAt("?present#section-your-turn");
  expectOnce(await page.getByRole("dialog").count()).toBe(0);
  await page.getByLabel("Minutes", { exact: true }).pressSequentially("35\n");
  await poll(() => page.locator(".countdown").textContent()).toMatch(
    /^3[45]:\d\dFinished early\? Try “Repair: the double top-up”\.$/,
  );
  await page.getByText("Your own answer is hidden.").waitFor();
  expectOnce(await page.getByText("// rehearsed").count()).toBe(0);
  await button(page, "Show my answer").click();
  await page.getByText("// rehearsed").click();
  for (const key of ["ArrowLeft", "ArrowLeft"]) await page.keyboard.press(key);
  await expectStep(page, 4, "Your turn");
  await page.keyboard.type(`${"\n".repeat(25)}// typed`);
  const bar = (await page.locator(".presenter").boundingBox())!;
  await poll(() => page.evaluate("getSelection().getRangeAt(0).getBoundingClientRect().bottom")).toBeLessThan(bar.y);
});

/** Presses each key, and expects the narrated run to arrive at that stop. */
async function expectStops(page: Page, presses: readonly (readonly [key: string, stop: number])[]): Promise<void> {
  for (const [key, stop] of presses) {
    await page.keyboard.press(key);
    await poll(() => page.locator(".dln-place").innerText()).toBe(`${stop} of 4 · at ${[0, 12, 24, 24][stop - 1]} ms`);
  }
}

test("a clicker tells a story in both directions before it shows the text below, and plays another run once", async () => {
  const page = await openAt("?present#section-a-story", { viewport: { width: 1280, height: 1400 } });
  await page.locator(".dln-sentence").waitFor();
  await cellOf(page, "story").locator(".cell-editor").waitFor();
  await expectStops(page, [
    ["PageDown", 2],
    ["ArrowRight", 3],
    ["PageUp", 2],
  ]);
  await cellOf(page, "story").locator(".dlp").focus();
  await expectStops(page, [
    ["ArrowRight", 3],
    ["PageDown", 4],
  ]);
  expect((await page.locator(".curtain").boundingBox())!.y).toBeLessThan(
    (await page.getByText("Ann has paid").boundingBox())!.y,
  );
  await page.keyboard.press("ArrowRight");
  await page.locator(".curtain").waitFor({ state: "detached" });
  await expectStops(page, [
    ["PageUp", 3],
    ["PageDown", 4],
  ]);
  await page.locator(".curtain").waitFor();
  for (const key of ["PageDown", "PageDown"]) await page.keyboard.press(key);
  await expectStep(page, 6, "A run");
  await buttonOf(cellOf(page, "run").locator(".dlp"), "Play").waitFor();
  await page.keyboard.press("PageDown");
  await poll(() => cellOf(page, "run").getByLabel("Moment").getAttribute("aria-valuetext")).toMatch(/^24 ms/);
  await page.keyboard.press("PageDown");
  await expectStep(page, 7, "Summary");
});

test("a reader's keys play a story from stop to stop, and its details open at the same moment", async () => {
  const page = await openAt("#cell-story", inMotion);
  const cell = cellOf(page, "story");
  await buttonOf(cell, "Next").click();
  await cell.getByText("2 of 4").waitFor();
  await cell.locator(".dlp").focus();
  await expectStops(page, [
    ["End", 4],
    ["ArrowLeft", 3],
    ["PageUp", 2],
    ["Home", 1],
    ["Space", 2],
    ["PageDown", 3],
    ["ArrowRight", 4],
    ["Home", 1],
  ]);
  const machines = () => cell.getByRole("list", { name: "Machines" }).getByRole("listitem").allTextContents();
  expectOnce(await machines()).toEqual([expect.stringMatching(/^Ann: /), "bank: balance: 100"]);
  // The details skip what is left of the way.
  await buttonOf(cell, "Next").click();
  await buttonOf(cell, "Show details").click();
  expectOnce(await momentOf(cell)).toMatch(/^12 ms.*pay · Ann → bank$/);
  await poll(machines).toEqual([]);
  await buttonOf(cell, "Hide details").click();
  await poll(machines).toContain("bank: balance: 70");
  await buttonOf(cell, "Back").focus();
  await expectStops(page, [["Space", 1]]);
});

test("Space and the notes window's keys advance, Escape keeps the place, and a rehearsal leaves no trace", async () => {
  const page = await openAt("?present#cell-title");
  await page.keyboard.press("Space");
  await expectStep(page, 2, "One row");
  const [notes] = await Promise.all([page.context().waitForEvent("page"), button(page, "Notes and clock").click()]);
  await notes.locator("[aria-current=step]").waitFor();
  await button(notes, "Reset").click();
  await notes.keyboard.press("PageUp");
  await expectStep(page, 1, "Generals");
  await notes.keyboard.press("Space");
  await expectStep(page, 2, "One row");
  await button(page, "Previous").click();
  await expectStep(page, 1, "Generals");
  await page.keyboard.press("Space");
  await expectStep(page, 2, "One row");
  await page.goto(`${server.origin}/${chapter}.html?present#section-a-story`);
  await expectStep(page, 5, "A story");
  await page.keyboard.press("Escape");
  await poll(() => scrollOf(page)).toBeGreaterThan(720);
  await poll(async () => Math.abs((await cellOf(page, "told").boundingBox())!.y)).toBeLessThan(300);
  await page.goto(`${server.origin}/${chapter}.html?present`);
  await expectStep(page, 1, "Generals");
  expectOnce(await scrollOf(page)).toBe(0);
});

test("a slider keeps the arrows if the keyboard has reached it, but not after a click", async () => {
  const page = await openAt("?present#section-summary");
  const slider = page.getByRole("slider", { name: "Load" });
  await slider.press("ArrowLeft");
  await poll(() => slider.inputValue()).toBe("4");
  await slider.click();
  await page.keyboard.press("ArrowLeft");
  await expectStep(page, 6, "A run");
});
