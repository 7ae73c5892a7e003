/** A cell that a reader adds to chapter 10 reaches all of its helpers, and every browser knows what a result came from. */
import type { Page } from "playwright-core";
import { onTestFinished, test } from "vitest";
import { copyOfTheCourse } from "../support/course";
import { cellOf, chooseForCell, ended, expectOnce, newContext, open, poll, run } from "../support/harness";
import { savedIs, scrollTo } from "../support/harness";
import { browser, context, server, useCourse, useNewReader } from "../support/session";

const chapter = "10-cap";

useCourse(() => copyOfTheCourse("committed", [chapter]));
useNewReader();

/** Adds a cell below `compare(firstTry);`, runs it and then the cell `result`. Returns the new cell's id. */
async function experiment(page: Page, code: string, result: string): Promise<string> {
  await scrollTo(cellOf(page, "first-row"));
  await chooseForCell(page, "first-row", "Add code below");
  const editor = page.locator('[data-cell^="new-code"]:has(.cm-focused)');
  const id = (await editor.getAttribute("data-cell"))!;
  await page.keyboard.type(code);
  await page.keyboard.press("ControlOrMeta+Enter");
  await ended(page, id);
  await scrollTo(cellOf(page, result));
  await run(page, result);
  return id;
}

const rowOf = (page: Page, cell: string, store: string) => cellOf(page, cell).locator("tr", { hasText: store });

test("a constant that is declared again lengthens the cut, in which Ben still waits", async () => {
  const { page } = await open(context, server, chapter);
  await experiment(page, "const repairMs = 1000;", "one-copy");
  await cellOf(page, "one-copy").getByText("Uses your cell").waitFor();
  await poll(() => rowOf(page, "one-copy", "linearizable").innerText()).toContain("Ben cannot read or write");
});

test("a helper shows a store that the reader has renamed under its new name", { tags: "release" }, async () => {
  const { page } = await open(context, server, chapter);
  await run(page, "first-row");
  await experiment(page, 'firstTry.name = "my try";', "with-times");
  await poll(() => rowOf(page, "with-times", "my try").count()).toBe(1);
});

test(
  "the result of a deleted cell is out of date in a second browser too, until it runs again",
  { tags: "release" },
  async () => {
    const { page } = await open(context, server, chapter);
    const id = await experiment(page, "const repairMs = 1000;", "one-copy");
    await chooseForCell(page, id, "Delete");
    const marksIn = (one: Page, cell: string): Promise<number> => cellOf(one, cell).getByText("out of date").count();
    await poll(() => marksIn(page, "one-copy")).toBe(1);
    await savedIs(page, "saved");

    const second = await newContext(browser, server);
    onTestFinished(() => second.close());
    const other = (await open(second, server, chapter)).page;
    await scrollTo(cellOf(other, "one-copy"));
    await poll(() => marksIn(other, "one-copy")).toBe(1);
    expectOnce(await marksIn(other, "first-row")).toBe(0);
    await run(other, "one-copy");
    await savedIs(other, "saved");
    await poll(() => marksIn(other, "one-copy")).toBe(0);
  },
);

test("a note that begins with a heading uncovers no result", async () => {
  const { page } = await open(context, server, chapter, "held back");
  const heldBack = page.locator("details.held-back").first();
  const question = (await heldBack.locator("xpath=preceding-sibling::*[@data-cell][1]").getAttribute("data-cell"))!;
  const shownCells = (): Promise<number> => page.locator("main [data-cell]:visible").count();
  const before = await shownCells();
  await scrollTo(cellOf(page, question));
  await chooseForCell(page, question, "Add text below");
  await page.keyboard.type("## My guess");
  await page.keyboard.press("ControlOrMeta+Enter");
  await page.getByRole("heading", { name: "My guess" }).waitFor();
  expectOnce(await shownCells()).toBe(before + 1);
});
