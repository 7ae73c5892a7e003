/** An exercise solved in the page: from the stub through a wrong answer, a hint and a failing run to full points. */
import { mkdirSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import type { BrowserContext, Locator, Page } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { exercisesOf } from "../support/course";
import { cellOf, expectOnce, newContext, open, poll, exerciseIn } from "../support/harness";
import { hasServer, keepsWork } from "../support/place";
import { touchPlayer } from "../support/player-parts";
import { browser, course, server, useCourse } from "../support/session";

const repository = fileURLToPath(new URL("../../..", import.meta.url));
const chapter = "05-two-generals";
const id = "05-two-generals/idempotent-receiver";
const read = (path: string): string => readFileSync(`${repository}/${path}`, "utf8");
const solution = read(`solutions/${id}.ts`);
const mutant = readMutant(repository, id, "id-alone").source;
const stub = read(`test/exercises/${id}.ts`);
const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
/** Where pictures go, when they are wanted. */
const pictures = process.env["PICTURES"];

let context: BrowserContext;

useCourse(() => exercisesOf(chapter), { graded: true });
beforeEach(async () => {
  course.restore();
  mkdirSync(`${course.path}/.distlab`, { recursive: true });
  rmSync(`${course.path}/.distlab/exercises.json`, { force: true });
  context = await newContext(browser, server);
});
afterEach(async () => {
  await context.close();
  await server.endKernels();
});

const exerciseOf = (page: Page): Locator => exerciseIn(page, id);
const check = (page: Page): Locator => exerciseOf(page).getByRole("button", { name: "Check", exact: true });

async function write(page: Page, text: string): Promise<void> {
  await exerciseOf(page).locator(".cm-content").first().click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text);
}

async function picture(page: Page, name: string): Promise<void> {
  if (pictures === undefined) return;
  const { width = 0, height = 0 } = page.viewportSize() ?? {};
  // High enough for all of it: the bar that stays at the top would lie on a part that is scrolled to.
  await page.setViewportSize({ width, height: 2000 });
  await exerciseOf(page).screenshot({ path: `${pictures}/${name}.png` });
  await page.setViewportSize({ width, height });
}

const verdictIs = (page: Page, words: RegExp): Promise<void> =>
  exerciseOf(page).locator(".verdict").filter({ hasText: words }).waitFor();

/** Only the first failure is open, and it is an example. One of the others has the run that is drawn. */
async function openAllFailures(page: Page): Promise<void> {
  for (const why of await exerciseOf(page).getByText("Why?", { exact: true }).all()) await why.click();
}

/** Whether a reader sees its first line: below the bar at the top, above the window's end. */
async function isInView(element: Locator): Promise<boolean> {
  const box = await element.boundingBox();
  const height = element.page().viewportSize()?.height ?? 0;
  return box !== null && box.y >= 50 && box.y + 20 <= height;
}

async function nothingForAxe(page: Page): Promise<void> {
  await page.evaluate(axe);
  const found = (await page.evaluate(
    `axe.run('[data-exercise="${id}"]', { resultTypes: ['violations'] }).then((r) => r.violations.map((v) => v.id + ': ' + v.nodes.map((n) => n.target.join(' ') + ' ' + n.failureSummary).join(' | ')))`,
  )) as string[];
  expect(found).toEqual([]);
}

