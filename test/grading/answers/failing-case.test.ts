/** The case that is shown with a failure: it can be followed by hand, and it is true of a fresh copy of the answer. */
import { describe, expect, test } from "vitest";
import { checkText } from "../../../app/classroom/reports/formats";
import { condenseRunLines } from "../../../lib/course/grading/feedback/explain";
import { statesNote } from "../../../lib/course/grading/feedback/run-ending";
import { crash, simulate } from "../../../lib/sim";
import { answersTo, fromCell, fromFile, grading, root } from "./both-ways";
import { solutionOf } from "./mistakes";

type Exercise = ReturnType<typeof grading.loadExercise>;

const firstFailure = async (exercise: Exercise, source: string) =>
  (await fromFile(exercise, source)).checks.find(({ passed }) => !passed)!;

const sourceOf = (id: string, name: string): string => answersTo(id).find((one) => one.name === name)!.source;

/** An exercise with one example. */
const exerciseWith = (run: Parameters<typeof grading.example>[0]["run"], stateless = true): Exercise =>
  grading.exercise({
    kind: "write",
    exports: ["f"],
    stateless,
    hints: ["Look.", "Write."],
    difference: "None.",
    checks: [grading.example({ name: "it works", points: 1, hint: "Look.", run })],
  });

test("an object's calls are listed from its creation on, alike in a file, in a cell and in a report", async () => {
  const id = "03-building-blocks/lru-cache";
  const [exercise, source] = [grading.loadExercise(root, id), sourceOf(id, "first-in-first-out")];
  const failure = await firstFailure(exercise, source);
  expect(failure.calls).toEqual([
    "  1. cache = createCache(2)",
    '  2. cache.set("a", 1) → null',
    '  3. cache.set("b", 2) → null',
    '  4. cache.get("a") → 1',
    '  5. cache.set("c", 3) → "a"   ✗ expected "b"',
  ]);
  expect(fromCell(exercise, source).checks.find(({ passed }) => !passed)).toEqual(failure);
  for (const text of [grading.explainCheck(failure), checkText(failure)]) {
    for (const line of failure.calls!) expect(text).toContain(line);
  }
});

test("a handler's case has the state at the start, and also the earlier call that did nothing", async () => {
  const exercise = exerciseWith((answer) => {
    const first = grading.attempt(answer.handler("f"), { count: 0 }, (out) => ["add", out]);
    grading.expectEqual(first.sent.length, 0, "the replies");
    const second = grading.attempt(answer.handler("f"), first.state, (out) => ["read", out]);
    grading.expectEqual(second.sent[0]!.message, 1, "the count");
  });
  const source = 'export function f(state, what, out) { if (what === "read") out.send("A", state.count); }';
  expect((await firstFailure(exercise, source)).calls).toEqual([
    "     state = { count: 0 }",
    '  1. f(state, "add", out)',
    "       does nothing",
    '  2. f(state, "read", out)   ✗ wrong',
    '       sends 0 to "A"',
  ]);
});

test("of several wrong results only the first is marked, and the case ends there", async () => {
  const exercise = exerciseWith((answer) => {
    const doubled = [2, 3, 4].map((number) => answer.call("f", number));
    grading.expectEqual(doubled, [4, 6, 8], "the doubles");
  });
  const { calls } = await firstFailure(exercise, "export const f = (number) => number * number;");
  expect(calls).toEqual(["  1. f(2) → 4", "  2. f(3) → 9   ✗ expected 6"]);
});

test("a call whose arguments are too long for the message is shown whole", async () => {
  const check = grading.generated({
    name: "it counts",
    points: 1,
    input: (): [string[]] => [Array.from({ length: 20 }, (_, at) => `number ${at + 1}`)],
    expected: (list) => list.length,
  });
  const { calls } = await firstFailure(
    { ...exerciseWith(() => undefined), checks: [check] },
    "export const f = () => 0;",
  );
  expect(calls).toEqual([expect.stringMatching(/"number 20"\]\) → 0 {3}✗ expected 20$/)]);
});

