/** An impatient learner types during checks, resets, reloads and uses two tabs, and every view says the same. */
import { execFile } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { BrowserContext, Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { programAfter } from "../../../app/course/lab-step-code";
import { addTally, checks, forgetful, id as tally, solution, stub } from "../../grading/answers/tally";
import { copyOfTheCourse } from "../support/course";
import { expectOnce, newContext, poll } from "../support/harness";
import { browser, course, server, useCourse } from "../support/session";
import { sharedSite } from "../support/shared-site";
import { serveFolder } from "../support/static-server";

const repository = join(import.meta.dirname, "../../..");
const topUp = "05-two-generals/double-top-up";
const pictures = process.env["PICTURES"];

/** The tally's remaining runs begin with a pause, so that a reader can act while they are played. */
const pause = "if (!isQuick && points === 2) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 4000);";

useCourse(
  () => {
    const folder = copyOfTheCourse("committed");
    addTally(folder.path);
    writeFileSync(
      join(folder.path, `test/exercises/${tally}.checks.ts`),
      checks.replace("const total", `${pause}\n$&`),
    );
    writeFileSync(folder.exercise(tally), stub);
    const notebook = JSON.parse(readFileSync(folder.notebook("05-two-generals"), "utf8"));
    const cell = { cell_type: "code", metadata: {}, execution_count: null, outputs: [] };
    const checkCells = [tally, topUp].map((id, index) => ({
      ...cell,
      id: `c${index}`,
      source: `await check("${id}");`,
    }));
    writeFileSync(
      folder.notebook("05-two-generals"),
      JSON.stringify({ ...notebook, cells: [notebook.cells[0], ...checkCells] }),
    );
    return folder;
  },
  { graded: true },
);

const workbenchOf = (page: Page) => page.getByRole("main", { name: "Workbench" });
const buttonOf = (page: Page, name: string) => workbenchOf(page).getByRole("button", { name, exact: true });
const press = (page: Page, name: string) => buttonOf(page, name).click();
const says = (page: Page, text: string | RegExp) => workbenchOf(page).getByText(text).first().waitFor();
const pointsOf = (page: Page) => poll(() => workbenchOf(page).locator(".points").textContent());
const ticksOf = async (page: Page): Promise<string> =>
  (await page.locator(".stage-tabs button b, .step-ticks button").allTextContents()).join(" ").trim();
const programOf = (id: string, step: number): string =>
  programAfter(readFileSync(join(repository, `solutions/${id}.steps.txt`), "utf8"), step);
const picture = (page: Page, name: string) => pictures && page.screenshot({ path: `${pictures}/standing-${name}.png` });

async function type(page: Page, text: string, key = "ControlOrMeta+End"): Promise<void> {
  await workbenchOf(page).locator(".cm-content").first().click();
  await page.keyboard.press(key);
  await page.keyboard.insertText(text);
  await page.keyboard.press("ControlOrMeta+s");
  await page.locator('.workbench [data-answer="saved"]').waitFor();
}

const write = (page: Page, text: string) => type(page, text, "ControlOrMeta+a");

const checkEnds = (page: Page) =>
  workbenchOf(page).getByRole("button", { name: "Stop" }).waitFor({ state: "detached" });

async function startCheck(page: Page): Promise<void> {
  // A short check can begin and end between two looks of `waitFor`.
  await page.evaluate(`self.hasCheckBegun = false;
    new MutationObserver((_, observer) => {
      self.hasCheckBegun = document.querySelector(".workbench progress") !== null;
      if (self.hasCheckBegun) observer.disconnect();
    }).observe(document.body, { childList: true, subtree: true });`);
  await press(page, "Check");
  await poll(() => page.evaluate("self.hasCheckBegun")).toBe(true);
}

async function check(page: Page): Promise<void> {
  await startCheck(page);
  await checkEnds(page);
}

async function openWorkbench(context: BrowserContext, origin: string, id: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`${origin}/${id.replace("/", ".html#workbench-")}`);
  await workbenchOf(page).locator(".cm-content").waitFor();
  return page;
}

/** A new browser. @param origin that of a site. Default: the server's */
async function newBrowser(origin?: string): Promise<BrowserContext> {
  const options = { viewport: { width: 1280, height: 800 } };
  const context = await (origin ? browser.newContext(options) : newContext(browser, server, options));
  onTestFinished(() => context.close());
  return context;
}

/** Opens an exercise on the server, with this answer and without earlier work. */
async function begin(id: string, answer: string): Promise<Page> {
  for (const name of ["exercises.json", "kept"])
    rmSync(join(course.path, ".distlab", name), { force: true, recursive: true });
  writeFileSync(course.exercise(id), answer);
  return openWorkbench(await newBrowser(), server.origin, id);
}

async function command(...words: string[]): Promise<string> {
  const env = { ...process.env, DISTLAB_HOME: course.path };
  return (await promisify(execFile)(process.execPath, [join(repository, "app/bin/distlab.mjs"), ...words], { env }))
    .stdout;
}

async function serveSite(): Promise<string> {
  const files = await serveFolder(await sharedSite(), "/course/");
  onTestFinished(() => files.close());
  return files.address.replace(/\/$/, "");
}

