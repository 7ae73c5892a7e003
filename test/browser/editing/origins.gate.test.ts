/** A cell that a reader adds reaches a chapter's helpers, and every browser knows what a result came from. */
import type { Page } from "playwright-core";
import { onTestFinished, test } from "vitest";
import { makeCourse, shown, type CellSource } from "../support/course";
import { cellOf, chooseForCell, ended, expectOnce, newContext, open, outputOf, poll } from "../support/harness";
import { run, savedIs } from "../support/harness";
import { browser, context, server, useCourse, useNewReader } from "../support/session";

const chapter = "10-cap";
const printed = (text: string) => [{ output_type: "stream", name: "stdout", text }];
const question = { id: `${chapter}/stale`, question: "Is the read stale?", choices: ["yes", "no"] };
const cells: readonly CellSource[] = [
  { id: "title", type: "markdown", source: "# CAP" },
  {
    id: "helpers",
    source: `const repairMs = 400;
const store = { name: "first try" };
const report = () => \`\${store.name} waits \${repairMs} ms\`;`,
  },
  { id: "before", source: "console.log(report());", outputs: printed("first try waits 400 ms\n") },
  { id: "after", source: "console.log(report(), '!');", outputs: printed("first try waits 400 ms !\n") },
  { id: "ask", source: "", outputs: [shown({ "application/vnd.distlab.predict+json": question })] },
  { id: "answer", type: "markdown", source: "It is stale." },
];

useCourse(() => makeCourse([{ id: chapter, distlab: { id: chapter, title: "CAP" }, cells }], {}));
useNewReader();

const marksIn = (page: Page, cell: string): Promise<number> => cellOf(page, cell).getByText("out of date").count();

test("a helper uses what an added cell declares and changes; without that cell, its result is out of date in every browser", async () => {
  const { page } = await open(context, server, chapter);
  await chooseForCell(page, "before", "Add code below");
  const id = (await page.locator('[data-cell^="new-code"]:has(.cm-focused)').getAttribute("data-cell"))!;
  await page.keyboard.insertText('const repairMs = 1000;\nstore.name = "my try";');
  await page.keyboard.press("ControlOrMeta+Enter");
  await ended(page, id);
  await run(page, "after");
  await cellOf(page, "after").getByText("Uses your cell").waitFor();
  await poll(() => outputOf(page, "after").innerText()).toContain("my try waits 1000 ms");
  await chooseForCell(page, id, "Delete");
  await poll(() => marksIn(page, "after")).toBe(1);
  await savedIs(page, "saved");

  const second = await newContext(browser, server);
  onTestFinished(() => second.close());
  const other = (await open(second, server, chapter)).page;
  await poll(() => marksIn(other, "after")).toBe(1);
  expectOnce(await marksIn(other, "before")).toBe(0);
  await run(other, "after");
  await poll(() => outputOf(other, "after").innerText()).toContain("first try waits 400 ms");
  await poll(() => marksIn(other, "after")).toBe(0);
});

test("a note that begins with a heading uncovers no result", async () => {
  const { page } = await open(context, server, chapter, "held back");
  await chooseForCell(page, "ask", "Add text below");
  await page.keyboard.type("## My guess");
  await page.keyboard.press("ControlOrMeta+Enter");
  await page.getByRole("heading", { name: "My guess" }).waitFor();
  expectOnce(await page.getByText("It is stale.").isVisible()).toBe(false);
});
