/** Which of TypeScript's errors stop a cell, which only warn, and for which clients. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { KernelClient } from "../../../app/kernel/client/client";
import { errorOf, printed, valueText } from "./support";

let cwd: string;
let kernel: KernelClient;
beforeAll(async () => {
  cwd = mkdtempSync(join(tmpdir(), "distlab-warnings-"));
  kernel = await KernelClient.start({ cwd, env: { DISTLAB_CACHE: join(cwd, "cache") } });
});
afterAll(async () => {
  await kernel.shutdown();
  rmSync(cwd, { recursive: true, maxRetries: 5 });
});

const run = (code: string, metadata = {}) => kernel.execute(code, { metadata });
const explore = (code: string, metadata = {}) => run(code, { ...metadata, typeErrors: "warn" });

describe("a type error", () => {
  const code = '// 🎉\n/* 🎉 */ const mistyped: number = "text";\nmistyped';
  const warning = "! line 2, column 16: Type 'string' is not assignable to type 'number'.\n";

  test("warns while a reader explores, and later cells know the cell's names", async () => {
    const result = await explore(code);
    expect([printed(result), valueText(result)]).toEqual([warning, "text"]);
    expect(result.outputs[0]).toMatchObject({ name: "stderr" });
    expect(valueText(await run("mistyped + 1"))).toBe("text1");
  });

  test("warns at every run, and no cache lets the cell pass for a batch client", async () => {
    // From the second run on, the declarations before the cell are the same, and so is the key of each cache.
    for (const metadata of [{}, {}, {}, { repeats: 1 }, { repeats: 1 }])
      expect(printed(await explore(code, metadata))).toBe(warning);
    for (const metadata of [{}, { repeats: 1 }])
      expect(errorOf(await run(code, metadata)).ename).toBe("TypeScriptError");
  });

  test("stops a cell of an nbgrader assignment", async () => {
    expect(errorOf(await explore(code, { nbgrader: { solution: true } })).ename).toBe("TypeScriptError");
  });

  test("in an imported file is named with its file, and the file is loaded after a refusal", async () => {
    writeFileSync(join(cwd, "own.ts"), 'export const size: number = "big";\n');
    const importer = 'import { size } from "./own";\nsize';
    expect(errorOf(await run(importer)).evalue).toMatch(/^own\.ts 1:14 - /);
    const result = await explore(importer);
    expect(printed(result)).toMatch(/^! own\.ts, line 1, column 14: Type 'string'/);
    expect(valueText(result)).toBe("big");
  });

  test("is short: a long type is cut, and only the first five are printed", async () => {
    const fields = Array.from({ length: 12 }, (_, index) => `aFieldWithALongName${index}: ${index}`).join(", ");
    const result = await explore(`const wide = { ${fields} };\n${"wide.size;\n".repeat(7)}`);
    const lines = printed(result).trimEnd().split("\n");
    expect(lines).toHaveLength(6);
    expect(lines[0]).toMatch(
      /^! line 2, column 6: Property 'size' does not exist on type .{41} … .{80} It has (\w+, ){11}\w+\.$/,
    );
    expect(lines[5]).toBe("! … and 2 more");
  });
});

test("a misspelt field stops a cell that states a property, and a field of only some nodes does not", async () => {
  const claim = (field: string): string => `import { always } from "distlab";
    type Node = { isLeader: boolean } | { port: number };
    void always<Node>("nobody leads", (world) => !world.state("A")?.${field});
    "has run"`;
  expect(errorOf(await explore(claim("leads"))).evalue).toContain("Property 'leads' does not exist");
  expect(valueText(await explore(claim("isLeader")))).toBe("has run");
});

test.each([
  ['always("nobody leads", (world) => world.nodes.every((node) => !node.leads))', "on type 'string'"],
  [
    'everyStep("rises", (state: { term: number }) => state.term, (old, now) => !(now.term < old.term))',
    "on type 'number'",
  ],
])("a field of a name or a number stops a cell: %s", async (claim, message) => {
  const result = await explore(`import { always, everyStep } from "distlab";\nvoid ${claim};`);
  expect(errorOf(result).evalue).toContain(message);
});

