/** The short answers: each runs on a phone from a site, and the served pages lead to them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { BrowserContext } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { compareOutputs } from "../../../app/notebook/compare-outputs";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { copyOfTheCourse, withSampleChapters, shortAnswers, type CourseFolder } from "../support/course";
import { cellOf, expectOnce, newContext, open, outputOf, poll, savedIs, serve } from "../support/harness";
import type { CourseServer } from "../support/place";
import { runsWhole } from "../support/run-all";
import { SiteServer } from "../support/site-server";
import { browser, useBrowser } from "../support/session";

const phone = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
const committed = (id: string) =>
  parseNotebook(readFileSync(join(import.meta.dirname, `../../../notebooks/${id}.ipynb`), "utf8"));
const aboutOf = (id: string) =>
  committed(id).metadata["distlab"] as { title: string; description: string; asked: string[] };

/** The pages that repair a design step by step show their first run before the cell `picture`, in these cells. */
const firstRunCells: Record<string, string> = {
  "q-control-loop": "on-events",
  "q-durable-execution": "first-crashes",
  "q-object-storage": "mechanism",
};

let course: CourseFolder;
let server: CourseServer;
let context: BrowserContext;

useBrowser();

async function closeCourse(): Promise<void> {
  await context?.close();
  await server?.close();
  course?.remove();
}

/** A page that was loaded without scripts has its title, its description and its text. */
async function isReadable(id: string): Promise<void> {
  const still = await newContext(browser, { origin: server.origin, enter }, { javaScriptEnabled: false });
  const page = await still.newPage();
  await page.goto(`${server.origin}/${id}.html`);
  const { title, description } = aboutOf(id);
  await poll(() => page.title()).toBe(`${title} · distlab`);
  await poll(() => page.locator('meta[name="description"]').getAttribute("content")).toBe(description);
  await poll(() => cellOf(page, "real-systems").innerText()).toContain("What real systems do");
  await still.close();
}

/** A site has no log-in, and reads the saved work of the last context that entered. */
const enter = async (other: BrowserContext): Promise<void> =>
  server instanceof SiteServer ? undefined : server.enter(other);

describe("on a site", () => {
  beforeAll(async () => {
    course = copyOfTheCourse("cleared", shortAnswers());
    const site = new SiteServer(course, false);
    await site.start();
    server = site;
    // The copy for use without a connection is tested elsewhere.
    context = await newContext(browser, server, { ...phone, serviceWorkers: "block" });
  }, 300_000);
  afterAll(closeCourse);

  test("an answer is readable without scripts", () => isReadable("q-bulkheads"));

  test.each(shortAnswers())("%s reproduces its outputs, with its idea on the first screen", async (id) => {
    const opened = await open(context, server, id);
    const { page } = opened;
    await runsWhole(opened, id);
    await savedIs(page, "saved");
    const { cells } = committed(id);
    const differences = async () => {
      const { content } = (await server.ask(`api/contents/notebooks/${id}.ipynb`)) as {
        content: { cells?: typeof cells };
      };
      const options = { mode: "exact", cleanPaths: String } as const;
      return cells.flatMap(
        (cell, at) => compareOutputs(cell["outputs"], content.cells?.[at]?.["outputs"], options) ?? [],
      );
    };
    await poll(differences).toEqual([]);
    await page.evaluate("scrollTo(0, 0)");
    const idea = await outputOf(page, "idea").locator("svg:visible").first().boundingBox();
    expect(idea!.y + idea!.height).toBeLessThanOrEqual(phone.viewport.height);
    const ideaCell = await cellOf(page, "idea").boundingBox();
    const box = await outputOf(page, firstRunCells[id] ?? "picture").boundingBox();
    await poll(() => outputOf(page, "picture").locator("svg text").count()).toBeGreaterThan(0);
    expect(box!.y + box!.height - (ideaCell!.y + ideaCell!.height)).toBeLessThanOrEqual(2 * phone.viewport.height);
    await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(phone.viewport.width);
    await page.close();
  });

  test("a notebook of the reader's own may be called like one", async () => {
    const page = await context.newPage();
    await page.goto(`${server.origin}/`);
    await page.getByLabel("Title of the new notebook").fill("Q and A");
    await page.getByRole("button", { name: "New notebook" }).click();
    await page.getByRole("heading", { name: "Q and A" }).waitFor();
    await page.reload();
    await page.getByRole("heading", { name: "Q and A" }).waitFor();
    expect(page.url()).toMatch(/#\/q-and-a$/);
  });
});

describe("on the course's server", () => {
  const [chapter, id] = ["04-back-pressure", "q-bulkheads"];
  beforeAll(async () => {
    course = withSampleChapters(copyOfTheCourse("committed", [chapter, id]), chapter);
    server = await serve(course);
    context = await newContext(browser, server);
  });
  afterAll(closeCourse);

  test("an answer is readable without scripts", () => isReadable(id));

  test("the first page leads to all questions, and those to their answers; a chapter leads to its answers", async () => {
    const { page, faults } = await open(context, server, "");
    const { title, asked } = aboutOf(id);
    await poll(() => page.locator(".kicker").first().innerText()).toMatch(/^1 chapter /i);
    expectOnce(await page.getByRole("link", { name: title }).count()).toBe(0);
    await page.getByRole("main").getByRole("link", { name: "Questions and answers" }).click();
    const filter = page.getByRole("searchbox", { name: "Filter the questions" });
    await filter.waitFor();
    await page.getByRole("link", { name: asked[0]! }).click();
    await page.getByRole("heading", { name: title }).waitFor();
    await poll(() => page.locator(".kicker").innerText()).toMatch(/^short answer · 5 minutes · builds on \d\d/i);

    await page
      .getByRole("navigation", { name: "Chapters" })
      .getByRole("link", { name: "Questions and answers" })
      .click();
    await filter.fill("zebra");
    await page.getByText("No question has all of these words.").waitFor();
    await filter.fill("Retry wait");
    await page.getByRole("link", { name: "How long should a client wait between retries?" }).click();
    await page.waitForURL(`**/${chapter}.html#section-when-to-retry`);
    await page.getByRole("heading", { name: "When to retry" }).waitFor();
    await page.goBack();
    await poll(() => filter.inputValue()).toBe("Retry wait");
    await filter.fill("");
    await page.locator(".questions summary").last().click();
    const own = page.locator(`.questions li li a[href^="${chapter}"]`).last();
    const question = await own.innerText();
    await own.click();
    await page.locator("details[open] > summary", { hasText: question }).waitFor();
    await page.getByRole("navigation", { name: "Short answers" }).getByRole("link", { name: title }).click();
    await page.waitForURL(`**/${id}.html`);
    expect(faults).toEqual([]);
  });
});
