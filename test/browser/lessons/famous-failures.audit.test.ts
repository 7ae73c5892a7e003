/** A link to a famous failure opens its run one step before it goes wrong, and the reader prevents it with one change. */
import type { BrowserContext, Locator } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { isNumberedChapter } from "../../../app/course/notebook-ids";
import { isOptionalChapter } from "../../../app/course/reading-order";
import { chaptersOfTheCourse, copyOfTheCourse } from "../support/course";
import { failures, isOnScreen, phone, twoTapsTellAll } from "../support/failure-page";
import { cellOf, expectOnce, newContext, open, poll } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

let context: BrowserContext;

useCourse(() => copyOfTheCourse("committed"));
beforeAll(async () => {
  context = await newContext(browser, server);
});

test("DynamoDB 2025: from a link to the moment before, and saved by one lost message", { tags: "sample" }, async () => {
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

test("the first page leads to the gallery, its list to a failure, and that explains itself on a phone", async () => {
  const small = await newContext(browser, server, phone);
  const { page, faults } = await open(small, server, "");
  const chapters = chaptersOfTheCourse().filter((id) => isNumberedChapter(id) && !isOptionalChapter({ id }));
  await poll(() => page.locator(".kicker").first().innerText()).toMatch(
    new RegExp(`^${chapters.length} chapters`, "i"),
  );
  await page
    .getByRole("navigation", { name: "Also in the course" })
    .getByRole("link", { name: "Famous failures" })
    .tap();
  const list = page.getByRole("navigation", { name: "Failures" });
  await list.waitFor();
  await poll(() => page.locator(".kicker").first().innerText()).toMatch(/^gallery · 45 minutes/i);
  await poll(() => list.locator("a strong").allInnerTexts()).toEqual(failures.map(({ title }) => title));
  expect(new Set(await list.locator("a span").allInnerTexts()).size).toBe(12);
  await poll(() => page.locator(".sections a").count()).toBe(12);

  const github = failures.find(({ id }) => id === "github")!;
  await list.getByRole("link", { name: github.title }).tap();
  await page.waitForURL(/failure-github\.html$/);
  await twoTapsTellAll(page, github);
  await page.getByRole("button", { name: "Your turn" }).tap();
  await page.getByRole("button", { name: "office crashes" }).tap();
  await poll(() => page.locator(".future-verdict").innerText()).toMatch(
    /^It still fails, at 510 ms: acknowledged but lost/,
  );
  expect(faults).toEqual([]);
  await small.close();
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
