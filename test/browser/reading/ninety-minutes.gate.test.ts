/** One part of the ninety-minute lesson, with a clicker. */
import { test } from "vitest";
import { expectOnce } from "../support/harness";
import { open, testParts } from "./ninety-minutes";

testParts((words) => words === "An election");

test("while a narrated run's player loads, the room does not see how the run ends", async () => {
  const page = await open("Two Bobs", (opened) => opened.route(/\/page-player-\w+\.js/, () => {}));
  const room = page.locator('[data-cell="quiet-day"] .player-room');
  await room.scrollIntoViewIfNeeded();
  const picture = room.getByRole("img", { includeHidden: true }).first();
  await picture.waitFor({ state: "attached" });
  expectOnce([await room.isVisible(), await picture.isVisible()]).toEqual([true, false]);
});
