/** The search with the keyboard and on a phone, addresses of any name, and the way back to the course's text. */
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { cellOf, expectOnce, outputOf, poll, run, savedIs, type as typeInto } from "../support/harness";
import { course } from "../support/session";
import { flush } from "../support/idle";
import { chapter, page } from "./search-and-restore";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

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
