/** The picture of a service after a pass, on a projector and on a phone. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { clickThrough } from "../support/clicker";
import { expectOnce, poll, scrollTo } from "../support/harness";
import { course, server } from "../support/session";
import { briefs, chapter, first, picture, press, viewIn, visit } from "./service";

test("a small shop that passes is shown at work, with its cost and the way back to chapter 01", async () => {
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
});

test("a clicker shows every stop whole, in letters for a room", async () => {
  const page = await visit(chapter);
  await page.goto(`${server.origin}/${chapter}.html?present#cell-compared`);
  const { texts, letters } = await clickThrough(page, 1, process.env["PICTURES"], "Over the whole");
  expect(texts.join("\n")).toMatch(/Before: [^]*Now with [^]*crashes[^]*is back/);
  expect(letters["compared service-view 1"]).toBeGreaterThanOrEqual(18);
});

test("a phone gets the drawing at full size, within its width", async () => {
  const page = await visit(chapter, { viewport: { width: 390, height: 844 }, colorScheme: "dark" });
  const diagram = (await viewIn(page, "compared")).locator(".service-diagram");
  const { x, width } = (await diagram.boundingBox())!;
  expect(x + width).toBeLessThan(390);
  expect(width).toBeCloseTo(Number(await diagram.getAttribute("width")), 0);
  await picture(page, "phone");
});
