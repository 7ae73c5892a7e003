/** Ordinary TypeScript that an answer cannot use is refused at its line, with what to write instead. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { grading, simulate } from "distlab";
import { compilerOf } from "../../../lib/course/grading/compiler/bundle";
import { compileAnswer } from "../../../lib/course/grading/compiler/compile";
import { findTypeErrors } from "../../../lib/course/grading/compiler/type-service";
import { realmAnswer } from "../../../lib/course/grading/realm/realm";
import { grading as built } from "./both-ways";

const root = process.cwd();
const compiler = compilerOf(root);

/** Why a store fails whose `start` has this code from line 5 on. */
function failureOf(code: string, top = ""): string | undefined {
  const source = `${top}
const entry = (log: unknown[]) => log[0];
export const server = () => ({
  start(self, saved, out) {
    ${code}
    return {};
  },
  onMessage() {},
});`;
  const made = compileAnswer(compiler, { source, name: "store.ts" });
  if (made.kind === "refused") return made.problems.join();
  const { protocol } = grading.systemFrom(realmAnswer(made.script), "server", []);
  return simulate({ protocol: { A: protocol }, onFailure: "report" }).failure?.message;
}

test.each([
  ["setTimeout(() => {}, 5);", /out\.setTimer.*\(store.ts:5\)/],
  ["clearTimeout(1);", /out\.cancelTimer.*\(store.ts:5\)/],
  ["Date.now();", /out\.localTime \(store.ts:5\)/],
  ["Math.random();", /out\.choose.*\(store.ts:5\)/],
  [
    "async function ask() {}\nask();",
    /write function\* instead of async.*Elsewhere remove both.*\(store.ts:5, called from line 6\)/,
  ],
  ["out.save({ votes: new Set() });", /saved.votes .* an array for a Set.*\(store.ts:5\)/],
  ["Temporal.Duration.from({});", /Temporal is not available .* browsers\. .* milliseconds.*\(store.ts:5\)/],
  ["new URLSearchParams();", /URLSearchParams is not available .* template literal.*\(store.ts:5\)/],
  ['RegExp.escape("a");', /RegExp.escape is not available .* includes.*\(store.ts:5\)/],
  ["entry([]).term;", /TypeError.*\(store.ts:5\)/],
  ["entry(null);", /\(store.ts:2, called from line 5\)/],
  ["try { entry(null); } catch {}\nif (saved) {}\nelse if (saved.term) {}", /\(store.ts:7\)/],
  ["let at = 0;\nwhile ([{ term: 1 }][at].term) {\nat++;\n}", /TypeError.*\(store.ts:6\)/],
  ["let at = 0;\nwhile (at >= 0) {\nat++;\n}", /was stopped.*\(store.ts:6\)/],
  ["switch (self) {\ncase 'A':\nthrow 'no';\n}", /\(store.ts:7\)/],
])("%j", (code, expected) => {
  expect(failureOf(code)).toMatch(expected);
});

test("a second file, and a refusal while the file loads", () => {
  expect(failureOf("last();", 'import { last } from "./log";')).toMatch(/^store.ts:1 imports .* copy that code/);
  expect(() => failureOf("", "\nexport const timeout = Math.random();")).toThrow(/out\.choose.*\(store.ts:2\)/);
});

test.each([
  "function twice() {} function twice() {}",
  "function both() {} { var both; }",
  "class A { constructor(readonly a: number) {} } class B extends A { constructor(readonly b = 1) { super(b); } } new B();",
  "outer: for (const a of [1]) for (;;) continue outer;",
])("tracking lines leaves this code working: %s", (code) => {
  expect(failureOf(code)).toBeUndefined();
});

test("a type that is not plain data gets one remedy, where it is declared", () => {
  const source = `import type { Protocol } from "distlab";
interface Entry { term: number }
interface Unrelated { seen: Set<string> }
type State = { log: Entry[];
  votes: Set<string> };
export type One = Protocol<State, null>;
export type Other = Protocol<State, Entry>;
export const wrong: number = "";`;
  const faults = findTypeErrors(compiler, root, join(root, "store.ts"), source);
  expect(faults.map(({ line, message }) => `${line} ${message}`).toSorted()).toEqual([
    expect.stringContaining('2 write "type Entry'),
    expect.stringContaining("5 a Set is not plain data"),
    expect.stringContaining("8 Type 'string'"),
  ]);
});

test("a missing built-in is underlined with its cause, and never with advice on the compiler's options", () => {
  const source = `new Map<number, number>().getOrInsert(1, 2);
Temporal.Duration.from({});
RegExp.escape("a");
new Uint8Array(1).toHex();
process.exit();`;
  expect(findTypeErrors(compiler, root, join(root, "store.ts"), source).map(({ message }) => message)).toEqual([
    expect.stringMatching(/^Temporal is not available in an answer/),
    expect.stringMatching(/^RegExp.escape is not available in an answer/),
    expect.stringMatching(/^Uint8Array.toHex is not available in an answer/),
    expect.stringMatching(/^Cannot find name 'process'. An answer cannot use that: .* browsers.$/),
  ]);
});

test("the store's report gives a remedy once, although two checks fail and TypeScript objects", async () => {
  const source = `export const view = () => null;
export const server = () => ({ start: () => setTimeout(() => {}, 5), onMessage() {} });`;
  const report = built.explainResult(
    await built.checkFile({ root, id: "24-build-a-store/store", source, isQuick: true }),
  );
  expect(report.match(/out\.cancelTimer/g)).toHaveLength(1);
  expect(report).toContain("store.ts:2");
});
