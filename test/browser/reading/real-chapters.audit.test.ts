/** The course's own chapters in a real browser, run from cleared outputs. */
import { describe, expect, test } from "vitest";
import { copyOfTheCourse } from "../support/course";
import { cellOf, editorOf, expectOnce, open, poll, run, savedIs, textOf } from "../support/harness";
import { hasServer, keepsWork } from "../support/place";
import { touchPlayer } from "../support/player-parts";
import { runsWhole } from "../support/run-all";
import { context, server, useCourse, useNewReader } from "../support/session";

useCourse(() => copyOfTheCourse("cleared", ["05-two-generals", election]));
useNewReader();

const election = "14-raft-election";

test("Run all of a chapter: every cell ends well, and nothing goes wrong in the page", async () => {
  await runsWhole(await open(context, server, "05-two-generals"), "05-two-generals");
});

// With the course's server, editing/chapter.gate.test.ts tests the same on a small notebook.
if (!hasServer) {
  test("a folded cell is opened and run, and its chart is drawn", async () => {
    const { page } = await open(context, server, "05-two-generals");
    const cell = cellOf(page, "thousand-afternoons");
    // Without its output, folded code is one line, which has no Run button.
    await cell.getByRole("button", { name: /Count the Bobs/ }).click();
    await run(page, "thousand-afternoons");
    await cell.locator(".chart-place:not(.unseen) svg").waitFor();
    const bars = cell.locator(".chart-place svg .mark-rect.role-mark path");
    const heights = await bars.evaluateAll((paths) => paths.map((path) => path.getBoundingClientRect().height));
    expect(heights.filter((height) => height > 5).length).toBeGreaterThanOrEqual(2);
  });

  describe("in the chapter on elections", () => {
    test("the first election is played forward and back", async () => {
      const { page } = await open(context, server, election);
      await run(page, "player");
      const player = cellOf(page, "player").getByRole("group", { name: /^Player/ });
      const moment = player.getByRole("slider", { name: "Moment" });
      await touchPlayer(cellOf(page, "player"));
      const at = async (): Promise<number> => Number(await moment.inputValue());
      const beginning = await at();
      await player.getByRole("button", { name: "Step forward" }).click();
      expectOnce(await at()).toBe(beginning + 1);
      await player.getByRole("button", { name: "Step back" }).click();
      expectOnce(await at()).toBe(beginning);
    });

    if (keepsWork) {
      test("an edit is there after a reload, and an error is shown at its line", async () => {
        const { page } = await open(context, server, election);
        await editorOf(page, "player").click();
        await page.keyboard.press("ControlOrMeta+End");
        await page.keyboard.insertText("\n// changed\nthrow new Error('broken on purpose');");
        await savedIs(page, "saved");
        await page.reload();
        await cellOf(page, "player").waitFor();
        await poll(() => textOf(page, "player")).toContain("broken on purpose");
        await run(page, "player");
        const lines = (await textOf(page, "player")).split("\n").length;
        await poll(() => cellOf(page, "player").locator(".outputs").textContent()).toContain("broken on purpose");
        await poll(() => cellOf(page, "player").locator(".outputs").textContent()).toMatch(
          new RegExp(`(line |:)${lines}\\b`),
        );
      });
    }
  });
}
