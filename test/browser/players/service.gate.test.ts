/** The picture of a service in a cell, on a projector, on a phone and in the workbench. PICTURES names a folder for screenshots. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { cellOf, expectOnce, newContext, poll, run, type } from "../support/harness";
import { browser, course, server } from "../support/session";
import { briefs, chapter, designFor, picture, press, viewIn, visit } from "./service";

const says = (view: Locator, hasText: RegExp) => view.locator(".service-sentence", { hasText }).waitFor();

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

test("the workbench shows a brief's targets, calls and prices, and after a pass another design", async () => {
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
});