async function openHome(context: BrowserContext, origin: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`${origin}/`);
  await page.locator("html[data-live]").waitFor({ state: "attached" });
  return page;
}

/** Saves the work of one browser as a file, and loads that in another. @param source from `openHome` */
async function takeWorkAlong(source: Page, to: BrowserContext, origin: string): Promise<void> {
  const button = source.getByRole("button", { name: "Save as a file" });
  const [target, file] = await Promise.all([openHome(to, origin), source.waitForEvent("download"), button.click()]);
  await target.getByLabel("File of saved work").setInputFiles(await file.path());
  await target
    .locator("main")
    .getByText(/^Loaded /)
    .waitFor();
  await target.close();
}

describe("on the server", () => {
  test("a complaint that the first runs find has its hints at once, in the page and in a terminal", async () => {
    const id = "09-sharding/one-room-two-keys";
    const page = await begin(id, programOf(id, 2));
    await check(page);
    await pointsOf(page).toMatch(/^2 of \d settled$/);
    const codeTop = async () => (await page.locator(".workbench-editor").boundingBox())!.y;
    const topBefore = await codeTop();
    await write(page, programOf(id, 4));
    await poll(() => page.locator(".workbench .exercise-bar").innerText()).toContain("Changes since complaint 2");
    const topAfter = await codeTop();
    await startCheck(page);
    await says(page, /^Complaint 5:/);
    await type(page, "// a comment");
    await page.locator(".complaint-help .next-hint").waitFor();
    await poll(() => ticksOf(page)).toMatch(/^1✓ 2✓ 3[…✓] 4[…✓] 5✗/);
    await picture(page, "first-runs");
    expectOnce(await command("hint", id)).toContain("Complaint 5:");
    await page.reload();
    await page.locator('[aria-label="Complaint 5"] .hints li').waitFor();
    await checkEnds(page);
    await picture(page, "reloaded");
    expect(topAfter, "the file's bar has not pushed the code down").toBe(topBefore);
  });

  test("after a reset and another text's check, Best version brings the ticks back", async () => {
    const page = await begin(tally, forgetful);
    await check(page);
    await poll(() => ticksOf(page)).toBe("✓");
    await press(page, "Reset");
    await poll(() => ticksOf(page)).toBe("");
    await type(page, "// another try");
    await check(page);
    await poll(() => ticksOf(page)).toBe("✗");
    for (const name of ["Best version", "Use this version"]) await press(page, name);
    await poll(() => ticksOf(page)).toBe("✓");
    expectOnce(await page.getByText("Out of date").count()).toBe(0);
  });

  test("a reloaded page and a second tab find the running check, and show its result", async () => {
    const page = await begin(tally, solution);
    await startCheck(page);
    await says(page, "You can read on and edit meanwhile");
    const [second, html] = await Promise.all([
      openWorkbench(page.context(), server.origin, tally),
      page.reload().then((response) => response!.text()),
    ]);
    expectOnce(html).toContain('"running":"checking"');
    for (const tab of [page, second]) await pointsOf(tab).toBe("✓ 10 of 10 points");
  });

  test("a check that ends after a reset gives its points, and its ticks once the reset is undone", async () => {
    const page = await begin(tally, solution);
    await startCheck(page);
    await says(page, "You can read on and edit meanwhile");
    await press(page, "Reset");
    await pointsOf(page).toBe("✓ best: 10 of 10 points");
    expectOnce(await ticksOf(page)).toBe("");
    await press(page, "Undo reset");
    await pointsOf(page).toBe("✓ 10 of 10 points");
    expectOnce(await ticksOf(page)).toContain("✓");
    expectOnce(await page.getByText("Out of date").count()).toBe(0);
  });

  test("the ticks of a lab's steps and its failing run outlast a reload", async () => {
    const id = "24-build-a-store/store";
    const page = await begin(id, programOf(id, 2));
    await check(page);
    for (const isReloaded of [false, true]) {
      if (isReloaded) await page.reload();
      await poll(() => ticksOf(page)).toContain("1✓ 2✓ 3✗");
      await says(page, /^Step 3:/);
      await says(page, /^Broken rule:/);
    }
    await picture(page, "steps");
  });
});

describe("on a site", () => {
  test("an open chapter shows the answer and the standing of a file that another tab loads", async () => {
    const origin = await serveSite();
    const [home, work] = [await newBrowser(origin), await newBrowser(origin)];
    const first = await openWorkbench(home, origin, topUp);
    await write(first, `// from home\n${programOf(topUp, 1)}`);
    await check(first);
    await pointsOf(first).toMatch(/^1 of \d settled$/);
    const page = await openWorkbench(work, origin, topUp);
    await takeWorkAlong(await openHome(home, origin), work, origin);
    await pointsOf(page).toMatch(/^1 of \d settled$/);
    await says(page, "// from home");
  });

  test("a reload says that it has stopped the check", async () => {
    const origin = await serveSite();
    const page = await openWorkbench(await newBrowser(origin), origin, topUp);
    await write(page, `/(a+)+b/.test("a".repeat(60));\n${programOf(topUp, 1)}`);
    await startCheck(page);
    await page.reload();
    await page.getByText("The check stopped when you reloaded").waitFor();
  });
});
