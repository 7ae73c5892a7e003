/** A helper's code is read from the cell that uses it, and a reader's own notebook is saved as one file. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { makeCourse } from "../support/course";
import { cellOf, chooseForCell, editorOf, open, outputOf, poll, run, type } from "../support/harness";
import { browser, context, course, server, useCourse, useNewReader } from "../support/session";

const cells = [
  { id: "title", type: "markdown", source: "# Q & A" },
  {
    id: "set-up",
    source: "const twice = (n: number) => 2 * n;\nconst other = 1;",
    metadata: { distlab: { fold: "Set up" } },
  },
  { id: "uses", source: "twice(21)" },
] as const;

useCourse(() => makeCourse([{ id: "meine Notizen", cells }], {}));
useNewReader();

test("a helper's code appears at its name and in the cell's menu, and its cell stays folded", async () => {
  const { page } = await open(context, server, "meine Notizen");
  await editorOf(page, "uses").getByText("twice", { exact: true }).hover();
  await poll(() => page.locator(".hover-help").textContent()).toBe("const twice = (n: number) => 2 * n;");
  await chooseForCell(page, "uses", "Show its helpers");
  await poll(() => page.locator("dialog pre").allInnerTexts()).toEqual(["const twice = (n: number) => 2 * n;"]);
  await poll(() => cellOf(page, "set-up").locator(".is-folded").count()).toBe(1);
});

test("the saved file of a reader's own notebook runs without a network", async () => {
  const { page } = await open(context, server, "meine Notizen");
  await type(page, "uses", "twice(50)");
  await page.getByRole("button", { name: "Chapter actions" }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("menuitem", { name: "Save as one file" }).click();
  const file = join(course.path, (await download).suggestedFilename());
  await (await download).saveAs(file);
  const saved = await browser.newPage({ offline: true });
  await saved.goto(pathToFileURL(file).href);
  await run(saved, "uses");
  expect([await saved.title(), await outputOf(saved, "uses").innerText()]).toEqual(["Q & A · distlab", "100"]);
});
