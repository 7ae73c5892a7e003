/** With the keyboard alone, with a screen reader, on a phone, in both themes. */
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { cellOf, editorOf, ended, expectOnce, poll } from "../support/harness";
import { chapter, complaints, openIn, phone } from "./access";

describe("axe finds nothing", () => {
  test.for([
    ["light", {}],
    ["dark", { colorScheme: "dark" }],
    ["on a phone", phone],
  ] as const)("on the home page, %s", async ([, options]) => {
    expectOnce(await complaints(await openIn(options, ""))).toEqual([]);
  });

  test("in the key sheet and in a menu", async () => {
    const page = await openIn({}, chapter);
    await page.getByRole("button", { name: "Chapter actions" }).click();
    expectOnce(await complaints(page)).toEqual([]);
    await page.getByRole("menuitem", { name: "Keys" }).click();
    await page.getByRole("dialog", { name: "Keys" }).waitFor();
    expectOnce(await complaints(page)).toEqual([]);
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
    await poll(() => page.evaluate("document.activeElement.id")).toBe("main");
  });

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
});