test.each([
  ["const = 3;", "Variable declaration expected"],
  ["nowhere + 1", "Cannot find name 'nowhere'"],
  ["({ nowhere })", "shorthand property 'nowhere'"],
  ['import { simulat } from "distlab";', "simulat"],
  ['import { x } from "./absent";', "Cannot find module"],
  ['import { cloneDraft } from "distlab";', "CHANGELOG.md says what to write"],
  ['import { simulate } from "distlab/dist/seeds";', 'Import from "distlab", "distlab/core" or "distlab/protocols".'],
  ["const fixed = 1;\nfixed = 2;", "it is a constant"],
  ["let twice = 1;\nlet twice = 2;", "Cannot redeclare"],
  ["[1].lenght", "Did you mean 'length'?"],
  ["function* pay() {}\nfunction* buy() { pay(); }", "pay(…) is created but never run"],
  ['const isLow = (n: number) => n < 1 || "too high";\nisLow(1) && isLow(0)', "a sentence counts as true"],
  [
    'import { always } from "distlab";\nlet n = 0;\nconst count = () => n++;\n' +
      'void { onMessage: () => count() };\nalways("few", (world) => world.nodes.length > n)',
    "A property reads n, which a node changes",
  ],
  ["((_: { seed?: number }) => 0)({ seeed: 2 })", "Did you mean to write 'seed'?"],
  ['const role: "leader" | "follower" = "leadr";', "Did you mean '\"leader\"'?"],
])("%j does not run while a reader explores", async (code, message) => {
  const result = await explore(`console.log("ran");\nconst wrong: string = 1;\n${code}`);
  expect(printed(result)).toBe("");
  expect(errorOf(result).evalue).toContain(message);
  expect(errorOf(result).evalue).not.toContain("Type 'number' is not assignable to type 'string'");
});

test.each([
  [String.raw`/\1/.test("") ? 2 : 1`, "backreference"],
  ["let later: number;\nconst readLater = () => later;\n1", "before being assigned"],
  ["1 as string", "may be a mistake"],
])("%j only warns for every client", async (code, message) => {
  const result = await run(code);
  expect(printed(result)).toContain(message);
  expect(valueText(result)).toBe("1");
});

test.each([
  ["/a/ ? 1 : 2", "always truthy"],
  ["let unset: number;\nunset + 1", "before being assigned"],
  ['const server = { role: 1 };\nserver["term"]', "implicitly has an 'any' type"],
])("%j still fails for a batch client", async (code, message) => {
  expect(errorOf(await run(code)).evalue).toContain(message);
});

test.each([
  ["Object.groupBy", "Object.keys(Object.groupBy([1, 2], (n) => n % 2)).length"],
  ["Iterator.prototype.map", "new Set([1]).values().map((n) => n + 1).next().value"],
  ["Set.prototype.union", "new Set([1]).union(new Set([2])).size"],
])("%s works, and is named where it is missing, as in an older browser", async (path, code) => {
  const result = await run(`0;\n${code}`);
  expect([result.status, printed(result)]).toEqual(["ok", ""]);
  const [, owner, name] = /(.*)\.(.*)/.exec(path)!;
  await run(`const original${name} = Reflect.get(${owner}, "${name}");\nReflect.deleteProperty(${owner}, "${name}");`);
  const missing = await run(`1;\n${code}`);
  await run(
    `Object.defineProperty(${owner}, "${name}", { value: original${name}, writable: true, configurable: true });`,
  );
  const warning = `! line 2: Node ${process.versions.node} does not have ${path}. Use a newer Node, or write the code without it.\n`;
  expect([missing.status, printed(missing)]).toEqual(["error", warning]);
});

test("an error gives the line that imports the library's names, and suggests no other name", async () => {
  const { evalue } = errorOf(await run("const sweeps = 1;\nexport const f = (r: Run) => [sweep, { chart }, sweap];"));
  const advice = 'To use it from the library, add: import { type Run, sweep, chart } from "distlab";';
  expect(evalue).toContain(`Cannot find name 'sweep'. ${advice}\n`);
  expect(evalue).not.toContain("'sweap'. To use");
});

