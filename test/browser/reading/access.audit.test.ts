/** With the keyboard alone, with a screen reader, on a phone, in both themes. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { BrowserContext, BrowserContextOptions, Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { fixtureCourse, startOwnNotebook } from "../support/fixture";
import {
  cellOf,
  editorOf,
  ended,
  expectOnce,
  newContext,
  open,
  outputOf,
  poll,
  run,
  savedIs,
  textOf,
  type as typeInto,
} from "../support/harness";
import { keepsWork } from "../support/place";
import { browser, course, server, useCourse } from "../support/session";
import { needs } from "../../support/needs";

const contexts: BrowserContext[] = [];
const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const chapter = "14-raft-election";

useCourse(() => fixtureCourse());
beforeEach(() => course.restore());
afterEach(async () => {
  await Promise.all(contexts.splice(0).map((context) => context.close()));
  await server.endKernels();
});

async function openIn(options: BrowserContextOptions, at: string): Promise<Page> {
  const context = await newContext(browser, server, options);
  contexts.push(context);
  return (await open(context, server, at)).page;
}

/** What axe finds, one line each. */
async function complaints(page: Page): Promise<string[]> {
  await page.evaluate(axe);
  const found = (await page.evaluate(
    "axe.run(document, { resultTypes: ['violations'] }).then((r) => r.violations.map((v) => v.id + ': ' + v.nodes.map((n) => n.target.join(' ') + ' ' + n.failureSummary).join(' | ')))",
  )) as string[];
  return found;
}

const phone: BrowserContextOptions = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };

describe("axe finds nothing", () => {
  test.for([
    ["light", {}],
    ["dark", { colorScheme: "dark" }],
    ["on a phone", phone],
  ] as const)("on the home page, %s", async ([, options]) => {
    expectOnce(await complaints(await openIn(options, ""))).toEqual([]);
  });

  test(
    "in a chapter with outputs, an error and an exercise, light, dark and on a phone",
    { tags: "sample" },
    async () => {
      const page = await openIn({}, chapter);
      await page.getByRole("button", { name: "Run all" }).click();
      await ended(page, "last");
      await cellOf(page, "chart").locator(".chart-place svg").waitFor();
      await typeInto(page, "last", "throw new Error('for axe');");
      await run(page, "last");
      expectOnce(await complaints(page)).toEqual([]);
      if (!keepsWork) return;
      await savedIs(page, "saved");
      // Other browsers of the same reader: a site has her work only in the browser.
      const storageState = await page.context().storageState({ indexedDB: true });
      for (const options of [{ colorScheme: "dark" }, phone] as const) {
        const again = await openIn({ ...options, storageState }, chapter);
        await cellOf(again, "chart").locator(".chart-place svg").waitFor();
        await outputOf(again, "last").getByText("for axe").first().waitFor();
        expectOnce(await complaints(again)).toEqual([]);
      }
    },
  );

  test("in the key sheet and in a menu", async () => {
    const page = await openIn({}, chapter);
    await page.getByRole("button", { name: "Chapter actions" }).click();
    expectOnce(await complaints(page)).toEqual([]);
    await page.getByRole("menuitem", { name: "Keys" }).click();
    await page.getByRole("dialog", { name: "Keys" }).waitFor();
    expectOnce(await complaints(page)).toEqual([]);
  });
});

describe("a phone", () => {
  test("never scrolls sideways, and has the chapters in a menu", async () => {
    const page = await openIn(phone, chapter);
    await run(page, "chart");
    await cellOf(page, "chart").locator(".chart-place svg").waitFor();
    await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(phone.viewport!.width);
    await page.getByRole("button", { name: "Chapters" }).click();
    await page.getByRole("link", { name: /Two generals/ }).click();
    await page.getByRole("heading", { name: "Two generals", level: 1 }).waitFor();
    await page.getByRole("navigation", { name: "Chapters" }).waitFor({ state: "hidden" });
  });
});

test.each(["in the list", "nowhere"])("Escape closes a phone's list of chapters, the focus %s", async (focus) => {
  const page = await openIn(phone, chapter);
  const list = page.getByRole("navigation", { name: "Chapters" });
  await page.getByRole("button", { name: "Chapters" }).click();
  await list.waitFor();
  if (focus === "nowhere") await page.evaluate("document.activeElement.blur()");
  await page.keyboard.press("Escape");
  await list.waitFor({ state: "hidden" });
});

