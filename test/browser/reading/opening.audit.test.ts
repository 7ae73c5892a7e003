/** A long chapter opens at once: what is far away is made when the reader nears it, and nothing moves then. */
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { spaceTime } from "../../../lib/draw/space-time";
import { election } from "../../library/draw/scenes";
import { makeCourse, shown } from "../support/course";
import { beginToOpen, cellOf, expectOnce, newContext, open, poll, scrollTo } from "../support/harness";
import { keepsWork } from "../support/place";
import { browser, server, useCourse } from "../support/session";
import { rendered } from "../support/idle";

const drawing = spaceTime(election()).toMimeBundle();
const long = `const orders = [${Array.from({ length: 40 }, (_, index) => `"order ${index}"`).join(", ")}];`;
const cells = Array.from({ length: 40 }, (_, index) => ({
  id: `cell-${index}`,
  source: `// This is cell ${index}.\n\nfunction work${index}() {\n    ${long}\n}`,
  outputs: index % 4 === 0 ? [{ output_type: "display_data", metadata: {}, data: drawing }] : [],
}));

const problem = { id: "05-two-generals/you-are-the-client", title: "You are the client.", setting: "You pay." };
const problemCell = {
  id: "problem",
  source: "1",
  outputs: [shown({ "application/vnd.distlab.problem+json": problem, "text/plain": problem.title })],
};

const question = { id: "01-a-long-chapter/what", question: "What comes out?", choices: ["this", "that"] };
const asked = [
  {
    id: "question",
    source: "1",
    outputs: [shown({ "application/vnd.distlab.predict+json": question, "text/plain": question.question })],
  },
  { id: "answer", type: "markdown" as const, source: "The hidden result" },
];

const chartCell = {
  id: "chart",
  source: "1",
  outputs: [
    shown({
      "application/vnd.vegalite.v5+json": { mark: "point", data: { values: [{}] }, height: 300 },
      "text/plain": "A chart",
    }),
  ],
};
const paragraphs = Array.from({ length: 80 }, (_, index) => ({
  id: `text-${index}`,
  type: "markdown" as const,
  source: "Text",
}));

useCourse(() =>
  makeCourse(
    [
      { id: "01-a-long-chapter", cells: [...cells, problemCell, ...asked] },
      { id: "02-a-chart", cells: [chartCell, ...paragraphs] },
    ],
    {},
  ),
);

test("the text stays in place when a chart above it is drawn", { tags: "sample" }, async () => {
  const context = await newContext(browser, server);
  let allow = (): void => {};
  const isAllowed = new Promise<void>((resolve) => (allow = resolve));
  await context.route(/\/bundled-vega-\w+\.js/, (route) => isAllowed.then(() => route.continue()));
  const { page } = await beginToOpen(context, server, "02-a-chart");
  const paragraph = cellOf(page, "text-40");
  await scrollTo(paragraph);
  const before = (await paragraph.boundingBox())!.y;
  expectOnce(await page.locator(".chart-place svg").count()).toBe(0);
  allow();
  await page.locator(".chart-place:not(.unseen) svg").waitFor();
  expectOnce(Math.abs((await paragraph.boundingBox())!.y - before)).toBeLessThan(1);
  await context.close();
});

const heightOf = "Math.round(document.querySelector('.cells').getBoundingClientRect().height)";

if (keepsWork) {
  test.for(["shown", "held back"] as const)(
    "all text is there at once, editors come as the reader nears them, and nothing moves, results %s",
    { tags: "sample" },
    async (results) => {
      // At this width, the code wraps.
      const context = await newContext(browser, server, { viewport: { width: 390, height: 800 } });
      const { page, faults } = await open(context, server, "01-a-long-chapter", results);
      const [drawn, far] = [page.locator('[data-cell="cell-36"]'), page.locator('[data-cell="cell-30"]')];
      expectOnce(await far.textContent()).toContain("This is cell 30.");
      expectOnce(await drawn.locator("svg text").count()).toBeGreaterThan(0);
      expectOnce(await page.locator('[data-cell="problem"] .problem-title').count()).toBe(1);
      expectOnce(await page.locator(".cm-editor").count()).toBeLessThan(8);
      const height = await page.evaluate(heightOf);
      await scrollTo(far);
      await rendered(page);
      expectOnce(await far.locator(".cm-editor").count()).toBe(1);
      expectOnce(await page.locator(".cm-editor").count()).toBeLessThan(16);
      expect(Math.abs(Number(await page.evaluate(heightOf)) - Number(height))).toBeLessThan(4);
      expect(faults).toEqual([]);
      await context.close();
    },
  );
}

