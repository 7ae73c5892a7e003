/** A report opens with a plain programming mistake, at its line, and shows what the answer printed. */
import { join } from "node:path";
import { inspect } from "node:util";
import ts from "typescript";
import { describe, expect, test } from "vitest";
import { consoleMethods, makeInspector } from "../../../lib/course/grading/realm/guest-console";
import { grading, root } from "./both-ways";
import { gateExercise, read, testSlips } from "./slips";

describe.each([gateExercise])("%s", (id) => {
  testSlips(id);
});

test.each([
  ["return leader.commitIndx;", /^TypeScript finds a mistake \(advance-commit\.ts:3\)/],
  ["if (leader.log.length > 9) return 1;", /^TypeScript finds a mistake \(advance-commit\.ts:2\)/],
  ["const last = (log) => log.length; return last(leader.log);", /^What your code does/],
])("only a type error that changes what the code does comes before the story: %s", async (body, opening) => {
  const source = `import type { CountingLeader } from "distlab";\nexport function advanceCommit(leader: CountingLeader): number {\n${body}\n}`;
  const result = await grading.checkFile({ root, id: "15-raft-log/advance-commit", source });
  expect(result.typeErrors).toHaveLength(1);
  expect(grading.explainResult(result).split("\n")[2]).toMatch(opening);
});

test("a type error hides neither the story nor the hint", async () => {
  const source = "export function advanceCommit({ log }: { log: [] }): number { if (log) return log.length; }";
  const result = await grading.checkFile({ root, id: "15-raft-log/advance-commit", source });
  expect(grading.explainResult(result, { maxLines: 36 })).toMatch(/lacks ending return[^]*does to its users[^]*Hint:/);
});

test.each([
  ['out.setTimer("t", 300);', /^receive called setTimer\(t\): after is 300.*\[300, 300\]$/],
  ["out.send(out.choose([]), 1);", /^receive called choose with an empty list$/],
  ["out.send(7, 1);", /^receive called send: to is 7/],
  ['out.send("nobody", 1);', /^receive called send: to is nobody/],
  ["console.log(out.localTime);", /^receive read its clock/],
])("a rejected %s is reported at its line", async (line, message) => {
  const source = `export function receive(state, request, client, out) {\nout.save(1);\n${line}\n}`;
  const result = await grading.checkFile({ root, id: "05-two-generals/idempotent-receiver", source, types: false });
  expect(result.slip).toMatchObject({ kind: "error", line: 3, message: expect.stringMatching(message) });
  expect(grading.explainResult(result)).not.toMatch(/from X|node self/);
});

test("a rejected call of out in a lab is reported at its line", async () => {
  const source = `export const server = () => ({ start: () => ({}), onMessage(state, message, from, out) {\nout.save(1);\nout.setTimer("t", 5);\n} });`;
  const id = "25-four-challenges/unique-ids";
  const { checks } = await grading.checkFile({ root, id, source, types: false, isQuick: true });
  expect(checks[0]!.message).toMatch(/called setTimer\(t\): after is 5.*unique-ids\.ts:3/);
});

test("a call with a very long list takes one line", async () => {
  const source = "export const createRing = () => ({ find: (keys) => keys[-1].length });";
  const { slip } = await grading.checkFile({ root, id: "09-sharding/hash-ring", source, types: false });
  expect(slip!.calls!.at(-1)).toMatch(/"customer 2", … \d+ more\], 1\)/);
});

test("a queue that wrongly refuses a job is not blamed for an error at that job's end", async () => {
  const id = "04-back-pressure/bounded-queue";
  const source = read(id, "solution").replace("state.atWork !== null && ", "").replace(" && state.atWork !== null", "");
  const { slip, score, maxScore } = await grading.checkFile({ root, id, source, types: false });
  expect(score).toBeLessThan(maxScore);
  expect(slip).toBeUndefined();
});

