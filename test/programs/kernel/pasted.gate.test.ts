/** What people paste into a cell: a file with `export`, a line for the shell. And what lies beside a notebook. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { errorOf, printed, traceback, useKernel, valueText } from "./support";

const folder = realpathSync(mkdtempSync(join(tmpdir(), "distlab-pasted-")));
mkdirSync(join(folder, "notebooks"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const kernel = useKernel({ cwd: folder });
const run = (code: string) => kernel().execute(code);

test.each([
  ["{ term: 3 }", "{ term: 3 }"],
  ['const term = 3, votedFor = "A"\n{ term, votedFor }; // both', "{ term: 3, votedFor: 'A' }"],
  ["const a = 1, cutMs = 2;\n{ a, cutMs } // shows {both}", "{ a: 1, cutMs: 2 }"],
  ["{ let hidden = 1; }\n{\n  a: { b: 1 },\n  c: 2,\n}", "{ a: { b: 1 }, c: 2 }"],
])("an object at a cell's end is shown: %s", async (code, text) => {
  expect(valueText(await run(code))).toBe(text);
});

test("a block at a cell's end stays a block", async () => {
  for (const block of ["let seen = 0;\n{ seen = 1 }", "{ if (seen) { seen += 1 } }", "{ console.log(seen) }"])
    expect(await run(block)).toMatchObject({ status: "ok" });
  expect(valueText(await run("seen"))).toBe("2");
});

test("a later cell's assignment reaches the functions of the cell that declares the variable", async () => {
  const declaration = `let key = 1, [lock] = new Set(["open"]), unset: number | undefined;
const read = () => [key, lock, unset].join();
function turn() { key += 1; }`;
  await run(declaration);
  expect(valueText(await run('key = 5; lock = "shut"; unset = 0; read()'))).toBe("5,shut,0");
  expect(valueText(await run("turn(); key++; `${key} ${read()}`"))).toBe("7 7,shut,0");
  // A declaration that fails leaves the old variables and functions joined.
  expect(await run(`${declaration}\nJSON.parse("");`)).toMatchObject({ status: "error" });
  expect(valueText(await run("key++; read()"))).toBe("8,shut,0");
  await run(declaration);
  expect(valueText(await run("key++; read()"))).toBe("2,open,");
});

test("a name that is declared again has one value, in the functions of every cell that has declared it", async () => {
  await run(`const [low, limit] = [0, 1];
function needed() { return 1; }
class Shape { sides = 1; }
const first = () => [limit, needed(), new Shape().sides].join();`);
  const again = (value: number) => `const limit = ${value};
function needed() { return ${value}; }
class Shape { sides = ${value}; }
const second = () => [limit, needed(), new Shape().sides].join();`;
  for (const value of [2, 3])
    expect(valueText(await run(`${again(value)}\nfirst()`))).toBe(`${value},${value},${value}`);
  expect(valueText(await run("const limit = 4;\n`${first()} ${second()}`"))).toBe("4,3,3 4,3,3");
  expect(await run(`${again(5)}\nJSON.parse("");`)).toMatchObject({ status: "error" });
  expect(valueText(await run("`${first()} ${second()} ${limit}`"))).toBe("4,3,3 4,3,3 4");
});

test("a question on standard input fails at once, and names the controls", async () => {
  const code = `import { createInterface } from "node:readline/promises";
await createInterface({ input: process.stdin, output: process.stdout }).question("How many? ");`;
  expect(errorOf(await run(code)).evalue).toMatch(/cannot read standard input.*slider/);
});

test("printing in a long loop does not fill the memory", async () => {
  // Without the batching in patch-process.ts, each line adds a callback to Node's queue until the loop ends.
  const code = `const { nextTick } = process;
let queued = 0;
process.nextTick = (...call: Parameters<typeof nextTick>) => (queued += 1, nextTick(...call));
for (let line = 0; line < 10_000; line++) console.log("retrying", line);
process.nextTick = nextTick;
queued`;
  expect(Number(valueText(await run(code)))).toBeLessThan(10);
});

describe("export", () => {
  test("an exercise's file runs in a cell, twice, and the next cell has its function", async () => {
    const path = "solutions/05-two-generals/idempotent-receiver.ts";
    const file = readFileSync(join(import.meta.dirname, "../../..", path), "utf8");
    expect(await run(file)).toMatchObject({ status: "ok" });
    expect(await run(file)).toMatchObject({ status: "ok" });
    expect(valueText(await run("typeof receive"))).toBe("function");
  });

  test("every way to export declares the name, as it would without the word", async () => {
    const code = `
export const one = 1, two = 2;
export async function three() { return 3; }
export class Four { value = 4 }
export enum Five { A = 5 }
export interface Six { six: 6 }
export type Seven = 7;
export default function eight() { return 8; }
const nine = 9;
export { nine, one as uno };
export { sep } from "node:path";
namespace Inner { export const ten = 10; }`;
    expect(await run(code)).toMatchObject({ status: "ok" });
    const next = `const six: Six = { six: 6 }; const seven: Seven = 7;
[one, two, await three(), new Four().value, Five.A, six.six, seven, eight(), nine, Inner.ten, sep].join()`;
    expect(valueText(await run(next))).toBe("1,2,3,4,5,6,7,8,9,10,/");
  });

  test("what has no name is the cell's value", async () => {
    expect(valueText(await run("const before = 1\nexport default { a: [before] };"))).toBe("{ a: [ 1 ] }");
    expect(valueText(await run("const again = 1\nexport default function () { return 1; }"))).toBe(
      "[Function (anonymous)]",
    );
  });

  test("an error still points at what was typed", async () => {
    expect(traceback(await run("export const wrong: number =\n  'text';"))).toContain("cell [");
    const result = await run('export const text = "a"; text.nothing');
    expect(errorOf(result).evalue).toMatch(/^1:31 - Property 'nothing' does not exist/);
  });
});

describe("a line for the shell", () => {
  test("runs where the cells do, and what it prints appears below the cell", async () => {
    const result = await run("! pwd\n! echo to stderr >&2");
    expect(result.status).toBe("ok");
    expect(printed(result)).toBe(`${folder}\nto stderr\n`);
  });

  test("that fails ends the cell with an error that names it", async () => {
    const result = await run("! exit 3\n! echo not reached");
    expect(errorOf(result)).toMatchObject({ ename: "CommandFailed", evalue: "exit 3: exit code 3" });
    expect(printed(result)).toBe("");
  });

  test("that is interrupted ends with all that it has started", async () => {
    const isRunning = () => execFileSync("ps", ["-A", "-o", "args="], { encoding: "utf8" }).includes("sleep 47.11");
    const result = run("! sleep 47.11 && echo went on");
    await expect.poll(isRunning).toBe(true);
    await kernel().interrupt();
    expect(printed(await result)).toBe("");
    await expect.poll(isRunning).toBe(false);
  });

  test("that installs a package lets the next cell import it", async () => {
    const code = 'import { late } from "late";\nlate';
    expect(errorOf(await run(code)).evalue).toContain("Cannot find module 'late'");
    const files = {
      "package.json": { name: "late", version: "1.0.0", main: "index.js", types: "index.d.ts" },
      "index.js": "exports.late = 7;",
      "index.d.ts": "export declare const late: number;",
    };
    mkdirSync(join(folder, "late"));
    for (const [name, text] of Object.entries(files)) {
      writeFileSync(join(folder, "late", name), typeof text === "string" ? text : JSON.stringify(text));
    }
    expect(await run("! mkdir -p node_modules && mv late node_modules/late")).toMatchObject({ status: "ok" });
    expect(valueText(await run(code))).toBe("7");
  });

  test("is no other cell's meaning: `!` before a value is TypeScript", async () => {
    expect(valueText(await run("const ready = true;\n!ready"))).toBe("false");
    expect(valueText(await run("!ready"))).toBe("false");
  });
});

test("a notebook imports the files beside it, also from notebooks/", async () => {
  writeFileSync(join(folder, "near.ts"), "export const near: number = 1;");
  writeFileSync(join(folder, "notebooks/beside.ts"), 'import { deep } from "./deep";\nexport const beside = deep + 1;');
  writeFileSync(join(folder, "notebooks/deep.ts"), "export const deep = 41;");
  writeFileSync(join(folder, "notebooks/data.json"), '{ "value": 5 }');
  const code = `import { near } from "./near"; import { beside } from "./beside"; import data from "./data.json";
[near, beside, data.value].join()`;
  expect(valueText(await run(code))).toBe("1,42,5");
});
