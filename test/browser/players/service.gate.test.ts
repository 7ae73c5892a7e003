/** The picture of a service in a cell, on a projector, on a phone and in the workbench. PICTURES names a folder for screenshots. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { servicePlayer } from "distlab";
import type { BrowserContextOptions, Locator, Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { serviceScenarios } from "../../support/service-scenarios";
import { clickThrough } from "../support/clicker";
import { copyOfTheCourse, notebookOf, shown } from "../support/course";
import { cellOf, expectOnce, newContext, open, poll, run, scrollTo, type } from "../support/harness";
import { browser, course, server, useCourse } from "../support/session";
import { inMotion } from "../support/player-parts";

const [chapter, briefs] = ["05-two-generals", "28-design-a-service"];
const first = "01-why-distribute";
const [shop, day] = serviceScenarios.calm;
const designFor = (size: string): string => `const design = { parts: { machine: { size: "${size}" } } } as const;`;
const sourceFor = (scene: string, design = JSON.stringify(shop)): string =>
  `import { servicePlayer, show, slider } from "distlab";\nshow(servicePlayer(${design}, ${scene}));`;

useCourse(
  () => {
    const folder = copyOfTheCourse("committed", [first, chapter, briefs]);
    const compared = servicePlayer(...serviceScenarios.cache, { before: serviceScenarios.uncached[0] });
    const damaged = { "application/vnd.distlab.service+json": { version: 1, model: "{}" }, "text/plain": "as text" };
    const stored = JSON.parse(
      readFileSync(new URL("../../support/service-outputs-0.4.0.json", import.meta.url), "utf8"),
    );
    const cells = [
      { id: "compared", source: "// stored", outputs: [shown(compared.toMimeBundle())] },
      { id: "shop", source: sourceFor(JSON.stringify(day)), outputs: [shown(servicePlayer(shop, day).toMimeBundle())] },
      { id: "load", source: sourceFor("{ requests: { view: { perSecond: slider(50, { min: 10, max: 150 }) } } }") },
      { id: "design", source: designFor("small") },
      {
        id: "follows",
        source: sourceFor(JSON.stringify(day), "design"),
        outputs: [shown(servicePlayer(shop, day).toMimeBundle())],
      },
      {
        id: "old",
        source: "// stored",
        outputs: [shown({ "application/vnd.distlab.service+json": stored["replica-run"] })],
      },
      { id: "damaged", source: "// stored", outputs: [shown(damaged)] },
    ];
    writeFileSync(folder.notebook(chapter), JSON.stringify(notebookOf({ id: chapter, cells })));
    return folder;
  },
  { graded: true },
);

async function visit(id: string, options: BrowserContextOptions = {}): Promise<Page> {
  const context = await newContext(browser, server, {
    viewport: { width: 1280, height: 720 },
    ...inMotion,
    ...options,
  });
  const { page, faults } = await open(context, server, id);
  onTestFinished(async () => {
    await context.close();
    expect(faults).toEqual([]);
  });
  return page;
}

async function viewIn(page: Page, cell: string): Promise<Locator> {
  await scrollTo(cellOf(page, cell));
  await cellOf(page, cell).locator(".service-view").waitFor();
  return cellOf(page, cell).locator(".service-view");
}

const says = (view: Locator, hasText: RegExp) => view.locator(".service-sentence", { hasText }).waitFor();
const press = (view: Locator, name: string | RegExp) => view.getByRole("button", { name, exact: true }).click();

async function picture(page: Page, name: string): Promise<void> {
  if (process.env["PICTURES"]) await page.screenshot({ path: join(process.env["PICTURES"], `${name}.png`) });
}

test("a reader steps through a run, crashes and restarts a machine, and raises the load", async () => {
  const page = await visit(chapter);
  const compared = await viewIn(page, "compared");
  await says(compared, /^Before: /);
  const { height } = (await compared.boundingBox())!;
  expect(height).toBeLessThan(660);
  await press(compared, "Next");
  await says(compared, /^Now with a small cache/);
  await page.keyboard.press("ArrowRight");
  await says(compared, /cache server crashes/);
  expect((await compared.boundingBox())!.height).toBeCloseTo(height, 0);

  expectOnce(await compared.locator(".service-figures").isVisible()).toBe(false);
  await page.keyboard.press("End");
  await poll(() => compared.locator(".service-figures").isVisible()).toBe(true);

  // The kernel has not run this cell yet.
  const view = await viewIn(page, "shop");
  await view.getByRole("slider").press("Home");
  for (let second = 0; second < 9; second++) await page.keyboard.press("ArrowRight");
  await press(view, /Crash it/);
  await says(view, /^At 9 s, the machine crashes.*time out/);
  await view.getByRole("button", { name: "Play" }).waitFor();
  await picture(page, "crashed");
  await view.getByRole("slider").press("ArrowRight");
  await view.getByRole("button", { name: /Restart it/ }).press("Enter");
  await says(view, /^At 11 s, the machine is back/);
  await press(view, "Undo");
  await says(view, /time out/);
  await press(view, "Undo");
  await says(view, /answered in time/);

  await run(page, "load");
  await says(await viewIn(page, "load"), /answered in time/);
  await cellOf(page, "load").locator("input[type=range]").fill("150");
  await says(cellOf(page, "load"), /time out/);
  await type(page, "design", designFor("large"));
  await run(page, "design");
  await cellOf(page, "follows").locator(".service-diagram", { hasText: "Large machine" }).waitFor();
  await poll(() => cellOf(page, "damaged").locator(".outputs").innerText()).toBe("as text");
});

test("requests move until Pause, not at all with reduced motion, and an output of 0.4.0 prints its worst stop", async () => {
  const page = await visit(chapter, { reducedMotion: "reduce" });
  const view = await viewIn(page, "shop");
  const moves = async (): Promise<boolean> => {
    const drawn = (): Promise<string> =>
      view.evaluate((element) => element.querySelector("canvas")?.toDataURL() ?? element.innerHTML);
    const before = await drawn();
    await page.evaluate(
      "(async () => { for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame); })()",
    );
    return before !== (await drawn());
  };
  await press(view, "Next");
  expectOnce(await moves()).toBe(false);
  await press(view, "Back");
  await press(view, "Play");
  expectOnce(await moves()).toBe(true);
  await press(view, "Pause");
  expectOnce(await moves()).toBe(false);

  const old = await viewIn(page, "old");
  await page.evaluate('dispatchEvent(new Event("beforeprint"))');
  await poll(() => old.locator(".service-diagram").textContent()).toContain("3 acknowledged writes lost");
  await page.evaluate('dispatchEvent(new Event("afterprint"))');
  await says(old, /^Before: /);
});

test("the first page shows its servers while the demo's code is still loading", async () => {
  const context = await newContext(browser, server);
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await page.route("**/*.js", async (route) => {
    const response = await route.fetch();
    if (!(await response.text()).includes("small first-pause")) await route.fulfill({ response });
  });
  await page.goto(server.origin, { waitUntil: "commit" });
  await page.locator(".first-ring[inert] [data-role=leader]").waitFor();
  await poll(() => page.locator(".first-ring button").count()).toBe(5);
  await page.unrouteAll({ behavior: "ignoreErrors" });
});

