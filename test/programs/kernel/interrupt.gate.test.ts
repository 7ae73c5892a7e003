/** Interrupts: whatever a cell does, it ends with an error, and the kernel goes on with its variables. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import type { ExecuteResult } from "../../../app/kernel/client/client";
import { errorOf, printed, useKernel, valueText, whenReady } from "./support";

const kernel = useKernel();
const keep = () => kernel().execute("const kept = 42;");
beforeAll(keep);

const byMessage = () => void kernel().interrupt();
const bySignal = () => process.kill(kernel().pid, "SIGINT");

async function expectInterrupted(ended: Promise<ExecuteResult>): Promise<void> {
  expect(errorOf(await ended)).toMatchObject({ ename: "Interrupted", evalue: "the cell was interrupted" });
  expect(valueText(await kernel().execute("kept"))).toBe("42");
}

const forever = "await new Promise(() => undefined);";

describe.each([
  ["a request on the control channel", byMessage],
  ["SIGINT", bySignal],
])("%s ends", (_name, interrupt) => {
  test("an endless loop", () => expectInterrupted(whenReady(kernel(), 'console.log("ready"); for (;;);', interrupt)));

  test("a wait for what never comes", () =>
    expectInterrupted(whenReady(kernel(), `console.log("ready"); ${forever}`, interrupt)));
});

describe("a request on the control channel ends", () => {
  test.each([
    ["after an await", 'await null; console.log("ready"); for (;;);'],
    ["of awaits", '{ console.log("ready"); for (;;) await null; }'],
    [
      "in a function that was awaited",
      'async function spin() { await null; console.log("ready"); for (;;); }\nawait spin();',
    ],
    ["in a timer", `setTimeout(() => { console.log("ready"); for (;;); }, 1); ${forever}`],
    ["in an immediate", `setImmediate(() => { console.log("ready"); for (;;); }); ${forever}`],
    [
      "in an immediate that came after another",
      `setImmediate(() => undefined); setImmediate(() => { console.log("ready"); for (;;); }); ${forever}`,
    ],
    ["in a next tick", `process.nextTick(() => { console.log("ready"); for (;;); }); ${forever}`],
    [
      "in a file's callback",
      `import { stat } from "node:fs";\nstat("/", () => { console.log("ready"); for (;;); }); ${forever}`,
    ],
    [
      "that catches everything",
      'console.log("ready"); for (;;) { try { for (;;); } catch { continue; } finally { void 0; } }',
    ],
    ["in the drawing of its value", '({ toMimeBundle() { console.log("ready"); for (;;); } })'],
  ])("an endless loop %s", (_where, code) => expectInterrupted(whenReady(kernel(), code, byMessage)));

  test("nothing when no cell runs", async () => {
    await kernel().interrupt();
    expect(valueText(await kernel().execute("kept"))).toBe("42");
  });
});

describe("the library", () => {
  beforeAll(async () => {
    const made = await kernel().execute(`import { explore, simulate } from "distlab";
      const untouched = () => [Date, setTimeout, performance.now, Math.random];
      const before = untouched();
      const seen = { unwound: false };
      const ticking = (tick: () => void): any => ({
        name: "ticking",
        start: (_self: string, _saved: null, out: any) => (out.setTimer("tick", [1, 1]), { ticks: 0 }),
        onMessage() {},
        onTimer(state: any, _timer: string, out: any) { state.ticks += 1; tick(); out.setTimer("tick", [1, 1]); },
      });
      const run = (tick: () => void) =>
        simulate({ protocol: ticking(tick), nodes: 1, untilMs: 1e15, trace: false });
      const branch = (state: any, _timer: string, out: any) => {
        state.ticks = 2 * state.ticks + out.choose([1, 2]);
        out.setTimer("tick", [1, 1]);
      };
      const search = () => explore({ protocol: { ...ticking(() => {}), onTimer: branch }, nodes: 1, properties: [] });`);
    expect(made.outputs).toEqual([]);
  });

  test.each([
    ["a simulation", "run(() => {});"],
    ["an exploration", "search();"],
    ["a simulation after an await", "await null; run(() => {});"],
    ["a simulation whose exception the cell catches", 'try { run(() => {}); } catch { console.log("caught"); }'],
  ])("notices it in %s, and throws an ordinary exception", async (_where, code) => {
    const cell = `seen.unwound = false; console.log("ready"); try { ${code} } finally { seen.unwound = true; }`;
    const ended = whenReady(kernel(), cell, byMessage);
    await expectInterrupted(ended);
    expect(printed(await ended)).toBe("ready\n");
    expect(valueText(await kernel().execute("seen.unwound"))).toBe("true");
  });

  test.each([
    ["a request", byMessage, ""],
    ["a request after an await", byMessage, "await null;"],
    ["SIGINT", bySignal, ""],
  ])("puts back what it had replaced when %s cuts a handler off", async (_how, interrupt, first) => {
    const cell = `${first} run(() => { console.log("ready"); for (;;); });`;
    await expectInterrupted(whenReady(kernel(), cell, interrupt));
    expect(valueText(await kernel().execute("untouched().every((one, at) => one === before[at])"))).toBe("true");
  });
});

describe("what an interrupted cell leaves running", () => {
  beforeEach(() => kernel().execute("const seen: { ticks: number } = { ticks: 0 };"));

  test("stops: timers no longer fire, and nothing more is printed", async () => {
    await expectInterrupted(
      whenReady(kernel(), `setInterval(() => { seen.ticks += 1; console.log("ready"); }, 1); ${forever}`, byMessage),
    );
    const wait = "await new Promise((done) => setTimeout(done, 20)); seen.ticks";
    const first = valueText(await kernel().execute(wait));
    expect(valueText(await kernel().execute(wait))).toBe(first);
  });

  test("stops at its next sleep, however it sleeps", async () => {
    for (const nap of ["new Promise((done) => setTimeout(done, 1))", 'require("node:timers/promises").setTimeout(1)']) {
      await kernel().execute("seen.ticks = 0;");
      const code = `for (;;) { seen.ticks += 1; console.log("ready"); await ${nap}; }`;
      await expectInterrupted(whenReady(kernel(), code, byMessage));
      const wait = "await new Promise((done) => setTimeout(done, 20)); seen.ticks";
      const first = valueText(await kernel().execute(wait));
      expect(valueText(await kernel().execute(wait))).toBe(first);
    }
  });
});

describe("a file that was being loaded is loaded anew", () => {
  const slowOnce = `if (!Reflect.has(globalThis, "began")) { Reflect.set(globalThis, "began", 1); console.log("ready"); for (;;); }`;
  beforeEach(() => kernel().execute('Reflect.deleteProperty(globalThis, "began");'));

  test.each([
    ["at once", ""],
    ["after an await", "await null;"],
  ])("a package, %s, with the parts of it that know it, and no others", async (_when, before) => {
    const folder = mkdtempSync(join(tmpdir(), "distlab-package-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const files = {
      "index.js": `require("./whole"); exports.part = require("./part"); ${slowOnce} exports.answer = 42;`,
      "part.js": 'const index = require("./index"); exports.ask = () => index.answer;',
      "whole.js": "globalThis.loads = (globalThis.loads ?? 0) + 1;",
    };
    for (const [name, code] of Object.entries(files)) writeFileSync(join(folder, name), code);
    const load = `require(${JSON.stringify(folder)})`;
    await expectInterrupted(whenReady(kernel(), `Reflect.set(globalThis, "loads", 0); ${before} ${load};`, byMessage));
    const asked = await kernel().execute(`[${load}.answer, ${load}.part.ask(), Reflect.get(globalThis, "loads")]`);
    expect(valueText(asked)).toBe("[ 42, 42, 1 ]");
  });

  test("a cell's own module", async () => {
    const made = await kernel().execute(`/** @module slow */\n${slowOnce}\nexport const answer = 42;`);
    expect(made.status).toBe("ok");
    const code = 'import { answer } from "./slow";\nanswer';
    await expectInterrupted(whenReady(kernel(), code, byMessage));
    expect(valueText(await kernel().execute(code))).toBe("42");
  });
});

test("an interrupt while a script is being bundled does not spoil the next one", async () => {
  const bundler = JSON.stringify(join(import.meta.dirname, "../../../lib/dist/draw/bundler/index.js"));
  const bundle = (contents: string) => `require(${bundler}).scriptOf(${bundler}, { stdin: { contents: ${contents} } })`;
  const long = bundle('"f();".repeat(4e4)');
  const again = `for (let round = 0; ; round++) { ${long}; if (round === 1) console.log("ready"); }`;
  await expectInterrupted(whenReady(kernel(), again, () => void setTimeout(byMessage, 30)));
  // The build that was left has ended by the time that another long one has.
  expect(valueText(await kernel().execute(`${long}; ${bundle('"next();"')}`))).toContain("next();");
});

test("interrupts at any moment lose no cell and no answer", async () => {
  const code = 'await null; { const start = performance.now(); while (performance.now() - start < 3); } "done"';
  const ends = new Set<unknown>();
  for (let round = 0; round < 20; round += 1) {
    const ended = kernel().execute(code);
    // The wait only spreads the interrupts over all that a cell goes through; any moment must do.
    await sleep(round);
    await kernel().interrupt();
    const result = await ended;
    ends.add(result.status === "ok" ? valueText(result) : errorOf(result).ename);
  }
  for (const end of ends) expect(["done", "Interrupted"]).toContain(end);
  expect(valueText(await kernel().execute("kept"))).toBe("42");
});

test("a cell that takes too long is interrupted, and says how long it was allowed to take", async () => {
  const result = await kernel().execute('console.log("printed"); for (;;);', { timeoutMs: 300 });
  expect(printed(result)).toBe("printed\n");
  expect(errorOf(result)).toMatchObject({
    ename: "TimeoutError",
    evalue: "the cell ran longer than 300 ms and was interrupted",
  });
  expect(valueText(await kernel().execute("kept"))).toBe("42");
});