describe("reading a run", () => {
  const ofKind = (kind: string) => `election.trace.events.filter((e) => e.kind === "${kind}" && e.at < 300)`;
  const noSender = `A "send" event has no 'from'. Its sender is 'node'`;
  beforeAll(async () => {
    const code = `import { always, raftElection, simulate } from "distlab";
      const election = simulate({ protocol: raftElection({ members: 3 }), untilMs: 400 });`;
    expect((await run(code)).status).toBe("ok");
  });

  test.each([
    "election.states.A.currentTerm",
    'election.states["A"]["role"]',
    "election.trace.events.find((event) => event.at > 0).at",
    'election.trace.events.filter((e) => e.kind === "send" && e.message.term === 1).map((e) => e.to + e.message.kind)',
    `${ofKind("deliver")}.map((e) => e.from)`,
    `${ofKind("lose")}.map(({ from, to }) => from + to)`,
    "election.trace.events.map((e) => e.from ?? e.node)",
    '((run) => run.trace.events.filter((e) => e.kind === "deliver" && e.from === "A"))(election as any)',
    '[{ kind: "send", from: "A" }].filter((e) => e.kind === "send" && e.from === "A")',
    "const { role: roleOfA } = election.states.A",
    'always("a", (world) => world.nodes.every((node) => world.state(node).value === 1))',
    'always("a", (world) => { const { role } = world.state("A"); return role !== "leader"; })',
    'always("a", ({ messages }) => messages.every(({ message }) => message.term < 9))',
  ])("%s gets no warning", async (code) => {
    const result = await explore(code);
    expect([result.status, printed(result)]).toEqual(["ok", ""]);
  });

  test.each([
    ["election.history.map((call) => call.returned - call.invoked)", "'call.returned' is possibly 'undefined'"],
    ["election.trace.events.map((event) => event.receiver)", "Property 'receiver' does not exist"],
    ['always("a", (world) => world.messages.every((m) => m.message.trem !== 1))', "'trem' cannot be checked"],
    [`${ofKind("send")}.filter((e) => e.from === "A")`, noSender],
    [`for (const { from } of ${ofKind("send")}) from;`, noSender],
    [`const countBy = (list, key) => list.map(key);\ncountBy(${ofKind("send")}, (e) => e.from)`, noSender],
    ['election.trace.events.filter((e) => e.kind === "send" && e.from === "A")', noSender],
    ['const sent = (run) => run.trace.events.filter((e) => e.kind === "send" && e.from === "A")', noSender],
    ["election.trace.events.map((e) => e.from)", noSender],
    [`${ofKind("deliver")}.map((e) => e.to)`, `A "deliver" event has no 'to'`],
    [`${ofKind("lose")}.map((e) => e.node)`, `A "lose" event has no 'node'`],
    ["election.counts.total", "It has sent, "],
    ['() => simulate({ protocol: raftElection(), onFailure: "ignore" })', 'possible values: "report", "throw".'],
  ])("%s runs with a warning", async (code, warning) => {
    const result = await explore(code);
    expect([result.status, printed(result)]).toEqual(["ok", expect.stringContaining(warning)]);
  });

  test("a wrong kind gets one warning, which lists every kind", async () => {
    const result = await explore('election.trace.events.filter((e) => e.kind === "drop" && e.to === "A")');
    expect(printed(result)).toMatch(
      /^! .*"drop" is not one of the possible values: "complete", .*"lose", .*"violation"\.\n$/,
    );
  });

  test("two events that are named from and to get no warning", async () => {
    expect(printed(await explore("{ const [from, to] = election.trace.events; }"))).toBe("");
  });

  test("a field that only we know to be absent does not fail a batch client", async () => {
    const result = await run(`${ofKind("send")}.map((e) => e.from)`);
    expect(result.status).toBe("ok");
    expect(printed(result)).toContain(noSender);
  });
});

test.each([
  ['never("P1 commits", () => false)', /Write always\(/],
  ['require("node:fs").readFileSync("data/runs.csv")', /The kernel looked in the folder .+data\.$/],
  ["mean([1, 2])", /averages a sweep's rows/],
  ["const crashed: any = { states: { A: null } };\ncrashed.states.A.role", /a node that is down is null/],
  ["const finished: any = {};\nfinished.sent()", /^finished\.sent is not a function/],
])("the error of %j speaks in the reader's terms", async (code, message) => {
  expect(errorOf(await explore(code)).evalue).toMatch(message);
});