test(
  "a small shop that passes is shown at work, with its cost and the way back to chapter 01",
  { tags: "release" },
  async () => {
    const id = `${briefs}/small-shop`;
    writeFileSync(course.exercise(id), readFileSync(join(course.path, "solutions", `${id}.ts`)));
    const page = await visit(first);
    await scrollTo(page.locator(".lab-offers").first());
    await page.locator(`.lab-offers a[href*="${briefs}"]`).click();
    await page.locator('a[href$="workbench-small-shop"]').press("Enter");
    const bench = page.getByRole("main", { name: "Workbench" });
    await press(bench, "Check");
    await poll(() => bench.locator(".design-passed").innerText()).toMatch(
      /costs €\d+ a month, exactly par[^]*Next chapter/,
    );
    await bench.locator('.service-diagram [data-dots="done"]').waitFor();
    await bench.getByRole("button", { name: "Play" }).waitFor();
    expectOnce(await bench.locator(".service-diagram").textContent()).not.toContain("down");
    await poll(() => bench.locator(".service-legend").textContent()).toMatch(/% busy, capacity \d+/);
    await picture(page, "small-shop");
    await poll(() => bench.getByRole("link", { name: /Back to chapter/ }).getAttribute("href")).toContain(first);
  },
);

test(
  "the workbench shows a brief's targets, calls and prices, and after a pass another design",
  { tags: "release" },
  async () => {
    const solution = readFileSync(join(course.path, "solutions", briefs, "sale.ts"), "utf8");
    // Otherwise the label would be read while the picture plays its way into the first stop.
    const page = await visit(briefs, { reducedMotion: "reduce" });
    await page.getByRole("link", { name: "Open the workbench" }).nth(1).press("Enter");
    const bench = page.getByRole("main", { name: "Workbench" });
    await poll(() => bench.locator(".price-list").innerText()).toContain("€760");
    await press(bench, "Check");
    const calls = bench.locator(".step-line", { hasText: "db.read" });
    const label = await calls.getAttribute("data-label");
    expect(label).toMatch(/^[\d,]+ per second/);
    await poll(() => bench.locator(".service-figures").innerText()).toMatch(/✗[^]*goal: /);
    await picture(page, "missed");
    await bench.getByRole("slider").press("End");
    await poll(() => calls.getAttribute("data-label")).not.toBe(label);
    await bench.locator(".cm-content").first().press("ControlOrMeta+a");
    await page.keyboard.insertText(solution);
    await press(bench, "Check");
    await bench.getByRole("heading", { name: "Another design that passes" }).waitFor();
    expectOnce(await bench.locator(".service-figures").innerText()).not.toContain("✗");
    await picture(page, "passed");
  },
);

test("a clicker shows every stop whole, in letters for a room", { tags: "release" }, async () => {
  const page = await visit(chapter);
  await page.goto(`${server.origin}/${chapter}.html?present#cell-compared`);
  const { texts, letters } = await clickThrough(page, 1, process.env["PICTURES"], "Over the whole");
  expect(texts.join("\n")).toMatch(/Before: [^]*Now with [^]*crashes[^]*is back/);
  expect(letters["compared service-view 1"]).toBeGreaterThanOrEqual(18);
});

test("a phone gets the drawing at full size, within its width", { tags: "release" }, async () => {
  const page = await visit(chapter, { viewport: { width: 390, height: 844 }, colorScheme: "dark" });
  const diagram = (await viewIn(page, "compared")).locator(".service-diagram");
  const { x, width } = (await diagram.boundingBox())!;
  expect(x + width).toBeLessThan(390);
  expect(width).toBeCloseTo(Number(await diagram.getAttribute("width")), 0);
  await picture(page, "phone");
});
