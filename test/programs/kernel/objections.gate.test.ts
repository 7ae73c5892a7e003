/** What the compiler says about a cell that is being written. */
// @vitest-environment-options { "ownProcess": "objections" }
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { CompiledCell } from "../../../app/kernel/compiler/compiled-cell";
import { Compiler } from "../../../app/kernel/compiler/compiler";
import { nodeCompilerDependencies } from "../../../app/kernel/compiler/tslab";

const [before, root] = [process.cwd(), mkdtempSync(join(tmpdir(), "distlab-objections-"))];
writeFileSync(join(root, "own.ts"), "export const three = 3;\n");
// The compiler looks for files in the current folder.
process.chdir(root);
let compiler: Compiler;
beforeAll(() => {
  compiler = new Compiler(root, nodeCompilerDependencies());
});
afterAll(() => {
  compiler.close();
  process.chdir(before);
  rmSync(root, { recursive: true });
});

test("the imports of other cells count, and do not move the lines", () => {
  const imports = 'import {\n  three,\n} from "./own";';
  expect(compiler.diagnose({ code: "three;\nthree.length;", imports }, "")).toMatchObject([
    { line: 2, column: 7, isSyntax: false, isWarning: true },
  ]);
});

test("an error that stops the cell is no warning, and columns count as the editor does after an emoji", () => {
  const found = compiler.diagnose({ code: '"🎉"; nowhere;\n"🎉".size;', imports: "" }, "");
  expect(found.map(({ line, column, isWarning }) => [line, column, isWarning])).toEqual([
    [1, 7, undefined],
    [2, 6, true],
  ]);
});

test("a cell that replaces an imported name compiles alike every time, and a name may begin with underscores", () => {
  const { declarations } = compiler.compile('import { EOL, tmpdir } from "node:os";', "") as CompiledCell;
  const compile = () => compiler.compile("const EOL = 1;\nconst __twice = tmpdir();", declarations);
  const first = compile();
  expect(first).toMatchObject({
    declared: ["EOL", "__twice"],
    declarations: expect.stringContaining("import { tmpdir }"),
  });
  expect([compile(), compile()]).toEqual([first, first]);
});

test("a line for the shell is no error", () => {
  expect(compiler.diagnose({ code: "!npm --version", imports: "" }, "")).toEqual([]);
});

test("a file that the cell imports is still handed over when the cell runs", () => {
  const code = 'import { three } from "./own";\nthree;';
  expect(compiler.diagnose({ code, imports: "" }, "")).toEqual([]);
  expect(compiler.compile(code, "")).toMatchObject({ sideOutputs: [{ data: expect.stringContaining("three") }] });
});

test("a slider's rerun compiles an imported file that has changed", () => {
  const rerun = () => compiler.prepare('import { size } from "./moving";\nsize;', "", { isRerun: true });
  writeFileSync(join(root, "moving.ts"), "export const size = 3;");
  rerun();
  rerun();
  writeFileSync(join(root, "moving.ts"), "export const size = 70;");
  expect(rerun()).toMatchObject({ sideOutputs: [{ data: expect.stringContaining("70") }] });
});

test.each([
  ["members(3);", ["members"]],
  ["chart.line([], { x: 'x', y: 'y' });", ["chart"]],
  ["let run: Run;", ["type Run"]],
  ["1 > members.length / 2;", []],
  ["members(3); members.length;", []],
  ["delay = 5;", []],
  ["console.log({ latency }, majority);", []],
  ["anomalies.map(String);", []],
])("the imports that fit %s are %j", (code, imports) => {
  expect(compiler.diagnose({ code, imports: "" }, "").flatMap((one) => one.missingImport ?? [])).toEqual(imports);
});
