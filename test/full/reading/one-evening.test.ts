/** The route "One evening" leads through its steps in one tab, and remembers how far the reader is. */
import { expect, onTestFinished, test } from "vitest";
import { eveningTour } from "../../../app/course/evening-tour";
import { copyOfTheCourse } from "../../browser/course";
import { launch, newContext, open, poll, scrollTo, serve } from "../../browser/harness";
import { isInWindow } from "../../browser/player-parts";

test("on a phone, from the first screen to the last step", async () => {
  const { stops, furtherReading: next } = eveningTour;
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
  expect(await isInWindow(entrance)).toBe(true);
  await entrance.click();
  await page.getByRole("link", { name: "Start with step 1" }).click();
  for (const [step, { chapter }] of stops.entries()) {
    await page.waitForURL(`**/${chapter}.html#*`);
    await poll(() => page.locator(".evening-badge").innerText()).toBe(`${step + 1} of ${stops.length}`);
    expect(await page.locator(".toolbar").evaluate((bar) => bar.scrollWidth)).toBeLessThanOrEqual(390);
    if (step === 2) {
      await page.locator(".evening-badge").click();
      await poll(() => page.getByText("✓ done").count()).toBe(2);
      await page.getByRole("link", { name: "Continue with step 3" }).click();
    }
    const end = page.getByRole("link", { name: `step ${step + 1} of ${stops.length} ends here` });
    await scrollTo(end);
    await end.click();
  }
  await page.getByText(`You have finished all ${stops.length} steps.`).waitFor();
  expect([context.pages().length, faults]).toEqual([1, []]);
});
