/** The route "One evening" leads through its steps in one tab, and remembers how far the reader is. */
import type { Locator, Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { eveningTour } from "../../../app/course/evening-tour";
import { shortCuts } from "../../../app/course/short-cuts";
import { copyOfTheCourse } from "../support/course";
import { cellOf, expectOnce, launch, newContext, open, poll, scrollTo, serve } from "../support/harness";
import { buttonOf, isInWindow } from "../support/player-parts";

/** The first lost message is told in a sentence. */
async function followTheLostRequest(page: Page): Promise<void> {
  const player = cellOf(page, "quiet-day");
  await scrollTo(player);
  await buttonOf(player, /^Next/).click();
  await player.getByText("“insert Bob” from the primary to the replica is lost").first().waitFor();
}

/** The first page offers the unfinished route, and leads back to its current step. */
async function returnFromFirstPage(page: Page, origin: string): Promise<void> {
  await page.goto(`${origin}/#/`);
  await page.getByRole("link", { name: /^Continue with step 3 of 8\s*One evening/ }).click();
  await poll(() => page.getByText("✓ done").count()).toBe(2);
  await page.getByRole("link", { name: "Continue with step 3" }).click();
}

/** The overloaded shop waits for the reader's choice, and then runs with it. */
async function chooseAFix(page: Page): Promise<void> {
  const cell = cellOf(page, "summer-run");
  await scrollTo(cell);
  await poll(() => cell.getByRole("radio", { name: "Nothing yet" }).isChecked()).toBe(true);
  await cell.getByRole("radio", { name: /machine with four cores/ }).check();
  await poll(() => cell.innerText()).toContain("Now with a large machine");
}

/** A result may hold a further question. */
async function skipQuestionsBefore(endOfStep: Locator, end: Locator): Promise<void> {
  const heldBack = endOfStep.locator("xpath=preceding-sibling::details[@class='held-back'][1]");
  const question = await heldBack.getAttribute("data-question");
  await heldBack.getByText("Skip").click();
  await endOfStep.page().locator(`[data-question="${question}"]`).waitFor({ state: "detached" });
  if ((await end.count()) === 0) await skipQuestionsBefore(endOfStep, end);
}

test("on a phone, from the first screen to the last step", async () => {
  const { stops } = eveningTour;
  const next = shortCuts.flatMap(({ links }) => links);
  const course = copyOfTheCourse(
    "committed",
    [...stops, ...next].map(({ chapter }) => chapter),
  );
  const [browser, server] = await Promise.all([launch(), serve(course)]);
  onTestFinished(async () => {
    await browser.close();
    await server.close();
    course.remove();
  });
  const context = await newContext(browser, server, { viewport: { width: 390, height: 844 } });
  const { page, faults } = await open(context, server, "", "held back");
  const entrance = page.getByRole("link", { name: /^Start here\s*One evening/ });
  await poll(() => isInWindow(entrance)).toBe(true);
  await entrance.click();
  await page.getByRole("link", { name: "Start with step 1" }).click();
  for (const [step, { chapter, endHeading }] of stops.entries()) {
    await page.waitForURL(`**/${chapter}.html#*`);
    await poll(() => page.locator(".evening-badge").innerText()).toBe(`${step + 1} of ${stops.length}`);
    expectOnce(await page.locator(".toolbar").evaluate((bar) => bar.scrollWidth)).toBeLessThanOrEqual(390);
    await poll(() => isInWindow(page.getByRole("note", { name: `step ${step + 1} of` }))).toBe(true);
    if (step === 0) await chooseAFix(page);
    if (step === 1) await followTheLostRequest(page);
    if (step === 2) await returnFromFirstPage(page, server.origin);
    const end = page.getByRole("link", { name: `step ${step + 1} of ${stops.length} ends here` });
    const endOfStep = page.getByRole("navigation", { name: `end of step ${step + 1}` });
    await endOfStep.waitFor();
    // Each passage between the shop and the incident ends with the result of a prediction, and offers no way past it.
    if (step > 0 && step < stops.length - 1 && endHeading !== null) {
      expect([await endOfStep.innerText(), await end.count()]).toEqual([expect.stringContaining("answer or skip"), 0]);
      await skipQuestionsBefore(endOfStep, end);
    }
    await scrollTo(end);
    await end.click();
  }
  await page.getByText(`You have finished all ${stops.length} steps.`).waitFor();
  await page.getByText("No question comes back tomorrow.").waitFor();
  await poll(() => isInWindow(page.getByRole("link", { name: eveningTour.next.title }))).toBe(true);
  await page.goto(server.origin);
  await page.getByRole("link", { name: /Your next chapter\s*01/ }).waitFor();
  expect([context.pages().length, faults]).toEqual([1, []]);
});
