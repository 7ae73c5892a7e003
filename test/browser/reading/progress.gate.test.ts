/** What is earned is seen at once; one comes back to where one was; predictions are settled, and listed. */
import type { BrowserContext, Locator, Page } from "playwright-core";
import { afterEach, beforeEach, expect, test } from "vitest";
import { makeCourse, shown, type CellSource } from "../support/course";
import { cellOf, expectOnce, newContext, open, poll, scrollTo } from "../support/harness";
import { keepsWork, hasServer } from "../support/place";
import { browser, server, useCourse } from "../support/session";

const chapter = "05-two-generals";
const exercise = `${chapter}/idempotent-receiver`;

const asks = (name: string, right: string): CellSource => ({
  id: name,
  source: `predict({ id: "${chapter}/${name}" })`,
  metadata: {
    distlab: { prediction: { right, why: `It has to do with ${name}.`, formerly: { "an old word": right } } },
  },
  outputs: [
    shown({
      "application/vnd.distlab.predict+json": {
        id: `${chapter}/${name}`,
        question: `What happens to ${name}?`,
        choices: ["nothing", "everything", "both"],
      },
    }),
  ],
});
const ran = (id: string, lines = 1): CellSource => ({
  id,
  source: "1;",
  outputs: [{ output_type: "stream", name: "stdout", text: "a line\n".repeat(lines) }],
});
const section = (title: string): CellSource => ({
  id: `head-${title.toLowerCase()}`,
  type: "markdown",
  source: `## ${title}`,
});

const contexts: BrowserContext[] = [];

useCourse(() => {
  const cells = [
    { id: "title", type: "markdown" as const, source: "# Two generals" },
    section("Messengers"),
    asks("messengers", "everything"),
    ran("sent", 40),
    section("Answers"),
    asks("answers", "both"),
    ran("answered", 40),
    section("Later"),
    ran("long", 200),
    ran("after"),
    ran("end", 60),
  ];
  const distlab = {
    id: chapter,
    title: "Two generals",
    exercises: [{ id: exercise, title: "Pay once", points: 4 }],
  };
  const next = { id: "06-failure-detection", distlab: { id: "06-failure-detection" }, cells: [ran("only")] };
  return makeCourse([{ id: chapter, distlab, cells }, next], {});
});
let context: BrowserContext;
beforeEach(async () => {
  context = await newContext(browser, server);
  contexts.push(context);
});
afterEach(async () => {
  await Promise.all(contexts.splice(0).map((one) => one.close()));
});

const ringOf = (page: Page): Locator => page.locator(`.sidebar a[href="${chapter}.html"] .ring`);

async function predict(page: Page, cell: string, answer: string, sure: string): Promise<void> {
  await cellOf(page, cell).getByRole("button", { name: answer, exact: true }).click();
  await cellOf(page, cell).getByRole("button", { name: sure, exact: true }).click();
}

