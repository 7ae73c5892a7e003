/** An exercise with stages in its workbench: a check that reports as it goes, a failing run beside the code, going on from a solution, and a chart. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { openLearnersWork } from "../../../app/work/disk/grader";
import { checks, forgetful, id, solution, wasteful } from "../../grading/answers/tally";
import { expectOnce, newContext, open, poll } from "../support/harness";
import { browser, course, server } from "../support/session";
import { chapter, exerciseOf, picture, press, says, showFirstSolution, write } from "./stages";

const lineAtCursor = (page: Page) =>
  page.evaluate("getSelection().anchorNode.parentElement.closest('.cm-line')?.textContent");

// A site has only the exercises that its kernel was built with.
test("is taken from the first stage to a figure at par", async () => {
  const context = await newContext(browser, server, { viewport: { width: 1366, height: 768 } });
  const { page, faults } = await open(context, server, chapter);
  await showFirstSolution(page);
  await write(page, "// mine");
  await press(page, "Go on from this solution");
  await poll(() => readFileSync(course.exercise(id), "utf8")).toContain(forgetful);
  await press(page, "Check");
  await says(page, "Show how your code fails stage 2");
  await says(page, "goes on from the course's solution of stage 1");
  expectOnce(await server.ask(`course/exercises/${id}/kept`)).toMatchObject([
    { content: expect.stringContaining(forgetful) },
    { content: "// mine" },
  ]);
  await press(page, "Show how your code fails stage 2");
  await says(page, "Broken rule: the sum survives a rare crash");
  await press(page, "Hints");
  await says(page, "Hint 1 of 2 for stage 2");
  await poll(() => exerciseOf(page).locator(".points").textContent()).toBe("2 of 10 points");
  await says(page, "printed the sum becomes 1");
  await exerciseOf(page).locator(".step-line", { hasText: "state.sum = next" }).click();
  await page.keyboard.press("End");
  await page.keyboard.press("ArrowLeft");
  await says(page, "next = 1");
  await page.keyboard.press("F12");
  await poll(() => lineAtCursor(page)).toContain("const next");
  await page.keyboard.press("ControlOrMeta+u");
  await poll(() => lineAtCursor(page)).toContain("state.sum = next");
  await page.keyboard.press("Escape");
  await page.locator(".workbench-status:focus").waitFor();
  // Six spaces come before `out`.
  await page
    .locator(".cm-line", { hasText: "out.send" })
    .click({ modifiers: ["ControlOrMeta"], position: { x: 66, y: 8 } });
  await poll(() => lineAtCursor(page)).toContain("onMessage(");
  await picture(page, "stages-failing");

  // The line that a message names is a link.
  await write(page, solution.replace("state.sum = next;", 'if (next > 0) throw new Error("not yet");'));
  await press(page, "Check");
  await exerciseOf(page).getByRole("button", { name: "tally.ts:12" }).first().click();
  await poll(() => lineAtCursor(page)).toContain("not yet");

  // This one does not come to an end after a crash, and takes no steps meanwhile.
  await write(page, solution.replace("saved) => (", "saved) => (saved && /(a+)+b/.test('a'.repeat(60)), "));
  await press(page, "Check");
  await poll(() => exerciseOf(page).locator(".check-progress").textContent()).toBe(
    "Stage 2: the sum survives a rare crash",
  );
  await picture(page, "stages-progress");
  await press(page, "Stop");
  await says(page, "The check ended before its last run");

  await write(page, `/(a+)+b/.test("a".repeat(60));\n${solution}`);
  await press(page, "Check");
  await exerciseOf(page).locator(".check-progress").waitFor();
  await picture(page, "stages-quick");
  await press(page, "Stop");
  await exerciseOf(page).getByRole("button", { name: "Check", exact: true }).waitFor();
  await says(page, "The check ended before its last run");

  await write(page, wasteful);
  await press(page, "Check");
  await says(page, "✓ All stages have passed.");
  await says(page, "messages per addition: 3 (par 2)");
  await write(page, solution);
  await page.keyboard.press("ControlOrMeta+f");
  await exerciseOf(page).getByRole("textbox", { name: "Find" }).pressSequentially("state.sum");
  await poll(() => exerciseOf(page).locator(".cm-searchMatch").count()).toBe(4);
  await press(page, "Check");
  await says(page, "(par 2, reached); before: 3");
  await exerciseOf(page).locator(".measures .chart-place svg").waitFor();
  await poll(() => exerciseOf(page).locator(".points").textContent()).toBe("✓ 10 of 10 points");
  await picture(page, "stages-passed");
  await press(page, "Changes since stage 3 passed");
  await exerciseOf(page).locator(".cm-deletedLine", { hasText: "amount: 0" }).waitFor();
  await picture(page, "stages-versions");
  await page.goBack();
  await page.locator("[data-exercise]").getByText("10 of 10 points").waitFor();
  await picture(page, "stages-chapter");
  expect(faults).toEqual([]);
  await context.close();
});

/** Opens the tally's workbench on this answer, with no earlier check. @param before runs before the page is opened */
async function openTally(answer: string, before = (): unknown => undefined): Promise<Page> {
  rmSync(`${course.path}/.distlab/exercises.json`, { force: true });
  writeFileSync(course.exercise(id), answer);
  await before();
  const context = await newContext(browser, server, { viewport: { width: 1366, height: 768 } });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(`${server.origin}/${chapter}.html#workbench-tally`);
  return page;
}

