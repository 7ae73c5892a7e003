/** The route's end in the course's own chapter. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { finish } from "../../../app/course/route";
import { readNotebook } from "../../../app/notebook/notebook";
import { outline } from "../../../app/notebook/outline";

test("the route ends at a section that stores no result of a reader", () => {
  const path = new URL(`../../../notebooks/${finish.chapter}.ipynb`, import.meta.url);
  const notebook = readNotebook(JSON.parse(readFileSync(path, "utf8")));
  expect(outline(notebook).find(({ slug }) => slug === finish.target.section)?.text).toBe(finish.title);
  const stored = JSON.stringify(notebook.cells.find(({ id }) => id === "my-parts")?.outputs);
  expect(stored).toContain("This storm used the course's rules.");
  expect(stored).not.toMatch(/\byour \w+\(\)|\d of \d+ points/i);
});
