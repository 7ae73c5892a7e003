/** The player in the page, on small runs that share one page and one kernel. player.audit.test.ts has the course's own chapters. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Locator, Page } from "playwright-core";
import { afterEach, beforeAll, expect, test } from "vitest";
import { makeCourse } from "../support/course";
import { cellOf, ended, expectOnce, newContext, open, poll, scrollTo } from "../support/harness";
import { showCode } from "../support/lines-parts";
import {
  answerIsInWindow,
  buttonOf,
  chooseFromMenu,
  clickBeside,
  isInWindow,
  momentOf,
  timesWhilePressing,
  touchPlayer,
  openMore,
} from "../support/player-parts";
import { browser, server, useCourse } from "../support/session";

const cells = {
  setup: `import { crash, partition, playSchedule, player, raft, raftElection, simulate, spaceTime } from "distlab";
import type { Protocol } from "distlab";

const five = raft({ members: 5, firstLeader: "A" });
const copying: Protocol<{ value: string | null }, { kind: "Write" | "Copy"; value: string }> = {
  name: "copying",
  members: ["client", "main", "spare"],
  start(self, _saved, out) {
    if (self === "client") out.send("main", { kind: "Write", value: "x" });
    return { value: null };
  },
  onMessage(state, { kind, value }, _from, out) {
    state.value = value;
    if (kind === "Write") out.send("spare", { kind: "Copy", value });
  },
};
const copied = simulate({ protocol: copying, network: { latencyMs: 10 } });
const failover = simulate({ protocol: five, faults: [crash("A", { atMs: 1000 })], untilMs: 2200 });`,
  quiet: "player(simulate({ protocol: five, untilMs: 2500 }));",
  cuts: `const faults = [partition([["A"]], { atMs: 50 }), partition([["E"]], { atMs: 80 })];
player(simulate({ protocol: five, faults, untilMs: 140 }), { begin: "end" });`,
  still: "spaceTime(copied);",
  own: "player(copied);",
  election: "player(simulate({ protocol: raftElection({ members: 3 }), network: { latencyMs: 10 }, untilMs: 500 }));",
  long: "player(failover);",
  riddle: "player(copied, { begin: 10 });",
  guarded: `const echo: Protocol<{ heard: number }, number> = {
  name: "echo",
  members: ["A", "B"],
  start(self, _saved, out) {
    if (self === "A") out.send("B", 1);
    return { heard: 0 };
  },
  onMessage(state, n, from, out) {
    state.heard = n;
    if (out.guard("stops at three", n < 3)) {
      out.send(from, n + 1);
    }
  },
};
player(simulate({ protocol: echo, network: { latencyMs: 10 }, untilMs: 100 }), { begin: "end" });`,
  hand: "player(playSchedule({ protocol: raftElection({ members: 5 }) }, { moves: [] }));",
};

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const desk = { width: 1360, height: 900 };

let page: Page;
let faults: readonly string[];

useCourse(() =>
  makeCourse([{ id: "01-runs", cells: Object.entries(cells).map(([id, source]) => ({ id, source })) }], {}),
);
beforeAll(async () => {
  const context = await newContext(browser, server, { viewport: desk });
  ({ page, faults } = await open(context, server, "01-runs"));
  await page.getByRole("button", { name: "Run all" }).click();
  await ended(page, "hand");
});
afterEach(async () => {
  await page.setViewportSize(desk);
  expect(faults).toEqual([]);
});

async function runOf(id: keyof typeof cells): Promise<Locator> {
  const cell = cellOf(page, id);
  await scrollTo(cell);
  await cell.locator(".dlp, .still-run svg").first().waitFor();
  return cell;
}

const firstDifference = (cell: Locator): Locator => cell.locator(".future-first").getByRole("button").first();

test("a long quiet run is stepped through to its end and back, and time never turns round", async () => {
  const cell = await runOf("quiet");
  await poll(async () => Number(await cell.getByRole("slider").getAttribute("max"))).toBeGreaterThan(500);
  await cell.getByRole("slider").focus();
  const forward = await timesWhilePressing(cell, "Step forward");
  expect(forward).toEqual(forward.toSorted((one, other) => one - other));
  expect(forward.at(-1)).toBeGreaterThan(2440);
  const back = await timesWhilePressing(cell, "Step back");
  expect(back).toEqual(back.toSorted((one, other) => other - one));
  expect(back.at(-1)).toBe(0);
});

test("the wall that is clicked is repaired, and a node that was cut off is repaired in both directions", async () => {
  const cell = await runOf("cuts");
  const wall = cell.locator(".dlp-main > g").filter({ hasText: /^80 ms to the end/ });
  const { x, y, width, height } = (await wall.boundingBox())!;
  await page.mouse.click(x + width / 2, y + height / 2);
  expectOnce(await chooseFromMenu(cell, "are repaired")).toMatch(/^What if the cut that isolates E is repaired at/);
  await poll(() => cell.getByRole("list", { name: "Log" }).innerText()).toContain("repaired: E ‖ A B C D");
  await buttonOf(cell, "Undo").click();

  const own = await runOf("own");
  await clickBeside(own, "client", 0, 0.3);
  await chooseFromMenu(own, "is cut off");
  await buttonOf(own, "What if …").click();
  await buttonOf(own, "client ‖ main spare is repaired").click();
  await own.getByText(/then the cut that isolates client is repaired/).waitFor();
  await buttonOf(await openMore(own), "Code").click();
  expect((await own.locator(".future-menu pre").innerText()).match(/healAtMs/g)).toHaveLength(2);
  await buttonOf(own, "Reset").click();
});

test("on a phone, a still diagram is seen whole, a message is lost by its name, and the answer is in view", async () => {
  await page.setViewportSize({ width: 390, height: 844 });
  const cell = await runOf("still");
  const spare = cell.locator("svg.narrow").getByText("spare", { exact: true });
  await spare.waitFor();
  await scrollTo(cell.locator(".still-run"));
  expect([await isInWindow(spare), (await spare.boundingBox())!.height > 13]).toEqual([true, true]);
  await cell.locator(".halo").getByText("Copy x").click();
  await cell.getByRole("menu", { name: "What if: Copy · main → spare" }).waitFor();
  expectOnce(await chooseFromMenu(cell, "is lost")).toBe("What if “Copy x” from main to spare is lost at 11 ms?");
  // The protocol has no view, and no client waits for a result.
  await poll(() => firstDifference(cell).innerText()).toBe(
    "Clients get the same answers as before, but main and spare no longer agree on “value”: spare ends with value = none instead of x.",
  );
  await poll(() => answerIsInWindow(cell)).toEqual([true, true, true, true]);
});

test("one link is cut, one way, for as long as the reader says", async () => {
  const cell = await runOf("own");
  await clickBeside(cell, "main", 40, 0.25);
  await cell.getByRole("menuitem", { name: "Cut one link …" }).click();
  const offer = cell.getByRole("region", { name: "What if" });
  await offer.getByLabel("Direction").selectOption("there");
  await offer.getByLabel("For how long?").fill("soon");
  await buttonOf(offer, "The link is cut").click();
  await cell.getByRole("alert").getByText("The duration is “soon”").waitFor();
  await offer.getByLabel("For how long?").fill("20");
  await poll(() => isInWindow(offer)).toBe(true);
  await buttonOf(offer, "The link is cut").click();
  await cell.getByText("What if the link from main to spare is cut for 20 ms at 1 ms?").waitFor();
  await buttonOf(await openMore(cell), "Code").click();
  await poll(() => cell.locator(".future-menu pre").innerText()).toContain(
    'cutLinks(["main"], ["spare"], { atMs: 1, healAtMs: 21 })',
  );
  await buttonOf(cell, "Undo").click();
});

test("both futures stand side by side and move together; a second change is compared with the original", async () => {
  const cell = await runOf("own");
  await clickBeside(cell, "spare", 0, 0.25);
  await chooseFromMenu(cell, "crashes");
  await poll(() => answerIsInWindow(cell)).toEqual([true, true, true, true]);
  const first = await firstDifference(cell).innerText();
  await clickBeside(cell, "client", 0, 0.3);
  expectOnce(await chooseFromMenu(cell, "pauses")).toMatch(/^What if spare crashes at 1 ms, then client pauses at/);
  await poll(() => firstDifference(cell).innerText()).toBe(first);

  const heights = async (part: string): Promise<readonly number[]> =>
    Promise.all((await cell.locator(part).all()).map(async (one) => Math.round((await one.boundingBox())!.y)));
  await page.setViewportSize({ width: 1920, height: 1000 });
  await poll(() => cell.locator(".dlp-pane").count()).toBe(2);
  const [partsBefore, partsAfter] = await heights(".dlp-parting");
  expect(partsBefore).toBe(partsAfter);
  await firstDifference(cell).click();
  expectOnce(await momentOf(cell)).toBe("20 ms, Copy · main → spare");
  await poll(() => buttonOf(cell, "Before").getAttribute("aria-pressed")).toBe("true");
  const [nowBefore, nowAfter] = await heights("path.dlp-line");
  expect(nowBefore).toBe(nowAfter);
  await buttonOf(cell, "After").click();
  expectOnce(await momentOf(cell)).toMatch(/^20 ms, .* is lost: its receiver is down$/);
});

test("by keyboard alone: change a run, hear the first difference, go to it, undo, and jump to a landmark", async () => {
  const cell = await runOf("election");
  const press = (key: string): Promise<void> => page.keyboard.press(key);
  const hasFocus = (part: Locator): Promise<void> => part.and(page.locator(":focus")).waitFor();
  await cell.focus();
  await press("ArrowDown");
  await hasFocus(cell.getByRole("group", { name: /^Player/ }));
  await press("n");
  const [, time, leader] = /^([\d.]+ ms), .* → (\w)$/.exec(await momentOf(cell))!;
  await press("Home");
  await press("Enter");
  await hasFocus(buttonOf(cell, "A crashes"));
  for (let row = 0; row < "ABC".indexOf(leader!); row++) await press("ArrowDown");
  await press("Enter");
  await hasFocus(cell.getByRole("heading", { name: `What if ${leader} crashes at 1 ms?` }));
  const heard = new RegExp(`(\\w) becomes leader at ([\\d.]+ ms), in place of ${leader}\\.`);
  await page.getByRole("status").filter({ hasText: heard }).waitFor({ state: "attached" });
  await page.evaluate(axe);
  const violations = `axe.run("[data-cell=election] .outputs").then((found) => found.violations.map(({ id }) => id))`;
  expectOnce(await page.evaluate(violations)).toEqual([]);
  await press("Tab");
  await hasFocus(firstDifference(cell));
  const [, successor, later] = heard.exec(await firstDifference(cell).innerText())!;
  await press("Enter");
  expectOnce(await momentOf(cell)).toMatch(new RegExp(`^${later}, .* → ${successor}$`));
  while ((await buttonOf(cell, "Undo").and(page.locator(":focus")).count()) === 0) await press("Tab");
  await press("Enter");
  await cell.locator(".future-head").waitFor({ state: "detached" });
  await hasFocus(cell.getByRole("group", { name: /^Player/ }));
  await press("Home");
  await press("n");
  expectOnce(await momentOf(cell)).toMatch(new RegExp(`^${time}, `));
  await press("ArrowDown");
  await hasFocus(cellOf(page, "long"));
});

test("a long run has landmarks, a search and filters, also beyond the part that is drawn", async () => {
  const cell = await runOf("long");
  await cell.locator(".dlp-mark").getByText("A crashes").waitFor();
  await touchPlayer(cell);
  await buttonOf(await openMore(cell), "Find").click();
  await cell.getByLabel("Kind of landmark").selectOption("crash");
  await buttonOf(cell, "Next crash").click();
  await poll(() => momentOf(cell)).toBe("1000 ms, A crashes");
  const field = cell.getByRole("searchbox");
  await field.fill("term=2");
  await poll(() => momentOf(cell)).toMatch(/^1[12]\d\d[.\d]* ms, timer “election”/);
  await field.fill("B 2000–2100 ms");
  await poll(() => momentOf(cell)).toMatch(/^20\d\d[.\d]* ms, .*B/);
  await cell.getByText(/^Match 1 of \d+$/).waitFor();
  await field.press("Enter");
  await cell.getByText(/^Match 2 of \d+$/).waitFor();
  await field.fill("term=9");
  await cell.getByText("No match").waitFor();
  const replies = cell.locator(".dlp-main title").filter({ hasText: "AppendEntriesReply" });
  await poll(() => replies.count()).toBeGreaterThan(0);
  await cell.getByRole("checkbox", { name: "AppendEntriesReply" }).uncheck();
  expectOnce(await replies.count()).toBe(0);
});

test("what is to be guessed does not shine through, and one button leads back to the question", async () => {
  const cell = await runOf("riddle");
  const veil = cell.locator("rect.dlp-line");
  expect([await veil.getAttribute("opacity"), Number(await veil.getAttribute("height")) > 50]).toEqual(["1", true]);
  await openMore(cell);
  await buttonOf(cell, "To the end").click();
  await buttonOf(cell, "Back to 10 ms").click();
  expectOnce(await momentOf(cell)).toMatch(/^10 ms/);
});

test("by hand, every ordinary step is offered at once, and steps that are taken back do not count", async () => {
  const cell = await runOf("hand");
  await buttonOf(cell, "What next …").click();
  await buttonOf(cell, "A's “election” timer fires").click();
  await buttonOf(cell, "B receives “RequestVote (term 1)” from A").waitFor();
  await buttonOf(cell, "E's “election” timer fires").click();
  await cell.getByText("Your run, 2 choices").waitFor();
  expect([await isInWindow(cell.locator(".what-if")), await isInWindow(cell.locator(".dlp-panes"))]).toEqual([
    true,
    true,
  ]);
  await buttonOf(cell, "Step back").click();
  await cell.getByText("What happens after step 1?").waitFor();
  await buttonOf(cell, "C receives “RequestVote (term 1)” from A").click();
  await cell.getByText("What happens after step 2?").waitFor();
  await poll(() => cell.locator(".future-head h3").innerText()).toBe("Your run, 2 choices");
  // The branch that was left is not lost.
  await buttonOf(cell, "Undo").click();
  await poll(() => momentOf(cell)).toBe("step 2, timer “election” fires at E");
});

test("the code of a step shows the guard that applied, and the run without that guard", async () => {
  const cell = await runOf("guarded");
  await showCode(cell);
  await poll(() => cell.locator(".code-decision").innerText()).toBe("This rule applied: “stops at three”.");
  await buttonOf(cell, "Line 11, did not run").waitFor();
  await buttonOf(cell, "Run without the guard “stops at three”").click();
  await buttonOf(cell, "Line 11, ran").waitFor();
});

test("a protocol of the course is read whole", async () => {
  const cell = await runOf("election");
  await showCode(cell);
  await buttonOf(cell, "Read the protocol").click();
  const reader = page.getByRole("dialog", { name: "Read the protocol" });
  await reader.locator(".code-line", { hasText: '"votes once per term"' }).waitFor();
  await buttonOf(reader, "Close").click();
});

test("a changed run is added as a cell, which runs", async () => {
  const cell = await runOf("riddle");
  await clickBeside(cell, "spare", 0, 0.25);
  await chooseFromMenu(cell, "crashes");
  await buttonOf(await openMore(cell), "Add as a cell").click();
  const added = page.locator('[data-cell^="new-"]');
  await buttonOf(added, "Run").click();
  await added.getByRole("group", { name: /^Player/ }).waitFor();
  await poll(() => added.locator(".cm-content").textContent()).toContain('crash("spare"');
});
