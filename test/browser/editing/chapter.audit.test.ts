/** Reading and running a chapter in a real browser, on a real server with a real kernel. */
import { describe, expect, test } from "vitest";
import { fixtureCourse } from "../support/fixture";
import {
  cellOf,
  chooseForCell,
  editorOf,
  ended,
  expectOnce,
  kernelIs,
  open,
  outputOf,
  poll,
  run,
  savedIs,
  textOf,
  type as typeInto,
} from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

useCourse(() => fixtureCourse());
useNewReader();

const chapter = "14-raft-election";

interface KernelModel {
  readonly id: string;
}

describe("a chapter", () => {
  test("shows formulas, tables, footnotes and answers to unfold", async () => {
    const { page } = await open(context, server, chapter);
    const prose = cellOf(page, "prose");
    await prose.locator("math mfrac").waitFor();
    await poll(() => prose.locator("td").allTextContents()).toEqual(["3", "1", "5", "2"]);
    await poll(() => prose.getByText("The mean of the smallest.").isVisible()).toBe(true);
    const answer = prose.getByText("different");
    expectOnce(await answer.isVisible()).toBe(false);
    await prose.getByText("Can two lead?").click();
    await poll(() => answer.isVisible()).toBe(true);
  });

  test("asks before a surprising run, keeps the answer, and never waits for it", async () => {
    const { page } = await open(context, server, chapter);
    const question = cellOf(page, "predict").getByRole("region", { name: "Prediction" });
    await question.getByText("How long until there is a leader?").waitFor();
    expectOnce(await editorOf(page, "predict").isVisible()).toBe(false);
    await run(page, "first");
    await question.getByRole("button", { name: "never" }).click();
    await question.getByRole("button", { name: "90%" }).click();
    await question.getByText(/You said/).waitFor();
    expectOnce(await server.ask("course/predictions")).toMatchObject([
      { id: "14-raft-election/no-randomness", answer: "never", confidence: 0.9 },
    ]);
    await page.reload();
    await question.getByText(/You said never, 90% sure/).waitFor();
    await cellOf(page, "predict").focus();
    await page.keyboard.press("Enter");
    await editorOf(page, "predict").waitFor();
  });

  test("keeps the chosen answer while the question is shown anew", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "first");
    const question = cellOf(page, "predict").getByRole("region", { name: "Prediction" });
    await question.getByRole("button", { name: "never" }).click();
    await chooseForCell(page, "predict", "Clear output");
    await question.waitFor({ state: "detached" });
    await cellOf(page, "predict").focus();
    await page.keyboard.press("Control+Enter");
    await ended(page, "predict");
    await poll(() => question.getByRole("button", { name: "never" }).getAttribute("aria-pressed")).toBe("true");
  });

  test("holds back what happens until one has predicted it or passes it over", async () => {
    const { page } = await open(context, server, chapter, "held back");
    const [player, line] = [cellOf(page, "player"), page.locator(".held-back")];
    await line.waitFor();
    expect([await player.isVisible(), await cellOf(page, "more").isVisible()]).toEqual([false, true]);
    // The keys go past it, in both directions.
    const focused = (): Promise<unknown> => page.evaluate("document.activeElement.dataset.cell");
    await cellOf(page, "predict").focus();
    for (const [key, cell] of [
      ["ArrowDown", "more"],
      ["ArrowUp", "predict"],
      ["Shift+Enter", "more"],
    ] as const) {
      await page.keyboard.press(key);
      await poll(focused).toBe(cell);
    }
    expectOnce(await player.isVisible()).toBe(false);
    // Passing over is forgotten with the page; an answer is for good.
    await page.getByText("Skip", { exact: true }).click();
    await player.waitFor();
    await page.reload();
    const question = cellOf(page, "predict").getByRole("region", { name: "Prediction" });
    await question.getByRole("button", { name: "never" }).click();
    expectOnce(await player.isVisible()).toBe(false);
    await question.getByRole("button", { name: "90%" }).click();
    await player.waitFor();
    await page.reload();
    await player.waitFor();
  });

  test("shows an error at its line, for what the compiler refuses and for what is thrown", async () => {
    const { page } = await open(context, server, chapter);
    await typeInto(page, "first", "const a = 1;\nconst b = nowhere;");
    await run(page, "first");
    await cellOf(page, "first").locator(".cm-line:nth-child(2) .cm-lintRange-error").waitFor();
    await poll(() => outputOf(page, "first").getByRole("button", { name: "Line 2" }).isVisible()).toBe(true);

    await typeInto(page, "last", "const ok = 1;\n\nthrow new RangeError('too far');");
    await run(page, "last");
    await cellOf(page, "last").locator(".cm-line:nth-child(3) .cm-lintRange-error").waitFor();
    await poll(() => outputOf(page, "last").textContent()).toContain("too far");
    await outputOf(page, "last").getByRole("button", { name: "Line 3" }).click();
    await poll(() => page.evaluate("document.activeElement.closest('[data-cell]').dataset.cell")).toBe("last");
  });

  test("stops at the first error when all cells are run", async () => {
    const { page } = await open(context, server, chapter);
    await typeInto(page, "print", "throw new Error('stop here')");
    await page.getByRole("button", { name: "Run all" }).click();
    await ended(page, "print");
    await kernelIs(page, "idle");
    expectOnce(await outputOf(page, "last").count()).toBe(0);
    expectOnce(await cellOf(page, "last").locator(".run-note").count()).toBe(0);
  });

  test("shows output that a cell prints after it has ended, under that cell", async () => {
    const { page } = await open(context, server, chapter);
    await typeInto(page, "first", "setTimeout(() => console.log('late'), 700);");
    await run(page, "first");
    await run(page, "last");
    await outputOf(page, "first").getByText("late").waitFor();
    expectOnce(await outputOf(page, "last").textContent()).not.toContain("late");
  });

  test("completes from the kernel and explains on hover", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "first");
    await typeInto(page, "last", "leader.toUpp");
    await page.keyboard.press("Tab");
    await page.locator(".cm-tooltip-autocomplete").getByText("toUpperCase", { exact: true }).click();
    await poll(() => textOf(page, "last")).toBe("leader.toUpperCase");
    await typeInto(page, "print", "leader");
    await kernelIs(page, "idle");
    await editorOf(page, "print")
      .locator(".cm-line")
      .hover({ position: { x: 40, y: 10 } });
    await page.locator(".hover-help").getByText("leader").waitFor();
  });
});

