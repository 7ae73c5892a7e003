/** A wrong rule of Raft comes back as a narrated story with the hint for its mistake, and a slip with its line. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { firstFailure } from "../support/answer-lines";
import { exercisesOf } from "../support/course";
import { expectOnce, open, poll, scrollTo, exerciseIn } from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

const chapter = "15-raft-log";
const id = `${chapter}/advance-commit`;
const { source } = readMutant(join(import.meta.dirname, "../../.."), id, "counts-older-terms");

useCourse(() => exercisesOf(chapter), { graded: true });
useNewReader();

test("a wrong rule is told as a story, with the hint for its mistake", async () => {
  const { page } = await open(context, server, chapter);
  await firstFailure(page, id, source);
  const story = page.getByRole("group", { name: "What your code does to its users" });
  await poll(() => page.locator(".harm-sentence").innerText()).toContain("his booking is gone");
  await poll(() => story.locator(".harm-mark").innerText()).toContain("commits up to entry 2");
  await story.getByText("Watch this run").click();
  await scrollTo(story);
  await story.locator(".player-host[data-narrated]").waitFor();
  await story.getByRole("button", { name: "Hint 1 of" }).click();
  await poll(() => story.getByRole("list", { name: "Hints" }).innerText()).toContain("Figure 8");
  const folder = process.env["PICTURES"];
  if (folder === undefined) return;
  await page.setViewportSize({ width: 1280, height: 2000 });
  await page.locator(`[data-exercise="${id}"] .outcome`).screenshot({ path: `${folder}/harm.png` });
});

test("a slip is shown with its line, and its case runs as a cell", async () => {
  const { page } = await open(context, server, chapter);
  const slip = `export function advanceCommit(leader: any) {\n  console.log(new Set(leader.members));\n  return leader.logs.length;\n}`;
  await firstFailure(page, id, slip);
  const exercise = exerciseIn(page, id);
  const notice = exercise.getByRole("group", { name: "Your code throws an error" });
  await poll(() => notice.innerText()).toMatch(
    /TypeError[^]*advance-commit\.ts:3[^]*advanceCommit\(\{[^]*> Set\(5\) \{ 'A'/,
  );
  await exercise.locator(".cm-line:has(.cm-lintRange-error)", { hasText: "leader.logs" }).waitFor();
  expectOnce(await exercise.locator(".harm-moves").count()).toBe(0);
  await exercise.getByText("This case as code").click();
  if (process.env["PICTURES"]) await exercise.screenshot({ path: `${process.env["PICTURES"]}/slip.png` });
  await exercise.getByRole("button", { name: "Insert below" }).click();
  await page.locator(".cm-content", { hasText: "loadAnswer" }).press("ControlOrMeta+Enter");
  await page.locator(".text-output", { hasText: /^Set\(5\)/ }).waitFor();
});

test("a clicker leads from the answer's editor through the whole story, and on", async () => {
  const page = await context.newPage();
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`${server.origin}/${chapter}.html?present#cell-task-advance-commit`);
  const step = await page.locator("html[data-live] .presenter-step").innerText();
  await firstFailure(page, id, source);
  const parts = page.locator(".harm > :visible");
  await page.locator(".harm .player-host[data-narrated]").waitFor();
  const unseen = new Set(await parts.allInnerTexts());
  for (let presses = 0; presses < 40 && unseen.size > 0; presses++) {
    await page.keyboard.press("PageDown");
    // The clicker lays out in the next frame, and its scrolling moves the curtain in the one after.
    await page.evaluate("(async () => { for (let n = 0; n < 5; n++) await new Promise(requestAnimationFrame); })()");
    const edges = await page.locator(".curtain, .presenter").all();
    const wall = Math.min(...(await Promise.all(edges.map(async (edge) => (await edge.boundingBox())!.y))));
    for (const part of await parts.all()) {
      const { y, height } = (await part.boundingBox())!;
      if (y > -5 && y + height < wall + 5) unseen.delete(await part.innerText());
    }
  }
  expect([...unseen]).toEqual([]);
  await poll(async () => {
    await page.keyboard.press("PageDown");
    return page.locator(".presenter-step").innerText();
  }).not.toBe(step);
});
