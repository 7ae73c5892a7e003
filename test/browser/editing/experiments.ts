/** What experiments.gate.test.ts and experiments.audit.test.ts share. Importing it adds its hooks. */
import { rmSync } from "node:fs";
import type { BrowserContext, Page } from "playwright-core";
import { afterEach, beforeEach } from "vitest";
import { makeCourse, shown } from "../support/course";
import { chooseForCell, newContext } from "../support/harness";
import { browser, course, server, useCourse } from "../support/session";

export const chapter = "05-two-generals";
const printed = (text: string) => [{ output_type: "stream", name: "stdout", text }];
const helper = (id: string) => ({ id, source: `const ${id} = 1;`, metadata: { distlab: { fold: `Define ${id}` } } });
export const cells = [
  { id: "title", type: "markdown" as const, source: "# Two generals" },
  helper("left"),
  helper("right"),
  { id: "settings", source: 'import { show } from "distlab";\n\nconst timeout = 100;' },
  { id: "result", source: "console.log(timeout + left);", outputs: printed("101\n") },
  { id: "long", type: "markdown" as const, source: "A paragraph.\n\n".repeat(60) },
  { id: "last", source: "console.log(right);", outputs: printed("1\n") },
];

const question = { id: "10-cap/stale", question: "Is the read stale?", choices: ["yes", "no"] };
/** A chapter whose helper calls a method of its argument, which may change it. */
const withHelper = [
  { id: "title", type: "markdown" as const, source: "# CAP" },
  {
    id: "store",
    source:
      "let key = 1;\nconst store = { read: (at: number) => at };\nconst play = (on: typeof store) => on.read(key);",
  },
  { id: "read", source: "console.log(key * play(store));", outputs: printed("1\n") },
  { id: "ask", source: "", outputs: [shown({ "application/vnd.distlab.predict+json": question })] },
  { id: "answer", type: "markdown" as const, source: "It is stale." },
  { id: "reason", type: "markdown" as const, source: "The backup lags." },
];

export let context: BrowserContext;

useCourse(() =>
  makeCourse(
    [
      { id: chapter, distlab: { id: chapter, title: "Two generals" }, cells },
      { id: "10-cap", distlab: { id: "10-cap", title: "CAP" }, cells: withHelper },
    ],
    {},
  ),
);
beforeEach(async () => {
  course.restore();
  rmSync(course.notebook("removed-text"), { force: true });
  context = await newContext(browser, server);
});
afterEach(() => context.close());

export const focusedCell = (page: Page): Promise<unknown> =>
  page.evaluate("document.activeElement.closest('[data-cell]')?.dataset.cell");

/** Adds a cell with this text, and returns its id. */
export async function addBelow(page: Page, id: string, kind: "code" | "text", source: string): Promise<string> {
  await chooseForCell(page, id, `Add ${kind} below`);
  await page.locator('[data-cell^="new-"] .cm-content:focus').waitFor();
  await page.keyboard.insertText(source);
  return String(await focusedCell(page));
}
