/** The page of all questions leads to the short answers and into the chapters. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { copyOfTheCourse, withSampleChapters } from "../support/course";
import { expectOnce, open, poll } from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

const [chapter, id] = ["04-back-pressure", "q-bulkheads"];
const { metadata } = parseNotebook(readFileSync(join(import.meta.dirname, `../../../notebooks/${id}.ipynb`), "utf8"));

useCourse(() => withSampleChapters(copyOfTheCourse("committed", [chapter, id]), chapter));
useNewReader();

test("the first page leads to all questions, and those to their answers; a chapter leads to its answers", async () => {
  const { page, faults } = await open(context, server, "");
  const { title, asked } = metadata["distlab"] as { title: string; asked: string[] };
  await poll(() => page.locator(".kicker").first().innerText()).toMatch(/^1 chapter /i);
  expectOnce(await page.getByRole("link", { name: title }).count()).toBe(0);
  await page.getByRole("main").getByRole("link", { name: "Questions and answers" }).click();
  const filter = page.getByRole("searchbox", { name: "Filter the questions" });
  await filter.waitFor();
  await page.getByRole("link", { name: asked[0]! }).click();
  await page.getByRole("heading", { name: title }).waitFor();
  await poll(() => page.locator(".kicker").innerText()).toMatch(/^short answer · 5 minutes · builds on \d\d/i);

  await page.getByRole("navigation", { name: "Chapters" }).getByRole("link", { name: "Questions and answers" }).click();
  await filter.fill("zebra");
  await page.getByText("No question has all of these words.").waitFor();
  await filter.fill("Retry wait");
  await page.getByRole("link", { name: "How long should a client wait between retries?" }).click();
  await page.waitForURL(`**/${chapter}.html#section-when-to-retry`);
  await page.getByRole("heading", { name: "When to retry" }).waitFor();
  await page.goBack();
  await poll(() => filter.inputValue()).toBe("Retry wait");
  await filter.fill("");
  await page.locator(".questions summary").last().click();
  const own = page.locator(`.questions li li a[href^="${chapter}"]`).last();
  const question = await own.innerText();
  await own.click();
  await page.locator("details[open] > summary", { hasText: question }).waitFor();
  await page.getByRole("navigation", { name: "Short answers" }).getByRole("link", { name: title }).click();
  await page.waitForURL(`**/${id}.html`);
  expect(faults).toEqual([]);
});
