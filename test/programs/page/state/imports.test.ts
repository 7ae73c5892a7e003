/** Which imports of a cell are folded, and how a missing one is added. */
import { expect, test } from "vitest";
import { importEditOf } from "../../../../app/page/editor/auto-import";
import { leadingImportsOf } from "../../../../app/page/model/imports";

test.each([
  ['import { a } from "x";\n\na();', "…\na();"],
  ['// Label\nimport {\n  a,\n  type B,\n} from "x";\nimport * as c from "y";\na();', "// Label\n…\na();"],
  ['import { a } from "x";\n', null],
  ['import { a } from "x"; a();\nb();', null],
  ['a();\nimport { b } from "x";\nb();', null],
  ['import("x");\na();', null],
])("%j is shown as %j", (code, shown) => {
  const range = leadingImportsOf(code);
  expect(range && `${code.slice(0, range.from)}…${code.slice(range.to)}`).toBe(shown);
});

test.each([
  ["a();", 'import { a, b } from "distlab";\n\na();'],
  ['import { c } from "distlab";\na();', 'import { c, a, b } from "distlab";\na();'],
  ['import {\n  c,\n} from "distlab";', 'import {\n  c, a, b,\n} from "distlab";'],
  ['import { c } from "node:fs";', 'import { a, b } from "distlab";\nimport { c } from "node:fs";'],
  ['a();\nimport { c } from "distlab";', 'import { a, b } from "distlab";\n\na();\nimport { c } from "distlab";'],
  ['import { c // d\n} from "distlab";', 'import { a, b } from "distlab";\nimport { c // d\n} from "distlab";'],
])("two names are imported into %j", (code, result) => {
  const { from, insert } = importEditOf(code, ["a", "b"]);
  expect(code.slice(0, from) + insert + code.slice(from)).toBe(result);
});
