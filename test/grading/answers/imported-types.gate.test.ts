/** The types that answers import are found in the library's declarations without reading all of them. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as distlab from "distlab";
import ts from "typescript";
import { expect, test } from "vitest";
import { importedTypes, namesFromLibrary, wholeLibrary } from "../../../lib/course/grading/compiler/imported-types";

const root = join(import.meta.dirname, "../../..");
const index = join(root, "lib/dist/index.d.ts");
const { grading } = createRequire(import.meta.url)(join(root, "lib/dist/index.js")) as typeof distlab;

test("every name that a stub imports leads to the file that declares it", () => {
  const stubs = grading.exerciseIds(root).map((id) => readFileSync(grading.exerciseFiles(root, id).stub, "utf8"));
  const names = new Set(stubs.flatMap((stub) => namesFromLibrary(ts, stub) ?? ["(imported in another way)"]));
  expect(names.size).toBeGreaterThan(50);
  const text = importedTypes(ts.sys, index, names);
  for (const name of names) expect(text).toMatch(new RegExp(`export \\{ (?:\\w+ as )?${name} \\} from "/`));
});

test("imports are read by name, also over several lines; those of everything are not", () => {
  expect(
    namesFromLibrary(
      ts,
      'import type {\n  Data,\n  NodeId as Node,\n} from "distlab";\nimport { type Move } from "distlab";',
    ),
  ).toEqual(["Data", "NodeId", "Move"]);
  expect(namesFromLibrary(ts, "export const distlab = 1;")).toEqual([]);
  expect(namesFromLibrary(ts, 'import * as distlab from "distlab";')).toBeNull();
  expect(namesFromLibrary(ts, 'type Data = import("distlab").Data;')).toBeNull();
});

test("an import in a comment or a string is not read, and a comment in an import hides no name", () => {
  const text = `/*\nimport { A } from "distlab";\n*/\nimport { B, // C\n D } from "distlab";\nconst e = 'import * as f from "distlab"';`;
  expect(namesFromLibrary(ts, text)).toEqual(["B", "D"]);
  expect(namesFromLibrary(ts, 'export { Data } from "distlab";')).toBeNull();
});

test("a name that nobody declares gets the whole library, so that TypeScript can say what is like it", async () => {
  expect(importedTypes(ts.sys, index, new Set(["Data", "NodeIt"]))).toBe(wholeLibrary);
  const faults = await grading.diagnose(
    root,
    join(root, "exercises/x.ts"),
    'import type { NodeIt } from "distlab";\nexport type A = NodeIt;\n',
  );
  expect(faults.map(({ message }) => message).join()).toMatch(/NodeId/);
});
