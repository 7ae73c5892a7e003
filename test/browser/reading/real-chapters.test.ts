/** The course's own chapters in a real browser, run from cleared outputs. */
// @module-tag release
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
}, 180_000);

// With the course's server, editing/chapter.test.ts tests the same on a small notebook.
if (!hasServer) {
  describe("in the chapter on elections", () => {
    test("figure 16 is drawn as a chart", async () => {
      const { page } = await open(context, server, election);
      // Without its output, folded code is one line, which has no Run button.
      await cellOf(page, "figure-16")
        .getByRole("button", { name: /Crash the leader/ })
        .click();
      await run(page, "figure-16");
      await cellOf(page, "figure-16").locator(".chart-place svg").waitFor();
      const lines = cellOf(page, "figure-16").locator(".chart-place svg .mark-line path[stroke]");
      // Four lines are drawn, one for each range of timeouts, over the width of the plot.
      const widths = await lines.evaluateAll((paths) => paths.map((path) => path.getBoundingClientRect().width));
      expect(widths.filter((width) => width > 5).length).toBeGreaterThanOrEqual(4);
    });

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
