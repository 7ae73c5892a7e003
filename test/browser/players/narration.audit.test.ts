/**
 * Walks through each chapter's narrated run, and does one thing to try of each kind. With DISTLAB_STOPS set to a folder,
 * it does them all, and saves a screenshot of each stop there.
 */
import { join } from "node:path";
import type { Browser, BrowserContextOptions, Locator } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { stories, type StoryChange } from "../../notebooks/narration/chapters";
import { sampledIf } from "../../support/sample";
import { copyOfTheCourse, type CourseFolder } from "../support/course";
import {
  cellOf,
  expectOnce,
  launch,
  newContext,
  open,
  poll,
  run,
  scrollTo,
  TestServer,
  textOf,
  type,
} from "../support/harness";
import { buttonOf, chooseFromMenu, isInWindow, momentOf, inMotion } from "../support/player-parts";

const election = "14-raft-election";
let course: CourseFolder;
let server: TestServer;
let browser: Browser;
let faults: readonly string[] = [];

beforeAll(async () => {
  course = copyOfTheCourse("committed", [...new Set(stories.map(({ chapter }) => chapter))]);
  server = new TestServer(course);
  [browser] = await Promise.all([launch(), server.start()]);
});
afterEach(async () => {
  await Promise.all(browser.contexts().map((context) => context.close()));
  expect(faults).toEqual([]);
});
afterAll(async () => {
  await browser?.close();
  await server?.close();
  course?.remove();
});

async function playerIn(chapter: string, cell: string, options: BrowserContextOptions = {}): Promise<Locator> {
  const opened = await open(
    await newContext(browser, server, { viewport: { width: 1280, height: 720 }, ...options }),
    server,
    chapter,
  );
  ({ faults } = opened);
  await scrollTo(cellOf(opened.page, cell).locator(".outputs"));
  const player = cellOf(opened.page, cell).locator(".player-output:has([data-narrated])").last();
  await player.locator(".dln-sentence").waitFor();
  await scrollTo(player);
  return player;
}

const sentenceOf = (player: Locator): Promise<string> => player.locator(".dln-sentence").innerText();
const placeOf = (player: Locator): Promise<string> => player.locator(".dln-place").innerText();
const press = (player: Locator, key: string): Promise<void> => player.locator(".dlp").press(key);

async function save(player: Locator, chapter: string, name: string): Promise<void> {
  const folder = process.env["DISTLAB_STOPS"];
  if (folder) await player.screenshot({ path: join(folder, chapter.slice(0, 2), `${name}.png`) });
}

async function next(player: Locator): Promise<boolean> {
  const button = player.locator(".dln-next");
  if ((await button.getAttribute("aria-disabled")) === "true") return false;
  // While outputs above it load, the button moves by less than a pixel. Playwright would then scroll it to the window's edge.
  await button.click({ force: true });
  return true;
}

async function make(player: Locator, { stop, click, choose, isControl }: StoryChange): Promise<void> {
  if (isControl) {
    const outputs = player.locator("xpath=ancestor::*[@class='outputs']");
    return outputs.locator(".output", { hasText: click }).getByRole("radio", { name: choose, exact: true }).click();
  }
  if (stop)
    while (!stop.test(await sentenceOf(player))) expectOnce(await next(player), `a stop that says ${stop}`).toBe(true);
  if ((await player.locator(".dlm").count()) === 0) await clickInDiagram(player, click);
  else {
    const names = await player.locator(".dlm button").allTextContents();
    expect(names).toContainEqual(expect.stringMatching(click));
    const target = buttonOf(player.locator(".dlm"), click).first();
    // A message's words may cover the spot of a link's button.
    await (names.find((name) => click.test(name))!.startsWith("Link between") ? target.press("Enter") : target.click());
  }
  await chooseFromMenu(player, choose);
}

/** Clicks a node's line at the current moment, or else the last visible label of a message. */
async function clickInDiagram(player: Locator, name: RegExp): Promise<void> {
  const nodes = player.locator(".dlp-head [font-weight]");
  const lane = (await nodes.allTextContents()).findIndex((node) => name.test(`${node}:`));
  const target = lane < 0 ? player.locator(".dlp-main .halo text:visible", { hasText: name }).last() : nodes.nth(lane);
  const { x, width } = (await target.boundingBox())!;
  const { y, height } = (await (lane < 0 ? target : player.locator("path.dlp-line")).boundingBox())!;
  await player.page().mouse.click(x + width / 2, y + height / 2);
}

/** A cell for each kind of change. test/notebooks/narration/reader.gate.test.ts solves every task without a page. */
const triedCells = {
  "a link is cut": "retried-order",
  "a message is lost": "quiet-day",
  "a message is late": "stale-price",
  "a click in a diagram": "three-nodes",
  "a machine restarts": "first-run",
  "a machine resumes": "fenced",
  "several machines crash": "player",
  "a link is repaired": "sam-and-ben",
  "a control is set": "harmful-run",
};

