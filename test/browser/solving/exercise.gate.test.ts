/** The file beside the chapter: an exercise's answer edited, saved, reset and taken back in the page. */
import { writeFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { describe, test } from "vitest";
import { fixtureCourse, stub } from "../support/fixture";
import { cellOf, ended, expectOnce, open, outputOf, poll, exerciseIn } from "../support/harness";
import { context, course, server, useCourse, useNewReader } from "../support/session";

const chapter = "14-raft-election";
const id = "14-raft-election/request-vote";
const answer = "export const requestVote = (term: number, currentTerm: number) => term >= currentTerm;\n";

useCourse(() => fixtureCourse());
useNewReader();

const exerciseOf = (page: Page): Locator => exerciseIn(page, id);
const file = async (): Promise<string> =>
  ((await server.ask(`course/exercises/${id}`)) as { readonly content: string }).content;

async function write(page: Page, text: string): Promise<void> {
  await exerciseOf(page).locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text);
}

describe("an exercise's file", () => {
  test("is edited below the cell that checks it, and saved to its own place", async () => {
    const { page } = await open(context, server, chapter);
    await exerciseOf(page).getByText("exercises/14-raft-election/request-vote.ts").waitFor();
    await write(page, answer);
    await poll(file).toBe(answer);
    await exerciseOf(page).locator('[data-answer="saved"]').waitFor();
  });

  test("goes back to the stub, and back again, which keeps what was written since", async () => {
    const { page } = await open(context, server, chapter);
    const reset = exerciseOf(page).getByRole("button", { name: "Reset", exact: true });
    await exerciseOf(page).locator(".cm-content").waitFor();
    await poll(() => reset.isDisabled()).toBe(true);
    await write(page, answer);
    await poll(file).toBe(answer);
    await reset.click();
    await poll(file).toBe(stub);
    // The server has the stub before the page does. What is typed between the two belongs to the replaced text.
    const undo = exerciseOf(page).getByRole("button", { name: "Undo reset" });
    await undo.waitFor();
    await write(page, "// the second try");
    await poll(file).toBe("// the second try");
    await undo.click();
    await poll(file).toBe(answer);
    await poll(() => exerciseOf(page).locator(".cm-content").textContent()).toContain("term >= currentTerm");
    await exerciseOf(page).getByRole("button", { name: "Earlier versions" }).click();
    await exerciseOf(page)
      .getByRole("group", { name: "Earlier versions" })
      .getByText("the second try")
      .first()
      .waitFor();
    await exerciseOf(page).getByText("Your previous text is under “Earlier versions”.").waitFor();
  });

  test("is left by the keyboard: Esc goes to its own cell, and Enter back", async () => {
    const { page } = await open(context, server, chapter);
    await cellOf(page, "first").focus();
    await exerciseOf(page).locator(".cm-content").click();
    await page.keyboard.press("Escape");
    await poll(() => page.evaluate("document.activeElement.dataset.cell")).toBe("exercise");
    await page.keyboard.press("Enter");
    await exerciseOf(page).locator(".cm-focused").waitFor();
  });

  // Files on a disk, which others change, too.
  describe("on a server", () => {
    test("is saved before Check runs its cell, where the server has no grader", async () => {
      const { page } = await open(context, server, chapter);
      await write(page, answer);
      await exerciseOf(page).getByRole("button", { name: "Check" }).click();
      await ended(page, "exercise");
      expectOnce(await file()).toBe(answer);
      await poll(() => outputOf(page, "exercise").textContent()).toContain(`checked ${id}`);
    });

    test("that was changed in another editor is shown when one comes back", async () => {
      const { page } = await open(context, server, chapter);
      await exerciseOf(page).locator(".cm-content").waitFor();
      writeFileSync(course.exercise(id), "// from another editor\n");
      await page.evaluate("dispatchEvent(new Event('focus'))");
      await exerciseOf(page).getByText("// from another editor").waitFor();
    });

    test("that was changed elsewhere while one writes is shown beside one's own text, and one chooses", async () => {
      const { page } = await open(context, server, chapter);
      await exerciseOf(page).locator(".cm-content").waitFor();
      writeFileSync(course.exercise(id), "// theirs\n");
      await write(page, "// mine\n");
      const choice = exerciseOf(page).getByRole("group", { name: "This file has two versions" });
      await choice.getByText("// theirs").waitFor();
      expectOnce(await file()).toBe("// theirs\n");
      await choice.getByRole("button", { name: "Keep my text" }).click();
      await poll(file).toBe("// mine\n");
    });
  });
});
