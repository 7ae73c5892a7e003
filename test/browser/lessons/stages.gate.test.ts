/** An exercise with stages in its workbench: a check that reports as it goes, a failing run beside the code, going on from a solution, and a chart. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Locator, Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { openLearnersWork } from "../../../app/work/disk/grader";
import { addTally, checks, forgetful, id, solution, stub, wasteful } from "../../grading/answers/tally";
import { copyOfTheCourse } from "../support/course";
import { expectOnce, newContext, open, poll } from "../support/harness";
import { hasServer } from "../support/place";
import { siteWith } from "../support/shared-site";
import { serveFolder } from "../support/static-server";
import { browser, course, server, useCourse } from "../support/session";
import { needs } from "../../support/needs";

const chapter = "05-two-generals";
const pictures = process.env["PICTURES"];

useCourse(
  () => {
    const folder = copyOfTheCourse("committed");
    addTally(folder.path);
    writeFileSync(folder.exercise(id), stub);
    const notebook = JSON.parse(readFileSync(folder.notebook(chapter), "utf8"));
    const cell = { cell_type: "code", id: "tally", metadata: {}, execution_count: null, outputs: [] };
    notebook.cells = [
      notebook.cells[0],
      { ...cell, source: `await check("${id}");` },
      { ...cell, id: "top-up", source: `await check("${chapter}/double-top-up");` },
    ];
    writeFileSync(folder.notebook(chapter), JSON.stringify(notebook));
    return folder;
  },
  { graded: true },
);

const exerciseOf = (page: Page): Locator => page.getByRole("main", { name: "Workbench" });
const press = (page: Page, name: string) => exerciseOf(page).getByRole("button", { name, exact: true }).click();
const says = (page: Page, text: string | RegExp) => exerciseOf(page).getByText(text).first().waitFor();

const lineAtCursor = (page: Page) =>
  page.evaluate("getSelection().anchorNode.parentElement.closest('.cm-line')?.textContent");

async function write(page: Page, text: string): Promise<void> {
  await exerciseOf(page).locator(".cm-content").first().click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text);
}

async function showFirstSolution(page: Page): Promise<void> {
  await page.getByRole("link", { name: "Open the workbench" }).first().click();
  for (const name of ["Hints", "Show the solution for stage 1", "Show it"]) await press(page, name);
}

async function picture(page: Page, name: string): Promise<void> {
  if (pictures !== undefined) await page.screenshot({ path: `${pictures}/${name}.png` });
}

// A site has only the exercises that its kernel was built with.
test("is taken from the first stage to a figure at par", needs("the course's server", hasServer), async () => {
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

test(
  "the first runs are reported while the check goes on, and a new check ends it",
  needs("the course's server", hasServer),
  async () => {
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
  },
);

test(
  "after check --stage 1 in a terminal, the lab is not finished",
  needs("the course's server", hasServer),
  async () => {
    const terminal = openLearnersWork({ course: course.path, learner: course.path });
    const page = await openTally(forgetful, () => terminal.attempts.check(id, { stage: 1, types: false }));
    await pointsOf(page).toBe("2 of 10 points");
    await exerciseOf(page).getByRole("heading", { name: "Stage 2: Crash" }).waitFor();
    expectOnce(await exerciseOf(page).innerText()).not.toMatch(/All stages|2 of 2 points/);
  },
);

test("a reset lab is at its start, with its points", needs("the course's server", hasServer), async () => {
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

/** Runs in the page: how many of these elements are in the window, with nothing in front of them. */
const inView = (selector: string): string => `[...document.querySelectorAll(".workbench ${selector}")].filter((one) => {
  const { left, top, bottom } = one.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => one.contains(document.elementFromPoint(left + 5, y)));
}).length`;

