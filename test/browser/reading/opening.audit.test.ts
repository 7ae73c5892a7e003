/** A long chapter opens at once: what is far away is made when the reader nears it, and nothing moves then. */
import { expect, test } from "vitest";
import { expectOnce, newContext, poll } from "../support/harness";
import { browser, server } from "../support/session";
import { holdScript } from "./opening";

test("a chapter reads without scripts: text, code, drawings, and what follows a question when one unfolds it", async () => {
  const context = await newContext(browser, server, { javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(`${server.origin}/01-a-long-chapter.html`);
  await poll(() => page.locator('[data-cell="cell-39"]').textContent()).toContain("This is cell 39.");
  await page.locator('[data-cell="cell-36"] svg text').first().waitFor();
  const result = page.getByText("The hidden result");
  expectOnce(await result.isVisible()).toBe(false);
  await page.getByText("Predict to see the result").click();
  await result.waitFor();
  await context.close();
});

test("a search that is begun before the script is there finds what was typed", async () => {
  const context = await newContext(browser, server);
  const page = await context.newPage();
  const goOn = await holdScript(page);
  await page.goto(`${server.origin}/01-a-long-chapter.html`, { waitUntil: "domcontentloaded" });
  await page.locator('[data-cell="cell-1"] .cell-bar').click();
  await page.keyboard.type("/dx");
  goOn();
  await poll(() => page.getByRole("combobox", { name: /^Search/ }).inputValue()).toBe("dx");
  await poll(() => page.locator('[data-cell="cell-1"]').count()).toBe(1);
  await context.close();
});

/** Of these, the second is made anew by the script. */
test.each(["hidden", "shown"])(
  "what is typed into code before the script is there is written there, results %s",
  async (results) => {
    const context = await newContext(browser, server);
    const page = await context.newPage();
    await page.addInitScript(`localStorage.setItem("distlab:outcomes", "${results}")`);
    const goOn = await holdScript(page);
    await page.goto(`${server.origin}/01-a-long-chapter.html`, { waitUntil: "domcontentloaded" });
    const end = { position: { x: 400, y: 5 } };
    const line = page.locator('[data-cell="cell-1"] .still-code > div').first();
    await line.click(end);
    // No caret is to be seen yet.
    await line.click(end);
    await page.keyboard.type(" Mine");
    await page.locator('[data-cell="cell-2"] .cell-bar').click();
    goOn();
    await poll(() => page.locator('[data-cell="cell-1"] .cm-line').first().textContent()).toBe(
      "// This is cell 1. Mine",
    );
    await page.keyboard.press("Enter");
    await page.locator('[data-cell="cell-2"] .cm-focused').waitFor();
    await page.keyboard.type("2");
    await poll(() => page.locator('[data-cell="cell-2"] .cm-line').first().textContent()).toBe("2// This is cell 2.");
    await context.close();
  },
);

test("a chapter looks as its reader likes it before the script is there", async () => {
  const context = await newContext(browser, server);
  const page = await context.newPage();
  await page.route(/\/main-\w+\.js/, (route) => route.abort());
  await page.addInitScript(`
      localStorage.setItem("distlab:theme", "dark");
      localStorage.setItem("distlab:outcomes", "shown");
      localStorage.setItem("distlab:place:01-a-long-chapter", "cell-12@30");
      localStorage.setItem("distlab:place-at:01-a-long-chapter", new Date().toISOString());`);
  // An address of the kind that earlier versions had.
  await page.goto(`${server.origin}/#/01-a-long-chapter`);
  await page.locator('html[data-theme="dark"] [data-cell="cell-12"]').waitFor();
  const [cell, bar] = [page.locator('[data-cell="cell-12"]'), page.locator(".toolbar")];
  const [{ y: top }, head] = [(await cell.boundingBox())!, (await bar.boundingBox())!];
  expect(Math.abs(top - head.y - head.height - 30)).toBeLessThan(3);
  await poll(() => page.getByText("The hidden result").isVisible()).toBe(true);
  await context.close();
});
