/** The site works on a host that sends the content security policy of the manual. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { BrowserContext, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { cellOf, outputOf, run, type as typeInto, exerciseIn } from "../support/harness";
import { sharedSite } from "../support/shared-site";
import { serveFolder, type StaticServer } from "../support/static-server";
import { browser, useBrowser } from "../support/session";

let context: BrowserContext;
let page: Page;

useBrowser();
beforeEach(async () => {
  context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
  page = await context.newPage();
});
afterEach(() => context.close());

describe("a host with the policy that the manual names", () => {
  const manual = readFileSync(join(import.meta.dirname, "../../../docs/site.md"), "utf8");
  const policy = /^Content-Security-Policy: (.+)$/m.exec(manual)![1]!;
  let server: StaticServer;

  beforeAll(async () => {
    server = await serveFolder(await sharedSite(), "/course/", { headers: { "content-security-policy": policy } });
  });
  afterAll(() => server?.close());

  test("shows all kinds of outputs, draws charts, checks an answer, searches, and has the page for missing pages", async () => {
    const refused: string[] = [];
    page.on("console", (message) => {
      if (/Content Security Policy/i.test(message.text())) refused.push(message.text());
    });
    await page.goto(`${server.address}05-two-generals.html`);
    await page.locator("html[data-live]").waitFor({ state: "attached" });
    const html = "<b id=b>before</b><script>b.textContent = 'the script ran'</script>";
    await typeInto(page, "same-state", `import { display } from "tslab";\ndisplay.html(${JSON.stringify(html)});`);
    await run(page, "same-state");
    await outputOf(page, "same-state").frameLocator("iframe").getByText("the script ran").waitFor();
    await typeInto(
      page,
      "same-state",
      `import { chart, show } from "distlab";\nshow(chart.line([{ a: 1, b: 2 }, { a: 2, b: 3 }], { x: "a", y: "b" }));`,
    );
    await run(page, "same-state");
    await cellOf(page, "same-state").locator(".chart-place svg").waitFor();
    const exercise = exerciseIn(page, "05-two-generals/idempotent-receiver");
    await exercise.getByRole("button", { name: "Check", exact: true }).click();
    await exercise.getByText(/\d of \d+ checks passed/).waitFor();
    await page.getByRole("button", { name: /^Search/ }).click();
    await page.getByRole("combobox", { name: /^Search/ }).waitFor();
    await page.goto(`${server.address}nowhere/at/all.html`);
    await page.locator('a[href="/course/"]', { hasText: "Go to the course" }).click();
    await page.locator(".map-row").first().waitFor();
    expect(refused).toEqual([]);
  });
});
