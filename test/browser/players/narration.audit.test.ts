/** The narrated runs of the other chapters, and a narrated run on a phone, on a wall, in print and after an edit. */
import { expect, test } from "vitest";
import { cellOf, expectOnce, newContext, poll, run, textOf, type } from "../support/harness";
import { buttonOf, chooseFromMenu, isInWindow, momentOf, inMotion } from "../support/player-parts";
import { browser, server } from "../support/session";
import { election, make, next, placeOf, playerIn, press, save, sentenceOf, testStoriesOf } from "./narration";

testStoriesOf((chapter) => chapter !== election);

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
