/** A wrong answer is stepped through by mouse and by keyboard. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, test } from "vitest";
import { firstFailure } from "../support/answer-lines";
import { exercisesOf } from "../support/course";
import { expectOnce, newContext, open, poll, serve } from "../support/harness";
import { browser } from "../support/session";
import { expectFirstCall, expectRun, expectWrongCall, id, picture, source } from "./answer-lines";
const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

test("with a server, by mouse and by keyboard", async () => {
  const course = exercisesOf("05-two-generals");
  const server = await serve(course, true);
  const context = await newContext(browser, server);
  try {
    const { page, faults } = await open(context, server, "05-two-generals");
    const failure = await firstFailure(page, id, source);
    await expectWrongCall(failure);
    await picture(failure, "calls");
    await failure.getByRole("button", { name: "Step back" }).click();
    await expectFirstCall(failure);
    // Past "Step forward", into the list.
    await page.keyboard.press("Tab");
    await page.keyboard.press("Tab");
    await page.keyboard.press("ArrowDown");
    await expectWrongCall(failure);
    await poll(() => failure.locator(":focus").getAttribute("aria-current")).toBe("step");
    await page.keyboard.press("Home");
    await expectFirstCall(failure);
    await page.evaluate(axe);
    expectOnce(await page.evaluate("axe.run('.stepped-case').then((found) => found.violations)")).toEqual([]);
    await expectRun(page);
    expect(readFileSync(`${course.path}/.distlab/exercises.json`, "utf8")).not.toContain("stepped");
    expect(faults).toEqual([]);
  } finally {
    await context.close();
    await server.close();
    course.remove();
  }
});
