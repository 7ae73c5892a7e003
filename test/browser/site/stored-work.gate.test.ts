/** Work, links and addresses from before an author rewrote a chapter open on the new site. */
import { readFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, onTestFinished, test } from "vitest";
import { controlMime, predictMime } from "../../../app/notebook/display";
import { fingerprintOf } from "../../../app/notebook/fingerprint";
import { parseMergeSide } from "../../../app/work/update-chapter-copy";
import { makeCourse, shown, type CellSource } from "../support/course";
import { cellOf, expectOnce, launch, newContext, open, poll, scrollTo } from "../support/harness";
import { isInWindow } from "../support/player-parts";
import { SiteServer } from "../support/site-server";

const chapter = "05-two-generals";
const path = `notebooks/${chapter}.ipynb`;
const printed = (text: string) => [{ output_type: "stream", name: "stdout", text }];
const text = (id: string, heading: string): CellSource => ({
  id,
  type: "markdown",
  source: `${heading}\n\n${"A line.\n\n".repeat(30)}`,
});
const nap = { control: "slider", label: "Nap", initial: 940, value: 940, min: 0, max: 1000, step: 10 };
const question = { id: `${chapter}/x`, question: "How many?", choices: ["one", "two"] };

/** Format version 5 had the cell "where" with the same heading, and the heading "Summary" in the cell "summary". */
const cells: CellSource[] = [
  text("title", "# Two generals"),
  { id: "imports", source: 'import { slider } from "distlab";' },
  { id: "nap", source: "// new\nslider(940);", outputs: [shown({ [controlMime]: nap }), ...printed("at 940")] },
  { id: "edited", source: "console.log(1);", outputs: printed("1") },
  { id: "untouched", source: "console.log(2);", outputs: printed("2") },
  { id: "ask", source: "predict();", outputs: [shown({ [predictMime]: question })] },
  { id: "result", source: "3;", outputs: printed("The result.\n".repeat(30)) },
  text("uses", "## Where it is used"),
  text("summary", "## In short"),
  text("end", "## The end"),
];
const course = makeCourse([{ id: chapter, cells }], {});
const site = new SiteServer(course, false);
let browser: Browser;

beforeAll(async () => void ([browser] = await Promise.all([launch(), site.start()])));
afterAll(async () => {
  await browser.close();
  await site.close();
  course.remove();
});

async function visit(name: string) {
  const context = await newContext(browser, site);
  onTestFinished(() => context.close());
  return (await open(context, site, name, "held back")).page;
}
const heading = (page: Page, name: string) => page.locator("main").getByRole("heading", { name });

/** A saved file from the older chapter: the slider is moved, a cell is edited but not run, and "where" was read last. */
function savedFile(): string {
  const notebook = JSON.parse(readFileSync(course.notebook(chapter), "utf8"));
  notebook.cells[2].source = "slider(940);";
  const base = parseMergeSide({ text: JSON.stringify(notebook), version: "older" }, fingerprintOf).digests;
  notebook.cells[2].outputs = [shown({ [controlMime]: { ...nap, value: 620 } }), ...printed("at 620")];
  notebook.cells[3].source = "console.log(100);";
  const at = new Date().toISOString();
  const files = {
    [`.distlab/${path}`]: notebook,
    ".distlab/chapter-bases.json": { [path]: base },
    ".distlab/progress.json": {
      chapters: { [chapter]: { openedAt: at, cell: "where" } },
      leftOff: { chapter, cell: "where", at },
    },
  };
  const entries = Object.entries(files).map(([name, content]) => [name, { text: JSON.stringify(content), at }]);
  return JSON.stringify({ distlabWork: 1, files: Object.fromEntries(entries) });
}

test("a loaded file brings its position and its slider, and results of other code are marked", async () => {
  const page = await visit("");
  await page.getByText(/^distlab \d+\.\d+\.\d+$/).waitFor();
  const file = { name: "distlab-work.json", mimeType: "application/json", buffer: Buffer.from(savedFile()) };
  await page.locator("input[type=file]").setInputFiles(file);
  await page.locator("main").getByText("Loaded 1 file").waitFor();
  await page.getByRole("link", { name: /Continue where you left off/ }).click();
  await poll(() => isInWindow(heading(page, "Where it is used"))).toBe(true);
  await scrollTo(cellOf(page, "nap"));
  await poll(() => cellOf(page, "nap").getByRole("slider").inputValue()).toBe("620");
  const marks = () =>
    Promise.all(["nap", "edited", "untouched"].map((id) => cellOf(page, id).getByText("out of date").count()));
  await poll(marks).toEqual([1, 1, 0]);
});

test("the address of a renamed heading leads to it", async () => {
  const page = await visit("");
  await page.goto(`${site.origin}/${chapter}.html#section-summary`);
  await poll(() => isInWindow(heading(page, "In short"))).toBe(true);
});

test("a reload just below an unanswered prediction does not reveal its result", async () => {
  const page = await visit(chapter);
  await scrollTo(cellOf(page, "uses"));
  await page.locator(".held-back").evaluate((hidden) => hidden.scrollIntoView({ behavior: "instant" }));
  await page.reload();
  await page.locator("html[data-live]").waitFor();
  await poll(() => page.evaluate(`localStorage.getItem("distlab:place:${chapter}")`)).toMatch(/^uses@/);
  expectOnce(await cellOf(page, "result").isVisible()).toBe(false);
});

test("a link of format version 5 to a changed run of an edited cell shows that run", async () => {
  const links: { name: string; link: string }[] = JSON.parse(readFileSync("test/formats/5/links.json", "utf8"));
  const { link } = links.find(({ name }) => name === `${chapter}: a changed run of an edited cell`)!;
  const page = await visit("");
  await page.goto(`${site.origin}/${chapter}.html#${link}`);
  await page.getByRole("button", { name: /^Run/ }).click();
  await page.getByRole("heading", { name: /^What if .* crashes/ }).waitFor();
  expectOnce(await page.getByText("does not go as it did").count()).toBe(0);
});
