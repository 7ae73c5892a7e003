/** A chapter passes axe, Jupyter's keys edit a notebook, and the reader chooses a theme. */
import type { Page } from "playwright-core";
import { describe, test } from "vitest";
import { startOwnNotebook } from "../support/fixture";
import { cellOf, ended, expectOnce, outputOf, poll, run, savedIs, textOf, type as typeInto } from "../support/harness";
import { chapter, complaints, openIn, phone } from "./access";

describe("axe finds nothing", () => {
  test("in a chapter with outputs, an error and an exercise, light, dark and on a phone", async () => {
    const page = await openIn({}, chapter);
    await page.getByRole("button", { name: "Run all" }).click();
    await ended(page, "last");
    await cellOf(page, "chart").locator(".chart-place svg").waitFor();
    await typeInto(page, "last", "throw new Error('for axe');");
    await run(page, "last");
    expectOnce(await complaints(page)).toEqual([]);
    await savedIs(page, "saved");
    // Other browsers of the same reader: a site has her work only in the browser.
    const storageState = await page.context().storageState({ indexedDB: true });
    for (const options of [{ colorScheme: "dark" }, phone] as const) {
      const again = await openIn({ ...options, storageState }, chapter);
      await cellOf(again, "chart").locator(".chart-place svg").waitFor();
      await outputOf(again, "last").getByText("for axe").first().waitFor();
      expectOnce(await complaints(again)).toEqual([]);
    }
  });
});

describe("the keyboard alone", () => {
  const focusedCell = (page: Page): Promise<unknown> => page.evaluate("document.activeElement?.dataset?.cell ?? null");
  const press = async (page: Page, ...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };

  test("selects, adds, deletes, moves and brings back cells of one's own notebook as in Jupyter", async () => {
    const page = await openIn({}, "");
    await startOwnNotebook(page);
    await cellOf(page, "first").focus();
    await press(page, "k");
    await poll(() => focusedCell(page)).toBe("title");
    await press(page, "ArrowDown");
    await poll(() => focusedCell(page)).toBe("first");
    await press(page, "b");
    await poll(() => focusedCell(page)).toMatch(/^new-code-/);
    const added = String(await focusedCell(page));
    await press(page, "Enter");
    await page.keyboard.insertText("6 * 7");
    await press(page, "Control+Enter");
    await ended(page, added);
    await poll(() => outputOf(page, added).textContent()).toContain("42");
    await press(page, "Escape");
    await poll(() => focusedCell(page)).toBe(added);
    await press(page, "d");
    await poll(() => cellOf(page, added).count()).toBe(1);
    await press(page, "d");
    await poll(() => cellOf(page, added).count()).toBe(0);
    await poll(() => focusedCell(page)).toBe("first");
    await press(page, "z");
    await poll(() => focusedCell(page)).toBe(added);
    await poll(() => textOf(page, added)).toBe("6 * 7");
    await press(page, "Alt+ArrowUp");
    const order = (): Promise<unknown> =>
      page.evaluate("[...document.querySelectorAll('[data-cell]')].map((cell) => cell.dataset.cell)");
    await poll(order).toEqual(["title", added, "first"]);
    await press(page, "m");
    await cellOf(page, added).getByText("Text (Markdown)").waitFor();
    await press(page, "Escape", "y");
    await cellOf(page, added).locator(".run-number").waitFor();
  });

  test("finds all keys in the sheet that H opens", async () => {
    const page = await openIn({}, chapter);
    await cellOf(page, "first").focus();
    await press(page, "h");
    const sheet = page.getByRole("dialog", { name: "Keys" });
    await sheet.getByText("Move the cell up").waitFor();
    await press(page, "Escape");
    await poll(() => focusedCell(page)).toBe("first");
  });
});

describe("the theme", () => {
  test("follows the system until one chooses, and then stays over a reload", async () => {
    const page = await openIn({ colorScheme: "dark" }, "");
    const themeNow = (): Promise<unknown> => page.evaluate("document.documentElement.dataset.theme");
    await poll(() => themeNow()).toBe("dark");
    await page.getByRole("button", { name: "Light" }).click();
    await poll(() => themeNow()).toBe("light");
    await page.reload();
    await page.locator(".map-row").first().waitFor();
    await poll(() => themeNow()).toBe("light");
  });
});
