/** Every repair brings its complaints one at a time, and its chain of programs settles them in order. */
import { describe, expect, test } from "vitest";
import { shiftedComplaints } from "../../../app/tools/author/exercises";
import { programAfter } from "../../../app/course/lab-step-code";
import { rulesHeading, taskOf } from "../../../app/course/task-comment";
import { isSameCode } from "../../../lib/course/grading/debug/source-mistakes";
import { grading, root } from "../answers/both-ways";
import { chainOf, checkRepair, complaintsOf, gate, read, repairs, stubOf, testChain } from "./repair-chains";

const watchdog = "06-failure-detection/eager-watchdog";
const numbersIn = (text: string): string[] =>
  text.replaceAll(/(?<=\d)[,_](?=\d{3})/g, "").match(/\d+(?:\.\d+)?/g) ?? [];

test("the course has its repairs", () => expect(repairs.length).toBeGreaterThanOrEqual(19));

describe.each(repairs)("%s", (id) => {
  test("its chain leads from the stub to the solution", () => {
    const { solution } = grading.exerciseFiles(root, id);
    expect(isSameCode(programAfter(chainOf(id), 0), stubOf(id))).toBe(true);
    expect(isSameCode(programAfter(chainOf(id), complaintsOf(id).length), read(solution))).toBe(true);
  });

  test("its chain lists its complaints", () =>
    expect(shiftedComplaints({ root, read: () => chainOf(id) }, id)).toEqual({ problems: [], warnings: [] }));

  test("its rules state every number of its complaints, apart from their examples", () => {
    const [, rules] = taskOf(stubOf(id))!.split(rulesHeading);
    const paragraphs = complaintsOf(id).flatMap(({ text = "" }) => text.split("\n\n"));
    const numbers = paragraphs.filter((text) => !text.startsWith("For example")).flatMap(numbersIn);
    expect(numbers.filter((number) => !numbersIn(rules!).includes(number))).toEqual([]);
  });

  test("its hints have no code to paste", () => {
    const hints = complaintsOf(id).flatMap((complaint) => complaint.hints);
    expect(hints.filter((hint) => /yield\*|=>|```|\bconst \w+ =/.test(hint))).toEqual([]);
  });
});

testChain(gate);

test("an author who moves a complaint is told of its code and its stored hints", () => {
  const found = (edit: (chain: string) => string) => shiftedComplaints({ root, read: () => edit(chainOf(gate)) }, gate);
  const inserted = found((chain) => chain.replace("# 2: two changes at once", "# 2: one refusal after another"));
  expect(inserted.problems).toEqual([expect.stringMatching(/steps\.txt has "# 2: one.*renumber.*opened hints/)]);
  expect(found((chain) => `${chain}# 5: one more\n`).problems).toEqual([expect.stringContaining("# 5: one more")]);
  const unlisted = found((chain) => chain.replaceAll(/^# \d.*\n/gm, ""));
  expect(unlisted).toEqual({ problems: [], warnings: [expect.stringContaining("# 1: the incident")] });
});

test("a run that was kept from a later complaint is not shown under an earlier one", async () => {
  const source = programAfter(chainOf(watchdog), 1);
  const { checks } = grading.loadExercise(root, watchdog);
  const lastOfStage = complaintsOf(watchdog).findLast(({ stage }) => stage === 2)!;
  const kept = { [checks[1]!.name]: { seed: 1200 + lastOfStage.group![0]! } };
  const result = await checkRepair({ root, id: watchdog, source, types: false, kept, firstStage: 2 });
  const { current, steps } = result.ladder!;
  expect(current).toBeLessThan(lastOfStage.number);
  expect(result.checks.find(({ passed }) => !passed)!.seed).toBe(steps[current! - 1]!.seed);
});

test("a report begins with what this check has settled, and names no stage", async () => {
  const source = programAfter(chainOf(watchdog), 1);
  const result = await checkRepair({ root, id: watchdog, source, types: false });
  const plain = (text: string): string => text;
  const emphasis = { good: (text: string) => `<green>${text}`, bad: plain, quiet: plain, strong: plain };
  const report = grading.explainResult({ ...result, ladder: { ...result.ladder!, settledBefore: [] } }, { emphasis });
  expect(report.split("\n")[1]).toBe("  <green>✓ Complaint 1 is settled: the incident");
  const broken = await checkRepair({ root, id: watchdog, source: "const", types: false });
  expect(report + grading.explainResult(broken)).not.toMatch(/stage/i);
});

test("a story tells two handlers apart, and the obvious next fix gets another hint", async () => {
  const id = "18-sagas/half-booked-move";
  const reportOn = async (source: string) =>
    grading.explainResult(await checkRepair({ root, id, source, types: false }));
  const source = programAfter(chainOf(id), 1);
  expect(await reportOn(source)).toMatch(/'s first handler: looks up.*'s second handler: looks up.*ran two handlers/s);
  const decidesLate = source.replace('"cancel"', '"close"').replace('"set"', '"putIfAbsent"');
  expect(await reportOn(decidesLate)).toContain("Hint: One handler undid the job before db had told it");
});

test("a check of the first stage counts all complaints, and its first runs give no ticks", async () => {
  const options = { root, id: gate, source: programAfter(chainOf(gate), 1), types: false, stage: 1 };
  const report = grading.explainResult(await checkRepair(options));
  expect(report).toContain(`1 of ${complaintsOf(gate).length} complaints settled: ✓ the incident`);
  expect((await checkRepair({ ...options, isQuick: true })).ladder).toBeUndefined();
});

test("the first runs show a later complaint's failure at once, and all runs then give the same ticks as one pass", async () => {
  const id = "13-paxos/two-taxis";
  const options = { root, id, source: programAfter(chainOf(id), 2), types: false };
  let first: Awaited<ReturnType<typeof grading.checkFile>> | undefined;
  const { ladder, checks } = await checkRepair({ ...options, onFirstResult: (result) => (first = result) });
  expect(grading.ladderOf(first!)!.current).toBe(3);
  expect(grading.ladderOf(first!)!.steps.map(({ state }) => state)).not.toContain("passed");
  expect(checks[1]!.evidence!.storyboard).toBeDefined();
  expect(await checkRepair(options)).toMatchObject({ ladder, score: checks[0]!.points });
});

test("a story cites the line that calls a helper, and says what a restarted server had saved", async () => {
  const id = "14-raft-election/twin-tickets";
  const solution = read(grading.exerciseFiles(root, id).solution);
  const source = solution.replace("out.save({ last: state.last });", "out.save({ last: 0 });");
  const report = grading.explainResult(await checkRepair({ root, id, source, types: false }));
  const callingLine = source.split("\n").findIndex((line) => line.includes('askTwo<number>(node, "read")')) + 1;
  expect(report).toContain(` from ${callingLine})`);
  expect(report).toContain("restarts with what it had saved, {last: 0}");
});

describe("complaints are refused", () => {
  const trial = (title: string) => ({ title, runs: [1, 1] as const, scene: () => ({}) as never });
  const complaint = { goal: "a fault", hints: ["Look."] };
  const stage = { title: "One", claim: "it works", points: 1, hints: ["a", "b"], trials: [trial("a"), trial("b")] };
  const divided = { ...stage, complaints: [complaint] };
  test.each([
    [
      "if they leave a trial out",
      [{ ...stage, complaints: [{ ...complaint, titles: ["a"] }] }],
      /each of these trials/,
    ],
    ["if only one stage has them", [divided, stage], /stages\[1\]\.complaints/],
    ["without a hint", [{ ...stage, complaints: [{ ...complaint, hints: [] }] }], /one or more strings/],
    ["beside another numbering of seeds", [{ ...divided, seeds: { step: 7, first: 0 } }], /stages\[0\]\.seeds/],
  ])("%s", (_when, stages, message) => expect(() => grading.lab({ stages, difference: "" })).toThrow(message));
});
