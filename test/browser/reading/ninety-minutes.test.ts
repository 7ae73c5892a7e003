/** The ninety-minute lesson of docs/instructor.md, step by step on the wall. */
// @module-tag release
import type { Browser, BrowserContext, Locator } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { linksIn, planOf } from "../../programs/page/plans";
import { copyOfTheCourse, type CourseFolder } from "../support/course";
import { cellOf, launch, newContext, poll, scrollTo, TestServer } from "../support/harness";

let course: CourseFolder;
let server: TestServer;
let browser: Browser;
let context: BrowserContext;

beforeAll(async () => {
  course = copyOfTheCourse("committed");
  server = new TestServer(course, true);
  [browser] = await Promise.all([launch(), server.start()]);
  context = await newContext(browser, server, { viewport: { width: 1280, height: 720 } });
});
afterAll(async () => {
  await browser?.close();
  await server?.close();
  course?.remove();
});

/** What a room must not see yet, and what it cannot read. */
const faultsOnTheWall = `(() => {
  const cells = [...document.querySelectorAll(".cells [data-cell]")].filter((cell) => cell.offsetHeight > 0);
  const within = (root) => [...root.querySelectorAll("*")].flatMap((one) => (one.shadowRoot ? within(one.shadowRoot) : [one]));
  const letters = cells
    .flatMap(within)
    .filter((one) => [...one.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim() !== ""))
    .filter((one) => one.checkVisibility({ visibilityProperty: true }) && one.getBoundingClientRect().height > 2)
    .map((one) => Math.round(parseFloat(getComputedStyle(one).fontSize) * (one.getScreenCTM?.().a ?? one.currentCSSZoom)));
  const answers = [...document.querySelectorAll(".predict .is-right, .predict-answered")];
  return {
    answers: answers.filter((answer) => answer.getBoundingClientRect().bottom > 0).length,
    smallest: Math.min(...letters),
    tooWide: cells.filter((cell) => cell.getBoundingClientRect().right > innerWidth).length,
  };
})()`;

test("the ninety minutes: each link opens its step, in large letters, without answers", async () => {
  const page = await context.newPage();
  // A room reaches the course over plain HTTP, where a page lacks this function.
  await page.addInitScript("delete Crypto.prototype.randomUUID");
  const faults: string[] = [];
  page.on("pageerror", (error) => faults.push(error.message));
  const links = linksIn(planOf("Ninety minutes"));
  const linkTo = (words: string): string => links.find((link) => link.words === words)!.address;
  const follow = async (address: string): Promise<void> => {
    // Two places of one chapter are one page: each link is followed as from a plan.
    await page.goto("about:blank");
    await page.goto(`${server.origin}/${address}`);
    await page.locator("html[data-live]").waitFor({ state: "attached" });
    await page.getByRole("toolbar", { name: "Presentation" }).waitFor();
  };
  for (const { words, address } of links) {
    await follow(address);
    const place = address.split("#cell-")[1];
    if (place !== undefined)
      await poll(async () => [words, await isInView(cellOf(page, place))]).toEqual([words, true]);
    // Until a player is made, a small picture stands in for it.
    await poll(() => page.locator(".player-room:visible").count()).toBe(0);
    const { answers, smallest, tooWide } = (await page.evaluate(faultsOnTheWall)) as Record<string, number>;
    expect([words, answers, Math.min(smallest!, 18), tooWide]).toEqual([words, 0, 18, 0]);
  }

  // The room chooses the steps: first with servers that save their votes, then with some that forget them.
  await follow(linkTo("Two leaders"));
  const cell = cellOf(page, "by-hand");
  await scrollTo(cell);
  await cell.getByRole("button", { name: "What next …" }).click();
  await cell.getByText("What happens after step 0?").waitFor({ timeout: 60_000 });
  await follow(linkTo("`two-leaders`"));
  const exercise = page.locator('[data-exercise="14-raft-election/two-leaders"]');
  await exercise.getByRole("button", { name: "Play it step by step" }).click();
  await exercise.getByText("What happens after step 0?").waitFor({ timeout: 60_000 });

  // With a clicker alone: the question, its result, and on.
  await follow(linkTo("Sam's booking"));
  const question = page.locator(".cells .predict:visible");
  const result = cellOf(page, "sam-and-ben");
  const reveal = question.getByRole("button", { name: "Show the result" });
  for (let press = 0; press < 10 && !(await isInView(reveal)); press++) await page.keyboard.press("PageDown");
  expect(await result.count()).toBe(0);
  await page.keyboard.press("PageDown");
  await result.waitFor();
  expect(faults).toEqual([]);
}, 300_000);

async function isInView(place: Locator): Promise<boolean> {
  const box = await place.boundingBox();
  return box !== null && box.y + box.height > 0 && box.y < 600;
}

test("the room gets the address, the opening run, a question with its picture, numbered choices and a countdown", async () => {
  const page = await context.newPage();
  await page.goto(`${server.origin}/05-two-generals.html?present#section-one-row`);
  await page.getByRole("button", { name: "Address" }).click();
  await page.getByLabel("Address of your site").fill("example.org/ds");
  await page.reload();
  const code = page.getByRole("img", { name: "QR code for https://example.org/ds" });
  await code.waitFor();
  await poll(() => page.evaluate('document.querySelector(".address-slide img").naturalWidth')).toBeGreaterThan(0);
  await page.keyboard.press("ArrowRight");
  await code.waitFor({ state: "hidden" });

  const pressUntil = async (isThere: () => Promise<boolean>): Promise<void> => {
    for (let press = 0; press < 10 && !(await isThere()); press++) {
      await poll(() => page.locator(".player-room:visible").count()).toBe(0);
      await page.keyboard.press("ArrowRight", { delay: 100 });
    }
    expect(await isThere()).toBe(true);
  };
  const isWhole = async (cell: string): Promise<boolean> => {
    const box = await cellOf(page, cell).boundingBox();
    return box !== null && box.y >= 0 && box.y + box.height <= 671;
  };
  await pressUntil(() => cellOf(page, "quiet-day").getByRole("button", { name: "Pause" }).isVisible());
  await pressUntil(() => isWhole("what-is-stored"));
  expect([await isWhole("bob-twice"), await cellOf(page, "two-bobs").count()]).toEqual([true, 0]);

  await page.getByLabel("Countdown").selectOption("30");
  await page.goto("about:blank");
  await page.goto(`${server.origin}/05-two-generals.html?present#cell-predict-once`);
  await poll(() => cellOf(page, "predict-once").locator(".hands button").nth(1).innerText()).toMatch(/^2\./);
  await page.goto(`${server.origin}/05-two-generals.html?present#cell-task-idempotent-receiver`);
  await poll(() => page.locator(".countdown").innerText()).toMatch(/^29:\d\d\s+Finished early\?/);
  await page.clock.setFixedTime(Date.now() + 30 * 60_000);
  await page.getByText("Time is up").waitFor();
}, 120_000);
