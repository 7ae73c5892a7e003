/** An exercise that is played by hand at 1280×720: by numbers, with the whole run in view, up to the points. */
import type { Locator } from "playwright-core";
import { onTestFinished, test } from "vitest";
import { exercisesOf } from "../support/course";
import { newContext, poll, exerciseIn } from "../support/harness";
import { browser, course, server, useCourse } from "../support/session";

const chapter = "14-raft-election";
const moves = [
  /^A's “election” timer/,
  /^B receives .* from A/,
  /^B crashes/,
  /^B restarts/,
  /^C's “election” timer/,
  /^B receives .* from C/,
  /^A receives .* from B/,
  /^C receives .* from B/,
];

/** Whether nothing covers or cuts off the top and the bottom of any of these elements. */
const areSeenWhole = (elements: Locator): Promise<boolean> =>
  elements.evaluateAll(
    (all) =>
      all.length > 0 &&
      all.every((element) => {
        const { left, top, bottom, width } = element.getBoundingClientRect();
        const root = element.getRootNode() as typeof element.ownerDocument;
        return [top + 2, bottom - 2].every((y) => element.contains(root.elementFromPoint(left + width / 2, y)));
      }),
  );

useCourse(() => exercisesOf(chapter), { graded: true });

test.each(["?present", ""])("two leaders%s", async (query) => {
  course.restore();
  const context = await newContext(browser, server, { viewport: { width: 1280, height: 720 } });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(`${server.origin}/${chapter}.html${query}#cell-task-two-leaders`);
  const exercise = exerciseIn(page, `${chapter}/two-leaders`);
  await exercise.getByRole("button", { name: "Play it step by step" }).click();
  for (const [step, name] of moves.entries()) {
    await exercise.getByText(`What happens after step ${step}?`).waitFor();
    await poll(() => areSeenWhole(exercise.locator(".next-steps button"))).toBe(true);
    await page.keyboard.type(
      await exercise.locator(".next-steps").getByRole("button", { name }).locator("kbd").innerText(),
    );
  }
  await exercise.locator(".win").getByText("5 of 5 points").waitFor();
  await poll(() => exercise.locator(".win").innerText()).toContain("You did it");
  await poll(() => areSeenWhole(exercise.locator(".play-exercise").locator(".dlp-head, .dlp-main, .win"))).toBe(true);
  await poll(() => exercise.locator(".next-exercise").textContent()).toMatch(/^Next exercise: Should this server vote/);
});
