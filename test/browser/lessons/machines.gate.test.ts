/** Chapter 04's queue in the picture of the machines: stepped through, played, touched and put under another load. */
import type { Locator, Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { copyOfTheCourse, withSampleChapters } from "../support/course";
import { expectOnce, newContext, open, poll, scrollTo } from "../support/harness";
import { panelOf } from "../support/lines-parts";
import { countedFromTrace, drawnIn, queueIn, stepsThroughQueue } from "../support/machines-parts";
import { buttonOf, chooseFromMenu, isInWindow, momentOf, inMotion, openMore } from "../support/player-parts";
import { browser, server, useCourse } from "../support/session";

let page: Page;
let faults: readonly string[];
let cell: Locator;

useCourse(() => withSampleChapters(copyOfTheCourse("committed", []), "04-back-pressure"), { graded: true });
beforeAll(async () => {
  ({ page, faults } = await open(
    await newContext(browser, server, { hasTouch: true, ...inMotion }),
    server,
    "04-back-pressure",
  ));
  cell = await queueIn(page);
});

const slider = (name: string): Locator => cell.getByRole("slider", { name, exact: true });
const question = (): Locator => cell.locator(".future-head h3");

/** Plays from the first upload to its arrival, and returns all the places at which its dot was drawn. */
async function placesOfFirstUpload(): Promise<readonly string[]> {
  await slider("Moment").fill("1");
  const places = await cell.getByRole("group", { name: /^Player/ }).evaluate(async (player) => {
    const seen = new Set<string>();
    const play = player.querySelector(".dlp-play")!;
    play.click();
    while (player.querySelector("[aria-label=Moment]").value === "1") {
      seen.add(player.querySelector("[data-point] circle").getAttribute("cx"));
      await new Promise((done) => player.ownerDocument.defaultView.requestAnimationFrame(done));
    }
    play.click();
    return [...seen];
  });
  return places;
}

test("at each step, the stacks and the dots are those of a plain count, also in words, beside the lines that ran", async () => {
  await stepsThroughQueue(cell);
  const [picture, code] = await Promise.all([cell.locator(".dlm").boundingBox(), panelOf(cell).boundingBox()]);
  expect(picture!.x + picture!.width).toBeLessThanOrEqual(code!.x + 1);
  await buttonOf(cell, "Hide code").click();
});

test("a message glides; with reduced motion, the run goes from step to step", async () => {
  expect((await placesOfFirstUpload()).length).toBeGreaterThan(3);
  await page.emulateMedia({ reducedMotion: "reduce" });
  expectOnce(await placesOfFirstUpload()).toHaveLength(1);
  await page.emulateMedia(inMotion);
});

test("by key, the load is lowered while it plays: it plays on, the past stays, and Undo takes it back", async () => {
  await slider("Moment").fill("4");
  await openMore(cell);
  await cell.getByRole("combobox", { name: "Speed" }).selectOption("0.25");
  await buttonOf(cell, "Play").press("Space");
  await slider("Load").press("Home");
  await question()
    .getByText(/^What if the load is only 25% as high from \d+ ms on\?$/)
    .waitFor();
  await buttonOf(cell, "Pause").waitFor();
  expect(parseFloat(await momentOf(cell))).toBeGreaterThanOrEqual(countedFromTrace()[4]!.at);
  await poll(() => slider("Load").evaluate((input) => input.matches(":focus"))).toBe(true);
  await slider("Moment").press("End");
  await poll(() => slider("Load").getAttribute("aria-valuetext")).toBe("0.25 times as high");
  const { captionsLater } = await drawnIn(cell);
  expect(captionsLater).toBeLessThan(countedFromTrace().at(-1)!.captionsLater);
  await slider("Moment").fill("3");
  expectOnce(await drawnIn(cell)).toEqual(countedFromTrace()[3]);
  await poll(() => slider("Load").getAttribute("aria-valuetext")).toBe("normal");
  await buttonOf(cell, "Undo").press("Enter");
  await question().waitFor({ state: "detached" });
  await slider("Moment").press("End");
  expectOnce(await drawnIn(cell)).toEqual(countedFromTrace().at(-1));
});

test("by key a machine crashes, and the diagram shows the same moment", async () => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await slider("Moment").fill("5");
  await buttonOf(cell, /^worker: /).press("Enter");
  expectOnce(await chooseFromMenu(cell, "crashes")).toMatch(/^What if worker crashes at/);
  await buttonOf(cell, "worker: down").waitFor();
  const moment = await momentOf(cell);
  await buttonOf(await openMore(cell), "Diagram").press("Enter");
  await cell.locator(".dlp-pane.is-chosen").waitFor();
  expectOnce(await momentOf(cell)).toBe(moment);
  await buttonOf(cell, "Machines").press("Enter");
  await buttonOf(cell, "worker: down").waitFor();
  await buttonOf(cell, "Undo").click();
  await buttonOf(cell, "More").click();
});

test("on a phone all of it is in the window, and a finger loses a message and cuts a link", async () => {
  await page.setViewportSize({ width: 390, height: 844 });
  const [web, queue] = [buttonOf(cell, /^web: /), buttonOf(cell, /^queue: /)];
  await poll(async () => (await web.boundingBox())!.x - (await queue.boundingBox())!.x).toBe(0);
  await slider("Moment").fill("1");
  await scrollTo(cell.locator(".player-output"));
  expectOnce(await Promise.all([".dlp-play", ".dlm"].map((part) => isInWindow(cell.locator(part))))).toEqual([
    true,
    true,
  ]);
  await buttonOf(cell, "upload 1 is on its way from web to queue").tap();
  expectOnce(await chooseFromMenu(cell, "is lost")).toBe("What if “upload 1” from web to queue is lost at 11 ms?");
  await buttonOf(cell, "upload 1 from web to queue is lost").waitFor();
  await scrollTo(queue);
  const box = (await queue.boundingBox())!;
  await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height + 30);
  expectOnce(await chooseFromMenu(cell, "is cut")).toContain("the link between queue and worker is cut");
  await poll(() => cell.getByRole("list", { name: "Cut links" }).textContent()).toBe(
    "The link between queue and worker is cut",
  );
  await poll(() => cell.locator("[data-cut]").count()).toBe(1);
  expect(faults).toEqual([]);
});
