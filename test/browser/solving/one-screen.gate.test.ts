/** On a small laptop, the end of the code, one failing run and the hint button are in view together after Check. */
import { expect, onTestFinished, test } from "vitest";
import { wrongAnswersTo } from "../../grading/answers/mistakes";
import { sampledIf } from "../../support/sample";
import { firstFailure } from "../support/answer-lines";
import { copyOfTheCourse } from "../support/course";
import { expectOnce, newContext, open, poll, scrollTo, exerciseIn } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

const viewport = { width: 1366, height: 768 };
const topBarPx = 50;

/** The first three have no story of the harm, and the others have one. */
const ids = [
  "06-failure-detection/heartbeat-detector",
  "07-clocks/vector-clock",
  "18-sagas/order-saga",
  "13-paxos/acceptor",
  "15-raft-log/append-entries",
  "17-two-and-three-phase-commit/participant",
];
const payroll = "02-eight-fallacies/pay-the-staff";
const chapterOf = (id: string): string => id.split("/")[0]!;

useCourse(() => copyOfTheCourse("committed", [...ids, payroll].map(chapterOf)), { graded: true });

for (const id of ids)
  test(`a wrong answer to ${id} fits on one screen`, sampledIf(id === "13-paxos/acceptor"), async () => {
    const context = await newContext(browser, server, { viewport });
    try {
      const { page } = await open(context, server, chapterOf(id));
      await firstFailure(page, id, wrongAnswersTo(id)[0]!.source);
      const exercise = exerciseIn(page, id);
      const hint = exercise.getByRole("button", { name: "Hint 1 of" });
      const thirdLastLine = exercise.locator(".exercise-editor .cm-line:nth-last-child(3)");
      await hint.waitFor();
      // The story, or the failure's name and message, stand between the two.
      await poll(() => hint.evaluate((button) => button.getBoundingClientRect().bottom)).toBeLessThan(viewport.height);
      const code = await thirdLastLine.boundingBox();
      expect(code!.y).toBeGreaterThan(topBarPx);
      const folder = process.env["PICTURES"];
      if (folder !== undefined) await page.screenshot({ path: `${folder}/${id.replace("/", "-")}.png` });
    } finally {
      await context.close();
      await server.endKernels();
    }
  });

test("the payroll folds its plumbing, and tells its failure in its own words", { tags: "release" }, async () => {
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
