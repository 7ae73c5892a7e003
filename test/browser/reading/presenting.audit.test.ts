/** Presenting the course's own chapters: the notes follow the plan across them, and the room sees no answer early. */
import { join } from "node:path";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { firstFailure } from "../support/answer-lines";
import { clickThrough } from "../support/clicker";
import { copyOfTheCourse, type CourseFolder } from "../support/course";
import { cellOf, expectOnce, launch, newContext, poll, serve, exerciseIn } from "../support/harness";
import { type CourseServer } from "../support/place";

let course: CourseFolder;
let server: CourseServer;
let browser: Browser;
let context: BrowserContext;

beforeAll(async () => {
  course = copyOfTheCourse("committed", ["05-two-generals", "14-raft-election", "15-raft-log"]);
  [browser, server] = await Promise.all([launch(), serve(course, true)]);
  context = await newContext(browser, server, { viewport: { width: 1920, height: 1080 } });
});
afterAll(async () => {
  await browser?.close();
  await server?.close();
  course?.remove();
});

test("the notes follow the plan: late or on time, on to the next part, and in one window", async () => {
  const notesOf = async (page: Page): Promise<Page> => {
    const opened = context.waitForEvent("page");
    await page.getByRole("button", { name: "Notes and clock" }).click();
    return opened;
  };
  const first = await context.newPage();
  await first.goto(`${server.origin}/14-raft-election.html?present#section-the-leader-crashes`);
  await first.evaluate(`localStorage.setItem("distlab:lesson-began", Date.now() - 67 * 60_000)`);
  const older = await notesOf(first);
  await older.getByText(/^[34] minutes late$/).waitFor();
  await older.getByText("What does each server know?").waitFor();
  await older.getByRole("button", { name: "Next, at minute 64: One vote per term" }).click();
  await older.getByRole("button", { name: "Next, at minute 66: Exercise two-leaders" }).click();
  await older.getByText("On time").waitFor();
  expect(first.url()).toMatch(/\?present#cell-task-two-leaders$/);
  await older.getByRole("button", { name: "Show the solution" }).click();
  await older.getByText("B votes for A, forgets this in a crash").waitFor();

  const second = await context.newPage();
  await second.goto(`${server.origin}/05-two-generals.html?present#section-one-row`);
  await older.locator("[aria-current]", { hasText: "One row" }).waitFor();
  const newer = await notesOf(second);
  await poll(() => older.isClosed()).toBe(true);
  await poll(() => newer.getByRole("timer").innerText()).toMatch(/^6[7-9]:|^7\d:/);
});

test("the room sees neither the answer to a question in the text nor a rehearsed exercise", async () => {
  await Promise.all(context.pages().map((page) => page.close()));
  const page = await context.newPage();
  await page.goto(`${server.origin}/05-two-generals.html?present#section-one-row`);
  await page.getByText("What has the replica stored?").waitFor();
  expectOnce(await cellOf(page, "two-bobs").count()).toBe(0);
  await clickThrough(page, 1, undefined, "Bob is stored twice");
  await cellOf(page, "two-bobs").getByText("10 Bob").waitFor();

  await page.goto("about:blank");
  await page.goto(`${server.origin}/05-two-generals.html#cell-check-idempotent-receiver`);
  const exercise = exerciseIn(page, "05-two-generals/idempotent-receiver");
  await exercise.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText("// rehearsed");
  await poll(() => exercise.getByRole("button", { name: "Reset" }).isEnabled()).toBe(true);
  await page.goto(`${server.origin}/05-two-generals.html?present#cell-task-idempotent-receiver`);
  await exercise.getByText("Your own answer is hidden.").waitFor();
  expectOnce(await exercise.textContent()).not.toContain("// rehearsed");
  await exercise.getByRole("button", { name: "Start again" }).click();
  await exercise.getByRole("button", { name: "Undo reset" }).click();
  await exercise.getByText("// rehearsed").waitFor();
});

test("a wrong answer's story is whole on a wall of 1280 × 720, at each of its sentences", async () => {
  const id = "05-two-generals/idempotent-receiver";
  course.restore();
  const page = await context.newPage();
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${server.origin}/05-two-generals.html?present#cell-task-idempotent-receiver`);
  await page.locator("html[data-live] .presenter").waitFor();
  await firstFailure(page, id, readMutant(join(import.meta.dirname, "../../.."), id, "id-alone").source);
  await page.evaluate("document.activeElement.blur()");
  const { texts } = await clickThrough(page, 1, undefined, "Repair: the double top-up");
  // `texts` has a run's sentence only if the whole player is in sight.
  expect(texts).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/Ann sends request 0/),
      expect.stringMatching(/Ben sends request 0/),
    ]),
  );
});
