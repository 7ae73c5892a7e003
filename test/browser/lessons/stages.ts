/** What stages.gate.test.ts and stages.audit.test.ts share. Importing it adds its hooks. */
import { readFileSync, writeFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { addTally, id, stub } from "../../grading/answers/tally";
import { copyOfTheCourse } from "../support/course";
import { useCourse } from "../support/session";

export const chapter = "05-two-generals";
export const pictures = process.env["PICTURES"];

useCourse(
  () => {
    const folder = copyOfTheCourse("committed");
    addTally(folder.path);
    writeFileSync(folder.exercise(id), stub);
    const notebook = JSON.parse(readFileSync(folder.notebook(chapter), "utf8"));
    const cell = { cell_type: "code", id: "tally", metadata: {}, execution_count: null, outputs: [] };
    notebook.cells = [
      notebook.cells[0],
      { ...cell, source: `await check("${id}");` },
      { ...cell, id: "top-up", source: `await check("${chapter}/double-top-up");` },
    ];
    writeFileSync(folder.notebook(chapter), JSON.stringify(notebook));
    return folder;
  },
  { graded: true },
);

export const exerciseOf = (page: Page): Locator => page.getByRole("main", { name: "Workbench" });
export const press = (page: Page, name: string) => exerciseOf(page).getByRole("button", { name, exact: true }).click();
export const says = (page: Page, text: string | RegExp) => exerciseOf(page).getByText(text).first().waitFor();

export async function write(page: Page, text: string): Promise<void> {
  await exerciseOf(page).locator(".cm-content").first().click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(text);
}

export async function showFirstSolution(page: Page): Promise<void> {
  await page.getByRole("link", { name: "Open the workbench" }).first().click();
  for (const name of ["Hints", "Show the solution for stage 1", "Show it"]) await press(page, name);
}

export async function picture(page: Page, name: string): Promise<void> {
  if (pictures !== undefined) await page.screenshot({ path: `${pictures}/${name}.png` });
}
