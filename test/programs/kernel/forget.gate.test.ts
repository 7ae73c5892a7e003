/** What the kernel forgets when a reader has deleted a declaration: the name, whatever it was, and nothing else. */
// @vitest-environment-options { "ownProcess": "forget" }
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Compiler } from "../../../app/kernel/compiler/compiler";
import { nodeCompilerDependencies } from "../../../app/kernel/compiler/tslab";

let compiler: Compiler;
beforeAll(() => {
  compiler = new Compiler(join(import.meta.dirname, "../../.."), nodeCompilerDependencies());
});
afterAll(() => compiler.close());

const code = `import { slider as knob, simulate } from "distlab";
import * as fs from "node:fs";
const a = 1, b = 2;
let { x, y: [z] } = { x: 1, y: [2] };
function f(n: number): number { return n; }
class K { k = 1; }
interface I { i: number }
type T = I | K;
enum E { A }`;

test("each kind of declaration can be forgotten, and the others stay", () => {
  const cell = compiler.prepare(code, "");
  if (cell.kind !== "code") throw new Error(JSON.stringify(cell));
  const uses = {
    knob: "knob;",
    a: "a;",
    z: "z;",
    f: "f(1);",
    K: "new K();",
    E: "E.A;",
    I: "({ i: 1 }) as I;",
    T: "0 as unknown as T;",
  };
  const names = Object.keys(uses);
  const left = compiler.removeDeclarations(names, cell.declarations);
  for (const use of Object.values(uses)) {
    expect([use, compiler.prepare(use, cell.declarations).kind]).toEqual([use, "code"]);
    expect([use, compiler.prepare(use, left).kind]).toEqual([use, "diagnostics"]);
  }
  expect(compiler.prepare("simulate; fs; b; x;", left).kind).toBe("code");
});
