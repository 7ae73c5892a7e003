/** The bytes that the page downloads. */
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { CourseFolder } from "../support/course";
import { fixtureCourse } from "../support/fixture";
import { cellOf, kernelIs, newContext, poll, run, TestServer } from "../support/harness";
import { browser, useBrowser } from "../support/session";

useBrowser();

/** Counts the bytes of the page's own files as they went over the wire, headers included. */
async function countBytes(page: Page, server: TestServer): Promise<(of?: RegExp) => number> {
  const session = await page.context().newCDPSession(page);
  await session.send("Network.enable");
  const own = new Map<string, string>();
  const loaded: { readonly path: string; readonly bytes: number }[] = [];
  session.on("Network.responseReceived", ({ requestId, response }) => {
    const path = response.url.replace(server.origin, "").replace(/\?.*/, "");
    // A chapter's text belongs to the course, however it comes.
    if (!/^\/(?:api|course)\b|^\/\d\d-.*\.html$/.test(path)) own.set(requestId, path);
  });
  session.on("Network.loadingFinished", ({ requestId, encodedDataLength }) => {
    const path = own.get(requestId);
    if (path !== undefined) loaded.push({ path, bytes: encodedDataLength });
  });
  return (of = /./) => loaded.reduce((sum, { path, bytes }) => sum + (of.test(path) ? bytes : 0), 0);
}

describe("the download", () => {
  let course: CourseFolder;
  let server: TestServer;
  beforeAll(async () => {
    course = fixtureCourse();
    server = new TestServer(course);
    await server.start();
  });
  afterAll(async () => {
    await server.close();
    course.remove();
  });

  test("is under 450 kB in gzip, 60 kB for formulas, and under 1 MB with a chart", async () => {
    const context = await newContext(browser, server);
    const page = await context.newPage();
    const bytes = await countBytes(page, server);
    await page.goto(`${server.origin}/#/14-raft-election`);
    await cellOf(page, "prose").locator("math").first().waitFor();
    await kernelIs(page, "idle");
    await page.waitForLoadState("networkidle");
    const formulas = /^\/temml-/;
    await poll(() => bytes(formulas)).toBeGreaterThan(10_000);
    expect(bytes(formulas)).toBeLessThan(60_000);
    expect(bytes() - bytes(formulas)).toBeGreaterThan(100_000);
    expect(bytes() - bytes(formulas)).toBeLessThan(450_000);
    await run(page, "chart");
    await cellOf(page, "chart").locator(".chart-place svg").waitFor();
    await page.waitForLoadState("networkidle");
    expect(bytes()).toBeGreaterThan(500_000);
    expect(bytes()).toBeLessThan(1_000_000);
    await context.close();
  });

  test("has the macros for rare formulas only when one needs them", async () => {
    const context = await newContext(browser, server);
    const page = await context.newPage();
    const bytes = await countBytes(page, server);
    await page.goto(`${server.origin}/#/14-raft-election`);
    const prose = cellOf(page, "prose");
    await kernelIs(page, "idle");
    expect(bytes(/^\/rare-math-/)).toBe(0);
    await prose.locator("math").first().dblclick();
    await prose.locator(".cm-content").fill(String.raw`$\pu{10 ms}$, $\abs{x}$, $\R$ and $\nonsense$`);
    await page.keyboard.press("Control+Enter");
    await poll(() => prose.locator("math").allTextContents()).toEqual([
      expect.stringMatching(/^10\s*ms$/),
      "|x|",
      "ℝ",
      "\\nonsense",
    ]);
    await poll(() => bytes(/^\/rare-math-/)).toBeGreaterThan(0);
    await context.close();
  });
});
