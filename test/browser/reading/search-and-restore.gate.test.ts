/** A cell, a section and a chapter go back to the course's text. */
import type { Page } from "playwright-core";
import { test } from "vitest";
import { cellOf, chooseForCell, expectOnce, poll, savedIs, textOf, type as typeInto } from "../support/harness";
import { chapter, page } from "./search-and-restore";

test("a cell, a section and the chapter go back to the course's text, and forth again", async () => {
  const desk = await page(chapter);
  const act = async (menu: ReturnType<Page["locator"]>, item: string): Promise<void> => {
    await menu.click();
    await desk.getByRole("menuitem", { name: item }).click();
  };
  const ofCell = (id: string) => cellOf(desk, id).getByTitle("Cell actions");
  await typeInto(desk, "first", "const first = 'mine';");
  await typeInto(desk, "second", "const second = 'mine';");
  await act(ofCell("first"), "Restore this cell");
  await poll(() => textOf(desk, "first")).toBe("const first = 1;");
  await poll(() => textOf(desk, "second")).toBe("const second = 'mine';");

  await act(desk.getByRole("button", { name: "Chapter actions" }), "Restore the chapter");
  await poll(() => textOf(desk, "second")).toBe("const second = 2;");
  const notice = desk.getByRole("main").getByText(/This chapter is as in the course again/);
  await notice.waitFor();
  expectOnce(await notice.textContent()).toContain("Your text is kept in the notebook “Removed text”.");
  // What is written after that stays when the rest comes back.
  await typeInto(desk, "first", "const first = 'new';");
  await desk
    .locator(".banner", { hasText: "This chapter is as in the course again" })
    .getByRole("button", { name: "Undo" })
    .click();
  await poll(() => textOf(desk, "second")).toBe("const second = 'mine';");
  await poll(() => textOf(desk, "first")).toBe("const first = 'new';");
  await savedIs(desk, "saved");
  await chooseForCell(desk, "second", "Restore this section");
  await poll(() => textOf(desk, "second")).toBe("const second = 2;");
  await poll(() => textOf(desk, "first")).toBe("const first = 'new';");
});
