/** The short answers: each runs on a phone from a site. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { BrowserContext } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { compareOutputs } from "../../../app/notebook/compare-outputs";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { copyOfTheCourse, shortAnswers, type CourseFolder } from "../support/course";
import { cellOf, newContext, open, outputOf, poll, savedIs } from "../support/harness";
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
  const still = await browser.newContext({ javaScriptEnabled: false });
  const page = await still.newPage();
  await page.goto(`${server.origin}/${id}.html`);
  const { title, description } = aboutOf(id);
  await poll(() => page.title()).toBe(`${title} · distlab`);
  await poll(() => page.locator('meta[name="description"]').getAttribute("content")).toBe(description);
  await poll(() => cellOf(page, "real-systems").innerText()).toContain("What real systems do");
  await still.close();
}

describe("on a site", () => {
  beforeAll(async () => {
    course = copyOfTheCourse("cleared", shortAnswers());
    const site = new SiteServer(course, false);
    await site.start();
    server = site;
    // The copy for use without a connection is tested elsewhere.
    context = await newContext(browser, server, { ...phone, serviceWorkers: "block" });
  });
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
