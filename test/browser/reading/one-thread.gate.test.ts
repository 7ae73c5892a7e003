/** The page leads on along one thread, and nothing moves under the reader's hand. */
import { test } from "vitest";
import { cellOf, expectOnce, outputOf, poll, run, scrollTo, type } from "../support/harness";
import { first, topOf, visit } from "./one-thread";

test("Next stands at the end of the questions, above the extras", async () => {
  const page = await visit(first);
  const next = page.getByRole("link", { name: /^Next\s*Eight fallacies/ });
  const tops = [await topOf(cellOf(page, "more")), await topOf(next), await topOf(cellOf(page, "reading"))];
  expectOnce(tops).toEqual(tops.toSorted((a, b) => a - b));
});

test("each of three quick clicks on Next goes one stop further", async () => {
  const cell = cellOf(await visit(first), "story");
  await scrollTo(cell);
  await cell.locator(".dln-next").click({ clickCount: 3 });
  await poll(() => cell.locator(".dln-place").innerText()).toMatch(/^4 of /);
});

test("choosing a taller design leaves Next where it was", async () => {
  const page = await visit(first);
  const cell = cellOf(page, "shop");
  await run(page, "shop");
  const measure = async (): Promise<readonly number[]> => [
    (await topOf(cell.locator(".dln-next"))) - (await topOf(cell)),
    (await cell.locator(".service-drawing").boundingBox())!.height,
  ];
  const [offset, height] = await measure();
  await cell.getByRole("radio", { name: "many" }).click();
  await cell.getByText("Web 3", { exact: true }).waitFor();
  await poll(async () => (await measure())[1]).toBeGreaterThan(height!);
  await poll(async () => (await measure())[0]).toBeCloseTo(offset!, 0);
});

test("a cell that begins to show a figure keeps it below its code", async () => {
  const page = await visit(first);
  await type(
    page,
    "drawing",
    'import { figure, show } from "distlab"; show(figure.boxes({ boxes: [{ name: "A" }] }));',
  );
  await run(page, "drawing");
  const figure = outputOf(page, "drawing").locator(".figure");
  await figure.waitFor();
  expectOnce(await topOf(figure)).toBeGreaterThan(await topOf(cellOf(page, "drawing").locator(".cell-editor")));
});

test("the slider stays where it is when a player is first used", async () => {
  const cell = cellOf(await visit(first), "diagram");
  await scrollTo(cell);
  const slider = cell.locator(".dlp-track");
  const box = await slider.boundingBox();
  await slider.click();
  await cell.getByRole("button", { name: "More" }).waitFor();
  expectOnce(await slider.boundingBox()).toMatchObject({ x: box!.x, width: box!.width });
});

test("the search keeps the letters that are typed while it loads", async () => {
  const page = await visit(first);
  let resolve = (): void => undefined;
  const typed = new Promise<void>((done) => (resolve = done));
  await page.route(/search-dialog/, (route) => typed.then(() => route.continue()));
  await page.keyboard.type("/eigth");
  for (const key of ["Backspace", "Backspace", "h"]) await page.keyboard.press(key);
  expectOnce(await page.locator("dialog[open]").count()).toBe(0);
  resolve();
  const box = page.getByRole("combobox", { name: /^Search/ });
  await box.waitFor();
  await page.keyboard.type("t");
  await poll(() => box.inputValue()).toBe("eight");
});