// In a tab, a kernel ends with its page.
describe("a chapter's kernel on the server", () => {
  test("tells that the kernel was killed, and recovers by a restart", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "first");
    await typeInto(page, "last", "process.kill(process.pid, 'SIGKILL');\nwhile (true) {}");
    await cellOf(page, "last").getByRole("button", { name: "Run", exact: true }).click();
    await kernelIs(page, "dead");
    await page.getByText("The code stopped unexpectedly.", { exact: true }).first().waitFor();
    await page.getByRole("button", { name: "Restart", exact: true }).click();
    await kernelIs(page, "idle");
    await run(page, "first");
    await poll(() => outputOf(page, "first").textContent()).toContain("C");
  });

  test("goes on through a reload: the page goes on showing its output", async () => {
    const { page } = await open(context, server, chapter);
    await typeInto(
      page,
      "last",
      "for (let i = 0; i < 12; i++) {\n  console.log('tick', i);\n  await new Promise((done) => setTimeout(done, 250));\n}",
    );
    await savedIs(page, "saved");
    await cellOf(page, "last").getByRole("button", { name: "Run", exact: true }).click();
    await outputOf(page, "last").getByText("tick 1").waitFor();
    await page.reload();
    await outputOf(page, "last").getByText("tick 11").waitFor();
    const lines = (await outputOf(page, "last").locator("pre").allTextContents()).join("\n").trim().split("\n");
    expect(lines).toEqual(Array.from({ length: 12 }, (_, at) => `tick ${at}`));
    await cellOf(page, "last")
      .locator(".run-number", { hasText: /^\[\d+\]$/ })
      .waitFor();
  });

  test("has its variables when the page is opened again", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "first");
    await page.close();
    const again = await open(context, server, chapter);
    await typeInto(again.page, "last", "leader");
    await run(again.page, "last");
    await poll(() => outputOf(again.page, "last").textContent()).toContain("C");
    expect(((await server.ask("api/kernels")) as KernelModel[]).length).toBe(1);
  });
});