describe("an answer that remembers something between calls", () => {
  const counting = "let turn = 0; export function f(number) { console.log(number); return number + turn++; }";

  test("is told that its case fails only after other calls, and what it prints is not repeated", async () => {
    const exercise = exerciseWith((answer) => {
      for (const number of [1, 2]) grading.expectEqual(answer.call("f", number), number, "the number");
    });
    const { checks, printed } = await fromFile(exercise, counting);
    expect(checks[0]!.note).toContain("only after other calls");
    expect(checks[0]!.hasHiddenState).toBe(true);
    expect(checks[0]!.calls).toEqual([
      "  1. f(2) → 2",
      "  2. f(2) → 3   ✗ the same input as before, but a different result",
    ]);
    expect(printed).toEqual(["1", "2"]);
  });

  test("fails a check that it would pass, but only in an exercise that is stateless", async () => {
    const run = (answer: Parameters<Exercise["checks"][number]["run"]>[0]): void =>
      grading.expectBetween(answer.call("f", 1), 0, 9, "the number");
    expect((await firstFailure(exerciseWith(run), counting)).message).toContain("different results for the same input");
    expect(fromCell(exerciseWith(run), counting).passed).toBe(false);
    expect((await fromFile(exerciseWith(run, false), counting)).passed).toBe(true);
    const caching = "const known = new Map(); export const f = (n) => known.get(n) ?? known.set(n, n).get(n);";
    expect((await fromFile(exerciseWith(run), caching)).passed).toBe(true);
  });
});

test("an odd name stays only if the failure needs it, and then that is said", async () => {
  const exercise = exerciseWith((answer) => grading.expectEqual(answer.call("f", "constructor"), false, "constructor"));
  const needed = await firstFailure(exercise, "export const f = (key) => key in {};");
  expect(needed.note).toContain('The name "constructor" matters');
  const needless = await firstFailure(exercise, "export const f = () => true;");
  expect(JSON.stringify(needless)).not.toContain("constructor");
  expect(needless.calls).toEqual(['  1. f("x") → true   ✗ expected false']);
});

test("generated names are plain unless the failure needs the odd ones", async () => {
  const check = grading.generated({
    name: "different names differ",
    points: 1,
    input: (random) => [...grading.plainNamesOr(random, ["A1", "A10"])],
    expected: (..._names) => false,
  });
  const exercise = { ...exerciseWith(() => undefined), checks: [check] };
  const always = await firstFailure(exercise, "export const f = () => true;");
  expect([always.message, always.note]).toEqual(['f("A", "B"): expected false, got true', undefined]);
  const prefix = await firstFailure(exercise, "export const f = (one, other) => other.startsWith(one);");
  expect(prefix.message).toBe('f("A1", "A10"): expected false, got true');
  expect(prefix.note).toContain("The names matter");
  expect(checkText(prefix)).toMatch(/wrong for \d+ of 1000 generated inputs/);
});

test.each([
  [Array.from({ length: 200 }, () => 7), [...Array.from({ length: 199 }, () => 7), 8], "at [199]: expected 7, got 8"],
  [{ text: `${"a".repeat(500)}b` }, { text: `${"a".repeat(500)}c` }, 'aab", got …aaa'],
])("long results are shown where they differ (%#)", (expected, happened, said) => {
  expect(() => grading.expectEqual(happened, expected, "the result")).toThrow(said);
});

test("events that only repeat are counted", () => {
  const rounds = Array.from({ length: 20 }, (_, at) => [`${at}00.00  A timer relay`, `${at}05.00  B ← A  Order`]);
  expect(condenseRunLines([...rounds.flat(), "2000.00  B crashes"]).map((line) => line.trim())).toEqual([
    "1. 000.00  A timer relay",
    "2. 005.00  B ← A  Order",
    "… events 1 to 2 happen 19 more times …",
    "41. 2000.00  B crashes",
  ]);
});

