/** notebooks/README.md is what `npm run author` writes, and links to every notebook once. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { contentsOf, contentsPath } from "../../app/course/contents-page";

const root = join(import.meta.dirname, "../..");

test("the table of contents is up to date", () => {
  const text = readFileSync(join(root, contentsPath), "utf8").replaceAll("\r\n", "\n");
  expect(text, "run npm run author on any chapter").toBe(contentsOf(root));
});

test("it links to every notebook once", () => {
  const names = readdirSync(join(root, "notebooks")).filter((name) => name.endsWith(".ipynb"));
  expect(
    contentsOf(root, () => true)
      .match(/(?<=\]\()[^)]+\.ipynb/g)!
      .toSorted(),
  ).toEqual(names.toSorted());
});