const pointsOf = (page: Page) => poll(() => exerciseOf(page).locator(".points").textContent());

test("the first runs are reported while the check goes on, and a new check ends it", async () => {
  // Only a later run meets a crash in stage 2, after which this server never starts.
  const hangs = solution.replace("saved) => (", "saved) => (saved && /(a+)+b/.test('a'.repeat(60)), ");
  const checksPath = `${course.path}/test/exercises/${id}.checks.ts`;
  onTestFinished(() => writeFileSync(checksPath, checks));
  const page = await openTally(hangs, () => writeFileSync(checksPath, checks.replace("crashes(1)", "crashes(50)")));
  await press(page, "Check");
  await says(page, "No failure in the first runs.");
  await exerciseOf(page).getByRole("button", { name: "Stage 1: Count, no failure yet" }).waitFor();
  await pointsOf(page).toBe("0 of 10 points");
  await picture(page, "stages-first-runs");
  await write(page, solution);
  await press(page, "Check");
  await pointsOf(page).toBe("✓ 10 of 10 points");
});

test("after check --stage 1 in a terminal, the lab is not finished", async () => {
  const terminal = openLearnersWork({ course: course.path, learner: course.path });
  const page = await openTally(forgetful, () => terminal.attempts.check(id, { stage: 1, types: false }));
  await pointsOf(page).toBe("2 of 10 points");
  await exerciseOf(page).getByRole("heading", { name: "Stage 2: Crash" }).waitFor();
  expectOnce(await exerciseOf(page).innerText()).not.toMatch(/All stages|2 of 2 points/);
});

test("a reset lab is at its start, with its points", async () => {
  const page = await openTally(forgetful);
  await press(page, "Check");
  await says(page, "✓ Stage 1 has passed");
  await press(page, "Reset");
  for (const isReloaded of [false, true]) {
    if (isReloaded) await page.reload();
    await exerciseOf(page).getByRole("heading", { name: "Stage 1: Count" }).waitFor();
    await press(page, "Hints");
    await says(page, "Hint 1 of 2 for stage 1");
    await pointsOf(page).toBe("best: 2 of 10 points");
    expectOnce(await exerciseOf(page).innerText()).not.toContain("✓");
  }
});

test("a repair's failure is told in its task's words on one screen, and its hints lead to the complaint's code", async () => {
  const context = await newContext(browser, server, { viewport: { width: 1366, height: 768 } });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.goto(`${server.origin}/${chapter}.html#workbench-double-top-up`);
  await press(page, "Check");
  await page.locator(".story-action", { hasText: "stops waiting after 300 ms" }).waitFor();
  await page.getByText("One sale was sent with different keys").waitFor();
  await page.locator(".workbench .points", { hasText: /^0 of \d settled$/ }).waitFor();
  await picture(page, "stages-repair");
  expectOnce(await page.locator(".storyboard").innerText()).not.toMatch(/\bid=|client\d/);
  const lastRow = await page.locator(".story-frame").last().boundingBox();
  expectOnce(lastRow!.y + lastRow!.height).toBeLessThan(768);

  // The complaint's code comes after its last hint, and the whole solution is not offered.
  const help = page.locator(".complaint-help");
  const code = help.getByRole("button", { name: "Show the code for this complaint" });
  const count = Number(/of (\d)/.exec(await help.locator(".next-hint").innerText())![1]);
  for (let opened = 1; opened <= count; opened++) {
    expectOnce(await code.count()).toBe(0);
    await press(page, `Hint ${opened} of ${count}`);
    await poll(() => help.locator("li").count()).toBe(opened);
  }
  await code.click();
  await press(page, "Show it");
  await help.locator(".step-difference").waitFor();
  expectOnce(await exerciseOf(page).getByRole("button", { name: "Show the solution" }).count()).toBe(0);
});
