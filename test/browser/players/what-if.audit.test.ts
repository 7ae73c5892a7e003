/** A reader takes hold of a run that a chapter shows, and sees what would have happened. */
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import type { Data } from "../../../lib/base/data/data";
import { sameData } from "../../../lib/base/data/data";
import { playSchedule } from "../../../lib/verify/seeds";
import type { Move } from "../../../lib/verify/seeds";
import { prefixOf } from "../../../lib/verify/seeds/prefix";
import type { SimulateOptions } from "../../../lib/sim";
import { nextStep } from "../../../lib/explain/what-if/by-hand";
import { schedule } from "../../../solutions/15-raft-log/figure-eight";
import figureEight from "../../exercises/15-raft-log/figure-eight.checks";
import { copyOfTheCourse } from "../support/course";
import { withPlainElection } from "../support/plain-election";
import { cellOf, expectOnce, open, poll, run, scrollTo, exerciseIn } from "../support/harness";
import { idle } from "../support/idle";
import { chooseFromMenu, clickBeside, inMotion, openMore, touchPlayer } from "../support/player-parts";
import { context, server, useCourse, useNewReader } from "../support/session";

useCourse(() => withPlainElection(copyOfTheCourse("committed")), { graded: true });
useNewReader();

/** Puts a player at the last step that begins no later than a time. */
async function goToTime(player: Locator, ms: number): Promise<void> {
  const scrub = player.getByRole("slider", { name: "Moment" });
  await scrub.focus();
  await scrub.press("Home");
  const time = async (): Promise<number> =>
    Number(/^[\d.]+/.exec((await scrub.getAttribute("aria-valuetext")) ?? "")?.[0] ?? "NaN");
  for (let press = 0; press < 200 && (await time()) <= ms; press++) await scrub.press("ArrowRight");
  await scrub.press("ArrowLeft");
}

async function takeHold(page: Page, cell: string, ms: number): Promise<Locator> {
  const outputs = cellOf(page, cell);
  const player = outputs.getByRole("group", { name: /^Player/ }).first();
  await scrollTo(outputs);
  await touchPlayer(outputs);
  await goToTime(player, ms);
  await player.getByRole("button", { name: /^What (?:if|next) …$/ }).click();
  const offer = outputs.getByRole("region", { name: "What if" });
  await offer.waitFor();
  return offer;
}

test("a player keeps its place, its speed and its pace when its cell is made anew", async () => {
  const { page, faults } = await open(context, server, "14-raft-election", "held back");
  await page.emulateMedia(inMotion);
  const cell = cellOf(page, "player");
  await scrollTo(cell);
  const player = cell.getByRole("group", { name: /^Player/ }).first();
  const moment = player.getByRole("slider", { name: "Moment" });
  // At once: the page has only just come.
  for (const _ of Array.from({ length: 6 })) await moment.press("ArrowRight");
  await player.getByRole("button", { name: "More", exact: true }).click();
  const speed = player.getByRole("combobox", { name: "Speed" });
  await speed.selectOption("¼ ×");
  await idle(page);
  expectOnce(await moment.inputValue()).toBe("6");
  await player.getByRole("button", { name: "Play" }).click();
  await run(page, "player");
  await player.getByRole("button", { name: "Pause" }).click();
  expect(Number(await moment.inputValue())).toBeGreaterThanOrEqual(6);
  await poll(() => speed.inputValue()).toBe("0.25");
  expect(faults).toEqual([]);
});

test("a click on a node, or between two, offers what can be done exactly there, and keys choose it", async () => {
  const { page, faults } = await open(context, server, "14-raft-election");
  const cell = cellOf(page, "player");
  await scrollTo(cell);
  const player = cell.getByRole("group", { name: /^Player/ }).first();
  await player.waitFor();
  await clickBeside(cell, "A", 30, 0.5);
  const links = cell.getByRole("menu", { name: "What if: Links A – B C D E" });
  await links.getByRole("menuitem", { name: "are cut" }).waitFor();
  await page.keyboard.press("Escape");
  await links.waitFor({ state: "detached" });
  await clickBeside(cell, "B", 0, 0.3);
  await cell.getByRole("menu", { name: "What if: B" }).waitFor();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await cell.getByText(/^What if B pauses at [\d.]+ ms\?$/).waitFor();
  await openMore(cell);
  await cell.getByRole("button", { name: "Add as a cell" }).click();
  const added = page.locator(".cell.is-selected");
  await added.getByRole("button", { name: "Run", exact: true }).click();
  await added.getByRole("group", { name: /^Player/ }).waitFor();
  expect(faults).toEqual([]);
});

/** Chooses what comes next, step after step: each time the first choice with these words. */
async function choose(place: Locator, steps: readonly (RegExp | string)[]): Promise<void> {
  for (const [index, words] of steps.entries()) {
    const offer = place.getByRole("region", { name: "What if" });
    await offer.getByText(`What happens after step ${index}?`).waitFor();
    const choice = offer.getByRole("button", { name: words, exact: true }).first();
    if (!(await choice.isVisible()))
      await offer.getByRole("button", { name: "Show faults and impossible steps" }).click();
    await choice.click();
  }
}

