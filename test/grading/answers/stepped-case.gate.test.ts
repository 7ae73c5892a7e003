/** The lines of a learner's answer in its failing case. What the page makes of them is in test/browser/solving/answer-lines.audit.test.ts. */
import { describe, expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { steppedCase } from "../../../lib/course/grading/feedback/stepped-case";
import type { SteppedCase } from "../../../lib/course/grading/feedback/stepped-case";
import { recordJudgeMessage, emptyJudgeReport } from "../../../lib/course/grading/processes/messages";
import { rulesOf } from "../../../lib/explain/line-coverage/hits-to-lines";
import { grading, root } from "./both-ways";
import { mistakenLines, mistakenStep, wrongAnswersTo } from "./mistakes";

const receiver = "05-two-generals/idempotent-receiver";
const cache = "03-building-blocks/lru-cache";

/** The case of one of an exercise's checks, counted from 0. */
async function caseOf(id: string, number: number, source: string): Promise<SteppedCase | undefined> {
  const only = grading.loadExercise(root, id).checks.at(number)!.name;
  const { checks, problems } = await grading.checkFile({ root, id, source, only, types: false, lines: true });
  expect(problems).toEqual([]);
  return checks.at(number)!.stepped;
}

const linesIn = ({ file, steps }: SteppedCase): readonly (readonly number[])[] =>
  steps.map((step) => rulesOf([file], step).flatMap(({ lines }) => lines));

const silent = `export function receive(state, request, client, out) {
  console.log("called");
  const key = client + "/" + request.id;
  if (key in state.memory)
    return;
  state.memory[key] = state.rows.push(request.body);
  out.send(client, { kind: "Reply", id: request.id, result: state.rows.length });
}`;

test("an answer that fails only after an earlier check's calls gets its lines, and is told so", async () => {
  const id = "03-building-blocks/two-choices";
  const { source } = readMutant(root, id, "remembers-count");
  const { checks } = await grading.checkFile({ root, id, source, types: false, lines: true });
  const { stepped, note } = checks[1]!;
  expect(note).toMatch(/^How often each pair .* Your code remembers something from earlier calls/);
  const remembering = source.split("\n").findIndex((line) => line.includes("known ||=")) + 1;
  expect(linesIn(stepped!).flat()).toContain(remembering);
});

describe("a handler", () => {
  test("has the calls of an example as its steps, and opens at the wrong one", async () => {
    const found = (await caseOf(receiver, 1, silent))!;
    expect(linesIn(found)).toEqual([
      [2, 3, 4, 6, 7],
      [2, 3, 4, 6, 7],
      [2, 3, 4, 5],
    ]);
    expect(found).toMatchObject({ kind: "retold", opening: 2, isPart: false });
    expect(found.steps[0]).toMatchObject({
      title: 'receive(state, { kind: "Call", id: 0, body: "10 Bob" }, "ann", out)',
      given: ["state = { rows: [], memory: {} }"],
      changes: [
        { field: "rows", before: "[]", after: '["10 Bob"]' },
        { before: null, after: "1" },
      ],
      effects: ['sends { kind: "Reply", id: 0, result: 1 } to "ann"'],
    });
    expect(found.steps.map(({ wrong }) => wrong)).toEqual([
      undefined,
      undefined,
      "expected a reply to ann, got silence",
    ]);
  });

  test.each([
    ["an example", 1],
    ["a run", -1],
  ])("has what it printed in %s at the step that printed it", async (_, check) => {
    const source = silent.replace('"called"', '"from", client, state.rows.length').replace('client + "/" + ', '"" + ');
    const handled = (await caseOf(receiver, check, source))!.steps.filter(({ hits }) => hits.length > 0);
    expect(handled.map(({ printed }) => printed?.length)).toEqual(handled.map(() => 1));
    expect(handled[0]!.printed![0]).toMatch(/^from \w+ 0$/);
    expect(handled.at(-1)!.printed![0]).toMatch(/^from \w+ [1-9]/);
  });

  test("has the events of a failing run as its steps, and opens at the last one that it handles", async () => {
    const found = (await caseOf(receiver, -1, readMutant(root, receiver, "forgets").source))!;
    const handled = found.steps.filter(({ hits }) => hits.length > 0);
    expect(found.kind).toBe("run");
    expect(handled.map(({ node, changes }) => [node, changes[0]?.after])).toEqual([
      ["replica", '["ann 1"]'],
      ["replica", '["ann 1", "ann 1"]'],
    ]);
    expect(found.steps[found.opening]).toBe(handled[1]);
    expect(found.steps.length).toBeGreaterThan(2);
  });

  test.each([
    ["throws", "if (request.id === 0) throw new Error('no');\nstate.rows.push(1);", [2]],
    ["never ends", "let turns = 0;\nwhile (turns >= 0)\nturns += 1;\nstate.rows.push(1);", [2, 3, 4]],
  ])("that %s shows how far it got", async (_, body, lines) => {
    const source = `export function receive(state, request) {\n${body}\n}`;
    expect(linesIn((await caseOf(receiver, 0, source))!)).toEqual([lines]);
  });
});

test.each([
  [
    "a closure",
    "entries",
    "export function createCache() {\nconst entries = new Map();\nreturn { get: () => 7, set(key, value) { entries.set(key, value); return null; } };\n}",
  ],
  [
    "a class",
    "this.entries",
    "class Cache {\nentries = new Map();\nget() { return 7; } set(key, value) { this.entries.set(key, value); return null; }\n}\nexport const createCache = () => new Cache();",
  ],
  [
    "the file",
    "entries",
    "const entries = new Map();\nexport const createCache = () =>\n({ get: () => 7, set(key, value) { entries.set(key, value); return null; } });",
  ],
])("a variable of %s is shown before and after the call that changes it", async (_, field, source) => {
  const { steps } = (await caseOf(cache, 0, source))!;
  const { changes } = steps.find(({ title }) => title.includes('.set("a", 1)'))!;
  expect(changes).toEqual([{ field, before: "Map {}", after: 'Map { "a" => 1 }' }]);
});

test("an error with which a check looks into an answer is not shown as its mistake", async () => {
  const id = "05-two-generals/find-disagreement";
  const { source, caughtBy: only } = readMutant(root, id, "every-subset");
  const { checks } = await grading.checkFile({ root, id, source, only, types: false, lines: true });
  const { stepped, message } = checks.find(({ name }) => name === only)!;
  expect(stepped!.steps).toHaveLength(1);
  expect(message).toContain(stepped!.steps[0]!.effects[0]);
});

test("lines are noted only where they are asked for, and change nothing else", async () => {
  const source = readMutant(root, receiver, "id-alone").source.replace("const key", "console.log(client); const key");
  const check = (lines: boolean) => grading.checkFile({ root, id: receiver, source, types: false, lines });
  const [plain, { checks, ...rest }] = [await check(false), await check(true)];
  expect(checks.map(({ stepped }) => stepped !== undefined)).toEqual(checks.map(({ passed }) => !passed));
  const others = checks.map(({ stepped: _stepped, ...one }) => one);
  expect({ ...rest, checks: others, milliseconds: 0 }).toEqual({ ...plain, milliseconds: 0 });
});

test("an answer that does something else with counters shows no lines", async () => {
  const source = "export function receive(state) { state.rows.push(String(receive).length); }";
  expect(await caseOf(receiver, 0, source)).toBeUndefined();
});

test("a very long answer is judged without lines", async () => {
  expect(await caseOf(receiver, 1, `${silent}\n// ${"long ".repeat(12_000)}`)).toBeUndefined();
});

test("a limit that ends the search for lines is no problem of the answer", () => {
  const found = emptyJudgeReport();
  recordJudgeMessage(found, { kind: "judged" });
  recordJudgeMessage(found, { kind: "unfinished", what: "the answer took longer than 30 s" });
  expect(found.judged).toEqual({ problems: [], unfinished: [] });
});

test("what a judge tells is cut to size, and holds only sites that the file has", () => {
  const file = { name: "a.ts", text: "", rules: [], sites: [{ kind: "if", rule: 0, start: 0, end: 0 }] } as const;
  const hits = [[5, 0, 1], [0, 1], [0, -1], [0, "length"], null, [0, 0, 7]];
  const step = { title: "x".repeat(5000), hits, changes: [null], given: "text", event: {}, more: 1 };
  const found = steppedCase({ kind: "calls", opening: 0, steps: Array.from({ length: 999 }, () => step) }, file)!;
  expect(found.steps).toHaveLength(200);
  expect(found.steps[0]).toEqual({
    event: 0,
    node: "",
    title: `${"x".repeat(999)}…`,
    hits: [
      [0, 0, 1],
      [0, 0],
    ],
    changes: [{ field: "", before: "", after: "" }],
    given: [],
    effects: [],
  });
  for (const told of [
    null,
    7,
    { kind: "calls", opening: 1, steps: [step] },
    { kind: "run", opening: 0, steps: [null] },
  ])
    expect(steppedCase(told, file)).toBeUndefined();
});

test("a function that only calls another is shown if it computes an argument", async () => {
  const wrong = wrongAnswersTo("14-raft-election/follower-rules").find(({ name }) => name === "resigns-at-any-reply")!;
  const { id, source, caughtBy } = wrong;
  const { checks } = await grading.checkFile({ root, id, source, types: false, lines: true, only: caughtBy });
  const { file, steps } = checks.find(({ name }) => name === caughtBy)!.stepped!;
  expect(rulesOf([file], steps[0]!)[0]!.lines).toEqual(mistakenLines(wrong));
});

test("a check that tries several settings shows the calls of the one that fails", async () => {
  const wrong = wrongAnswersTo("04-back-pressure/backoff-with-jitter").find(({ name }) => name === "capped-server")!;
  const { id, source, caughtBy } = wrong;
  const { checks } = await grading.checkFile({ root, id, source, only: caughtBy, types: false, lines: true });
  expect(await mistakenStep(wrong, caughtBy, checks.find(({ name }) => name === caughtBy)!.stepped!)).toBeDefined();
});
