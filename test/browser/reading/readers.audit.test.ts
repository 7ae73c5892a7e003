/** Readers who print, translate, write with an input method or on another keyboard, listen, or have turned scripts off. */
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { fixtureCourse } from "../support/fixture";
import {
  cellOf,
  editorOf,
  ended,
  expectOnce,
  newContext,
  open,
  poll,
  run,
  savedIs,
  type as typeInto,
} from "../support/harness";
import { browser, context, server, useCourse, useNewReader } from "../support/session";
import { flush, rendered } from "../support/idle";

const chapter = "14-raft-election";

useCourse(() => fixtureCourse());
useNewReader();

describe("on paper", () => {
  /** What would stand on each page above the text, and what only a screen can use. */
  const seen = `[...document.querySelectorAll("body *")].filter((one) => {
    const { position, visibility, top, bottom } = getComputedStyle(one);
    const isOver = position === "fixed" || (position === "sticky" && (top !== "auto" || bottom !== "auto"));
    const isTool = one.matches("button:not(.fold-line, .run-note *, .choices *), .skip");
    return (isOver || isTool) && visibility !== "hidden" && one.getBoundingClientRect().height > 1;
  }).map((one) => one.className + " " + one.textContent.slice(0, 30))`;

  test.each(["", chapter, "#predictions"])("nothing covers the text of “%s”, and there are no buttons", async (at) => {
    const { page } = await open(context, server, at === "#predictions" ? "" : at);
    if (at === "#predictions") await page.goto(`${server.origin}/#predictions`);
    await page.getByRole("main").waitFor();
    await page.emulateMedia({ media: "print" });
    expectOnce(await page.evaluate(seen)).toEqual([]);
  });
});

/** Does to the page what Chrome's translator does: an element takes the place of each text. */
const translate = `(() => {
  const texts = document.createTreeWalker(document.querySelector("#app"), NodeFilter.SHOW_TEXT);
  const all = [];
  while (texts.nextNode()) if (texts.currentNode.parentElement.closest("[translate=no]") === null) all.push(texts.currentNode);
  for (const text of all) {
    if (text.data.trim() === "") continue;
    const [outer, inner] = [document.createElement("font"), document.createElement("font")];
    inner.textContent = "«" + text.data + "»";
    outer.append(inner);
    text.replaceWith(outer);
  }
})()`;

describe("through a translator", () => {
  test("labels follow what happens: the kernel's state, and a button that has become another one", async () => {
    const { page, faults } = await open(context, server, chapter);
    await typeInto(page, "last", "await new Promise((done) => setTimeout(done, 3000));\n'over'");
    await page.evaluate(translate);
    const bar = page.locator(".toolbar");
    await cellOf(page, "last")
      .getByRole("button", { name: /« ?Run»/ })
      .click();
    await bar.getByText("Busy").waitFor();
    await bar.getByRole("button", { name: "Interrupt" }).waitFor();
    expectOnce(await bar.getByText(/Ready|Run all/).count()).toBe(0);
    await cellOf(page, "last").getByRole("button", { name: "Interrupt" }).waitFor();
    await ended(page, "last");
    await bar.getByText("Ready").waitFor();
    expectOnce(await bar.getByText(/Busy/).count()).toBe(0);
    expect(faults).toEqual([]);
  });

  test("a text that goes takes its translation along", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "first");
    await typeInto(page, "first", "const changed = 1;");
    const note = cellOf(page, "first").locator(".run-note");
    await poll(() => note.textContent()).toMatch(/out of date.*its code has changed/);
    await page.evaluate(translate);
    await cellOf(page, "first")
      .getByRole("button", { name: /« ?Run»/ })
      .click();
    await poll(() => note.textContent()).toMatch(/^ran in [\d.]+ m?s$/);
  });
});

const focusedCell = (page: Page): Promise<unknown> => page.evaluate("document.activeElement.dataset.cell");