describe("the keyboard alone", () => {
  const focusedCell = (page: Page): Promise<unknown> => page.evaluate("document.activeElement?.dataset?.cell ?? null");
  const press = async (page: Page, ...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };

  test("goes from the home page into a chapter, past the side bar", async () => {
    const page = await openIn({}, "");
    await press(page, "Tab");
    await poll(() => page.evaluate("document.activeElement.textContent")).toBe("Skip to the text");
    await page.getByRole("button", { name: /^Crash A/ }).waitFor();
    await press(page, "Enter", "Tab", "Tab", "Enter");
    await page.getByRole("button", { name: "Restart A down" }).waitFor();
    // Back to the page's beginning, which is its first link.
    await press(page, "Shift+Tab", "Enter");
    await page.locator(".cell").first().waitFor();
    // Without storage, a page cannot know that a link was followed.
    if (keepsWork) await poll(() => page.evaluate("document.activeElement.id")).toBe("main");
  });

  if (keepsWork) {
    test("starts at a chapter's text, whichever script is there first and whether the chapter came with the page", async () => {
      const page = await openIn({}, "05-two-generals");
      const scripts = /\/main-[^/]*\.js$/;
      const toNext = async (): Promise<void> => {
        const { pathname } = new URL(page.url());
        await page.locator(".to-next").press("Enter");
        await page.waitForURL((url) => url.pathname !== pathname);
        await page.locator(".cell").first().waitFor();
      };
      // The link is followed before the page's script is there.
      await page.route(scripts, (route) => route.abort());
      await page.reload();
      await toNext();
      await page.unroute(scripts);
      expectOnce(await page.evaluate("sessionStorage.getItem('distlab:followed')")).toBe("");
      await page.reload();
      await poll(() => page.evaluate("document.activeElement.id")).toBe("main");
      // The next page comes without its chapter.
      await page.route(/\/\d\d-[^/]*\.html$/, async (route) => {
        const response = await route.fetch();
        const text = await response.text();
        const bare = text.replace(/<div id="app">[^]*<\/script>(?=\s*<p id="how)/, '<div id="app"></div>');
        expect(bare).not.toContain('id="known"');
        await route.fulfill({ response, body: bare });
      });
      await toNext();
      await poll(() => page.evaluate("document.activeElement.id")).toBe("main");
    });
  }

  test(
    "selects, adds, deletes, moves and brings back cells of one's own notebook as in Jupyter",
    needs("the browser's storage", keepsWork),
    async () => {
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
    },
  );

  test("runs with Shift-Enter and goes on to the next, and leaves an editor with Esc", async () => {
    const page = await openIn({}, chapter);
    await editorOf(page, "first").click();
    await press(page, "Shift+Enter");
    await ended(page, "first");
    await poll(() => focusedCell(page)).toBe("print");
    await press(page, "Enter");
    const described = page.getByRole("textbox", { name: "Code of cell", description: /Escape to leave the editor/ });
    await described.first().waitFor();
    await press(page, "Escape");
    await poll(() => focusedCell(page)).toBe("print");
    await press(page, "Tab");
    expectOnce(await focusedCell(page)).toBeNull();
  });

  test("interrupts with I I and restarts with 0 0", async () => {
    const page = await openIn({}, chapter);
    await editorOf(page, "last").click();
    await press(page, "ControlOrMeta+a");
    await page.keyboard.insertText("for (;;) {}");
    await press(page, "Control+Enter", "Escape");
    await cellOf(page, "last").locator(".run-note.running").waitFor();
    await press(page, "i", "i");
    await ended(page, "last");
    await press(page, "0", "0");
    await page.getByText("Restarted; variables").first().waitFor();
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

describe("a screen reader", () => {
  test("finds landmarks, headings and named cells", async () => {
    const page = await openIn({}, chapter);
    await page.getByRole("main").waitFor();
    await page.getByRole("navigation", { name: "Chapters" }).waitFor();
    await page.getByRole("navigation", { name: "On this page" }).waitFor();
    await page.getByRole("heading", { level: 1 }).waitFor();
    await cellOf(page, "first").focus();
    await page.getByRole("group", { name: "Code cell 3" }).waitFor();
    await page.getByRole("textbox", { name: "Code of cell 3" }).waitFor();
  });
});

describe("the theme", () => {
  test("is light in print", async () => {
    const page = await openIn({ colorScheme: "dark" }, "");
    const ink = (): Promise<unknown> => page.evaluate("getComputedStyle(document.body).color");
    expectOnce(await ink()).toBe("rgb(232, 230, 225)");
    await page.emulateMedia({ media: "print" });
    expectOnce(await ink()).toBe("rgb(29, 31, 35)");
  });

  test("follows the system until one chooses, and then stays over a reload", async () => {
    const page = await openIn({ colorScheme: "dark" }, "");
    const themeNow = (): Promise<unknown> => page.evaluate("document.documentElement.dataset.theme");
    await poll(() => themeNow()).toBe("dark");
    await page.getByRole("button", { name: "Light" }).click();
    await poll(() => themeNow()).toBe("light");
    if (!keepsWork) return;
    await page.reload();
    await page.locator(".map-row").first().waitFor();
    await poll(() => themeNow()).toBe("light");
  });
});