describe("console", () => {
  const id = "05-two-generals/idempotent-receiver";
  const withLine = (line: string): string => read(id, "solution").replace("${request.id}`;", `$&\n${line}`);

  test.each<unknown>([
    new Map([["kettle", { price: 30 }]]),
    new Set([1, "it's"]),
    { "a-b": [undefined, null, -0, 1n, NaN], empty: [{}, []], at: new Date(0), read },
    new (class Box {
      size = Uint8Array.of(1);
    })(),
    {
      get lazy() {
        throw new Error("read");
      },
    },
  ])("writes value %# as a cell does", (value) =>
    expect(makeInspector()(value)).toBe(inspect(value, { breakLength: Infinity })),
  );

  test("no method and no value costs points", async () => {
    const calls = consoleMethods().map((method) => `console.${method}(loop, 1n);`);
    const source = withLine(`const loop: unknown[] = []; loop.push(loop); ${calls.join(" ")}`);
    const { passed, typeErrors, printed } = await grading.checkFile({ root, id, source });
    expect([passed, typeErrors, printed.length, printed[0]]).toEqual([true, [], 101, "[ [Circular] ] 1n"]);
  });

  test("printed text cannot clear the terminal, and its line breaks count towards a call's 12 lines", async () => {
    const source = withLine(String.raw`console.log("\x1b[2J\r" + "\nx".repeat(50)); throw new Error("\x1b[H");`);
    const result = await grading.checkFile({ root, id, source, types: false });
    for (const text of [grading.explainResult(result), grading.explainSlip(result.slip!)]) {
      expect(text).toContain(String.raw`> \x1b[2J\x0d`);
      expect(text).not.toContain("\u001B");
      expect(text.match(/^ +> /gm)).toHaveLength(12);
    }
  });

  test("the failing case's lines stand under their call, also in a shortened report", async () => {
    const source = withLine('console.log("%s asks", client, request.id);').replace("${client}/", "${client}");
    const report = grading.explainResult(await grading.checkFile({ root, id, source, types: false }), { maxLines: 25 });
    expect(report).toMatch(/"ann1".*\n +> ann1 asks 0/);
  });
});

test("an editor judges an answer as the check does", async () => {
  const folder = join(root, "exercises");
  const { config } = ts.readConfigFile(join(folder, "tsconfig.json"), ts.sys.readFile);
  const { options, fileNames, errors } = ts.parseJsonConfigFileContent(config, ts.sys, folder);
  const path = fileNames.find((name) => name.endsWith("/acceptor.ts"))!;
  const text = `import type { Ballot } from "distlab"; export const last: Ballot = structuredClone([{ round: 1, proposer: "A" }][0]);
[1].findLast(Boolean); ${consoleMethods()
    .map((method) => `console.${method}();`)
    .join(" ")}
setTimeout(() => 1);
const optional: { a?: number } = { a: undefined };
const untyped = (a) => a;`;
  const host = ts.createCompilerHost(options);
  host.readFile = (name) => (name === path ? text : ts.sys.readFile(name));
  const program = ts.createProgram([path, ...fileNames.filter((name) => name.endsWith(".d.ts"))], options, host);
  const lines = program
    .getSemanticDiagnostics(program.getSourceFile(path))
    .map(({ start }) => text.slice(0, start).split("\n").length);
  expect([errors, lines]).toEqual([[], [3, 4, 5]]);
  expect((await grading.diagnose(root, path, text)).map(({ line }) => line)).toEqual(lines);
});

test.each([
  ["[1].forEach(function* () { yield* pay(); });", 1],
  ["[1].map(pay);", 1],
  ["if ([1].every(pay)) return;", 1],
  ["[1].forEach(() => { return pay(); });", 1],
  ["for (const step of [1].map(pay)) yield* step;", 0],
])("a generator that is given to a method of lists: %s", async (body, count) => {
  const source = `function* pay() { yield 1; }\nexport function* all() { ${body} }`;
  expect(await grading.diagnose(root, join(root, "exercises/example.ts"), source)).toHaveLength(count);
});

test("await in a generator gets one message, which asks for yield*", async () => {
  const id = "02-eight-fallacies/pay-the-staff";
  const source = read(id, "stub").replaceAll("yield* net.", "await net.");
  const { problems, typeErrors } = await grading.checkFile({ root, id, source });
  expect([...problems, ...typeErrors]).toEqual([expect.stringMatching(/\.ts:\d+: .*Write yield\* instead of await/)]);
});