test("a chapter reads without scripts: text, code, drawings, and what follows a question when one unfolds it", async () => {
  const context = await newContext(browser, server, { javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(`${server.origin}/01-a-long-chapter.html`);
  await poll(() => page.locator('[data-cell="cell-39"]').textContent()).toContain("This is cell 39.");
  await page.locator('[data-cell="cell-36"] svg text').first().waitFor();
  const result = page.getByText("The hidden result");
  expectOnce(await result.isVisible()).toBe(false);
  await page.getByText("Predict to see the result").click();
  await result.waitFor();
  await context.close();
});

/** Keeps the page's script away until the returned function is called. */
async function holdScript(page: Page): Promise<() => void> {
  let goOn = (): void => {};
  const held = new Promise<void>((resolve) => (goOn = resolve));
  await page.route(/\/start-\w+\.js/, async (route) => {
    await held;
    await route.continue();
  });
  return goOn;
}

test("what is clicked, selected and scrolled before the script is there stays so", { tags: "sample" }, async () => {
  const context = await newContext(browser, server);
  const page = await context.newPage();
  const goOn = await holdScript(page);
  await page.goto(`${server.origin}/01-a-long-chapter.html#cell-cell-20`, { waitUntil: "domcontentloaded" });
  const [cell, other] = [
    page.locator('[data-cell="cell-20"]'),
    page.locator('[data-cell="cell-21"] .still-code > div'),
  ];
  await cell.waitFor();
  const top = async (): Promise<number> => Math.round((await cell.boundingBox())!.y);
  expectOnce(await top()).toBeLessThan(100);
  await page.mouse.wheel(0, 150);
  await poll(top).toBeLessThan(0);
  await other.first().selectText();
  await cell.getByRole("button", { name: "Run", exact: true }).click();
  const before = await top();
  goOn();
  await cell.locator(".run-note").filter({ hasText: /^ran/ }).waitFor();
  expect(Math.abs((await top()) - before)).toBeLessThan(4);
  await poll(() => page.evaluate("String(getSelection())")).toContain("This is cell 21");
  await context.close();
});

test("a search that is begun before the script is there finds what was typed", async () => {
  const context = await newContext(browser, server);
  const page = await context.newPage();
  const goOn = await holdScript(page);
  await page.goto(`${server.origin}/01-a-long-chapter.html`, { waitUntil: "domcontentloaded" });
  await page.locator('[data-cell="cell-1"] .cell-bar').click();
  await page.keyboard.type("/dx");
  goOn();
  await poll(() => page.getByRole("combobox", { name: /^Search/ }).inputValue()).toBe("dx");
  await poll(() => page.locator('[data-cell="cell-1"]').count()).toBe(1);
  await context.close();
});

/** Of these, the second is made anew by the script. */
test.each(["hidden", "shown"])(
  "what is typed into code before the script is there is written there, results %s",
  async (results) => {
    const context = await newContext(browser, server);
    const page = await context.newPage();
    await page.addInitScript(`localStorage.setItem("distlab:outcomes", "${results}")`);
    const goOn = await holdScript(page);
    await page.goto(`${server.origin}/01-a-long-chapter.html`, { waitUntil: "domcontentloaded" });
    const end = { position: { x: 400, y: 5 } };
    const line = page.locator('[data-cell="cell-1"] .still-code > div').first();
    await line.click(end);
    // No caret is to be seen yet.
    await line.click(end);
    await page.keyboard.type(" Mine");
    await page.locator('[data-cell="cell-2"] .cell-bar').click();
    goOn();
    await poll(() => page.locator('[data-cell="cell-1"] .cm-line').first().textContent()).toBe(
      "// This is cell 1. Mine",
    );
    await page.keyboard.press("Enter");
    await page.locator('[data-cell="cell-2"] .cm-focused').waitFor();
    await page.keyboard.type("2");
    await poll(() => page.locator('[data-cell="cell-2"] .cm-line').first().textContent()).toBe("2// This is cell 2.");
    await context.close();
  },
);

if (keepsWork) {
  test("a chapter looks as its reader likes it before the script is there", async () => {
    const context = await newContext(browser, server);
    const page = await context.newPage();
    await page.route(/\/main-\w+\.js/, (route) => route.abort());
    await page.addInitScript(`
      localStorage.setItem("distlab:theme", "dark");
      localStorage.setItem("distlab:outcomes", "shown");
      localStorage.setItem("distlab:place:01-a-long-chapter", "cell-12@30");`);
    // An address of the kind that earlier versions had.
    await page.goto(`${server.origin}/#/01-a-long-chapter`);
    await page.locator('html[data-theme="dark"] [data-cell="cell-12"]').waitFor();
    const [cell, bar] = [page.locator('[data-cell="cell-12"]'), page.locator(".toolbar")];
    const [{ y: top }, head] = [(await cell.boundingBox())!, (await bar.boundingBox())!];
    expect(Math.abs(top - head.y - head.height - 30)).toBeLessThan(3);
    await poll(() => page.getByText("The hidden result").isVisible()).toBe(true);
    await context.close();
  });
}
