/** A chapter with other seeds than its own: a tab shows what the terminal shows. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { copyOfTheCourse } from "../support/course";
import { runDistlab } from "../../notebooks/runs/run-distlab";

const chapter = "08-replication";
const course = copyOfTheCourse("cleared", [chapter]);
afterAll(() => course.remove());

test("with other seeds, a chapter shows the same in a tab as in the terminal", async () => {
  const file = course.notebook(chapter);
  const notebook = JSON.parse(readFileSync(file, "utf8"));
  const before = JSON.stringify(notebook);
  for (const cell of notebook.cells) {
    if (cell.cell_type !== "code") continue;
    cell.source = [cell.source]
      .flat()
      .map((line: string) => line.replaceAll(/(?<=\bseed: )\d+\b/g, (seed) => String(Number(seed) + 40)));
  }
  expect(JSON.stringify(notebook) === before, "the chapter's code has no seed").toBe(false);
  writeFileSync(file, JSON.stringify(notebook));
  for (const args of [["--write"], ["--check", "--kernel", "browser"]]) {
    const { isOk, text } = await runDistlab("run", file, ...args);
    expect(isOk, text).toBe(true);
  }
});