test("chapter 14: two leaders at the same moment, by clicking alone", async () => {
  const { page, faults } = await open(context, server, "14-raft-election");
  await takeHold(page, "by-hand", 0);
  const cell = cellOf(page, "by-hand");
  await choose(cell, [
    /^A's “election” timer/,
    /^B receives “RequestVote .*from A/,
    /^A receives “Vote.* from B|^A receives “RequestVoteReply .*from B/,
    /^C's “election” timer/,
    /^C's “election” timer/,
    /^B receives “RequestVote \(term 2\)” from C/,
    /^C receives “RequestVoteReply .*from B/,
  ]);
  await cell.getByText("What happens after step 7?").waitFor();
  const players = cell.getByRole("group", { name: /^Player/ });
  const roles = players.last().locator(".dlp-name");
  expect((await roles.allInnerTexts()).filter((text) => text.includes("leader"))).toHaveLength(2);
  await cell.getByRole("button", { name: "Can I still break a guarantee?" }).click();
  await cell
    .getByRole("status")
    .filter({ hasText: /^(No|Not within)/ })
    .waitFor();
  expect(faults).toEqual([]);
});

test("a click on a message in the diagram loses it, delays it or repeats it", async () => {
  const { page, faults } = await open(context, server, "famous-failures");
  const cell = cellOf(page, "dynamodb-run");
  await scrollTo(cell);
  const player = cell.getByRole("group", { name: /^Player/ });
  for (const [fate, arrivals] of [
    ["is lost", 0],
    ["arrives 100 ms later", 1],
    ["arrives twice", 2],
  ] as const) {
    // Where the arrow crosses no node's line.
    const arrow = player
      .locator(".dlp-main path")
      .filter({ hasText: /^enactor1 → dns at .*: Apply/ })
      .first();
    await arrow.scrollIntoViewIfNeeded();
    const { x, y, width, height } = (await arrow.boundingBox())!;
    await page.mouse.click(x + width / 4, y + height / 4);
    expectOnce(await chooseFromMenu(cell, fate)).toMatch(/^What if “Apply.*” from enactor1 to dns is \w+/);
    const titles = player.locator(".is-chosen .dlp-main path > title");
    const arrived = titles.filter({ hasText: /^enactor1 → dns at 139 ms: Apply.*; arrives at/ });
    expect(new Set(await arrived.allTextContents()).size, fate).toBe(arrivals);
    await cell.getByRole("button", { name: "Undo" }).click();
  }
  expect(faults).toEqual([]);
});

/** Repairs a cut at 200 ms, and waits for what then goes another way. */
async function repair(page: Page, id: string, cut: string, difference: string | RegExp): Promise<void> {
  const offer = await takeHold(page, id, 200);
  await offer.getByRole("button", { name: `${cut} is repaired` }).click();
  const cell = cellOf(page, id);
  await cell.getByText(/^What if the cut .* is repaired at/).waitFor();
  await openMore(cell);
  await cell.getByText(difference).waitFor();
}

test("chapter 15: repair the cable at 200 ms instead of 700, and Sam gets another answer", async () => {
  const { page, faults } = await open(context, server, "15-raft-log");
  // Nothing has run yet: the committed run is taken hold of.
  const difference = "Sam's “get seat” returns Sam instead of Ben";
  await repair(page, "sam-and-ben", "A B Sam ‖ C D E Ben", difference);
  expect(faults).toEqual([]);
});

/** What a reader chooses to play a schedule, in the words of the page. */
function wordsOf({ wrong }: { readonly wrong: SimulateOptions }, moves: readonly Move[]): readonly string[] {
  return moves.map((move, index) => {
    const played = playSchedule(wrong, { moves: moves.slice(0, index) });
    const next = nextStep(prefixOf(played, played.trace.events.length - 1));
    return next.moves.find((choice) => sameData(choice.move as Data, move as Data))!.label;
  });
}

test("chapter 15: figure eight is solved by playing it", async () => {
  const { page, faults } = await open(context, server, "15-raft-log");
  const place = exerciseIn(page, "15-raft-log/figure-eight");
  await scrollTo(cellOf(page, "check-figure-eight"));
  await place.getByRole("button", { name: "Play it step by step" }).click();
  const { schedule: played } = figureEight.checks.find(({ schedule: one }) => one !== undefined)!;
  await choose(place, wordsOf(played!, schedule));
  await place.locator(".win").getByText("You did it").waitFor();
  await place.locator(".verdict.is-right").waitFor();
  // The moves are the answer now, and playing begins where the answer ends.
  await openMore(place);
  await place.locator(".player-output").getByRole("button", { name: "Reset" }).click();
  await place.getByRole("button", { name: "Play it step by step" }).click();
  await place.getByText(`Your run, ${schedule.length} choices`).waitFor();
  expect(faults).toEqual([]);
});