if (keepsWork) {
  test("an answer fills the ring at once, is settled in its own box, and is listed; others stay secret", async () => {
    const { page, faults } = await open(context, server, chapter, "held back");
    await poll(() => ringOf(page).getAttribute("aria-label")).toMatch(/begun/);
    await predict(page, "messengers", "nothing", "90%");
    await poll(() => ringOf(page).getAttribute("aria-label")).toBe("33% done");
    const settled = cellOf(page, "messengers").getByRole("group", { name: "Your prediction" });
    await poll(() => settled.textContent()).toMatch(/You said nothing, 90% sure\..*everything.*to do with messengers/);

    await page.getByText("One thing is left to do in this chapter").click();
    await page.getByRole("link", { name: "What happens to answers?" }).click();
    await poll(async () => (await cellOf(page, "answers").boundingBox())!.y).toBeLessThan(300);

    await page.getByRole("link", { name: "Your predictions" }).click();
    const main = page.getByRole("main");
    await main.getByText("0 of 1 answer was right").waitFor();
    await poll(() => main.locator(".answer").count()).toBe(1);
    expectOnce(await main.textContent()).not.toContain("to do with answers");
    await main.getByRole("link", { name: "What happens to messengers?" }).click();
    await poll(() => cellOf(page, "messengers").evaluate((cell) => cell.getBoundingClientRect().top)).toBeLessThan(300);
    expect(faults).toEqual([]);
  });

  test("a link leads to a result that is held back, also from the question right above it", async () => {
    const { page } = await open(context, server, chapter, "held back");
    await cellOf(page, "answers").focus();
    await poll(() => cellOf(page, "answers").getAttribute("aria-current")).toBe("true");
    // With words, as the search names a place: the browser itself does not know it, and opens nothing.
    await page.evaluate("location.hash = '#cell-answered/line'");
    await cellOf(page, "answered").waitFor();
    await poll(() => cellOf(page, "answered").getAttribute("aria-current")).toBe("true");
  });

  test('"Continue" comes back to the cell and the line where one was, also inside a long one', async () => {
    const { page } = await open(context, server, chapter);
    const topOf = (id: string): Promise<number> =>
      cellOf(page, id).evaluate((cell) => cell.getBoundingClientRect().top);
    for (const [id, wanted] of [
      ["after", 400],
      ["long", -600],
    ] as const) {
      await page.mouse.move(640, 450);
      await page.mouse.wheel(0, (await topOf(id)) - wanted);
      await poll(async () => Math.abs((await topOf(id)) - wanted)).toBeLessThan(3);
      const before = await topOf(id);
      await page.getByRole("link", { name: "distlab" }).click();
      await page.getByRole("link", { name: /Continue where you left off/ }).click();
      await cellOf(page, id).waitFor();
      await poll(async () => Math.abs((await topOf(id)) - before)).toBeLessThan(3);
      // The page's script keeps the next place.
      await page.locator("html[data-live]").waitFor({ state: "attached" });
    }
  });
}

if (!keepsWork) {
  test("a notebook of one's own is not made where nothing would be left of it", async () => {
    const { page } = await open(context, server, "");
    await page.getByRole("textbox", { name: "Title of the new notebook" }).fill("Mine");
    await page.getByRole("button", { name: "New notebook" }).click();
    await page.getByText(/could not be made: .* Open the course in a new tab/).waitFor();
  });
}

if (keepsWork) {
  test("a notebook of one's own is made in the page, is no chapter, and may have any title", async () => {
    const { page } = await open(context, server, "");
    const main = page.getByRole("main");
    const chapters = await main.getByText(/^2 chapters/).textContent();
    await main.getByRole("textbox", { name: "Title of the new notebook" }).fill("Is 99 % enough?");
    await main.getByRole("button", { name: "New notebook" }).click();
    await page.getByRole("heading", { name: "Is 99 % enough?" }).waitFor();
    await page.getByText("Your notebook", { exact: true }).waitFor();
    await page.getByRole("link", { name: "distlab" }).click();
    await main.getByRole("link", { name: "Is 99 % enough?", exact: true }).waitFor();
    await poll(() => main.getByText(/^2 chapters/).textContent()).toBe(chapters);
  });
}

if (hasServer)
  test("in another browser one comes to the same cell, below the head of the page", async () => {
    const first = await open(context, server, chapter);
    // The page follows the scrolling from its first frame on.
    await first.page.evaluate("new Promise((done) => requestAnimationFrame(() => setTimeout(done)))");
    await scrollTo(cellOf(first.page, "after"), "start");
    await poll(async () => ((await server.ask("course/progress")) as { leftOff: { cell: string } }).leftOff.cell).toBe(
      "after",
    );
    const other = await newContext(browser, server);
    contexts.push(other);
    const { page } = await open(other, server, chapter);
    const gap = async (): Promise<number> => {
      const [cell, head] = await Promise.all([
        cellOf(page, "after").boundingBox(),
        page.locator(".toolbar").boundingBox(),
      ]);
      return cell!.y - (head!.y + head!.height);
    };
    await poll(gap).toBeGreaterThanOrEqual(0);
    expectOnce(await gap()).toBeLessThan(60);
  });
