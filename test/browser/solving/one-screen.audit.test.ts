/** Wrong answers to other exercises fit on a small laptop's screen. */
import { onTestFinished, test } from "vitest";
import { exercisesOf } from "../support/course";
import { expectOnce, newContext, open, scrollTo, exerciseIn } from "../support/harness";
import { browser, server, useCourse } from "../support/session";
import { chapterOf, testWrongAnswers, viewport } from "./one-screen";

/** The first three have no story of the harm, and the others have one. */
const ids = [
  "06-failure-detection/heartbeat-detector",
  "07-clocks/vector-clock",
  "18-sagas/order-saga",
  "15-raft-log/append-entries",
  "17-two-and-three-phase-commit/participant",
];
const payroll = "02-eight-fallacies/pay-the-staff";

useCourse(() => exercisesOf(...[...ids, payroll].map(chapterOf)), { graded: true });
testWrongAnswers(ids);

test("the payroll folds its plumbing, and tells its failure in its own words", async () => {
  const context = await newContext(browser, server, { viewport });
  onTestFinished(() => context.close());
  const { page } = await open(context, server, chapterOf(payroll));
  const exercise = exerciseIn(page, payroll);
  await scrollTo(exercise);
  await exercise.getByRole("button", { name: "Check", exact: true }).click();
  await exercise.locator(".failing-calls", { hasText: "the request is lost" }).waitFor();
  expectOnce(await exercise.innerText()).not.toMatch(/journal|onMessage|networkOf/);
  await exercise.getByRole("button", { name: "show the rest" }).click();
  await exercise.getByText("type Contract").waitFor();
});
