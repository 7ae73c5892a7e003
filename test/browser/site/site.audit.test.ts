/** The course as static files: what a reader does there, in a real browser, with no server but one that hands out files. */
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { cellOf, editorOf, ended, outputOf, poll, run, stop, textOf, type as typeInto } from "../support/harness";
import { browser } from "../support/session";
import { asked, openChapter, partOf, server } from "./site";

test("without scripts, the first page leads to the chapters", async () => {
  const bare = await browser.newContext({ javaScriptEnabled: false });
  const page = await bare.newPage();
  await page.goto(server.address);
  await page.getByRole("link", { name: "Two generals" }).click();
  await page.getByRole("heading", { name: "Two generals", level: 1 }).waitFor();
  await bare.close();
});

test("a chart is drawn, and the page loads Vega from the same file as the cell", async () => {
  const page = await openChapter("05-two-generals");
  await run(page, "thousand-afternoons");
  await cellOf(page, "thousand-afternoons").locator(".chart-place svg").first().waitFor();
  const large = [...new Set(asked)].filter(
    (url) => url.startsWith(server.address) && gzipSync(readFileSync(partOf(url))).length > 250_000,
  );
  expect(large.filter((url) => url.includes("vega"))).toHaveLength(1);
});

test("an endless cell can be stopped, and the next one runs again what it needs", async () => {
  const page = await openChapter("05-two-generals");
  // The cell that came with the page is no editor yet.
  await editorOf(page, "two-bobs").click();
  await poll(() => textOf(page, "two-bobs")).toContain("storedIn");
  const code = await textOf(page, "two-bobs");
  await typeInto(page, "two-bobs", "while (true);");
  await cellOf(page, "two-bobs").getByRole("button", { name: "Run", exact: true }).click();
  await page.locator('[data-kernel="busy"]').waitFor();
  await stop(page, "two-bobs");
  await ended(page, "two-bobs");
  await typeInto(page, "two-bobs", code);
  await run(page, "two-bobs");
  await poll(() => outputOf(page, "two-bobs").textContent()).toContain("10 Bob");
});
