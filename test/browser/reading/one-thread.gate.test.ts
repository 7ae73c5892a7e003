/** The page leads on along one thread, and nothing moves under the reader's hand. */
import { endings, failureNarrator, player, rowStore, sequential, servicePlayer } from "distlab";
import type { Locator, Page } from "playwright-core";
import { test } from "vitest";
import { controlMime } from "../../../app/notebook/display";
import { makeCourse, shown, type CellSource } from "../support/course";
import { cellOf, expectOnce, open, outputOf, poll, run, scrollTo, type } from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

const [first, second] = ["01-why-distribute", "02-eight-fallacies"];
const text = (id: string, source: string): CellSource => ({ id, type: "markdown", source });
const printed = (line: string) => [{ output_type: "stream", name: "stdout", text: line }];

const db = rowStore({ count: 0 }).at("db");
const ann = sequential(function* () {
  for (const count of [1, 2, 3]) yield* db.save({ count });
});
const counting = endings({ ann, db: rowStore({ count: 0 }) }, {}, (states) => states.db.count).runTo(3);
const attempts = { control: "choice", initial: 1, value: 1, options: [1, 3], label: "Attempts" };
const scene = { requests: { view: { perSecond: 20 } }, seconds: 4 };

const cells: readonly CellSource[] = [
  text("title", "# Why distribute"),
  {
    id: "story",
    source: "// stored",
    outputs: [shown(player(counting, { narrator: failureNarrator(counting)! }).toMimeBundle())],
  },
  {
    id: "shop",
    source: `import { choice, servicePlayer, show } from "distlab";
const designs = {
  one: { parts: { machine: { size: "small" } } },
  many: { parts: { web: { size: "small", count: 3 }, db: { size: "small" } } },
} as const;
show(servicePlayer(designs[choice("one", ["one", "many"], { label: "Design" })], ${JSON.stringify(scene)}));`,
    outputs: [shown(servicePlayer({ parts: { machine: { size: "small" } } }, scene).toMimeBundle())],
  },
  { id: "diagram", source: "// stored", outputs: [shown(player(counting).toMimeBundle())] },
  { id: "drawing", source: "console.log(0);", outputs: printed("0\n") },
  { id: "setting", source: "const timeout = 100;", outputs: [] },
  { id: "silent", source: "const twice = 2 * timeout;", outputs: [] },
  { id: "result", source: "console.log(twice);", outputs: printed("200\n") },
  {
    id: "chosen",
    source: `import { choice } from "distlab";
console.log(choice(1, [1, 3], { label: "Attempts" }) * timeout);`,
    outputs: [shown({ [controlMime]: attempts }), ...printed("100\n")],
  },
  text("questions", "## Questions to test yourself"),
  text("more", "### More questions"),
  text("reading", "## Further reading"),
];

useCourse(() =>
  makeCourse(
    [
      { id: first, distlab: { id: first }, cells },
      { id: second, distlab: { id: second }, cells: [text("title", "# Eight fallacies")] },
    ],
    {},
  ),
);
useNewReader();

const topOf = async (place: Locator): Promise<number> => (await place.boundingBox())!.y;
const visit = async (chapter: string): Promise<Page> => (await open(context, server, chapter)).page;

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

test("the note about an edit elsewhere stands above the result, and Restore leaves nothing to update", async () => {
  const page = await visit(first);
  await type(page, "setting", "const timeout = 1;");
  await run(page, "result");
  const note = cellOf(page, "result").locator(".edit-note");
  await note.waitFor();
  expectOnce(await topOf(note)).toBeLessThan(await topOf(outputOf(page, "result")));
  await note.getByRole("button", { name: "Restore" }).click();
  await poll(() => outputOf(page, "result").innerText()).toContain("200");
  // A new edit shows that the marks have been worked out again.
  await type(page, "drawing", "console.log(1);");
  await cellOf(page, "drawing").locator(".outdated").waitFor();
  await poll(() => page.locator(".run-outdated").innerText()).toBe("Update 1 result");
});

test("restoring an edit elsewhere keeps the reader's choice, and Undo brings the earlier result back", async () => {
  const page = await visit(first);
  const cell = cellOf(page, "chosen");
  await type(page, "setting", "const timeout = 7;");
  await run(page, "chosen");
  await cell.getByRole("radio", { name: "3" }).click();
  await poll(() => outputOf(page, "chosen").innerText()).toContain("21");
  await cell.getByRole("button", { name: "Restore" }).click();
  await poll(() => outputOf(page, "chosen").innerText()).toContain("300");
  expectOnce(await cell.getByRole("radio", { name: "3" }).isChecked()).toBe(true);
  await poll(() => cell.locator(".outdated").count()).toBe(0);
  await cell.getByRole("button", { name: "Undo" }).click();
  await poll(() => outputOf(page, "chosen").innerText()).toContain("21");
  await cell.getByText("Uses your change").waitFor();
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
