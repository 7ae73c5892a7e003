/** The sample's chapter 01 as a new reader meets it: the first slider, predictions, the search, and a complaint. */
import type { Locator, Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { copyOfTheCourse, withSampleChapters } from "../support/course";
import { cellOf, expectOnce, letTimePass, newContext, open, poll, scrollTo, exerciseIn } from "../support/harness";
import { chooseFromMenu, momentOf, inMotion } from "../support/player-parts";
import { browser, server, useCourse } from "../support/session";

let page: Page;
let faults: readonly string[];
const hesitateMs = 300;

useCourse(() => withSampleChapters(copyOfTheCourse("committed", []), "01-why-distribute"), { graded: true });
beforeAll(async () => {
  ({ page, faults } = await open(
    await newContext(browser, server, inMotion),
    server,
    "01-why-distribute",
    "held back",
  ));
});

const button = (within: Locator, name: string): Locator => within.getByRole("button", { name, exact: true });

test("the first slider moves the dots, slowly or fast, and the chart fills its box", async () => {
  const cell = cellOf(page, "a-year");
  await scrollTo(cell);
  const chart = cell.locator(".chart-place svg");
  await chart.waitFor();
  expect((await chart.boundingBox())!.width).toBeGreaterThan(0.9 * (await cell.boundingBox())!.width);
  /** From the lowest dot to the highest, in pixels. */
  const spread = (): Promise<number> =>
    chart.locator(".mark-symbol path").evaluateAll((dots) => {
      const tops = dots.map((dot) => dot.getBoundingClientRect().top);
      return Math.max(...tops) - Math.min(...tops);
    });
  const atSeven = await spread();
  await cell.getByRole("slider").focus();
  for (const [pauseMs, presses, hours] of [
    [hesitateMs, 3, 10],
    [0, 18, 28],
  ] as const) {
    for (let press = 0; press < presses; press++) await page.keyboard.press("ArrowRight", { delay: pauseMs });
    await poll(async () => Math.abs((await spread()) / atSeven - hours / 7)).toBeLessThan(0.05);
  }
});

test("the first player has at most five controls, Tab reaches the others, and it plays on after a crash", async () => {
  const cell = cellOf(page, "open-for-business");
  await scrollTo(cell.locator(".outputs"));
  await button(cell, "What if …").waitFor();
  // The machines and their messages are the picture.
  const controls = cell.locator(".player-output").locator(":is(a, button, input, select, summary):not(.dlm-stage *)");
  const shown = (): Promise<number> => controls.filter({ visible: true }).count();
  expectOnce(await shown()).toBeLessThanOrEqual(5);

  await cell.focus();
  await page.keyboard.press("ArrowDown");
  // Two steps, the code, the menu, and the sliders for load and latency.
  await poll(shown).toBeGreaterThan(5);
  expectOnce(await shown()).toBeLessThanOrEqual(9);
  await button(cell, "More").click();
  await poll(shown).toBeGreaterThan(10);
  await cell.getByRole("slider", { name: "Moment" }).fill("12");
  await cell.getByRole("group", { name: /^Player/ }).focus();
  const enabled = await controls.filter({ visible: true }).and(page.locator(":not(:disabled)")).count();
  const reached = new Set<number>();
  for (let press = 0; press < 40 && reached.size < enabled; press++) {
    await page.keyboard.press("Tab");
    const place = await controls.evaluateAll((all) => all.findIndex((one) => one.matches(":focus")));
    if (place >= 0) reached.add(place);
  }
  expect(reached.size).toBe(enabled);

  const crashedAt = parseFloat(await momentOf(cell));
  await cell.getByRole("button", { name: /^shop: / }).press("Enter");
  await chooseFromMenu(cell, "crashes");
  await poll(() => cell.locator(".future-first").innerText()).toBe(
    "Now: 21 of 23 customers are left waiting. Before: 3 of 23 customers are left waiting.",
  );
  await poll(async () => parseFloat(await momentOf(cell))).toBeGreaterThan(crashedAt + 20);
  await button(cell, "Undo").click();
});

test("a prediction is answered in its own box, right or wrong", async () => {
  for (const [id, choice, verdict] of [
    ["predict-repair", "Both help by the same amount", /^You said Both help .*90% sure\. That is right\.\w+/],
    ["predict-two", "99%", /^You said 99%, 90% sure\. The answer is: 98%\.The shop is open only while/],
  ] as const) {
    const cell = cellOf(page, id);
    await scrollTo(cell);
    await button(cell.getByRole("group", { name: "Your answer" }), choice).dblclick();
    await letTimePass(hesitateMs);
    await button(cell.getByRole("group", { name: "How sure are you?" }), "90%").dblclick();
    await poll(() => cell.getByRole("group", { name: "Your prediction" }).textContent()).toMatch(verdict);
  }
});

test("a prediction exercise is answered with buttons, which write its file, and says whether it was right", async () => {
  const exercise = exerciseIn(page, "01-why-distribute/two-servers");
  await scrollTo(exercise);
  await button(exercise, "98%, as before").dblclick();
  await button(exercise, "70%").click();
  await exercise.getByRole("textbox", { name: "Why?" }).pressSequentially('the "web" server stays', { delay: 15 });
  await letTimePass(hesitateMs);
  await page.keyboard.press("Enter");
  await exercise.locator(".verdict").getByText("You chose “98%, as before”, and the answer is “about 99%”").waitFor();
  await exercise.getByText("3 of 3 points").waitFor();
  await button(exercise, "about 99%").click();
  await button(exercise, "Check").dblclick();
  await exercise.locator(".verdict").getByText("Your prediction was right.").waitFor();
  await button(exercise, "Edit the file").click();
  await exercise.locator(".cm-line", { hasText: String.raw`= "the \"web\" server stays";` }).waitFor();
});

test("Something wrong here? gives a text with chapter, version and code", async () => {
  const dialog = page.getByRole("dialog", { name: "Something wrong here?" });
  const text = (): Promise<string> => dialog.getByRole("textbox", { name: "The text to send" }).inputValue();
  await button(exerciseIn(page, "01-why-distribute/availability"), "Something wrong here?").click();
  await poll(text).toMatch(/Exercise: 01-why-distribute\/availability\n[^]*My answer:\n`{3}\n\/\*\*/);
  await page.keyboard.press("Escape");

  const cell = cellOf(page, "availability");
  await scrollTo(cell);
  await cell.hover();
  await cell.getByTitle("Cell actions").click();
  await page.getByRole("menuitem", { name: "Something wrong here?" }).click();
  await dialog.getByRole("textbox", { name: /^What did you expect/ }).pressSequentially("dd 84 hours?");
  await poll(text).toMatch(/^dd 84 hours\?\n\nChapter: 01-why-distribute .*\nCell: availability\n/);
  await poll(text).toMatch(/Version: distlab \d+\.\d+\.\d+, chapter text \w+\n/);
  expectOnce(await text()).toMatch(/Code:\n[^]*availabilityOf\(30 \* 24, 7\)[^]*Result:\n`{3}\navailability: 0\.99/);
  expectOnce(await text()).not.toContain("token");
  await button(dialog, "Copy").click();
  await dialog
    .getByRole("status")
    .getByText(/Copied|copy it yourself/)
    .waitFor();
  await button(dialog, "Close").click();
});

test("the search finds a word in the text, shows its sentence, and goes to its paragraph", async () => {
  await page.keyboard.press("Control+k");
  await page.getByRole("combobox", { name: /^Search/ }).pressSequentially("power strip", { delay: 15 });
  await page.getByRole("dialog").getByRole("option").first().getByText("plugged into the same power strip").waitFor();
  await letTimePass(hesitateMs);
  await page.keyboard.press("Enter");
  await poll(
    async () => (await page.locator("p:is(.is-found, :has(.is-found))", { hasText: "power strip" }).boundingBox())?.y,
  ).toBeLessThan(300);
  expect(faults).toEqual([]);
});

test("a notebook needs no title, gets a number if its title is taken, and can be deleted and brought back", async () => {
  const list = page.getByRole("region", { name: "Your notebooks" });
  for (const title of ["My notebook", "My notebook 2"]) {
    await page.goto(`${server.origin}/index.html#/`);
    await button(list, "New notebook").click();
    await page.getByRole("heading", { name: title, exact: true }).waitFor();
  }
  await page.goto(`${server.origin}/index.html#/`);
  await list
    .getByRole("button", { name: /^Delete/ })
    .first()
    .dblclick({ delay: 90 });
  await button(list, "Undo").waitFor();
  await poll(() => list.getByRole("link").count()).toBe(1);
  await button(list, "Undo").click();
  await poll(() => list.getByRole("link").count()).toBe(2);
});
