/** An answer in a realm of its own: data crosses, nothing else does, and nothing it does gets out. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { randomFrom } from "../../../lib/course/grading/realm/answer";
import { bundleAnswer } from "../../../lib/course/grading/compiler/bundle";
import type { JudgedAnswer } from "../../../lib/course/grading/realm/guest-answer";
import { TakesTooLong, withTimeLimit, realmAnswer } from "../../../lib/course/grading/realm/realm";

const root = join(import.meta.dirname, "../../..");

async function answer(source: string, imports: readonly string[] = [], steps = 100_000_000): Promise<JudgedAnswer> {
  const bundled = await bundleAnswer({ source, name: "answer.ts", root, imports });
  if (bundled.kind === "refused") throw new Error(bundled.problems.join("; "));
  return realmAnswer(bundled.script, { steps, millisecondsMax: 60_000 });
}

const endless = (source: string): Promise<JudgedAnswer> => answer(source, [], 1_000_000);

async function problems(source: string | Uint8Array, imports: readonly string[] = []): Promise<string> {
  const bundled = await bundleAnswer({ source, name: "answer.ts", root, imports });
  return bundled.kind === "refused" ? bundled.problems.join("; ") : "";
}

it("the global object inherits nothing from the judge", async () => {
  const source = "export const isOwn = () => globalThis.hasOwnProperty === Object.prototype.hasOwnProperty;";
  expect((await answer(source)).call("isOwn")).toBe(true);
});

describe("what crosses", () => {
  it("calls, values, things with methods and generators behave as they do in one realm", async () => {
    const given = await answer(`
      export const plan = [1, { at: 2 }];
      export function add(a: number, b: number) { console.log("adding", a); return a + b; }
      export function counter(start: number) { let n = start; return { next: () => ++n }; }
      export class Stack { items: number[] = []; push(x: number) { this.items.push(x); return this.items; } }
      export const stack = () => new Stack();
      export const draw = (random: () => number) => [random(), random()];
      export function silent() {}`);
    expect(given.value("plan")).toEqual([1, { at: 2 }]);
    expect(given.call("add", 1, 2)).toBe(3);
    const counter = given.create("counter", 5);
    expect([counter.call("next"), counter.call("next"), counter.has("next"), counter.has("toString")]).toEqual([
      6,
      7,
      true,
      false,
    ]);
    const stack = given.create("stack");
    stack.call("push", 1);
    expect(stack.call("push", 2)).toEqual([1, 2]);
    expect(given.call("draw", randomFrom(3))).toEqual(given.call("draw", randomFrom(3)));
    expect(given.call("silent")).toBeNull();
    expect(given.printed()).toEqual(["adding 1"]);
  });

  it("a handler changes the draft and asks of out in its order, with chance and guards decided outside", async () => {
    const given = await answer(`
      export function onMessage(state: { seen: number[]; gone?: number }, message: { v: number }, from: string, out: any) {
        state.seen.push(message.v);
        delete state.gone;
        if (out.guard("g", false)) out.send(from, { pick: out.choose(["x", "y", "z"]), at: out.localTime });
        out.setTimer("t", [1, 2]);
      }`);
    const handler = given.handler<(...all: unknown[]) => unknown>("onMessage");
    const asked: unknown[] = [];
    const note = (...all: unknown[]): number => asked.push(all);
    const out = { localTime: 7, send: note, setTimer: note, guard: () => true, choose: (of: unknown[]) => of[2] };
    const kept = { deep: 1 };
    const state: Record<string, unknown> = { seen: [1], gone: 3, kept };
    expect(handler(state, Object.freeze({ v: 9 }), "B", out)).toBeUndefined();
    expect(state).toEqual({ seen: [1, 9], kept: { deep: 1 } });
    expect(state["kept"]).toBe(kept);
    expect(asked).toEqual([
      ["B", { pick: "z", at: 7 }],
      ["t", [1, 2]],
    ]);
  });

  it("an answer may be called a hundred thousand times", async () => {
    const given = await answer("export const add = (a: number, b: number) => a + b;");
    const sum = withTimeLimit(15_000, () => {
      let all = 0;
      for (let index = 0; index < 100_000; index++) all += given.call("add", index, 1) as number;
      return all;
    });
    expect(sum).toBe(5_000_050_000);
  });
});

describe("an answer's steps", () => {
  const loops = [
    ["for", "for (;;);"],
    ["while, with more after it", "let n = 0; while (n >= 0) n++; return n;"],
    ["do", "do {} while (true);"],
    ["for of", "const all = [1]; for (const one of all) all.push(one);"],
    [
      "a function that is called again and again",
      "const next = (): number => 1; [...{ *[Symbol.iterator]() { for (;;) yield next(); } }];",
    ],
    ["what catches its own end", "for (;;) { try { for (;;); } catch {} finally { continue; } }"],
    ["what returns from it", "try { for (;;); } catch { return 1; }"],
  ];
  it.each(loops)("end %s", async (_what, body) => {
    const given = await endless(`export function f(): any { ${body} }`);
    expect(() => given.call("f")).toThrow(/f was stopped: .*more than 1 million steps/);
  });

  it("are counted for each check, and a check in which they run out is told why, whatever it made of it", async () => {
    const given = await endless("export const f = (n: number) => { for (let at = 0; at < n; at++); return n; };");
    const inCheck = (n: number) => (): unknown => {
      try {
        return given.call("f", n);
      } catch {
        return "caught";
      }
    };
    for (let time = 0; time < 5; time++) expect(given.inOneCheck!(inCheck(600_000))).toBe(600_000);
    expect(() => given.inOneCheck!(inCheck(2_000_000))).toThrow("f was stopped");
    expect(given.inOneCheck!(inCheck(600_000))).toBe(600_000);
  });

  it("what has none is ended by the clock, which is no verdict", async () => {
    const given = await answer("export const f = () => /^(a+)+$/.test('a'.repeat(50) + '!');");
    expect(() => withTimeLimit(150, () => given.call("f"))).toThrow(TakesTooLong);
  });

  it("what it prints takes nothing, and is cut with a word", async () => {
    const given = await answer(
      "export const f = () => { for (let at = 0; at < 200_000; at++) console.log(at); return 1; };",
    );
    expect(given.inOneCheck!(() => given.call("f"))).toBe(1);
    expect(given.printed()).toHaveLength(101);
    expect(given.printed().at(-1)).toBe("… and 199900 more");
  });
});

describe("structuredClone", () => {
  it.each([
    [
      "a frozen value can be changed in its copy",
      "const a = Object.freeze({ log: Object.freeze([Object.freeze({ n: 1 }), null]) }); const b: any = structuredClone(a); b.log[0].n = 2; b.log.push('x'); return [a, b];",
      [{ log: [{ n: 1 }, null] }, { log: [{ n: 2 }, null, "x"] }],
    ],
    [
      "what is shared stays shared",
      "const a: any = {}; a.self = a; const b = structuredClone(a); return [b.self === b, b === a];",
      [true, false],
    ],
    [
      "a Map, a Set and a Date",
      "const [m, s, d]: any = structuredClone([new Map([[1, [2]]]), new Set([3]), new Date(4)]); return [m.get(1), [...s], d.getTime()];",
      [[2], [3], 4],
    ],
    [
      "a field __proto__ stays a field",
      `return Object.keys(structuredClone(JSON.parse('{"__proto__":{"a":1}}')));`,
      ["__proto__"],
    ],
    [
      "it and its copies belong to the realm",
      "return [structuredClone instanceof Function, structuredClone({}) instanceof Object, structuredClone([]) instanceof Array];",
      [true, true, true],
    ],
    ["an answer may bring its own", "(globalThis as any).structuredClone = () => 7; return structuredClone(1);", 7],
  ])("%s", async (_claim, body, expected) => {
    expect((await answer(`export function f(): any { ${body} }`)).call("f")).toEqual(expected);
  });
});

describe("what is refused, and why", () => {
  const cases: readonly (readonly [claim: string, body: string, message: RegExp])[] = [
    ["an endless recursion", "const dive = (): number => dive() + 1; return dive();", /threw RangeError/],
    ["a number that is none", "return NaN;", /is NaN; it must be/],
    ["a BigInt", "return 5n;", /is a bigint \(5n\); it must be/],
    ["async", "return (async () => 1)();", /without async/],
    ["a timer", "(globalThis as any).setTimeout(() => 1, 1);", /without async/],
    ["import of a name made up at run time", "const name = ['f', 's'].join(''); return import(name);", /without async/],
    ["chance of its own", "return Math.random();", /a run must come out the same each time/],
    ["the machine's clock", "return Date.now();", /machine's clock/],
    ["new Date()", "return new Date().getTime();", /machine's clock/],
    ["toJSON", "return { toJSON: () => 1 };", /toJSON is a function/],
    ["a copy of a function", "return structuredClone({ f() {} });", /cannot copy a function/],
    ["a copy of a pattern", "return structuredClone(/a/);", /copies only plain data/],
    ["a Map", "return new Map();", /a Map or the like/],
    ["a proxy that throws", "return new Proxy({ a: 1 }, { ownKeys() { throw 'no'; } });", /threw/],
    ["a value in itself", "const ring: any = {}; ring.ring = ring; return ring;", /contains itself/],
    ["a field __proto__", `return JSON.parse('{"__proto__":{"a":1}}');`, /broke what it runs on/],
    ["a reply of ten million characters", "return 'x'.repeat(1e7);", /characters/],
    ["text as code", "return new Function('return 1')();", /EvalError/],
    ["eval by another name", "return (0, eval)('1 + 1');", /EvalError/],
    ["an object that throws when it is read", "throw { get message() { throw 1; } };", /threw/],
  ];
  it.each(cases)("%s", async (_claim, body, message) => {
    const given = await answer(`export function f(): any { ${body} }`);
    expect(() => given.call("f")).toThrow(message);
  });

  it("an endless loop", async () => {
    const given = await endless("export const f = () => { for (;;); };");
    expect(() => given.call("f")).toThrow("f was stopped");
  });

  it("a name that it does not export, also one that every object has", async () => {
    const given = await answer("export const x = 1;");
    expect(() => given.call("f")).toThrow("has no f");
    expect(() => given.call("constructor")).toThrow("has no constructor");
    expect(() => given.handler("f")).toThrow("has no f");
  });

  it("what is thrown while the answer is loaded", async () => {
    await expect(answer("throw new Error('early');")).rejects.toThrow("loaded, the answer threw Error: early");
    await expect(endless("for (;;);")).rejects.toThrow("the answer was stopped");
  });
});

describe("ways out", () => {
  const hunts: readonly (readonly [claim: string, body: string])[] = [
    [
      "the global object's constructor",
      "return typeof (globalThis as any).constructor.constructor('return process')();",
    ],
    [
      "the constructor of a function that is handed in",
      "return typeof (console.log as any).constructor('return process')();",
    ],
    ["the stack of an error", "return typeof new Error('x').stack;"],
    [
      "a stack written by itself",
      "(Error as any).prepareStackTrace = (_: any, sites: any) => sites; return typeof (new Error('x') as any).stack;",
    ],
    [
      "another Error in its place",
      // Node refuses the assignment with an error or silently, depending on its version.
      "const first = Error; (globalThis as any).Error = { prepareStackTrace: () => 1 }; return Error === first && globalThis.Error === first ? 'undefined' : 'replaced';",
    ],
    [
      "an error of the host, caught where the stack ends",
      `let strange = "undefined"; const dive = (): void => { try { dive(); } catch (error) {
         if (!(error instanceof RangeError) || (error as any).stack !== undefined) strange = "found"; } };
       dive(); return strange;`,
    ],
    ["the caller", "return typeof (function f(): any { return (f as any).caller; })();"],
    ["process", "return typeof (globalThis as any).process;"],
    ["require", "return typeof (globalThis as any).require;"],
    ["shared memory", "return typeof (globalThis as any).SharedArrayBuffer;"],
    ["WebAssembly", "return typeof (globalThis as any).WebAssembly;"],
    ["what inspects an object", "return typeof (globalThis as any).Buffer;"],
  ];
  it.each(hunts)("%s leads nowhere", async (_claim, body) => {
    const given = await answer(`export function hunt(): any { try { ${body} } catch { return "undefined"; } }`);
    expect(given.call("hunt")).toBe("undefined");
  });

  it("what it does to its own world stays there", async () => {
    const given = await answer(`export function spoil() {
      (Array.prototype as any).every = () => true; (Object.prototype as any).passed = true; JSON.parse = () => 1 as any; return 1; }`);
    given.call("spoil");
    expect(({} as { passed?: boolean }).passed).toBeUndefined();
    expect([1].every(() => false)).toBe(false);
    expect(JSON.parse("2")).toBe(2);
  });
});

describe("what may be imported", () => {
  it("types, in any way, and the values that are listed", async () => {
    expect(
      await problems(
        `import type { Data } from "distlab"; import { NodeId } from "distlab"; export const f = (x: Data): NodeId => String(x);`,
      ),
    ).toBe("");
    const source = `import { majority } from "distlab"; export const f = (count: number) => majority(count);`;
    expect((await answer(source, ["majority"])).call("f", 5)).toBe(3);
    expect(await problems(source, ["sameData"])).toContain("these values: sameData");
  });

  it.each([
    ['import { raft } from "distlab"; export const f = raft;', /the value raft may not be imported.*only types/],
    ['import fs from "node:fs"; export const f = fs;', /imports "node:fs".*types only/],
    ['export { receive } from "../../solutions/05-two-generals/idempotent-receiver";', /imports "..\/..\/solutions/],
    ['export const f = () => import("fs");', /loads "fs" while it runs/],
    ['declare const require: any; export const f = require("fs");', /loads "fs" while it runs/],
    ["export const = 3;", /line 1 is not TypeScript/],
    ["export const kind = “Reply”;", /:1: the typographic quote “ .*; write " instead$/],
    ["", /is empty/],
    ["// long\n".repeat(20_000), /160000 bytes; the limit is 131072/],
    [new Uint8Array([0xff, 0xfe, 65, 0]), /not UTF-8/],
    ["export const f = 1;\0", /zero byte/],
    [`export const f = ${"(".repeat(100_000)}`, /not TypeScript/],
  ])("otherwise it is refused: %s", async (source, message) => {
    expect(await problems(source)).toMatch(message);
  });
});
