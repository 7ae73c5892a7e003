/** An incident in the page: by keyboard on a server, offline on a phone, from a link, in the review and in a room. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Browser, BrowserContext, BrowserContextOptions, Locator } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { slowShop, vanishedChange } from "../../../lib/course/problems/incidents/incident-kinds";
import { openIncident } from "../../../lib/course/problems/incidents/open";
import { fragmentOf } from "../../../lib/course/problems/link";
import { roundDrawing } from "../../../lib/course/problems/practise";
import { makeCourse, shown, type CourseFolder } from "../support/course";
import { expectOnce, launch, loseConnection, newContext, open, poll, TestServer } from "../support/harness";
import type { CourseServer } from "../support/place";
import { SiteServer } from "../support/site-server";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const { id, causes } = vanishedChange;
const fence = "Reject writes under an older lease";

let browser: Browser;
let course: CourseFolder;
let site: SiteServer;
let server: TestServer;
const contexts: BrowserContext[] = [];

beforeAll(async () => {
  const cells = [
    { id: "title", type: "markdown" as const, source: "# On call\n\n## My change vanished" },
    {
      id: "round",
      source: `import { practise } from "distlab";\npractise("${id}");`,
      outputs: [shown(roundDrawing(id, {}).toMimeBundle())],
    },
  ];
  course = makeCourse(
    [
      { id: "01-first", distlab: { id: "01-first", title: "First" }, cells: cells.slice(0, 1) },
      { id: "on-call", distlab: { id: "on-call", title: "On call" }, cells },
    ],
    {},
  );
  site = new SiteServer(course, false);
  server = new TestServer(course, false);
  [browser] = await Promise.all([launch(), site.start(), server.start()]);
});
afterEach(() => Promise.all(contexts.splice(0).map((context) => context.close())));
afterAll(async () => {
  await browser?.close();
  await Promise.all([site?.close(), server?.close()]);
  course.remove();
});

async function visit(host: CourseServer, place: string, options: BrowserContextOptions = {}) {
  const context = await newContext(browser, host, options);
  contexts.push(context);
  const opened = await open(context, host, place);
  return { ...opened, card: opened.page.getByRole("region", { name: "Incident" }) };
}

async function choose(card: Locator, name: string): Promise<void> {
  await card.getByRole("radio", { name, exact: true }).click();
  await card.locator("footer .primary").click();
}

test("a case is diagnosed by keyboard, marked only after the action, and saved once", async () => {
  const { page, card, faults } = await visit(server, "");
  const loads = "performance.getEntriesByType('resource').filter(({ name }) => name.includes('incidents')).length";
  expectOnce(await page.evaluate(loads)).toBe(0);
  await page.getByRole("link", { name: /^On call Diagnose/ }).click();
  await card.getByRole("radio").first().press("Enter");
  await card.getByText("Choose a cause first.").waitFor();
  await poll(() => page.evaluate(loads)).toBe(1);
  await page.keyboard.press("Space");
  await page.keyboard.press("Enter");
  await card.getByRole("radio", { name: fence }).waitFor();
  await poll(() => card.getByRole("img", { name: "0 of 5 answered" }).count()).toBe(1);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  await page.keyboard.press("Enter");
  const own = card.getByRole("region", { name: "Your action" });
  await own.getByText("Not fixed.").waitFor();
  await card.getByText(`Why not “${causes.failover}”?`).waitFor();
  await poll(() => card.getByTitle("Deciding evidence").allTextContents()).toContainEqual(
    expect.stringContaining("lease 2 expired"),
  );
  expectOnce(await card.innerText()).not.toMatch(/Fencing|older lease|A pause can outlast/);
  await card.getByRole("button", { name: "Show what fixes it" }).press("Enter");
  await card.getByRole("region", { name: "Other actions" }).getByText("Fixed.", { exact: true }).waitFor();
  await poll(() => page.locator(":focus").innerText()).toMatch(/^Fencing token/);
  await page.evaluate(axe);
  expectOnce(await page.evaluate("axe.run('.incident').then((found) => found.violations)")).toEqual([]);
  await card.getByRole("button", { name: "Try another action" }).click();
  await choose(card, fence);
  await own.getByText("Fixed.", { exact: true }).waitFor();
  await poll(() => server.ask("course/practice")).toMatchObject([{ id, given: { case: 1 }, isRight: false }]);
  await card.getByRole("button", { name: "Next case" }).click();
  await page.reload();
  await card.getByText("Case 2 of 5").waitFor();
  expect(faults).toEqual([]);
});

test("a case stays through Back and a reload until the reader leaves it, and a copied entry is one line", async () => {
  const { page, card, faults } = await visit(site, "on-call");
  const logs = await card.getByRole("group", { name: "Evidence" }).innerText();
  expect(logs).toMatch(/^\d\d:\d\d\.\d\d WARN lease 2 expired$/m);
  await choose(card, causes.failover);
  await poll(async () => Object.values((await site.ask("course/practice")) as object)).toHaveLength(1);
  await page.goto(`${site.origin}/01-first.html`);
  await page.goBack();
  await card.getByText(`Your diagnosis: ${causes.failover}.`).waitFor();
  await poll(() => card.getByRole("img", { name: "0 of 5 answered" }).count()).toBe(1);
  await choose(card, fence);
  await card.getByText("Fencing token.").waitFor();
  await page.reload();
  await card.getByText(`You chose: ${fence}`).waitFor();
  await card.getByRole("img", { name: "1 of 5 answered, 0 right" }).waitFor();
  await card.getByRole("button", { name: "Next case" }).click();
  await card.getByText("Case 2 of 5").waitFor();
  expect(Object.values((await site.ask("course/practice")) as object)).toHaveLength(1);
  expect(faults).toEqual([]);
});

test("the pointer and the keyboard mark one moment in all graphs, and name the change there", async () => {
  const { page, card } = await visit(site, "");
  await page.goto(`${site.origin}/index.html#${fragmentOf({ kind: slowShop.id, given: { case: 1 } })}`);
  const marks = () => card.locator("svg .moment").allTextContents();
  const graph = card.getByRole("img", { name: /first tries: / });
  const { width } = (await graph.boundingBox())!;
  await graph.hover({ position: { x: 0.44 * width, y: 50 } });
  await poll(marks).toEqual(Array(8).fill("28 s: release"));
  await page.mouse.move(0, 0);
  await poll(marks).toEqual([]);
  await card.getByRole("slider", { name: "Mark a moment in all graphs" }).focus();
  await poll(marks).toEqual(Array(8).fill("27 s: backup and newsletter"));
  await page.keyboard.press("ArrowLeft");
  await poll(marks).toEqual(Array(8).fill("26 s"));
});

test(
  "the shop opens from a link on a phone that is offline, and gives the same numbers as in Node",
  { tags: "release" },
  async () => {
    const { page, card } = await visit(site, "on-call", {
      viewport: { width: 390, height: 844 },
    });
    await loseConnection(page);
    const problem = { kind: slowShop.id, given: { case: 1 } };
    const plan = ["Roll back the release", "Shed load with short queues"];
    await page.goto(`${site.origin}/index.html#${fragmentOf(problem)}`);
    await card.getByRole("img", { name: /first tries: \D+\d+ / }).waitFor();
    await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(390);
    await choose(card, slowShop.causes.badRelease);
    await choose(card, plan[0]!);
    await card.getByText("What do you do next?").waitFor();
    await choose(card, plan[1]!);
    await card.getByRole("region", { name: "Your action" }).getByText(openIncident(problem).act(plan).result).waitFor();
    await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(390);
    await card.getByRole("button", { name: "Another case" }).click();
    await choose(card, slowShop.causes.hotKey);
    await page.reload();
    await card.getByText(`Your diagnosis: ${slowShop.causes.hotKey}.`).waitFor();
  },
);

test("a miss comes back in the review, also after a link to an unknown case", async () => {
  const { page, card } = await visit(site, "on-call");
  await choose(card, causes.failover);
  await choose(card, fence);
  await card.getByText("Not quite").waitFor();
  // The card does not wait until the diagnosis is stored.
  await poll(async () => Object.values((await site.ask("course/practice")) as object)).toMatchObject([
    { id, isRight: false },
  ]);
  await page.goto(`${site.origin}/index.html#${fragmentOf({ kind: id, given: { case: 99 } })}`);
  await page.getByText("This link cannot be opened").waitFor();
  await page.clock.setSystemTime(Date.now() + 2 * 86_400_000);
  await page.goto(`${site.origin}/index.html#review`);
  await page.reload();
  await choose(card, causes.staleRead);
  await poll(async () => Object.values((await site.ask("course/practice")) as object)).toHaveLength(2);
  await page.reload();
  await card.getByText(`Your diagnosis: ${causes.staleRead}.`).waitFor();
});

test("a simulator that could not be loaded can be tried again", async () => {
  const { page, card } = await visit(server, "");
  await page.route(/incidents\.js/, (route) => route.fulfill({ status: 503 }), { times: 1 });
  await page.getByRole("link", { name: /^On call Diagnose/ }).click();
  await card.getByText("status 503").waitFor();
  await card.getByRole("button", { name: "Try again" }).click();
  await card.getByText(vanishedChange.question).waitFor();
});

test(
  "a room can read the evidence, votes on the cause and on the action, and nothing is saved",
  { tags: "release" },
  async () => {
    const { page, card } = await visit(site, "");
    await page.goto(`${site.origin}/on-call.html?present#cell-round`);
    const cause = card.getByRole("button", { name: `Add a hand to: ${causes.expiredLease}` });
    await cause.waitFor();
    const sizes =
      (await page.evaluate(`[...document.querySelectorAll(".incident :is(.incident-evidence span, li button)")]
    .map((one) => parseFloat(getComputedStyle(one).fontSize) * one.currentCSSZoom)`)) as number[];
    expect(sizes.toSorted((one, other) => one - other)[0]).toBeGreaterThanOrEqual(18);
    await card.locator(".incident-question").evaluate((question) => question.scrollIntoView({ behavior: "instant" }));
    await cause.click();
    await page.keyboard.press("ArrowRight");
    await card.getByRole("button", { name: `Add a hand to: ${fence}` }).click();
    await page.keyboard.press("ArrowRight");
    await card.getByText("Right diagnosis").waitFor();
    await card.getByText(`You chose: ${fence}`).waitFor();
    await page.goto(`${site.origin}/on-call.html`);
    await card.getByText("Case 1 of 5").waitFor();
  },
);
