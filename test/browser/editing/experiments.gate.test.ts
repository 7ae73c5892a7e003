/** A chapter shows only its lesson, an experiment in it is marked and can be taken back, and no stray key changes it. */
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import {
  cellOf,
  chooseForCell,
  editorOf,
  expectOnce,
  kernelIs,
  open,
  outputOf,
  poll,
  run,
  savedIs,
  scrollTo,
  stop,
  textOf,
  type,
} from "../support/harness";
import { course, server } from "../support/session";
import { addBelow, cells, chapter, context, focusedCell } from "./experiments";

async function savedSources(page: Page): Promise<readonly string[]> {
  await savedIs(page, "saved");
  const { content } = (await server.ask(`api/contents/notebooks/${chapter}.ipynb`)) as {
    content: { cells: { source: string | string[] }[] };
  };
  return content.cells.map(({ source }) => [source].flat().join(""));
}

test("helpers share a line, imports are folded, and a cell's menu is short", async () => {
  const { page } = await open(context, server, chapter);
  const [left, right] = [await cellOf(page, "left").boundingBox(), await cellOf(page, "right").boundingBox()];
  expect(right!.y).toBe(left!.y);
  await poll(() => cellOf(page, "left").getByRole("button").allInnerTexts()).toEqual(["Define left"]);
  await poll(() => editorOf(page, "settings").locator(".cm-line").allInnerTexts()).toEqual([
    "▸ imports",
    "const timeout = 100;",
  ]);
  await poll(() => textOf(page, "settings")).toBe(cells[3]!.source);
  await cellOf(page, "result").getByTitle("Cell actions").click();
  await poll(() => page.getByRole("menuitem").count()).toBe(6);
  await page.getByRole("menuitem", { name: "More" }).click();
  await page.getByRole("menuitem", { name: "Edit code" }).and(page.locator(":focus")).waitFor();
});

test("Show all code opens the helpers and the imports, until the reader folds them again", async () => {
  const { page } = await open(context, server, chapter);
  const choose = async (name: string): Promise<void> => {
    await page.getByRole("button", { name: "Chapter actions" }).click();
    await page.getByRole("menuitem", { name }).click();
  };
  await choose("Show all code");
  await editorOf(page, "left").waitFor();
  await poll(() => editorOf(page, "settings").innerText()).toContain("import { show }");
  await choose("Fold supporting code");
  await editorOf(page, "left").waitFor({ state: "hidden" });
});

test("an edit and its results stay marked after a run and a reload, and Restore takes back both", async () => {
  const { page, faults } = await open(context, server, chapter);
  const notes = (): Promise<string[]> => page.locator(".edit-note").allTextContents();
  await type(page, "settings", "const timeout = 30;");
  await cellOf(page, "result").locator(".outdated").waitFor();
  await poll(notes).toEqual(["Edited · Restore"]);
  await savedIs(page, "saved");
  await page.reload();
  await cellOf(page, "result").locator(".outdated").waitFor();
  await poll(notes).toEqual(["Edited · Restore"]);
  await run(page, "result");
  await savedIs(page, "saved");
  await page.reload();
  await poll(notes).toEqual(["Edited · Restore", "Uses your change to the cell with timeout · Restore"]);
  await poll(() => outputOf(page, "result").innerText()).toContain("31");
  await cellOf(page, "result").getByRole("button", { name: "Restore" }).click();
  await poll(notes).toEqual(["Restored · Undo · Your text is kept in Removed text"]);
  await poll(() => outputOf(page, "result").innerText()).toContain("101");
  await poll(() => textOf(page, "settings")).toBe(cells[3]!.source);
  expect([await page.locator(".outdated").count(), faults]).toEqual([0, []]);
  await cellOf(page, "result").getByRole("button", { name: "Undo" }).click();
  await poll(notes).toEqual(["Edited · Restore", "Uses your change to the cell with timeout · Restore"]);
});

