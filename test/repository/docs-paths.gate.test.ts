/** Every file, page and heading that a document or a comment names exists. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { ownFiles } from "./tidy/source";

const root = join(import.meta.dirname, "../..");
const read = (path: string): string => readFileSync(join(root, path), "utf8");
const pages = readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".md") && !name.startsWith("api"))
  .map((name) => join("docs", name));

const files = ownFiles(root);
/** A test may be named without its tier, as in `npm test -- x.test.ts`, which also runs x.gate.test.ts. */
const nameable = new Set(files.flatMap((path) => [path, path.replace(/\.(?:gate|audit)(?=\.test\.ts$)/, "")]));
const isThere = (path: string): boolean => nameable.has(path) || existsSync(join(root, path));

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
    .filter((path) => !/NN-|\/N$|\/dist\b/.test(path) && !isThere(path));
  const links = [...text.matchAll(/]\(([\w./-]+\.md)?(?:#([\w-]+))?\)/g)].filter(([, file, anchor]) => {
    const target = file === undefined ? page : join(dirname(page), file);
    return !existsSync(join(root, target)) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
  });
  return [...paths, ...links.map(([link]) => link.slice(2, -1))];
}

test.each(["README.md", "CHANGELOG.md", "CONTRIBUTING.md", ...pages])("%s names only what exists", (page) => {
  expect(missingIn(page, read(page))).toEqual([]);
});

test("the README's table lists every page of the manual", () => {
  const table = read("README.md").split("## Documentation")[1]!;
  const names = readdirSync(join(root, "docs")).filter((name) => name.endsWith(".md"));
  expect(names.filter((name) => !table.includes(`(docs/${name})`))).toEqual([]);
});

const folders = new Set(files.flatMap((path) => path.split("/").slice(0, -1)));
const commentsOf = (code: string): string => code.match(/^\s*(?:\/\/|\/?\*|# ).*/gm)?.join("\n") ?? "";

/** The paths in a text that the repository lacks. A path may begin in any folder, as `judge/remarks.ts` does. */
function missingPaths(text: string): string[] {
  const whole = (text.match(/(?<![\w/.-])(?:lib|app|test|bench|docs)\/[\w./-]*\w/g) ?? []).filter(
    (path) => !isThere(path) && !isThere(`${path}.ts`),
  );
  const ends = (text.match(/(?<![\w/.<>-])\w[\w-]*\/[\w./-]*\.(?:tsx?|mjs)\b/g) ?? []).filter(
    (path) => folders.has(path.split("/")[0]!) && !nameable.values().some((file) => `/${file}`.endsWith(`/${path}`)),
  );
  return [...new Set([...whole, ...ends])].filter((path) => !/NN-|\/N\b|NAME|\bdist\b|^docs\/api|\.rb$/.test(path));
}

test("comments and decisions name only files that exist", () => {
  const code = files.filter((path) => /\.(?:tsx?|mjs|css|sh|yml)$/.test(path) && !path.startsWith("test/formats/"));
  const texts = [
    ...code.map((path) => [path, commentsOf(read(path))] as const),
    ...pages.filter((page) => page.includes("decisions")).map((page) => [page, read(page)] as const),
  ];
  expect(texts.flatMap(([path, text]) => missingPaths(text).map((missing) => `${path}: ${missing}`))).toEqual([]);
});

test("a missing file is found in a comment, and not in code", () => {
  const code = '// docs/none.md, sim/engine.ts, sim/none.ts\nread("lib/other.ts");';
  expect(missingPaths(commentsOf(code))).toEqual(["docs/none.md", "sim/none.ts"]);
});

test("a missing file, page and heading are found", () => {
  const text = "`lib/core.ts`, `lib/none.ts`, [a](none.md), [b](testing.md#ci), [c](testing.md#none)";
  expect(missingIn("docs/site.md", text)).toEqual(["lib/none.ts", "none.md", "testing.md#none"]);
});