describe("a check of a total", () => {
  const total = grading.example({
    name: "the sum is right",
    points: 1,
    run(answer) {
      const sum = Array.from({ length: 100 }, (_, at) => Number(answer.call("f", at))).reduce(
        (one, other) => one + other,
      );
      grading.expectEqual(sum, 4950, "the sum");
    },
    smallCase: { hint: "Look at 2.", run: (answer) => grading.expectEqual(answer.call("f", 2), 2, "f(2)") },
  });
  const exercise = { ...exerciseWith(() => undefined), checks: [total] };
  const judged = async (body: string) => (await fromFile(exercise, `export const f = (n) => ${body};`)).checks[0];

  test("is told by its small case, if the answer fails there too", async () => {
    expect(await judged("n + 1")).toMatchObject({ points: 0, message: "f(2): expected 2, got 3", hint: "Look at 2." });
    expect(await judged("Math.min(n, 98)")).toMatchObject({ points: 0, message: "the sum: expected 4950, got 4949" });
  });

  test("gives its points whatever the small case says", async () => {
    expect(await judged("(n === 2 ? 3 : n === 3 ? 2 : n)")).toMatchObject({ passed: true, points: 1 });
  });

  test("changes no later verdict by its small case", async () => {
    const later = grading.example({ name: "later", points: 1, run: (answer) => void answer.call("f", [2]) });
    const first = grading.example({
      name: "first",
      points: 1,
      run: (answer) => grading.expectEqual(answer.call("f", []), 1, "f([])"),
      smallCase: { run: (answer) => void answer.call("f", [1]) },
    });
    const both = { ...exercise, pure: ["f"], checks: [first, later] };
    const { checks } = await fromFile(both, "export const f = (list) => (list.length > 0 && list.pop(), 0);");
    expect(checks.map(({ passed }) => passed)).toEqual([false, false]);
  });
});

test("a result that an earlier call has left behind is shown after that call", async () => {
  const id = "01-why-distribute/availability";
  const { calls } = await firstFailure(grading.loadExercise(root, id), sourceOf(id, "one-memo-for-all"));
  expect(calls).toHaveLength(2);
  expect(calls![0]).toBe("  1. kOfN(2, [0.5, 0.5, 0.5]) → 0.5");
  expect(calls![1]).toContain("kOfN(2, [0.9, 0.9, 0.9]) → 0.5   ✗ without the calls before it, this gives 0.97");
});

test("a node without a state is said to be down only if it has crashed", () => {
  const protocol = { name: "idle", start: () => null, onMessage: () => null };
  const run = simulate({ protocol, nodes: ["A", "B"], faults: [crash("B", { atMs: 1 })] });
  expect(statesNote(run, { A: null, B: null })).toEqual({ note: "At the end of the run below, B is down." });
});

test("the states at the end of a run include what a repeated delivery did", async () => {
  const id = "18-sagas/outbox";
  const source = solutionOf(id).replace("includes(order)) return;", "includes(order)) producer.outbox.pop();");
  const { checks } = await fromFile(grading.loadExercise(root, id), source);
  const { message, note } = checks.find(({ name }) => name.includes("every run"))!;
  expect(message).toContain("not in the shop's saved outbox");
  expect(note).toContain("outbox: []");
});

test("a read of ABD that compares values is told that the tags differ", async () => {
  const id = "11-quorums/abd-register";
  const shortcut = `if (operation.kind === "read" && answers.every(({ value }) => value === newest.value))
    return { kind: "return", value: newest.value };`;
  const source = solutionOf(id).replace('if (operation.kind === "read")', `${shortcut} $&`);
  const exercise = grading.loadExercise(root, id);
  const checks = exercise.checks.filter(({ name }) => name.startsWith("a read returns the newest"));
  expect((await firstFailure({ ...exercise, checks }, source)).message).toContain("these tags differ");
});
