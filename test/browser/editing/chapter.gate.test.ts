/** A chapter is run, interrupted and restarted in a real browser, on a real server with a real kernel. */
import { describe, expect, test } from "vitest";
import { fixtureCourse } from "../support/fixture";
import { cellOf, ended, kernelIs, open, outputOf, poll, run, stop, type as typeInto } from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";

useCourse(() => fixtureCourse());
useNewReader();

const chapter = "14-raft-election";

describe("a chapter", () => {
  test("runs whole: every cell ends, colours and a chart are drawn, and nothing goes wrong in the page", async () => {
    const { page, faults } = await open(context, server, chapter);
    await page.getByRole("button", { name: "Run all" }).click();
    for (const id of ["first", "print", "chart", "player", "exercise", "last"]) await ended(page, id);
    await poll(() => outputOf(page, "first").textContent()).toContain("C");
    await poll(() => outputOf(page, "print").locator(".ansi-green").textContent()).toBe("elected");
    await cellOf(page, "chart").locator(".chart-place svg .mark-line path").waitFor();
    await poll(() => outputOf(page, "exercise").textContent()).toContain("checked 14-raft-election/request-vote");
    expect(faults).toEqual([]);
  });

  test("shows all that predictions ask to whoever says so, in every chapter", async () => {
    const { page } = await open(context, server, chapter, "held back");
    const more = page.getByRole("button", { name: "Chapter actions" });
    await page.locator(".held-back").waitFor();
    await more.click();
    await page.getByRole("menuitem", { name: "Always show results" }).click();
    await cellOf(page, "player").waitFor();
    await page.reload();
    await cellOf(page, "player").waitFor();
    await more.click();
    await page.getByRole("menuitem", { name: "Hide results until I predict" }).click();
    await page.locator(".held-back").waitFor();
  });

  test("interrupts an endless loop and goes on with the same variables", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "first");
    await typeInto(page, "print", "while (true) {}");
    await cellOf(page, "print").getByRole("button", { name: "Run", exact: true }).click();
    await kernelIs(page, "busy");
    await cellOf(page, "print").locator(".run-note.running").waitFor();
    await stop(page, "print");
    await ended(page, "print");
    await typeInto(page, "last", "leader + '!'");
    await run(page, "last");
    await poll(() => outputOf(page, "last").textContent()).toContain("C!");
  });

  test("restarts the kernel and runs all", async () => {
    const { page } = await open(context, server, chapter);
    await run(page, "last");
    await page.getByRole("button", { name: "Chapter actions" }).click();
    await page.getByRole("menuitem", { name: "Restart and run all" }).click();
    for (const id of ["first", "print", "chart", "exercise", "last"]) await ended(page, id);
    await poll(() => cellOf(page, "first").locator(".run-number").textContent()).toBe("[1]");
    await poll(() => cellOf(page, "last").locator(".run-number").textContent()).toBe("[7]");
  });
});
