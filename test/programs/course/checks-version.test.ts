/** An exercise's `checksVersion` changes with its checks and with what they import, and with nothing else. */
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { checksVersionOf } from "../../../app/course/checks-version";

const files = {
  "01-a/one.checks.ts": 'import "../shared/cases";\n',
  "01-a/two.checks.ts": "",
  "shared/cases.ts": 'import "./rules";\n',
  "shared/rules.ts": "export const limit = 1;\n",
};

function versionWith(changes: Partial<typeof files>): string {
  using root = mkdtempDisposableSync(join(tmpdir(), "distlab-checks-"));
  for (const [name, text] of Object.entries({ ...files, ...changes })) {
    const path = join(root.path, "test/exercises", name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  return checksVersionOf(root.path, "01-a/one");
}

test.each([
  ["the checks", { "01-a/one.checks.ts": 'import "../shared/cases";\n// more\n' }, true],
  ["a file that they import through another", { "shared/rules.ts": "export const limit = 2;\n" }, true],
  ["line endings", { "shared/rules.ts": "export const limit = 1;\r\n" }, false],
  ["another exercise", { "01-a/two.checks.ts": "// more\n" }, false],
])("after a change of %s", (_what, changes, isOther) => {
  expect(versionWith(changes) !== versionWith({})).toBe(isOther);
});
