/** What a new reader does in the first evening, at the pace of a person: types, hesitates, clicks twice, deletes by mistake. */
import type { Locator, Page } from "playwright-core";
import { describe, test } from "vitest";
import { fixtureCourse, startOwnNotebook } from "../support/fixture";
import {
  cellOf,
  chooseForCell,
  ended,
  expectOnce,
  letTimePass,
  open,
  outputOf,
  poll,
  run,
  textOf,
  type as typeInto,
  exerciseIn,
} from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

const chapter = "14-raft-election";
const exercise = "14-raft-election/request-vote";

useCourse(() => fixtureCourse());
useNewReader();

/** Long enough for a list of completions to open. */
const hesitateMs = 300;

/** Types lines as a person does: a moment before each Enter. @returns what stands there then, line by line */
async function writeLines(page: Page, editor: Locator, lines: readonly string[]): Promise<readonly string[]> {
  await editor.click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  for (const line of lines) {
    await page.keyboard.type(line, { delay: 15 });
    await letTimePass(hesitateMs);
    await page.keyboard.press("Enter");
  }
  return (await editor.locator(".cm-line").allTextContents()).map((line) => line.trim());
}

/** Each ends in something that is complete. The editor closes no bracket or quote that is typed. */
const lines = [
  "const a = 5",
  "let total = 0.5",
  "const n = 1_000",
  'const name = "x"',
  "const tick = `y`",
  "total += n",
  "const part = a",
  "const parts = [part]",
  "total *= part",
  "const half = total / 2 // ab",
  "leade",
];

describe("Enter begins a new line and changes nothing that was typed", () => {
  test("in a chapter, whose kernel knows many names", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "first");
    const editor = cellOf(page, "last").locator(".cm-content");
    expectOnce(await writeLines(page, editor, lines)).toEqual([...lines, ""]);
  });

  test("in an exercise", async () => {
    const { page } = await open(context, server, chapter);
    const editor = exerciseIn(page, exercise).locator(".cm-content");
    await editor.waitFor();
    expectOnce(await writeLines(page, editor, lines)).toEqual([...lines, ""]);
  });

  test("and Tab takes what a list offers, as does Enter after an arrow key", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "first");
    await typeInto(page, "last", "");
    await page.keyboard.type("lead", { delay: 15 });
    const list = page.locator(".cm-tooltip-autocomplete li");
    await list.getByText("leader").waitFor();
    await page.keyboard.press("Tab");
    await poll(() => textOf(page, "last")).toBe("leader");
    await page.keyboard.type("; lead", { delay: 15 });
    await list.getByText("leader").waitFor();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await poll(() => textOf(page, "last")).toBe("leader; leader");
  });
});

test("a cell's errors are underlined while one types, but no name of a cell that has not run yet", async () => {
  const { page } = await open(context, server, chapter);
  const underlined = (): Promise<string[]> => cellOf(page, "last").locator(".cm-lintRange-error").allTextContents();
  await typeInto(page, "last", "leader.length;\nconst for = 1;");
  await poll(underlined).toContain("for");
  expectOnce(await underlined()).not.toContain("leader");
  await run(page, "first");
  await typeInto(page, "last", "leader.lenght;");
  await poll(underlined).toEqual(["lenght"]);
  await typeInto(page, "last", "leader.length;");
  await poll(underlined).toEqual([]);
});

/** Two clicks of an eager hand. */
async function clickTwice(button: Locator): Promise<void> {
  const { x, y, width, height } = (await button.boundingBox())!;
  const { mouse } = button.page();
  await mouse.click(x + width / 2, y + height / 2);
  await letTimePass(180);
  await mouse.click(x + width / 2, y + height / 2, { clickCount: 2 });
}

describe("a second click does not undo the first", () => {
  test("on Run: the cell runs once, to its end; on Interrupt: it does not run again", async () => {
    const { page } = await open(context, server, chapter);
    await typeInto(page, "last", "await new Promise((done) => setTimeout(done, 1500));\n'all of it'");
    const button = (name: string): Locator => cellOf(page, "last").getByRole("button", { name, exact: true });
    await clickTwice(button("Run"));
    await ended(page, "last");
    await poll(() => outputOf(page, "last").innerText()).toContain("all of it");
    const number = await cellOf(page, "last").locator(".run-number").textContent();
    await button("Run").click();
    await letTimePass(800);
    await clickTwice(button("Interrupt"));
    await letTimePass(1000);
    expectOnce(await button("Run").isVisible()).toBe(true);
    expectOnce(await cellOf(page, "last").locator(".run-number").textContent()).not.toBe(number);
    await outputOf(page, "last").getByText("Interrupted").first().waitFor();
  });

  test("on Run all, in the bar", async () => {
    const { page } = await open(context, server, "05-two-generals");
    await typeInto(page, "one", "const one = 1;\nawait new Promise((done) => setTimeout(done, 1500));\none;");
    await clickTwice(page.locator(".toolbar").getByRole("button", { name: "Run all" }));
    await ended(page, "three");
    await poll(() => outputOf(page, "three").innerText()).toContain("3");
  });
});

describe("what one key takes away can be had back with a click", () => {
  test.each([
    ["x", "x"],
    ["d d", "d", "d"],
  ])("%s", async (_, ...keys) => {
    const { page } = await open(context, server, "");
    await startOwnNotebook(page);
    await cellOf(page, "title").focus();
    for (const key of keys) await page.keyboard.press(key);
    await poll(() => cellOf(page, "title").count()).toBe(0);
    const banner = page.locator(".banner").filter({ hasText: "“# My notebook" });
    await banner.getByRole("button", { name: "Undo" }).click();
    await cellOf(page, "title").getByText("My notebook").waitFor();
    expectOnce(await banner.count()).toBe(0);
  });

  test("and so can an output that was cleared", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "first");
    await chooseForCell(page, "first", "Clear output");
    await poll(() => outputOf(page, "first").count()).toBe(0);
    await page.locator(".banner").getByRole("button", { name: "Undo" }).click();
    await poll(() => outputOf(page, "first").count()).toBe(1);
    await poll(() => outputOf(page, "first").innerText()).toContain("C");
  });
});
