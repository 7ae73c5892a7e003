/** The page leads from a failure to the step and the line of the mistake. In a player, each step takes a click. */
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { hasOwnLines } from "../../../lib/course/grading/feedback/select-report-parts";
import { createRandom } from "../../../lib/sim/random";
import { firstFailure } from "../support/answer-lines";
import { exercisesOf } from "../support/course";
import { launch, newContext, open, poll, scrollTo, serve } from "../support/harness";
import { grading, root } from "../../grading/answers/both-ways";
import { exercisesWithCode, mistakenLines, mistakenStep, wrongAnswersTo } from "../../grading/answers/mistakes";
import type { WrongAnswer } from "../../grading/answers/mistakes";

const clicksMost = 6;

/** The answers to these exercises are only lists of names, so a check runs none of their lines. */
const listsOnly = new Set(["01-why-distribute/freezer-alarm", "19-real-systems/four-customers"]);
const hasLines = (id: string): boolean => !listsOnly.has(id);

const checked = ({ id, source }: WrongAnswer) => grading.checkFile({ root, id, source, types: false, lines: true });

/** Whether nothing hides an element, and it is in the window. */
const isOnScreen = (line: Locator): Promise<boolean> =>
  line.evaluate((element) => {
    const { left, top } = element.getBoundingClientRect();
    return element.contains(element.ownerDocument.elementFromPoint(left + 10, top + 8));
  });

/** Counts the clicks to an event, up to one more than are allowed. */
async function stepTo(failure: Locator, event: number, clicks = 0): Promise<number> {
  const shown = async (): Promise<number> => Number(await failure.locator(".code-panel").getAttribute("data-event"));
  const now = await shown();
  if (now === event || clicks > clicksMost) return clicks;
  await failure.getByRole("button", { name: now > event ? "Step back" : "Step forward" }).click();
  await poll(shown).not.toBe(now);
  return stepTo(failure, event, clicks + 1);
}

/** To unfold lines is a click, and so is to scroll within the code. */
async function reveal(failure: Locator, numbers: readonly number[]): Promise<number | string> {
  const lines = failure.locator(numbers.map((number) => `.code-line[data-line="${number}"]`).join(", "));
  let clicks = 0;
  for (; (await lines.count()) === 0; clicks++) {
    const fold = failure.locator(".code-fold").first();
    if (!(await fold.isVisible().then(async (is) => is && fold.click().then(() => true))))
      return "the line is not shown";
  }
  await scrollTo(failure.locator(".code-panel"));
  const seen = await Promise.all((await lines.all()).map((line) => isOnScreen(line)));
  return seen.includes(true) ? clicks : clicks + 1;
}

/** The number of clicks, or why the mistake is not reached. */
async function clicksTo(page: Page, wrong: WrongAnswer): Promise<number | string> {
  const { checks, focus, slip } = await checked(wrong);
  if (slip && focus === undefined) {
    await firstFailure(page, wrong.id, wrong.source);
    await page.locator(".slip", { hasText: `.ts:${slip.line}` }).waitFor();
    return mistakenLines(wrong).includes(slip.line!) ? 0 : "the error is thrown on another line";
  }
  const focused = checks.find((check) => check.name === focus)!;
  const { name, stepped } = focused;
  if (stepped === undefined) return "no lines";
  const step = await mistakenStep(wrong, name, stepped);
  if (step === undefined) return "the solution does the same in all steps that are shown";
  const failure = await firstFailure(page, wrong.id, wrong.source);
  const isOneCall = stepped.steps.length === 1 && stepped.kind !== "sample";
  const unfoldings = stepped.kind !== "run" && (isOneCall || hasOwnLines(focused)) ? 1 : 0;
  if (unfoldings > 0) await failure.getByText("The lines that ran").click();
  await scrollTo(failure.locator(".stepped-case, .failing-run").first());
  await failure.locator(".code-line").first().waitFor();
  const [low, high] = [Math.min(step, stepped.opening), Math.max(step, stepped.opening)];
  const between = stepped.steps.slice(low, high).filter(({ hits }) => hits.length > 0).length;
  const listed = failure.getByRole("list", { name: "Steps" }).getByRole("button").nth(step);
  const jumps = between > 1 && (await listed.count()) === 1;
  if (jumps) await listed.click();
  const steps = await stepTo(failure, stepped.steps[step]!.event, jumps ? 1 : 0);
  if (steps > clicksMost) return `step ${step + 1} is too far from step ${stepped.opening + 1}`;
  const more = await reveal(failure, mistakenLines(wrong));
  return typeof more === "string" ? more : unfoldings + steps + more;
}

// One exercise for each way in which a failure is shown: a call, a sequence of calls, a sample, and a run.
test.each([
  "01-why-distribute/availability",
  "07-clocks/vector-clock",
  "04-back-pressure/backoff-with-jitter",
  "14-raft-election/request-vote",
])("the first wrong answer to %s shows the line of its mistake within six clicks", async (id) => {
  const [browser, course] = [await launch(), exercisesOf(id.split("/")[0]!)];
  const server = await serve(course, true);
  try {
    const { page } = await open(await newContext(browser, server), server, id.split("/")[0]!);
    const clicks = await clicksTo(page, wrongAnswersTo(id)[0]!);
    expect(clicks).toBeTypeOf("number");
    expect(clicks).toBeLessThanOrEqual(clicksMost);
  } finally {
    await browser.close();
    await server.close();
    course.remove();
  }
});

test.each(exercisesWithCode().filter(hasLines))("a wrong answer to %s gets its lines", async (id) => {
  const wrong = createRandom(30).pick(wrongAnswersTo(id));
  const { checks } = await checked(wrong);
  expect(checks.find(({ name }) => name === wrong.caughtBy)!.stepped, wrong.name).toBeDefined();
});
