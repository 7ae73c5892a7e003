/** On a small laptop, the end of the code, one failing run and the hint button are in view together after Check. */
import { expect, test } from "vitest";
import { wrongAnswersTo } from "../../grading/answers/mistakes";
import { firstFailure } from "../support/answer-lines";
import { newContext, open, poll, exerciseIn } from "../support/harness";
import { browser, server } from "../support/session";

export const viewport = { width: 1366, height: 768 };
const topBarPx = 50;
export const chapterOf = (id: string): string => id.split("/")[0]!;

/** One case for each exercise. The file's course must have their chapters. */
export function testWrongAnswers(ids: readonly string[]): void {
  for (const id of ids)
    test(`a wrong answer to ${id} fits on one screen`, async () => {
      const context = await newContext(browser, server, { viewport });
      try {
        const { page } = await open(context, server, chapterOf(id));
        await firstFailure(page, id, wrongAnswersTo(id)[0]!.source);
        const exercise = exerciseIn(page, id);
        const hint = exercise.getByRole("button", { name: "Hint 1 of" });
        const thirdLastLine = exercise.locator(".exercise-editor .cm-line:nth-last-child(3)");
        await hint.waitFor();
        // The story, or the failure's name and message, stand between the two.
        await poll(() => hint.evaluate((button) => button.getBoundingClientRect().bottom)).toBeLessThan(
          viewport.height,
        );
        const code = await thirdLastLine.boundingBox();
        expect(code!.y).toBeGreaterThan(topBarPx);
        const folder = process.env["PICTURES"];
        if (folder !== undefined) await page.screenshot({ path: `${folder}/${id.replace("/", "-")}.png` });
      } finally {
        await context.close();
        await server.endKernels();
      }
    });
}