for (const { chapter, cell, solution } of stories) {
  const isTried = Object.values(triedCells).includes(cell) || Boolean(process.env["DISTLAB_STOPS"]);
  test(
    `${chapter} ${cell}: the stops fit 1280 × 720${isTried ? ", and the thing to try can be done" : ""}`,
    sampledIf(chapter === election),
    async () => {
      const player = await playerIn(chapter, cell);
      const heights: number[] = [];
      do {
        heights.push((await player.boundingBox())!.height);
        await save(player, chapter, `${cell}-${String(heights.length).padStart(2, "0")}`);
      } while (await next(player));
      await poll(() => placeOf(player)).toContain(`${heights.length} of ${heights.length}`);
      expect([new Set(heights).size, await isInWindow(player)], `heights: ${heights}`).toEqual([1, true]);
      expect(solution.length).toBeLessThanOrEqual(5);
      if (!isTried) return;
      await buttonOf(player, "Try it").click();
      await player.locator(".dln-hint.is-task").waitFor();
      await player.evaluate(`(() => {
      const output = document.activeElement.closest(".outputs");
      new ResizeObserver(() => (window.lowest = Math.min(window.lowest ?? Infinity, output.offsetHeight))).observe(output);
    })()`);
      for (const change of solution) await make(player, change);
      await press(player, "End");
      await save(player, chapter, "tried");
      await poll(() => player.locator(".dln-try").innerText()).toMatch(/^✓ You did it/);
      // The first change runs the cell again, and the player stays meanwhile.
      await poll(() => player.page().evaluate<number>("lowest")).toBeGreaterThan(0.8 * heights[0]!);
    },
  );
}

test("on a phone, with motion: taps, keys and a clicker move by stops, and a cut link is told and undone", async () => {
  const player = await playerIn(election, "player", {
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    ...inMotion,
  });
  const clicker = (detail: number) =>
    player
      .locator(".player-host")
      .evaluate(
        (host, by) => host.dispatchEvent(new CustomEvent("distlab-stop", { detail: by, cancelable: true })),
        detail,
      );
  expectOnce(await clicker(-1)).toBe(true);
  await buttonOf(player, "Next").tap();
  await poll(() => placeOf(player)).toMatch(/^2 of 9/);
  await save(player, "on a phone", "stop");
  await poll(() => player.ariaSnapshot()).toMatch(/A: candidate for term 1; timer: \d+ ms are up; 1 vote, needs 3/);
  expectOnce(await clicker(1)).toBe(false);
  await poll(() => placeOf(player)).toMatch(/^3 of 9/);
  await press(player, "ArrowRight");
  await poll(() => placeOf(player)).toMatch(/^4 of 9/);
  const { x, y, width, height } = (await buttonOf(player, "Link between A and B").boundingBox())!;
  await press(player, "Home");
  await player.page().touchscreen.tap(x + width / 2, y + height / 2);
  await chooseFromMenu(player, "is cut");
  await poll(() => sentenceOf(player)).toMatch(/^The link between A and B is cut/);
  await save(player, "on a phone", "cut");
  await buttonOf(player, "Undo").tap();
  await poll(() => placeOf(player)).toMatch(/^1 of 9/);
});

test("a message's menu and Undo leave the story at a sentence, and print says which one is pictured", async () => {
  const player = await playerIn(election, "player");
  while (!(await placeOf(player)).startsWith("5 of")) await next(player);
  await buttonOf(player, "heartbeat from A arrives at B").click();
  await player.getByRole("menu").waitFor();
  await poll(() => placeOf(player)).toMatch(/^5 of 9/);
  await chooseFromMenu(player, "arrives twice");
  await poll(() => sentenceOf(player)).toBe("The message “heartbeat” from A to B is duplicated.");
  await make(player, { click: /^D:/, choose: "crashes" });
  await buttonOf(player, "Undo").click();
  await poll(() => sentenceOf(player)).not.toMatch(/^D crashes/);
  await poll(() => placeOf(player)).toMatch(/^\d+ of/);
  const sentence = await sentenceOf(player);
  await player.page().emulateMedia({ media: "print" });
  await poll(() => player.locator(".is-pictured").innerText()).toBe(sentence);
});

test("without scripts, the page has the numbered stops", async () => {
  const page = await (await newContext(browser, server, { javaScriptEnabled: false })).newPage();
  await page.goto(`${server.origin}/${election}.html`);
  const room = page.locator(".player-room[data-narrated]").first();
  await poll(() => room.getByRole("img").getAttribute("aria-label")).toMatch(
    /1\. \(0 ms\) No server leads[^]*In the end/,
  );
  await save(room, "no scripts", "stops");
});