describe("an exercise in the page", () => {
  test("is solved from the stub to full points, through a wrong answer, a hint and a failing run", async () => {
    const { page, faults } = await open(context, server, chapter);
    expect(read(`test/exercises/${id}.ts`)).toBe(stub);
    await exerciseOf(page).getByText("0 of 11 points").waitFor();

    // The task is text, and its comment does not push the function out of sight.
    await exerciseOf(page).getByText("the exact rules").click();
    await exerciseOf(page).locator(".task").getByText("Clients send requests to insert a row").waitFor();
    const code = exerciseOf(page).locator(".exercise-editor");
    expectOnce(await code.getByText("Clients send requests to insert a row").count()).toBe(0);
    await poll(() => code.getByText("export function receive(").isVisible()).toBe(true);

    await check(page).click();
    await verdictIs(page, /^0 of 11 points/);
    // An answer that does nothing is told so by the simplest check, not by a run of hundreds of events.
    await exerciseOf(page).getByText("the table after one request").waitFor();
    expectOnce(await exerciseOf(page).locator(".player-host").count()).toBe(0);
    await poll(() => isInView(exerciseOf(page).locator(".verdict"))).toBe(true);

    await exerciseOf(page).getByRole("button", { name: "Hint 1 of" }).click();
    await exerciseOf(page).getByRole("list", { name: "Hints" }).getByText("Hint 1 of").waitFor();

    await write(page, mutant);
    await page.keyboard.press("ControlOrMeta+Enter");
    await verdictIs(page, /^[1-9]\d* of 11 points/);
    await exerciseOf(page).locator(".harm-sentence").getByText('Ben was told that "Sam" is in row 1').waitFor();
    const run = exerciseOf(page).getByRole("group", { name: "The smallest run that shows the problem" });
    await openAllFailures(page);
    const player = run.locator(".player-host");
    await touchPlayer(player);
    // It begins at its end, where the row is wrong.
    await player.getByRole("button", { name: "Step back" }).click();
    await player.getByRole("button", { name: "Step forward" }).click();
    await picture(page, "wrong-light");
    await nothingForAxe(page);

    await write(page, solution);
    await check(page).click();
    await verdictIs(page, /^11 of 11 points/);
    await exerciseOf(page).getByText("How the course's solution works").waitFor();
    await poll(() => page.locator(".sidebar .earned").first().textContent()).toMatch(/^11 pt/);
    await poll(() => page.locator('[role="alert"]').textContent()).toBe("Passed: 11 of 11 points.");
    // The chapter's own cell says the same, and it is saved with the chapter.
    await cellOf(page, "check-idempotent-receiver")
      .getByText("Code that checks your answer · 11 of 11 points")
      .waitFor();
    const saved = `api/contents/notebooks/${chapter}.ipynb?content=1`;
    if (keepsWork)
      await poll(async () => JSON.stringify(await server.ask(saved))).toContain(
        "An idempotent receiver  11 of 11 points",
      );
    await picture(page, "right-light");
    await nothingForAxe(page);
    expect(faults).toEqual([]);
  });

  test("leads to the next one", async () => {
    const { page } = await open(context, server, chapter);
    const link = exerciseOf(page).getByRole("link", { name: "Next exercise" });
    const name = /: (.+) →/.exec((await link.textContent())!)![1]!;
    expect(name).not.toContain("idempotent");
    await link.click();
    await poll(() => isInView(page.getByRole("heading", { name }))).toBe(true);
  });

  // A site has its own storage. On a server, test/programs/page/state/exercise-view.test.ts has an earlier visit.
  if (!hasServer) {
    test("remembers its hints, its points, and what passed and failed when it is opened again", async () => {
      const first = await open(context, server, chapter);
      await exerciseOf(first.page).locator(".cm-content").first().waitFor();
      await write(first.page, mutant);
      await check(first.page).click();
      await verdictIs(first.page, /^4 of 11 points/);
      await exerciseOf(first.page).getByRole("button", { name: "Hint 1 of" }).click();
      await exerciseOf(first.page).getByRole("list", { name: "Hints" }).getByText("Hint 1 of").waitFor();
      await first.page.close();
      const { page } = await open(context, server, chapter);
      await exerciseOf(page).getByRole("button", { name: "Hint 2 of" }).waitFor();
      await exerciseOf(page).getByRole("list", { name: "Hints" }).getByText("Hint 1 of").waitFor();
      const last = exerciseOf(page).getByRole("region", { name: "The last check" });
      await last.getByText("3 of 7 checks passed").waitFor();
      await poll(() => last.locator(".check.is-right").count()).toBe(3);
      await last.getByText("two clients may use the same id", { exact: true }).waitFor();
      await write(page, stub);
      await last.getByText("Your answer has changed since this check.").waitFor();
    });
  }

  test("shows its solution only when one insists", async () => {
    const { page } = await open(context, server, chapter);
    await exerciseOf(page).getByRole("button", { name: "Show the solution" }).click();
    const sure = exerciseOf(page).getByRole("group", { name: "Show the solution?" });
    await sure.getByRole("button", { name: "Not yet" }).click();
    expectOnce(await exerciseOf(page).getByRole("group", { name: "The solution" }).count()).toBe(0);
    await exerciseOf(page).getByRole("button", { name: "Show the solution" }).click();
    await sure.getByRole("button", { name: "Show it" }).click();
    const solutionShown = exerciseOf(page).getByRole("group", { name: "The solution" });
    await solutionShown.getByText("The replica remembers every request").waitFor();
    // What tells it apart from the reader's answer stands out; what both have does not.
    await solutionShown.locator(".cm-changedLine", { hasText: "state.rows.push(request.body)" }).waitFor();
    await solutionShown.locator(".cm-deletedLine", { hasText: "Replace this line with your code" }).waitFor();
    expectOnce(await solutionShown.locator(".cm-changedLine", { hasText: "import type" }).count()).toBe(0);
    await nothingForAxe(page);
  });

  test("underlines what TypeScript objects to while one types", async () => {
    const { page } = await open(context, server, chapter);
    await exerciseOf(page).locator(".cm-content").first().waitFor();
    await write(page, `${stub}const wrong: number = "text";\n`);
    await poll(() => exerciseOf(page).locator(".cm-lintRange-error").allTextContents()).toEqual(["wrong"]);
  });

  test("is whole in the dark and on a phone", async () => {
    await context.close();
    context = await newContext(browser, server, {
      viewport: { width: 390, height: 844 },
      colorScheme: "dark",
    });
    const { page } = await open(context, server, chapter);
    await exerciseOf(page).locator(".cm-content").first().waitFor();
    await write(page, mutant);
    await check(page).click();
    await verdictIs(page, /of 11 points/);
    await openAllFailures(page);
    await exerciseOf(page).locator(".player-host").first().waitFor();
    await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(390);
    await picture(page, "phone-dark");
    await nothingForAxe(page);
  });
});
