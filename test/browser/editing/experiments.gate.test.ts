/** A chapter shows only its lesson, an experiment in it is marked and can be taken back, and no stray key changes it. */
import { readFileSync, rmSync } from "node:fs";
import type { BrowserContext, Page } from "playwright-core";
import { afterEach, beforeEach, expect, test } from "vitest";
import { makeCourse, shown } from "../support/course";
import { startOwnNotebook } from "../support/fixture";
import {
  cellOf,
  chooseForCell,
  editorOf,
  expectOnce,
  kernelIs,
  newContext,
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
import { browser, course, server, useCourse } from "../support/session";

const chapter = "05-two-generals";
const printed = (text: string) => [{ output_type: "stream", name: "stdout", text }];
const helper = (id: string) => ({ id, source: `const ${id} = 1;`, metadata: { distlab: { fold: `Define ${id}` } } });
const cells = [
  { id: "title", type: "markdown" as const, source: "# Two generals" },
  helper("left"),
  helper("right"),
  { id: "settings", source: 'import { show } from "distlab";\n\nconst timeout = 100;' },
  { id: "result", source: "console.log(timeout + left);", outputs: printed("101\n") },
  { id: "long", type: "markdown" as const, source: "A paragraph.\n\n".repeat(60) },
  { id: "last", source: "console.log(right);", outputs: printed("1\n") },
];

const question = { id: "10-cap/stale", question: "Is the read stale?", choices: ["yes", "no"] };
/** A chapter whose helper calls a method of its argument, which may change it. */
const withHelper = [
  { id: "title", type: "markdown" as const, source: "# CAP" },
  {
    id: "store",
    source:
      "let key = 1;\nconst store = { read: (at: number) => at };\nconst play = (on: typeof store) => on.read(key);",
  },
  { id: "read", source: "console.log(key * play(store));", outputs: printed("1\n") },
  { id: "ask", source: "", outputs: [shown({ "application/vnd.distlab.predict+json": question })] },
  { id: "answer", type: "markdown" as const, source: "It is stale." },
  { id: "reason", type: "markdown" as const, source: "The backup lags." },
];

let context: BrowserContext;

useCourse(() =>
  makeCourse(
    [
      { id: chapter, distlab: { id: chapter, title: "Two generals" }, cells },
      { id: "10-cap", distlab: { id: "10-cap", title: "CAP" }, cells: withHelper },
    ],
    {},
  ),
);
beforeEach(async () => {
  course.restore();
  rmSync(course.notebook("removed-text"), { force: true });
  context = await newContext(browser, server);
});
afterEach(() => context.close());

const focusedCell = (page: Page): Promise<unknown> =>
  page.evaluate("document.activeElement.closest('[data-cell]')?.dataset.cell");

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

/** Adds a cell with this text, and returns its id. */
async function addBelow(page: Page, id: string, kind: "code" | "text", source: string): Promise<string> {
  await chooseForCell(page, id, `Add ${kind} below`);
  await page.locator('[data-cell^="new-"] .cm-content:focus').waitFor();
  await page.keyboard.insertText(source);
  return String(await focusedCell(page));
}

test(
  "a course's cell waits for an added one only if that assigns its variable, and Restore leaves it",
  { tags: "release" },
  async () => {
    const { page, faults } = await open(context, server, "10-cap");
    const mine = await addBelow(page, "store", "code", "play(store);\nwhile (true) {}");
    await run(page, "read");
    expectOnce(await page.locator(".edit-note, .outdated").count()).toBe(0);

    await type(page, mine, "key = 2;\nwhile (true) {}");
    await cellOf(page, "read").getByRole("button", { name: "Run", exact: true }).click();
    await cellOf(page, "read").getByText("waits for your cell “key = 2;”").getByRole("button").click();
    await poll(() => focusedCell(page)).toBe(mine);
    await page.locator(".toolbar").getByRole("button", { name: "Interrupt" }).click();
    await page.locator(".banner", { hasText: "The run was interrupted in the cell “key = 2;”." }).waitFor();

    await type(page, mine, "key = 2;");
    await run(page, "read");
    await poll(() => page.locator(".edit-note").allTextContents()).toEqual(["Uses your cell with key"]);
    await page.getByRole("button", { name: "Chapter actions" }).click();
    await page.getByRole("menuitem", { name: "Restore the chapter" }).click();
    await cellOf(page, "read").locator(".outdated").waitFor();
    expect([await textOf(page, mine), faults]).toEqual(["key = 2;", []]);
  },
);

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

test(
  "a new notebook's example runs, and Run adds an import that one undo takes back",
  { tags: "release" },
  async () => {
    const { page, faults } = await open(context, server, "");
    await startOwnNotebook(page);
    await run(page, "first");
    await cellOf(page, "first")
      .getByRole("group", { name: /^Player/ })
      .waitFor();
    const code = "console.log(inSeries(0.5, 0.5), majority(3));";
    await type(page, "first", code);
    await cellOf(page, "first").getByRole("button", { name: "Run", exact: true }).click();
    await outputOf(page, "first").getByText("0.25 2").waitFor();
    const repaired = `import { inSeries, majority } from "distlab";\n\n${code}`;
    await poll(() => textOf(page, "first")).toBe(repaired);
    await page.keyboard.press("ControlOrMeta+z");
    await poll(() => textOf(page, "first")).toBe(code);
    await type(page, "first", "console.log(typeof raft(), 2);");
    await page.keyboard.press("Control+Enter");
    await outputOf(page, "first").getByText("object 2").waitFor();
    await poll(() => textOf(page, "first")).toContain("import { raft }");
    await page.keyboard.press("ControlOrMeta+z");
    await poll(() => textOf(page, "first")).toBe("console.log(typeof raft(), 2);");
    await type(page, "first", "checkLineariz");
    await page.keyboard.press("Control+Space");
    await page.locator(".cm-tooltip-autocomplete").getByText("checkLinearizable", { exact: true }).click();
    await poll(() => textOf(page, "first")).toBe('import { checkLinearizable } from "distlab";\n\ncheckLinearizable');
    expect(faults).toEqual([]);
  },
);
