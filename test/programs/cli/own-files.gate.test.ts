/** Files as people write them, with the built command line: where they lie, what they export, and what never ends. */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createProgressLogger } from "../../../app/cli/user-file/run";
import { Writer } from "../../../app/cli/terminal";
import { env, main } from "./built";
import { TextSink } from "./fakes";

const folder = realpathSync(mkdtempSync(join(tmpdir(), "distlab-files-")));
afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

function write(files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

const node = (cwd: string, ...args: string[]) =>
  new Promise<{ status: unknown; text: string }>((resolve) => {
    execFile(process.execPath, args, { cwd, env }, (error, out, err) =>
      resolve({ status: error?.code ?? 0, text: out + err }),
    );
  });
const type = (line: string) => node(folder, main, ...line.split(" "));

const clock = (onTimer: string, more = "") => `import { always } from "distlab";
const protocol = { name: "clock", members: ["A"], onMessage() {},
  start(self, saved, out) { out.setTimer("tick", [5, 5]); return { ticks: 0 }; },
  onTimer(state, timer, out) { ${onTimer} } };
const few = always("few ticks", (world) => world.state("A").ticks < 1e9);
${more || "export default { protocol, properties: [few] };"}`;

/** The watchdog waits 10 s, so these commands start before the other cases, and the last cases read their results. */
const endless = new Map<string, ReturnType<typeof type>>();
const endlessCommands = ["run", "seeds --jobs 1"];
beforeAll(() => {
  // It waits without taking the processor.
  write({
    "endless.ts": clock(
      "for (const cell = new Int32Array(new SharedArrayBuffer(4)); ; ) Atomics.wait(cell, 0, 0, 50);",
    ),
  });
  for (const command of endlessCommands) endless.set(command, type(`${command} --no-types endless.ts`));
  return () => Promise.all(endless.values());
});

test("what stands beside the default export is refused", async () => {
  write({
    "beside.ts": clock(
      "state.ticks++",
      "export const safety = few; export const faults = {}; export default { protocol };",
    ),
  });
  for (const command of ["run", "explore --json", "seeds --seeds 2"]) {
    const { status, text } = await type(`${command} --no-types beside.ts`);
    expect(status).toBe(1);
    expect(text).toMatch(/`faults` would not be read.*`safety` would not be checked/s);
  }
});

test("seeds gives no pass if the function run leaves out the faults of the default export", async () => {
  const withRun = (more: string) =>
    clock(
      "state.ticks++",
      `export default { protocol, properties: [few], faults: { crashes: { A: 1 } } };
      export const run = (seed) => ({ protocol, properties: [few], seed, ${more} });`,
    );
  write({ "forgotten.ts": withRun(""), "meant.ts": withRun("faults: []") });
  expect(await type("seeds --seeds 2 --no-types forgotten.ts")).toEqual({
    status: 1,
    text: expect.stringContaining("? No fault happened: the default export allows some"),
  });
  expect((await type("seeds --seeds 2 --no-types meant.ts")).status).toBe(0);
});

test("a file without a property can be drawn, but passes no check", async () => {
  write({ "bare.ts": clock("state.ticks++", "export default { protocol };") });
  for (const [command, exitCode] of Object.entries({ run: 0, explore: 1, "seeds --seeds 2": 1 }))
    expect(await type(`${command} --no-types bare.ts`)).toEqual({
      status: exitCode,
      text: expect.stringContaining("No property was checked"),
    });
});

test("a run in which time never advances fails, and is not drawn", async () => {
  write({ "still.ts": clock('out.setTimer("tick", [0, 0])') });
  for (const command of ["run", "seeds --jobs 1"]) {
    const { status, text } = await type(`${command} --no-types still.ts`);
    expect([status, text.length < 1000]).toEqual([1, true]);
    expect(text).toContain("Time never advances beyond 5 ms");
  }
});

const lease = `import { always } from "distlab/core";
const client = {
  name: "client",
  start: (_self, _saved, out) => (out.setTimer("ask", [0, 500]), { holds: false }),
  onTimer: (state, timer, out) => void (timer === "ask" ? out.send("server", "ask") : (state.holds = false)),
  onMessage: (state, _message, _from, out) => void ((state.holds = true), out.setTimer("end", [300, 300])),
};
const server = {
  name: "server",
  start: () => ({ until: 0 }),
  onMessage(state, _message, from, out) {
    if (out.localTime < state.until) return;
    state.until = out.localTime + 100;
    out.send(from, "grant");
  },
};
const properties = [always("one holder", (world) => !(world.state("A")?.holds && world.state("B")?.holds))];
export default { protocol: { A: client, B: client, server }, properties };`;

test.each(["", " --adversary"])("seeds%s prints a command that repeats its failure", async (flag) => {
  write({ "lease.ts": lease });
  const first = await type(`seeds lease.ts --no-types --seeds 20 --jobs 1 --trace${flag}`);
  const [, command, seed] = /^This seed again: npx distlab (.* --from (\d+) .*)$/m.exec(first.text)!;
  const again = await type(`${command} --no-types`);
  const shrinking = new RegExp(`seed ${seed}: \\d+ events`).exec(first.text)![0];
  expect([again.status, again.text]).toEqual([1, expect.stringContaining(shrinking)]);
  // Shrinking has moved the events, and the server has read its clock.
  expect(first.text).toMatch(/^ *step +A +B +server/m);
});

test("a long search writes a line now and then where there is no terminal, and the advice once", () => {
  const sink = new TextSink(false, 80);
  const tell = createProgressLogger({ error: new Writer(sink, {}) });
  for (const milliseconds of [4000, 5000, 6000, 21_000])
    tell({
      distinct: milliseconds,
      generated: 0,
      waiting: 1,
      depth: 2,
      milliseconds,
      advice: "Bound it with firings.",
    });
  expect(sink.text).toMatch(/^exploring: 5,000 states.*\n.*firings.*\nexploring: 21,000 states.*\n$/);
});

test("a program gets its arguments, its aliases, the library by require, and each file its own place", async () => {
  write({
    "app/tsconfig.json": '{ "extends": "./base.json" }',
    "app/base.json": '{ "compilerOptions": { "paths": { "~/*": ["./parts/*"] } } }',
    "app/parts/where.ts": "export const where: string = import.meta.dirname;",
    "app/parts/names.cjs": 'exports.names = require("distlab").nodeNames(2); exports.folder = __dirname;',
    "app/main.ts": `import { where } from "~/where"; import { names, folder } from "~/names.cjs";
      console.log(JSON.stringify([process.argv.slice(1), where, folder, names]));`,
  });
  const { text } = await type("run app/main.ts 3 -- --fast");
  const parts = join(folder, "app/parts");
  expect(JSON.parse(text)).toEqual([[join(folder, "app/main.ts"), "3", "--fast"], parts, parts, ["A", "B"]]);
});

test("new takes a folder that looks empty, names what is in another, and leaves nothing for npx to fetch", async () => {
  write({ "mine/Thumbs.db": "", "taken/.env": "" });
  expect((await type("new taken")).text).toContain("it holds .env");
  expect((await type("new mine")).status).toBe(0);
  const project = join(folder, "mine");
  const { devDependencies, allowScripts } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"));
  expect(allowScripts).toEqual({ [devDependencies.distlab]: false });
  expect(readFileSync(join(project, "node_modules/.bin/distlab"), "utf8")).toContain("distlab");
  expect(await node(project, join(devDependencies.typescript.replace("file:", ""), "bin/tsc"))).toEqual({
    status: 0,
    text: "",
  });
});

test.each(endlessCommands)("a handler that never returns is named, with its line, by %s", async (command) => {
  const { status, text } = await endless.get(command)!;
  expect(status).toBe(1);
  expect(text).toContain("clock: onTimer(tick) on node A has not returned after 10 s (line 4 of endless.ts)");
  expect(text).not.toContain("debugger");
  if (command !== "run") expect(text).toContain("npx distlab seeds endless.ts --from 1 --seeds 1");
});
