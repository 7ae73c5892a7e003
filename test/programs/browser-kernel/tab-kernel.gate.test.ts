/** The kernel of a browser's tab, without a browser: what cells show, what an editor is told, and how answers are judged. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import type { Message } from "../../../app/page/client/kernel";
import { TabCompiler } from "../../../app/page/client/compiler";
import { checkInTab } from "../../../app/page/client/grader";
import { TabKernel } from "../../../app/page/client/tab-kernel";
import { readMutant } from "../../../app/course/mutants/read";
import { builtFiles } from "./workers";
import { CellModules } from "../../../app/browser-kernel/modules";

const compiler = new TabCompiler(builtFiles);
const kernel = new TabKernel(builtFiles, { compiler });
afterAll(() => {
  kernel.close();
  compiler.close();
});

const begun = { type: "status", content: { execution_state: "busy" } };

async function run(code: string, controls: readonly unknown[] = []) {
  const messages: Message[] = [];
  const done = await kernel.execute(code, code, (message) => messages.push(message), { controls, repeats: null });
  expect(messages.shift()).toEqual(begun);
  const contents = messages.map(({ content }) => content as { readonly [field: string]: unknown });
  return { ...done, types: messages.map(({ type }) => type), contents };
}

describe("a cell", () => {
  test("shows what it prints and its value, and later cells know its names", async () => {
    const first = await run('const bob = { id: 1 };\nconsole.log("saved", [1, 2]);\nbob');
    expect(first.types).toEqual(["stream", "execute_result"]);
    expect(first.contents[0]).toMatchObject({ name: "stdout", text: "saved [ 1, 2 ]\n" });
    expect(first.contents[1]).toMatchObject({ data: { "text/plain": "{ id: 1 }" } });
    expect((await run("bob.id + 1")).contents[0]).toMatchObject({ data: { "text/plain": "2" } });
  });

  test("has the course's library, with drawings", async () => {
    const { outcome, contents } = await run(
      'import { show, simulate, spaceTime, twoGenerals } from "distlab";\nshow(spaceTime(simulate({ protocol: twoGenerals({ acknowledgements: 2 }) })));',
    );
    expect(outcome).toBe("ok");
    expect(Object.keys(contents[0]!["data"] as object)).toContain("image/svg+xml");
  });

  test("can import tslab, as everywhere", async () => {
    const { outcome, contents } = await run('import { display } from "tslab";\ndisplay.html("<b>seen</b>");');
    expect([outcome, contents]).toEqual(["ok", [expect.objectContaining({ data: { "text/html": "<b>seen</b>" } })]]);
  });

  test("gets the values of its controls", async () => {
    const control = { control: "slider", label: "n", initial: 1, value: 7 };
    const { contents } = await run(
      'import { slider } from "distlab";\nconst n = slider(1, { label: "n", min: 0, max: 9 });\nn',
      [control],
    );
    expect(contents.at(-1)).toMatchObject({ data: { "text/plain": "7" } });
  });

  test("with a wrong type runs with a warning, which outlasts console.clear()", async () => {
    const { outcome, types, contents } = await run("const count: string = 1;\nconsole.clear();\ncount");
    expect([outcome, types]).toEqual(["ok", ["stream", "clear_output", "stream", "execute_result"]]);
    expect(contents[2]).toEqual({ name: "stderr", text: expect.stringMatching(/^! line 1, column 7: Type 'number'/) });
  });

  test("with a wrong type fails for distlab run", async () => {
    const strict = new TabKernel(builtFiles, { compiler, typeErrors: "fail" });
    const done = await strict.execute("const count: string = 1;", "a", () => undefined, {
      controls: [],
      repeats: null,
    });
    strict.close();
    expect(done.outcome).toBe("error");
  });

  test("with an unknown name is refused, and what it throws is told, both at their lines", async () => {
    const refused = await run("const one = 1;\none + nowhere;");
    expect(refused.outcome).toBe("error");
    expect(refused.contents[0]).toMatchObject({ ename: "TypeScriptError", evalue: expect.stringMatching(/^2:7 - /) });
    const thrown = await run('const no = 0;\nthrow new RangeError("too far");');
    expect(thrown.contents[0]).toMatchObject({ ename: "RangeError", evalue: "too far" });
    expect(String(thrown.contents[0]!["traceback"])).toContain('2 | throw new RangeError("too far");');
  });

  test("knows the global names of a browser and of Node, with their types", async () => {
    const { outcome, contents } = await run(`process.stdout.write("printed");
const id: string = crypto.randomUUID();
const copy: { n: number } = structuredClone({ n: id.length });
void [MessageChannel, BroadcastChannel, AbortController, URL, Buffer].length;
copy.n`);
    expect([outcome, contents.at(-1)]).toMatchObject(["ok", { data: { "text/plain": "36" } }]);
  });

  test("keeps files for later cells, and says why it cannot start processes", async () => {
    await run('import { readFileSync, writeFileSync } from "node:fs";\nwriteFileSync("/tmp/log", "commit");');
    expect((await run('readFileSync("/tmp/log", "utf8")')).contents[0]).toMatchObject({
      data: { "text/plain": "commit" },
    });
    const { contents } = await run('import { spawnSync } from "node:child_process";\nspawnSync("ls");');
    expect(contents[0]!["evalue"]).toContain("does not work in a browser");
  });
});

test("an editor is told what could stand at a place, and what a name is", async () => {
  await run("const total = 12;");
  expect((await kernel.complete("total.toF", 9))?.matches).toEqual(["toFixed"]);
  // The tab's compiler lacks parts of TypeScript, so each kind of completion is tried.
  const library = 'import * as distlab from "distlab";\n';
  for (const [code, match] of [
    ["tota", "total"],
    [`${library}distlab.simul`, "simulate"],
    [`${library}distlab.simulate({ see`, "seed"],
    ['const role: "leader" | "follower" = "', "leader"],
    ["new Set([1]).uni", "union"],
  ] as const)
    expect((await kernel.complete(code, code.length))?.matches).toContain(match);
  expect(await kernel.inspect(`${library}distlab.simulate`, library.length + 12)).toContain("function simulate");
  const afterEmoji = '"🎉🎉🎉"; total.toF; 0';
  expect(await kernel.complete(afterEmoji, 19)).toMatchObject({ matches: ["toFixed"], from: 16, to: 19 });
  expect(await kernel.inspect(afterEmoji, 15)).toContain("const total: 12");
  expect(await kernel.inspect("total", 5)).toContain("const total: 12");
});

test("a stopped cell has failed, and the kernel is a new one, which does not count as a restart", async () => {
  await kernel.start();
  const [id, generation] = [kernel.id, kernel.generation.value];
  const code = 'console.log("ready"); await new Promise(() => undefined);';
  const said: unknown[] = [];
  const stopWhenReady = ({ type, content }: Message) =>
    type === "stream" ? void kernel.interrupt() : said.push(content);
  const { outcome } = await kernel.execute(code, code, stopWhenReady, { controls: [], repeats: null });
  // The page notes the end of the run for the kernel that ran it.
  expect([outcome, kernel.id]).toEqual(["error", id]);
  expect(said).toMatchObject([begun.content, { evalue: expect.stringContaining("all variables were cleared") }]);
  expect((await run("1 + 1")).contents[0]).toMatchObject({ data: { "text/plain": "2" } });
  expect(kernel.id).not.toBe(id);
  expect(kernel.generation.value).toBe(generation);
  await kernel.restart();
  expect(kernel.generation.value).toBe(generation + 1);
});

test("a cell that is stopped while it is being compiled does not run, and the variables stay", async () => {
  await run("let stays = 42;");
  const stopWhenBusy = kernel.state.subscribe(({ kind }) => {
    if (kind === "busy") queueMicrotask(() => void kernel.interrupt());
  });
  const stopped = await run("stays = 0;");
  stopWhenBusy();
  expect(stopped).toMatchObject({ outcome: "error", contents: [{ evalue: "the cell was stopped." }] });
  expect((await run("stays")).contents[0]).toMatchObject({ data: { "text/plain": "42" } });
});

test("an exercise gives the points that it gives everywhere", async () => {
  const [root, id] = [join(import.meta.dirname, "../../.."), "05-two-generals/idempotent-receiver"];
  const solution = readFileSync(join(root, `solutions/${id}.ts`), "utf8");
  expect(await checkInTab(builtFiles, compiler, id, solution)).toMatchObject({ score: 11, maxScore: 11, passed: true });
  const wrong = readMutant(root, id, "id-alone").source;
  const result = await checkInTab(builtFiles, compiler, id, wrong);
  expect(result).toMatchObject({ maxScore: 11, passed: false });
  expect(result.score).toBeLessThan(11);
});

test("a cell checks the reader's answer, and functions of its own", async () => {
  const id = "05-two-generals/idempotent-receiver";
  const solution = readFileSync(join(import.meta.dirname, `../../../solutions/${id}.ts`), "utf8");
  const fresh = new TabKernel(builtFiles, { compiler, answers: async () => ({ [`exercises/${id}.ts`]: solution }) });
  const said: string[] = [];
  const code = `import { check } from "distlab";\nawait check("${id}");\nawait check("${id}", {} as never);`;
  await fresh.execute(code, code, ({ content }) => said.push(JSON.stringify(content)), { controls: [], repeats: null });
  fresh.close();
  expect(said.slice(1)).toEqual([expect.stringContaining("11 of 11"), expect.stringContaining("0 of 11")]);
});

test("a cell builds the capstone from the solutions where the reader has no answers", async () => {
  const { outcome, contents } = await run(
    'import { capstone } from "distlab";\nconst mine = await capstone();\nconst map = mine.map({ shards: 2 });\n[...new Set(mine.parts.map(({ whose }) => whose))].join()',
  );
  expect(contents.at(-1)).toMatchObject({ data: { "text/plain": "the solution" } });
  expect(outcome).toBe("ok");
});

test("the solutions are fetched for a call of capstone alone, and once for each kernel", async () => {
  const asked: string[] = [];
  const text = async (name: string): Promise<string> => {
    asked.push(name);
    return builtFiles.text(name);
  };
  const fresh = new TabKernel({ ...builtFiles, text }, { compiler });
  const fetched = async (code: string): Promise<number> => {
    expect(await fresh.executeSilently(code)).toBe(true);
    return asked.filter((name) => name === "solutions.json").length;
  };
  expect(await fetched('"20-capstone/shard-router"; // for the capstone')).toBe(0);
  expect(await fetched('import { capstone } from "distlab";\nconst build = () => capstone();')).toBe(1);
  expect(await fetched("const again = () => capstone();")).toBe(1);
  await fresh.restart();
  expect(await fetched('import { capstone } from "distlab";\nconst build = () => capstone();')).toBe(2);
  fresh.close();
});

test("an exercise can be played before any cell has run", async () => {
  const fresh = new TabKernel(builtFiles, { compiler });
  await fresh.executeSilently('import "distlab";');
  const answer = await fresh.ask("distlab.begin-exercise", { exercise: "13-paxos/forgetful-acceptor" });
  fresh.close();
  expect(answer).toMatchObject({ kind: "changed" });
});

test.each(["exercises.json", "compile.js"])(
  "a check says that %s did not load, and the next one works",
  async (lost) => {
    let isLost = true;
    const text = async (name: string): Promise<string> => {
      if (name === lost && isLost) throw new Error(`${name} could not be loaded`);
      return builtFiles.text(name);
    };
    const files = { ...builtFiles, text };
    const fresh = lost === "compile.js" ? new TabCompiler(files) : compiler;
    const [root, id] = [join(import.meta.dirname, "../../.."), "05-two-generals/idempotent-receiver"];
    const solution = readFileSync(join(root, `solutions/${id}.ts`), "utf8");
    await expect(checkInTab(files, fresh, id, solution)).rejects.toThrow(`${lost} could not be loaded`);
    isLost = false;
    expect(await checkInTab(files, fresh, id, solution)).toMatchObject({ passed: true });
    if (fresh !== compiler) fresh.close();
  },
);

test("TypeScript's objections to an answer are told, by the compiler of cells", async () => {
  const faultsIn = async (content: string) => {
    const faults = await compiler.findTypeErrors({ path: "/course/exercises/05-two-generals/mine.ts", content });
    return faults.map(({ line, message }) => `${line} ${message}`);
  };
  const wrong = 'import type { Data } from "distlab";\nconst data: Data = 1;\nconst text: string = data.length;\ntexd;';
  expect(await faultsIn(wrong)).toEqual([
    expect.stringMatching(/^3 Property 'length' does not exist/),
    expect.stringMatching(/^4 Cannot find name 'texd'/),
  ]);
  expect(await faultsIn("[1, null].filter((one) => one !== null).map((one) => one.toFixed());")).toEqual([]);
});

test("typos in unions and a value that may be undefined are told, as in the installed course", async () => {
  const content = `type Role = "follower" | "candidate" | "leader";
type Message = { kind: "Append"; term: number } | { kind: "Vote" };
declare const [state, log]: [{ role: Role }, { term: number }[]];
export const leads = state.role === "Leader";
state.role = "canditate";
export const message: Message = { kind: "Apend", term: 1 };
export const term = log.at(-1).term;
export const numbers: number[] = [1, undefined].filter((item) => item !== undefined);
function* pay() { yield 1; }
export function* main() { pay(); }`;
  const faults = await compiler.findTypeErrors({ path: "/course/exercises/05-two-generals/typos.ts", content });
  expect(faults.map(({ line }) => line)).toEqual([10, 4, 5, 6, 7]);
});

test("await in place of yield* gets one error, and none for what follows from it", async () => {
  await run("function* prices() { yield 1; return [480]; }");
  const { contents } = await run("async function total() {\n  return (await prices()).map(String).length;\n}");
  expect(contents).toMatchObject([{ evalue: expect.stringContaining("await does not run") }]);
  expect(JSON.stringify(contents)).not.toContain("does not exist");
});

test("a cell with a forgotten yield* does not run; a typographic quote is named", async () => {
  await run("function* pay() { yield 1; }");
  const code = "function* buy() {\n  pay();\n}\n[...buy()].length";
  expect((await run(code)).contents).toMatchObject([
    { evalue: expect.stringContaining("pay(…) is created but never run. Write yield* before it.") },
  ]);
  expect(await kernel.ask("distlab.objections", { code, imports: "" })).toMatchObject({
    found: [{ line: 2, column: 3 }],
  });
  expect((await run("console.log(“hi”);")).contents).toMatchObject([
    { evalue: '1:13 - the typographic quote “ (U+201C) is not allowed in code; write " instead' },
  ]);
});

test("a module cell is reloaded when one that it imports has changed", () => {
  const modules = new CellModules(() => {});
  modules.update([{ path: "/store.js", data: 'exports.size = require("./config").size;' }]);
  for (const size of [3, 7]) {
    modules.update([{ path: "/config.js", data: `exports.size = ${size};` }]);
    expect(modules.require("./store")).toEqual({ size });
  }
});
