/** The search with the keyboard and on a phone, addresses of any name, and the way back to the course's text. */
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { BrowserContext, Page } from "playwright-core";
import { afterEach, expect, test } from "vitest";
import { makeCourse } from "../support/course";
import {
  cellOf,
  chooseForCell,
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
import { browser, course, server, useCourse } from "../support/session";
import { flush } from "../support/idle";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const chapter = "05-two-generals";
const contexts: BrowserContext[] = [];

useCourse(() => {
  const long = "Some words of a story.\n\n".repeat(60);
  const text = (id: string, source: string) => ({ id, type: "markdown" as const, source });
  const cells = [
    text("title", "# Two generals"),
    text("one", `## One row\n\n${long}`),
    { id: "first", source: "const first = 1;" },
    text("two", `## Two rows\n\n${long}Such a call is **idempotent**.\n\n${long}`),
    { id: "second", source: "const second = 2;" },
    { id: "third", source: "console.log(3);", outputs: [{ output_type: "stream", name: "stdout", text: "3\n" }] },
  ];
  return makeCourse([{ id: chapter, distlab: { id: chapter, title: "Two generals" }, cells }], {});
});
afterEach(async () => {
  await Promise.all(contexts.splice(0).map((context) => context.close()));
});

async function page(at: string, options = {}): Promise<Page> {
  const context = await newContext(browser, server, options);
  contexts.push(context);
  return (await open(context, server, at)).page;
}

async function complaints(on: Page): Promise<unknown> {
  await on.evaluate(axe);
  return on.evaluate(
    "axe.run(document, { resultTypes: ['violations'] }).then((r) => r.violations.map((v) => v.id + ' ' + v.nodes.map((n) => n.target.join(' '))))",
  );
}

test("the keyboard finds a term and lands on its very word; so does a finger on a phone", async () => {
  const desk = await page("");
  await desk.keyboard.press("/");
  const box = desk.getByRole("combobox", { name: /^Search/ });
  await box.waitFor();
  await desk.keyboard.type("idemp");
  await desk.getByRole("option", { name: /idempotent/ }).waitFor();
  expectOnce(await complaints(desk)).toEqual([]);
  await desk.keyboard.press("Enter");
  await poll(async () => (await desk.locator("strong.is-found").boundingBox())?.y).toBeGreaterThan(52);
  expect((await desk.locator("strong.is-found").boundingBox())!.y).toBeLessThan(300);

  await desk.keyboard.press("Control+k");
  await box.waitFor();
  await desk.keyboard.press("Escape");
  await box.waitFor({ state: "detached" });

  const phone = await page("", { viewport: { width: 390, height: 740 }, isMobile: true, hasTouch: true });
  await phone.getByRole("main").getByRole("button", { name: "Search" }).tap();
  await phone.getByRole("combobox", { name: /^Search/ }).fill("two rows");
  await phone.getByRole("option", { name: /Two rows/ }).tap();
  await poll(async () => (await phone.getByRole("heading", { name: "Two rows" }).boundingBox())?.y).toBeLessThan(300);
});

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

test("a restored cell comes with the result that belongs to it, also after a reload", async () => {
  const desk = await page(chapter);
  await typeInto(desk, "third", "missing();");
  await run(desk, "third");
  await savedIs(desk, "saved");
  await desk.reload();
  await desk.locator("html[data-live]").waitFor({ state: "attached" });
  await cellOf(desk, "third").getByTitle("Cell actions").click();
  await desk.getByRole("menuitem", { name: "Restore this cell" }).click();
  await poll(() => outputOf(desk, "third").innerText()).toContain("3");
  await flush(desk);
  expectOnce(await desk.locator(".outdated").count()).toBe(0);
});

// On a site nobody puts files into the folder.
test("a notebook whose name has signs of its own opens, and no other", async () => {
  const name = "What is 50 %25 of #3?";
  const source = { cells: [], metadata: {}, nbformat: 4, nbformat_minor: 5 };
  const cell = { cell_type: "markdown", id: "title", metadata: {}, source: "# A strange name" };
  writeFileSync(course.notebook(name), JSON.stringify({ ...source, cells: [cell] }));
  const home = await page("");
  await home.getByRole("main").getByRole("link", { name: "A strange name" }).click();
  await home.getByRole("heading", { name: "A strange name" }).waitFor();
  await home.reload();
  await home.getByRole("heading", { name: "A strange name" }).waitFor();
});
