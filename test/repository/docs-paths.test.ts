/** Every file, page and heading that a document names exists. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";

const root = join(import.meta.dirname, "../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");
const pages = readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".md") && !name.startsWith("api"))
  .map((name) => join("docs", name));

const anchorsOf = (page: string): string[] =>
  [...read(page).matchAll(/^#+ (.*)/gm)].map(([, heading]) =>
    heading!
      .toLowerCase()
      .replaceAll(/[^\w -]/g, "")
      .replaceAll(" ", "-"),
  );

function missingIn(page: string, text: string): string[] {
  // Patterns, such as NN-slug, and built files are not in the repository.
  const paths = [...text.matchAll(/(?<![\w/.])(?:lib|app|test|bench)\/[\w./-]*\w/g)]
    .map(([path]) => path)
    .filter((path) => !/NN-|\/N$|\/dist\b/.test(path) && !existsSync(join(root, path)));
  const links = [...text.matchAll(/]\(([\w./-]+\.md)?(?:#([\w-]+))?\)/g)].filter(([, file, anchor]) => {
    const target = file === undefined ? page : join(dirname(page), file);
    return !existsSync(join(root, target)) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
  });
  return [...paths, ...links.map(([link]) => link.slice(2, -1))];
}

test.each(["README.md", ...pages])("%s names only what exists", (page) => {
  expect(missingIn(page, read(page))).toEqual([]);
});

test("a missing file, page and heading are found", () => {
  const text = "`lib/core.ts`, `lib/none.ts`, [a](none.md), [b](testing.md#ci), [c](testing.md#none)";
  expect(missingIn("docs/site.md", text)).toEqual(["lib/none.ts", "none.md", "testing.md#none"]);
});
