/** A famous failure opens one step before it goes wrong, and one change prevents it. The first page has a run of its own. */
import type { BrowserContext, Locator } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { copyOfTheCourse } from "../support/course";
import { failures, isOnScreen } from "../support/failure-page";
import { cellOf, expectOnce, newContext, open, poll } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

let context: BrowserContext;

useCourse(() => copyOfTheCourse("committed"));
beforeAll(async () => {
  context = await newContext(browser, server);
});

test("DynamoDB 2025: from a link to the moment before, and saved by one lost message", async () => {
  const { page, faults } = await open(context, server, "famous-failures");
  await page.goto(`${server.origin}/famous-failures.html#section-dynamodb-2025`);
  await page.reload();
  const cell = cellOf(page, "dynamodb-run");
  const player = cell.getByRole("group", { name: /^Player/ }).first();
  await player.waitFor();
  await poll(() => page.getByRole("heading", { name: "DynamoDB, 2025" }).isVisible()).toBe(true);
  const moment = player.getByRole("slider", { name: "Moment" });
  await poll(() => moment.getAttribute("aria-valuetext")).toMatch(/^139 ms/);
  // What is to come is hidden, but not half of the words beside the message that matters now.
  const heightOf = async (part: Locator): Promise<number> => Number(await part.getAttribute("y"));
  const baseLine = await heightOf(player.locator(".dlp-main text").filter({ hasText: "Apply 2" }).last());
  expectOnce(await heightOf(player.locator("rect.dlp-line"))).toBeGreaterThanOrEqual(baseLine + 3);

  const verdictAfter = async (choice: RegExp): Promise<string> => {
    await player.getByRole("button", { name: "What if …" }).click();
    await cell.getByRole("button", { name: choice }).click();
    const verdict = await cell.locator(".future-verdict").innerText();
    await cell.getByRole("button", { name: "Undo" }).click();
    return verdict;
  };
  expectOnce(await verdictAfter(/^Apply.* enactor1 → dns is lost$/)).toBe("Prevented, with one change");
  expectOnce(await verdictAfter(/^enactor1 crashes$/)).toMatch(/^It still fails, at \d+ ms: plan 2 is in force/);
  expectOnce(await verdictAfter(/^dns crashes$/)).toMatch(/^It fails in another way, at [\d.]+ ms: dns is down/);
  expect(faults).toEqual([]);
});

test("Your turn opens the choices after the run's end, and a prevented failure leads on and gets its tick", async () => {
  const page = await context.newPage();
  await page.goto(`${server.origin}/failure-dynamodb.html`);
  await page.getByRole("group", { name: /^Player/ }).press("End");
  await page.getByRole("button", { name: "What if …" }).click();
  const refusal = page.locator(".what-if-problem");
  await refusal.waitFor();
  await page.getByRole("button", { name: "Your turn" }).click();
  const first = page.locator(".what-if-choices button").first();
  await first.waitFor();
  expect([await first.innerText(), await refusal.count()]).toEqual(["is lost", 0]);
  await page.getByRole("button", { name: /^Apply.* enactor1 → dns is lost$/ }).click();
  await page.getByRole("link", { name: `Next failure: ${failures[1]!.title}` }).waitFor();
  await page.getByRole("link", { name: "All famous failures" }).click();
  await poll(() => page.locator(".failure-list a:has(b) strong").allInnerTexts()).toEqual(["DynamoDB, 2025"]);
  await page.close();
});

test("the first page moves, lets its reader crash a server without a kernel, and lists each chapter once", async () => {
  const { page, faults } = await open(context, server, "");
  const run = page.getByRole("region", { name: "Crash a server." });
  await run.locator("circle").first().waitFor();
  const crash = run.getByRole("button", { name: "Crash A leader" });
  await poll(() => isOnScreen(crash)).toBe(true);
  await crash.click();
  await run.getByText(/^[B-E] leads, although one server is down/).waitFor();
  await run.getByRole("button", { name: "Restart A down" }).click();
  await run.getByRole("button", { name: "Crash A follower" }).waitFor();
  await poll(() => page.getByRole("link", { name: /Two generals/ }).count()).toBe(1);
  expect(faults).toEqual([]);
});
