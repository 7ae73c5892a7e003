/** A *Going deeper* section is folded to its question, and opens for whatever leads into it. */
import { writeFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { withComputedFields } from "../../../app/notebook/computed-fields";
import { formatNotebook } from "../../../app/notebook/nbformat";
import { fromText } from "../../../app/notebook/text-form";
import { copyOfTheCourse } from "../support/course";
import { cellOf, expectOnce, newContext, open, poll } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

const id = "11-quorums";
const paragraphs = "Replicas answer.\n\n".repeat(60);
const chapter = `---
id: ${id}
---
%% md title
# Quorums

5 minutes · needs nothing

%% md aside {"distlab":{"deeper":"How stale can a read be?"}}
## Staleness

%% md inside
A **zebra** is stale.

${paragraphs}
%% md on
## Reads that write

${paragraphs}`;

useCourse(
  () => {
    const folder = copyOfTheCourse("committed", [id]);
    writeFileSync(folder.notebook(id), formatNotebook(withComputedFields(fromText(chapter))));
    return folder;
  },
  { graded: true },
);

const isOpen = (page: Page): Promise<boolean> => cellOf(page, "inside").isVisible();

test("it is folded, the arrow keys pass it, and a search result and the reading position open it", async () => {
  const { page, context, faults } = await open(await newContext(browser, server), server, id, "held back");
  const summary = page.locator(".deeper > summary");
  await poll(() => summary.innerText()).toMatch(/^Going deeper\s+1 minute\s+Staleness\s+How stale can a read be\?$/i);
  await cellOf(page, "title").click();
  await page.keyboard.press("ArrowDown");
  await poll(() => page.evaluate("document.activeElement.dataset.cell")).toBe("on");
  expectOnce(await isOpen(page)).toBe(false);
  await page.keyboard.press("/");
  await page.getByRole("dialog").locator("input").fill("zebra");
  await page.getByRole("dialog").getByText("zebra").first().click();
  await poll(() => isOpen(page)).toBe(true);
  await page.mouse.wheel(0, 400);
  await poll(() => page.evaluate("Object.values(localStorage).join()")).toContain("inside@-");
  await page.goto(`${server.origin}/${id}.html`);
  await poll(() => isOpen(page)).toBe(true);
  expect(faults).toEqual([]);
  await context.close();
});

test("a presentation steps past it, and a link opens it", async () => {
  const page = await (await newContext(browser, server)).newPage();
  await page.goto(`${server.origin}/${id}.html?present#cell-title`);
  await page.locator("html[data-live] .presenter").waitFor();
  for (const [name, step] of [
    ["Next", "3 of 3"],
    ["Previous", "1 of 3"],
  ] as const) {
    await page.getByRole("button", { name, exact: true }).click();
    await page.getByText(step).waitFor();
    expectOnce(await page.locator(".deeper[open]").count()).toBe(0);
  }
  await page.evaluate("location.hash = '#section-staleness'");
  await poll(() => isOpen(page)).toBe(true);
  await page.context().close();
});

test("without scripts, a click opens it", async () => {
  const page = await (await newContext(browser, server, { javaScriptEnabled: false })).newPage();
  await page.goto(`${server.origin}/${id}.html`);
  expectOnce(await isOpen(page)).toBe(false);
  await page.getByText("How stale can a read be?").click();
  await poll(() => isOpen(page)).toBe(true);
  await page.context().close();
});