/** A key as an input method reports it. */
const compose = (page: Page, key: string): Promise<void> =>
  page.evaluate(`document.activeElement.dispatchEvent(new KeyboardEvent("keydown",
    { key: "${key}", keyCode: 229, isComposing: true, bubbles: true, cancelable: true }))`);

describe("with an input method", () => {
  test("Enter confirms the letters in the search, and does not choose; arrows choose letters", async () => {
    const { page } = await open(context, server, "");
    await page.keyboard.press("/");
    const box = page.getByRole("combobox", { name: /^Search/ });
    await box.waitFor();
    await page.keyboard.type("ra");
    await page.getByRole("option").first().waitFor();
    const chosen = await box.getAttribute("aria-activedescendant");
    await compose(page, "ArrowDown");
    await poll(() => box.getAttribute("aria-activedescendant")).toBe(chosen);
    await compose(page, "Enter");
    await flush(page);
    expectOnce(await box.isVisible()).toBe(true);
    expect(new URL(page.url()).pathname).not.toContain(".html");
  });

  test("its keys are no commands for a cell", async () => {
    const { page } = await open(context, server, chapter);
    await cellOf(page, "first").focus();
    await compose(page, "j");
    await rendered(page);
    expectOnce(await focusedCell(page)).toBe("first");
    await page.keyboard.press("j");
    await poll(() => focusedCell(page)).toBe("print");
  });
});

/** A key on a keyboard whose letters are not Latin. */
const pressOther = (page: Page, key: string, code: string, ctrlKey = false): Promise<boolean> =>
  page.evaluate(`document.activeElement.dispatchEvent(new KeyboardEvent("keydown",
    ${JSON.stringify({ key, code, ctrlKey, bubbles: true, cancelable: true })}))`);

test("on a Russian keyboard, keys work by their places", async () => {
  const { page } = await open(context, server, chapter);
  await cellOf(page, "first").focus();
  // False: the page has taken the key, and the browser does not save the web page.
  expectOnce(await pressOther(page, "ы", "KeyS", true)).toBe(false);
  await pressOther(page, "о", "KeyJ");
  await poll(() => focusedCell(page)).toBe("print");
  expectOnce(await pressOther(page, "л", "KeyK", true)).toBe(false);
  await page.getByRole("combobox", { name: /^Search/ }).waitFor();
});

test("a listener hears a short result, and one number for a cell", async () => {
  const { page } = await open(context, server, chapter);
  await typeInto(page, "last", "6 * 7");
  const label = (await editorOf(page, "last").getAttribute("aria-label"))!;
  const [, number] = /^Code of cell (\d+)$/.exec(label)!;
  await run(page, "last");
  const said = page.locator('[role="status"][aria-live]');
  await poll(() => said.textContent()).toMatch(new RegExp(`^Cell ${number} ran in [\\d.]+ m?s: 42$`));
  await typeInto(page, "last", "missing.value");
  await run(page, "last");
  const alert = page.locator('[role="alert"][aria-live]');
  await poll(() => alert.textContent()).toMatch(new RegExp(`^Cell ${number} failed: .*missing`));
  await typeInto(page, "last", "throw new RangeError('x');");
  await run(page, "last");
  await poll(() => alert.textContent()).toMatch(/^Cell 10 failed: RangeError/);
  await savedIs(page, "saved");
});

test("without scripts, the page says first how cells can run, and speaks of no kernel", async () => {
  const still = await newContext(browser, server, { javaScriptEnabled: false });
  const page = await still.newPage();
  await page.goto(`${server.origin}/${chapter}.html`);
  const hint = page.locator(".no-scripts");
  expect((await hint.boundingBox())!.y).toBeLessThan(50);
  expectOnce(await page.getByText("Starting", { exact: true }).isVisible()).toBe(false);
  expectOnce(await page.getByRole("button", { name: "Run", exact: true }).first().isVisible()).toBe(false);
  await still.close();
});
