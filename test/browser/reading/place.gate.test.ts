/** A reader returns to the place that they last saw: on the tour, after a reload, and after looking something up. */
import type { Page } from "playwright-core";
import { test } from "vitest";
import { eveningTour } from "../../../app/course/evening-tour";
import type { Progress } from "../../../app/course/api-types";
import { copyOfTheCourse } from "../support/course";
import { open, poll } from "../support/harness";
import { context, server, useCourse, useNewReader } from "../support/session";
import { flush, rendered } from "../support/idle";

const [, stop] = eveningTour.stops;
const elsewhere = "12-leader-election";

useCourse(() => copyOfTheCourse("committed", [...eveningTour.stops.map(({ chapter }) => chapter), elsewhere]));
useNewReader();

const savedIn = async (chapter: string) => ((await server.ask("course/progress")) as Progress).chapters[chapter];

async function settled(page: Page): Promise<void> {
  await page.locator("html[data-live] .cell").first().waitFor();
  await rendered(page);
}

/** The cell in the upper part of the window, and its distance from the window's top in steps of 20 pixels. */
const placeIn = (page: Page): Promise<string> =>
  page.locator("main [data-cell]:visible").evaluateAll((cells) => {
    const cell = cells.find((one) => one.getBoundingClientRect().bottom > 200)!;
    return `${cell.dataset["cell"]} ${Math.round(cell.getBoundingClientRect().top / 20)}`;
  });

async function readOn(page: Page): Promise<string> {
  await settled(page);
  const before = await placeIn(page);
  await page.mouse.move(640, 120);
  await page.mouse.wheel(0, 900);
  await poll(() => placeIn(page)).not.toBe(before);
  await flush(page);
  return placeIn(page);
}

async function atSecondStop(): Promise<Page> {
  const { page } = await open(context, server, "");
  await page.locator('a[href$="#evening"]').first().click();
  await page.getByRole("link", { name: stop!.title, exact: true }).click();
  return page;
}

test("Continue leads to where the reader stopped on the tour, each time", async () => {
  const first = await atSecondStop();
  const place = await readOn(first);
  await poll(async () => (await savedIn(stop!.chapter))?.cell).toBeTypeOf("string");
  await first.close();
  for (const visit of ["second", "third"]) {
    const { page } = await open(context, server, "");
    await page.getByRole("link", { name: /^Continue with step 2 of/ }).click();
    await page.getByRole("link", { name: /Continue with step 2 ·/ }).click();
    await settled(page);
    await poll(() => placeIn(page), `the ${visit} visit`).toBe(place);
    await page.close();
  }
});

test("a reload and Back keep the place, and the link that led there still leads to its section", async () => {
  const page = await atSecondStop();
  await settled(page);
  const [address, atSection] = [page.url(), await placeIn(page)];
  const place = await readOn(page);
  await page.reload();
  await settled(page);
  await poll(() => placeIn(page)).toBe(place);
  await page.goto(`${server.origin}/index.html#/`);
  await page.goBack();
  await settled(page);
  await poll(() => placeIn(page)).toBe(place);
  await page.goto(`${server.origin}/index.html#/`);
  await page.goto(address);
  await settled(page);
  await poll(() => placeIn(page)).toBe(atSection);
});

test("search hits in the step's chapter and in another one move neither the route nor the place in the step", async () => {
  const page = await atSecondStop();
  const place = await readOn(page);
  for (const [words, hit] of [
    ["two generals problem", /· 05/],
    ["fencing token", /term · 12/],
  ] as const) {
    await page.getByRole("button", { name: /^Search/ }).click();
    await page.getByRole("combobox", { name: /^Search/ }).fill(words);
    await page.getByRole("option", { name: hit }).first().click();
    await poll(() => placeIn(page)).not.toBe(place);
  }
  await page.waitForURL(new RegExp(elsewhere));
  await readOn(page);
  await page.getByRole("link", { name: "distlab" }).first().click();
  await page.getByRole("link", { name: /^You last read\s*12/ }).waitFor();
  await page.getByRole("link", { name: /^Continue with step 2 of/ }).click();
  await page.getByRole("link", { name: /Continue with step 2 ·/ }).click();
  await settled(page);
  await poll(() => placeIn(page)).toBe(place);
});

test("the search says that it is loading, and keeps an Enter that comes early", async () => {
  const { page } = await open(context, server, "");
  const entries = Promise.withResolvers<void>();
  await page.route("**/course/search", (request) => entries.promise.then(() => request.continue()));
  await page.getByRole("button", { name: /^Search/ }).click();
  await page.getByRole("combobox", { name: /^Search/ }).fill("fencing token");
  await page.keyboard.press("Enter");
  await poll(() => page.locator(".search-note").innerText()).toContain("Loading");
  entries.resolve();
  await poll(() => page.url()).toContain(elsewhere);
});