test("what Restore and Delete remove can be opened from the home page after a reload", async () => {
  const { page } = await open(context, server, "10-cap");
  await type(page, "read", "console.log('edited');");
  await chooseForCell(page, "read", "Restore this cell");
  await cellOf(page, "read").getByRole("link", { name: "Removed text" }).waitFor();
  await chooseForCell(page, await addBelow(page, "store", "code", "const added = 1;"), "Delete");
  await page.locator(".banner", { hasText: "Your text is kept in the notebook “Removed text”." }).waitFor();
  await page.goto(`${server.origin}/index.html#/`);
  // The home page saves what the chapter had no time for.
  await poll(() => readFileSync(course.notebook("removed-text"), "utf8")).toContain("const added = 1;");
  await page.getByRole("main").getByRole("link", { name: "Removed text" }).click();
  await poll(() => page.locator(".prose pre").allInnerTexts()).toEqual([
    expect.stringContaining("console.log('edited');"),
    expect.stringContaining("const added = 1;"),
  ]);
});

test("a cell shows an object at its end, cannot wait for input, and can be stopped while it prints without end", async () => {
  const { page } = await open(context, server, "10-cap");
  await type(page, "read", "{ term: key, votedFor: 'A' }");
  await run(page, "read");
  await outputOf(page, "read").getByText("{ term: 1, votedFor: 'A' }").waitFor();
  await type(page, "read", "for await (const line of process.stdin) console.log(line);");
  await run(page, "read");
  await outputOf(page, "read")
    .getByText(/cannot read standard input.*slider/)
    .first()
    .waitFor();
  await type(page, "read", "while (key > 0) console.log('retrying', key++);");
  await cellOf(page, "read").getByRole("button", { name: "Run", exact: true }).click();
  await outputOf(page, "read")
    .getByText(/retrying 1\b/)
    .first()
    .waitFor();
  await stop(page, "read");
  await kernelIs(page, "idle");
});

test("a note below a skipped prediction is in sight after a reload, and the result is not", async () => {
  const { page } = await open(context, server, "10-cap", "held back");
  await page.getByText("Skip", { exact: true }).last().click();
  const note = await addBelow(page, "answer", "text", "My note");
  await savedIs(page, "saved");
  await page.reload();
  await cellOf(page, note).getByText("My note").filter({ visible: true }).waitFor();
  await poll(() => page.locator(".held-back").count()).toBe(1);
  expectOnce(
    await page
      .getByText(/It is stale|The backup lags/)
      .filter({ visible: true })
      .count(),
  ).toBe(0);
});

test("Tab gets through the chapter and back, letters do nothing to it, and Tab indents once one types", async () => {
  const { page } = await open(context, server, chapter);
  await cellOf(page, "title").focus();
  for (const [key, goal] of [
    ["Tab", "last"],
    // A text cell has no control at which Tab would stop. The arrow keys reach it.
    ["Shift+Tab", "left"],
  ] as const) {
    for (let presses = 0; presses < 40 && (await focusedCell(page)) !== goal; presses++) await page.keyboard.press(key);
    await poll(() => focusedCell(page)).toBe(goal);
  }
  await cellOf(page, "result").focus();
  await page.keyboard.type("memory add box cvz");
  expectOnce(await savedSources(page)).toEqual(cells.map(({ source }) => source));
  await poll(() => outputOf(page, "result").count()).toBe(1);
  await type(page, "result", "{");
  await page.keyboard.press("Tab");
  await poll(() => textOf(page, "result")).toMatch(/^\{\s/);
});

test("no key changes a cell that is out of sight", async () => {
  const { page } = await open(context, server, chapter);
  await editorOf(page, "result").click();
  await page.keyboard.type(" // mine");
  await editorOf(page, "last").click();
  for (const key of ["Escape", "ControlOrMeta+z"]) await page.keyboard.press(key);
  // The browser's own Undo, as from its menu.
  await page.getByRole("button", { name: "Run all" }).press("ControlOrMeta+z");
  expect((await savedSources(page))[4]).toContain("// mine");

  const order = (): Promise<unknown> => page.evaluate("document.querySelectorAll('[data-cell]')[3].dataset.cell");
  await cellOf(page, "result").focus();
  for (const [key, before, after] of [
    ["Alt+ArrowUp", "settings", "result"],
    ["ControlOrMeta+z", "result", "settings"],
  ] as const) {
    await scrollTo(cellOf(page, "last"));
    // The first press only shows the cell.
    await page.keyboard.press(key);
    await poll(async () => (await cellOf(page, "result").boundingBox())!.y).toBeGreaterThan(0);
    expectOnce(await order()).toBe(before);
    await page.keyboard.press(key);
    await poll(order).toBe(after);
  }
});