test(
  "at 1366 × 768, thirty lines, the broken rule and the storyboard are in view together",
  { ...needs("the course's server", hasServer), tags: "release" },
  async () => {
    const store = "24-build-a-store/store";
    const right = readFileSync(`${course.path}/solutions/${store}.ts`, "utf8");
    writeFileSync(course.exercise(store), right.replace("if (entries.length > 0) save(state, out);", ""));
    const context = await newContext(browser, server, { viewport: { width: 1366, height: 768 } });
    onTestFinished(() => context.close());
    const page = await context.newPage();
    await page.goto(`${server.origin}/24-build-a-store.html#workbench-store`);
    await press(page, "Check");
    // The first runs of four stages are judged, and a failure is shrunk.
    await exerciseOf(page)
      .getByRole("heading", { name: /^Step 15:/ })
      .waitFor();
    await press(page, "Stop");
    await says(page, "The check ended before its last run");
    await page.locator(".story-frame", { hasText: "gets Request from" }).first().click();
    const marked = page.locator(".step-line", { hasText: "state.log.push" });
    await marked.hover({ position: { x: 80, y: 8 } });
    await page
      .locator(".step-value")
      .getByText(/^state\.log = .* before this step/)
      .waitFor();
    await picture(page, "stages-storyboard");
    await page.mouse.move(0, 0);
    await poll(() => page.evaluate(inView(".cm-line"))).toBeGreaterThanOrEqual(30);
    await poll(() => page.evaluate(inView(".broken-rule"))).toBe(1);
    await poll(() => page.evaluate(inView(".hints"))).toBe(1);
    // The click has left the table scrolled, with a part of a row at each edge.
    await page.locator(".story-rows").evaluate((rows) => rows.scrollTo(0, 0));
    await poll(() => page.evaluate(inView(".story-frame.is-chosen"))).toBe(1);
    await poll(() => page.evaluate(inView(".story-frame"))).toBeGreaterThanOrEqual(5);
    const cutOff = await page
      .locator(".stage-tabs, .stage-tabs span")
      .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length);
    expect(cutOff).toBe(0);
    await page.evaluate(readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8"));
    const violations =
      "axe.run('.workbench').then((all) => all.violations.map((one) => [one.id, one.nodes[0].html, one.nodes[0].failureSummary]))";
    expectOnce(await page.evaluate(violations)).toEqual([]);

    // At 400% zoom the editor still has room for several lines.
    const size = page.viewportSize()!;
    await page.setViewportSize({ width: 320, height: 256 });
    await poll(async () => (await page.locator(".workbench-editor").boundingBox())!.height).toBeGreaterThan(6 * 17);
    await page.setViewportSize(size);

    // The marks follow an edit above them, also into the whole run.
    await marked.click();
    for (const key of ["ArrowUp", "End", "Enter"]) await page.keyboard.press(key);
    await press(page, "Open the whole run");
    await exerciseOf(page).getByRole("slider", { name: "Moment" }).waitFor();
    await marked.waitFor();

    await page.evaluate("Object.defineProperty(navigator, 'clipboard', { value: undefined }), null");
    await exerciseOf(page).getByText("Code to replay this run").click();
    await press(page, "Copy");
    await says(page, "The code is selected");
    const code = await exerciseOf(page).locator(".replay pre").textContent();
    await poll(() => page.evaluate("getSelection().getRangeAt(0).toString()")).toBe(code);

    // The next check begins with stage 4, and shows its failure while the earlier stages are checked.
    await press(page, "Check");
    await exerciseOf(page).getByText("Stage 4 fails. Checking the other stages").waitFor();
    await poll(() => page.locator(".story-frame").count()).toBeGreaterThan(0);
    await picture(page, "stages-early");
    await press(page, "Stop");
    await says(page, "The check ended before its last run");
  },
);

test(
  "a repair's failure is told in its task's words on one screen, and its hints lead to the complaint's code",
  needs("the course's server", hasServer),
  async () => {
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
  },
);

// It brings its own site, so one place is enough.
test(
  "on a site, a check awards the points of the store's first stage, and can be stopped",
  { tags: "release", ...needs("the course's server", hasServer) },
  async () => {
    const files = await serveFolder(await siteWith("24"), "/some/course/");
    onTestFinished(() => files.close());
    const context = await browser.newContext({ viewport: { width: 1366, height: 768 } });
    const site = { origin: files.address.replace(/\/$/, ""), enter: () => Promise.resolve() };
    const { page, faults } = await open(context, site, "24-build-a-store");
    await showFirstSolution(page);
    await press(page, "Go on from this solution");
    await says(page, "Continued from the course's solution of stage 1");
    await press(page, "Check");
    // The rule is listed while the check is still under way, so only the points show its end.
    await exerciseOf(page)
      .locator(".points", { hasText: /^10 of 100 points$/ })
      .waitFor();
    await exerciseOf(page).getByText("No two servers ever lead the same epoch").first().waitFor();
    await picture(page, "stages-site");

    await write(page, '/(a+)+b/.test("a".repeat(60)); export const server = 1, view = 1;');
    await press(page, "Check");
    await press(page, "Stop");
    await says(page, "The check ended before its last run");

    await page.goto(files.address);
    await page
      .locator(".map-row")
      .getByText(/\d+ min \+ several evenings/)
      .first()
      .waitFor();
    if (pictures !== undefined) await page.screenshot({ path: `${pictures}/stages-home.png` });
    expect(faults).toEqual([]);
    await context.close();
  },
);
