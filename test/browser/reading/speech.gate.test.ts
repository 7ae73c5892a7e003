/** What a screen reader finds in a chapter's accessibility tree, and what the page tells it. */
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { makeCourse } from "../support/course";
import { cellOf, newContext, open, outputOf, poll, run, scrollTo } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

const id = "05-two-generals";
const cells = [
  { id: "title", type: "markdown", source: "# Two generals" },
  {
    id: "outage",
    source: `import { chart, player, show, simulate, slider, spaceTime, table, twoGenerals } from "distlab";
const low = slider(2, { min: 0, max: 5, label: "Lowest" });
show(chart.line([9, low, 9].map((up, day) => ({ up, day })), { x: "day", y: "up", caption: "An outage" }));`,
  },
  {
    id: "own",
    source: `show({ data: { values: [{ r: 1 }] }, mark: "tick", encoding: { x: { field: "r", type: "quantitative" } } });`,
  },
  {
    id: "diagram",
    source: "const attack = simulate({ protocol: twoGenerals({ acknowledgements: 1 }) });\nshow(spaceTime(attack));",
  },
  { id: "player", source: "show(player(attack));" },
  { id: "table", source: 'show(table([{ node: "A", term: 2 }, { node: "B", term: 1 }]));' },
  { id: "long", source: 'console.log("A leads. " + "B follows. ".repeat(40));' },
] as const;

let page: Page;

useCourse(() => makeCourse([{ id, distlab: { title: "Two generals" }, cells }], {}));
beforeAll(async () => {
  ({ page } = await open(await newContext(browser, server), server, id));
});

const announced = (): Promise<string | null> => page.locator('[role="status"][aria-live]').textContent();

test("a chart is one image with its values as its name, and its slider announces the new ones", async () => {
  await run(page, "outage");
  await poll(() => cellOf(page, "outage").locator(".chart-place").ariaSnapshot()).toBe(
    `- 'img "Line chart of up by day: first 9 at 0, lowest 2 at 1, last 9 at 2. Caption: An outage."'`,
  );
  await cellOf(page, "outage").getByRole("slider").press("Home");
  await poll(announced).toBe("Line chart of up by day: first 9 at 0, lowest 0 at 1, last 9 at 2.");
});

test.each(["outage", "own"])("the chart “%s” is drawn again for a narrower window", async (cell) => {
  const width = async () => Number(await cellOf(page, cell).locator(".chart-place svg").getAttribute("width"));
  await run(page, cell);
  await poll(width).toBeGreaterThan(480);
  await page.setViewportSize({ width: 320, height: 600 });
  await scrollTo(outputOf(page, cell));
  await poll(width).toBeLessThan(320);
  await page.setViewportSize({ width: 1280, height: 900 });
});

test("a diagram is a named list of its events in order", async () => {
  await run(page, "diagram");
  await outputOf(page, "diagram")
    .getByRole("group", { name: /^Space-time diagram/ })
    .waitFor();
  const events = await outputOf(page, "diagram").getByRole("listitem").allTextContents();
  expect(events.join().match(/sends|receives/g)).toEqual(["sends", "receives", "sends", "receives"]);
});

test("a player has no live region until it is used", async () => {
  await run(page, "player");
  const player = outputOf(page, "player").getByRole("group", { name: /^Player/ });
  await player.waitFor();
  await poll(() => player.locator("[aria-live]").count()).toBe(0);
  await player.press("ArrowLeft");
  await poll(() => player.locator("[aria-live=polite]").count()).toBe(1);
});

test.each([
  ["table", /s: The first of 2 rows has node: A; term: 2$/],
  ["long", /s: A leads\.$/],
])("the run of the cell “%s” announces the beginning of its result", async (cell, sentence) => {
  await run(page, cell);
  await poll(announced).toMatch(sentence);
});

test("cells are not landmarks, and only the selected one has a control for editing", async () => {
  await cellOf(page, "long").focus();
  const chapter = page.locator(".cells");
  await poll(() => chapter.getByRole("region").count()).toBe(0);
  await poll(() => chapter.getByRole("button", { name: /^(?:Code|Text|Cell actions)$/ }).count()).toBe(1);
});