test("on a wall, the story fits above the presenter's bar", async () => {
  const player = await playerIn(election, "player");
  await player.page().goto(`${server.origin}/${election}.html?present#cell-player`);
  await press(player, "ArrowRight");
  await save(player, "on a wall", "wall");
  expect([await placeOf(player), await isInWindow(player)]).toEqual([expect.stringMatching(/^2 of 9/), true]);
});

test("on a phone, the task and the machines are seen together", async () => {
  const player = await playerIn("15-raft-log", "sam-and-ben", {
    viewport: { width: 390, height: 844 },
  });
  while (await next(player));
  await buttonOf(player, "Try it").click();
  await poll(() => sentenceOf(player)).toMatch(/^The network is cut/);
  await save(player, "on a phone", "task");
  for (const part of await player.locator(".dln-try, .dln-hint, [aria-label=Machines] > li").all())
    await poll(() => isInWindow(part)).toBe(true);
});

test("a message on its way to a crashed machine can be lost, and the panel of choices covers no button", async () => {
  const player = await playerIn("13-paxos", "one-accepted");
  await make(player, { stop: /starts ballot 1C/, click: /on its way from C to A/, choose: "is lost" });
  await poll(() => player.locator(".future-head h3").innerText()).toMatch(
    /^What if “promise 1C\?” from C to A is lost/,
  );
  await buttonOf(player, "Copy link").waitFor();
  await press(player, "Enter");
  await player.locator(".what-if").waitFor();
  await save(player, "on the diagram", "panel");
  const foot = (await player.locator(".dln-foot").boundingBox())!;
  for (const part of await player.locator(".dlm-stage, .what-if").all()) {
    const { y, height } = (await part.boundingBox())!;
    expect(y + height).toBeLessThanOrEqual(foot.y + 1);
  }
});

const slowRetries = `import { player, sequential, service, show, simulate, slider, tell } from "distlab";
const latencyMs = slider(10, { label: "Latency", min: 10, max: 70, step: 10 });
const B = service({ state: { count: 0 }, requests: { add: (state) => ++state.count } });
const Ann = sequential({ retryMs: 300, main: () => B.at("B").add() });
const narrator = { rules: ["Ann asks again."], step: tell.call, pending: tell.pending, ending: () => "Done." };
show(player(simulate({ protocol: { Ann, B }, network: { latencyMs }, untilMs: 50 }), { narrator }));`;

// These come last, since the page saves their edits.
test("an edit marks the rules, a slider keeps a change or names it, and a story can be kept going", async () => {
  const player = await playerIn("13-paxos", "accepted");
  const [page, mark] = [player.page(), player.getByText("these original rules may no longer hold")];
  expectOnce(await mark.isVisible()).toBe(false);
  await type(page, "accepted", slowRetries);
  await run(page, "accepted");
  await poll(() => sentenceOf(player)).toMatch(/^Ann sends/);
  await mark.waitFor();
  await make(player, { stop: /and answers/, click: /on its way from B to Ann/, choose: "is lost" });
  await press(player, "End");
  const slider = cellOf(page, "accepted").getByRole("slider", { name: "Latency" });
  await slider.press("End");
  await player.getByText("No longer applies: “1” from B to Ann is lost at 11 ms.").waitFor();
  await slider.fill("20");
  await player.getByText("What if “1” from B to Ann is lost at 21 ms?").waitFor();
  await poll(() => sentenceOf(player)).toBe("This is not over yet. Ann still waits for an answer from B.");
  await save(player, "on the diagram", "waiting");
  await buttonOf(player, "Keep going").click();
  await poll(() => sentenceOf(player)).toMatch(/sends “add” again/);
});

test("the details open at the same moment, and a story can be told on the diagram", async () => {
  const player = await playerIn(election, "player");
  const page = player.page();
  await next(player);
  await buttonOf(player, "Show details").click();
  expectOnce(await momentOf(player)).toMatch(/timer “election” fires at A$/);
  await save(player, "on the diagram", "details");
  await buttonOf(player, "Hide details").click();
  await poll(() => placeOf(player)).toMatch(/^2 of 9/);
  await type(page, "player", (await textOf(page, "player")).replace("narrator:", 'picture: "diagram", narrator:'));
  await run(page, "player");
  await player.locator("[data-story] .dlp-main").waitFor();
  await make(player, { stop: /now leads/, click: /^A:/, choose: "crashes" });
  await poll(() => sentenceOf(player)).toMatch(/^The leader A crashes/);
  await press(player, "ArrowLeft");
  await save(player, "on the diagram", "diagram");
  await poll(() => player.locator(".dln-named > circle").count()).toBeGreaterThan(0);
});
