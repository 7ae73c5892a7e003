/** An answer in a notebook is judged as the notebook runs: with what other cells declare, and as it stands last. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { bundleAnswer } from "../../../../lib/grade/compiler/bundle";
import { extractAnswerSource } from "../../../../app/notebook/answer-cells";
import { realmAnswer } from "../../../../lib/grade/realm/realm";

const root = join(import.meta.dirname, "../../../..");

/** What `double(3)` gives. Cells that begin with a star are the answer's. */
async function doubled(...cells: readonly string[]): Promise<unknown> {
  const marked = cells.map((text) => ({ source: text.replace(/^\*/, ""), isAnswer: text.startsWith("*") }));
  const source = extractAnswerSource(marked, ["double"]);
  const bundled = await bundleAnswer({ source, name: "the cells", root, exports: ["double"] });
  if (bundled.kind === "refused") return bundled.problems.join("; ");
  return realmAnswer(bundled.script).call("double", 3);
}

const answer = "*function double(n: number) { return 2 * n; }";

test.each([
  ["one cell", [answer]],
  ["the same cell twice", [answer, answer]],
  ["a first attempt, and a better one", ["*function double(n: number) { return n; }", answer]],
  ["a helper in another cell", ["const twice = (n: number) => n + n;", "*const double = (n: number) => twice(n);"]],
  ["a helper below it", ["*const double = (n: number) => twice(n);", "const twice = (n: number) => n + n;"]],
  [
    "a table that is filled",
    ["const by = new Map(); by.set('factor', 2);", "*const double = (n: number) => by.get('factor') * n;"],
  ],
  [
    "a table that a loop fills",
    ["*const by = new Map(); for (const n of [1, 2, 3]) by.set(n, 2 * n);\nconst double = (n: number) => by.get(n);"],
  ],
  ["a counter", ["let factor = 1; factor++;", "*const double = (n: number) => factor * n;"]],
  [
    "a method with the name of a function",
    [
      "const twice = (n: number) => 2 * n;",
      "*const by = { twice(n: number) { return twice(n); } };\nconst double = (n: number) => by.twice(n);",
    ],
  ],
  [
    "what it is tried with",
    [
      `import { check, simulate } from "distlab";\nconst run = simulate({});`,
      `${answer}\nawait check("00/double", { double });\ndouble(1);`,
    ],
  ],
  [
    "its import in another cell, of a type",
    [`import type { Data, NodeId } from "distlab";`, "*const double = (n: Data) => 2 * Number(n);"],
  ],
  [
    "a local name that another cell has as well",
    [
      `import { simulate } from "distlab";\nconst run = simulate({});`,
      "*const double = (n: number) => { const run = 2; return run * n; };",
    ],
  ],
  ["a cell beside it that is no program", ["const = ;", answer]],
  ["another cell that declares the same name", [answer, "const double = () => 0;"]],
])("%s", async (_what, cells) => {
  expect(await doubled(...cells)).toBe(6);
});

test("a mistake in the answer's own cell is told", async () => {
  expect(await doubled("*function double( { return 1; }")).toMatch(/the cells, line 1 is not TypeScript/);
});
