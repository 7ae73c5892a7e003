/** The ticks, the position and the hints of a repair or a lab follow from the last whole check and the present text. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { ExerciseResult } from "../../../app/course/api-types";
import { courseMapWithProgress } from "../../../app/work/course-map";
import { mergeRecords } from "../../../app/work/merge-records";
import { attemptsPath } from "../../../app/work/record-paths";
import { setbackOf, ticksOf, winsOf } from "../../../lib/course/grading/complaints";
import type { CheckResult, LabResult, RepairResult } from "../../../lib/course/grading/result";
import { stepsOf, type Stage } from "../../../lib/course/grading/stages";
import { failing, passing, resultOf as resultOfChecks, type ResultFields } from "../../grading/answers/results";
import { course, id, places, workIn } from "./stores";

const complaint = (goal: string, hints: string[], trial = 0) => ({ goal, hints, group: [trial] });
const stages = [
  { title: "One", hints: ["old 1", "1a"], complaints: [complaint("first", ["1a", "1b"])] },
  { title: "Two", hints: ["old 2"], complaints: [complaint("second", ["2a", "2b"]), complaint("third", ["3a"], 1)] },
];

function resultOf(byStage: readonly CheckResult[][], fields: ResultFields = {}): RepairResult {
  const checks = byStage.flatMap((ofStage, index) => ofStage.map((check) => ({ ...check, stage: index + 1 })));
  return resultOfChecks(checks, {
    stages: checks.map(({ name, passed }) => ({ title: name, passed })),
    form: "repair",
    ...fields,
  }) as RepairResult;
}

/** The verdicts of a check that fails at this complaint. With 4, it passes. */
const verdictsAt = (number: number): RepairResult =>
  resultOf([
    [number === 1 ? failing("one", { seed: 1100 }) : passing("one")],
    [number === 4 ? passing("two") : failing("two", number === 1 ? {} : { seed: 1198 + number })],
  ]);
const withTicks = (result: ExerciseResult) => ({ ...result, ladder: ticksOf(stepsOf(stages), result.checks, true) });
const firstStageOnly = withTicks(resultOf([[passing("one")]]));
const notLoaded = resultOf([[failing("one")], [failing("two")]], { problems: ["a bracket is missing"] });

async function openRepair(record?: object, ownStages: readonly Stage[] = stages) {
  const { store } = await places["a learner's folder"]();
  const next = { [id]: { score: 0, best: 0, maxScore: 4, hintsShown: 0, solutionShown: false, ...record } };
  if (record) await store.write(attemptsPath, JSON.stringify(next));
  const exercise = course();
  let judged: ExerciseResult;
  const acts: (() => Promise<unknown>)[] = [];
  const judge = async () => {
    for (const act of acts.splice(0)) await act();
    return judged;
  };
  const metadata = async () => ({
    ...(await exercise.metadata()),
    stages: ownStages,
    form: ownStages === stages ? "repair" : "lab",
  });
  const stepCode = async (_id: string, step: number) => (step === 2 ? null : "+ code");
  const work = workIn(store, { ...exercise, metadata, stepCode, check: judge } as typeof exercise);
  const { attempts, answers } = work;
  const write = async (text: string) => answers.save(id, text, (await answers.read(id)).version);
  await write("mine");
  const check = (result: ExerciseResult) => ((judged = result), attempts.check(id, undefined) as Promise<RepairResult>);
  const failAt = (number: number) => check(withTicks(verdictsAt(number)));
  /** The open complaint, and the ticks. */
  const shown = async () => {
    const state = await attempts.state(id);
    return `${state.complaint!.number}: ${state.ticks.steps.join(", ") || "no ticks"}`;
  };
  /** Does these things while the next check runs. */
  const duringCheck = (...more: typeof acts) => acts.push(...more);
  return { ...work, store, write, check, failAt, shown, duringCheck };
}

test("the ticks of a failed check are stored, for the workbench and for the first page", async () => {
  const { attempts, answers, records, failAt, shown } = await openRepair();
  await failAt(3);
  expect(await shown()).toBe("3: passed, passed, failed");
  const chapter = { id: "05", exercises: [{ id, title: "Repair", points: 24 }], questions: [] };
  const sources = { answers, records, scores: await attempts.all() };
  const { chapters } = await courseMapWithProgress({ title: "" }, [chapter as never], sources);
  expect(chapters[0]!.exercises[0]!.complaints).toEqual({ settled: 2, count: 3 });
});

test("a check names the complaints that it has settled, or the one that is back", async () => {
  const { failAt } = await openRepair();
  const newsAt = async (number: number) => {
    const { ladder } = await failAt(number);
    return [...winsOf(ladder), setbackOf(ladder!)].filter(Boolean);
  };
  expect(await newsAt(2)).toEqual(["Complaint 1 is settled: first"]);
  expect(await newsAt(2)).toEqual([]);
  expect(await newsAt(4)).toEqual(["Complaint 2 is settled: second", "Complaint 3 is settled: third"]);
  expect(await newsAt(3)).toEqual(["Complaint 3 was settled, and now it is back."]);
  await failAt(4);
  expect(await newsAt(1)).toEqual(["You had reached complaint 3, and now complaint 1 is back."]);
});

test("a partial check changes no tick, but its points count", async () => {
  const { attempts, check, failAt, shown } = await openRepair();
  await check(firstStageOnly);
  expect([await shown(), (await attempts.state(id)).best]).toEqual(["1: no ticks", firstStageOnly.score]);
  await failAt(3);
  for (const result of [firstStageOnly, notLoaded]) {
    await check(result);
    expect(await shown()).toBe("3: passed, passed, failed");
  }
});

test("the points of a partial check are stored with the maximum, so that they are not taken for a pass", async () => {
  const { attempts, check } = await openRepair();
  await check({ ...firstStageOnly, score: 1, maxScore: 1 });
  expect((await attempts.all())[id]).toMatchObject({ best: 1, maxScore: (await course().metadata()).maxScore });
});

test("a reset begins again at the first complaint, unless it is undone", async () => {
  const { attempts, answers, write, failAt, shown } = await openRepair();
  await failAt(4);
  await answers.reset(id);
  expect([await shown(), (await attempts.state(id)).last]).toEqual(["1: no ticks", null]);
  await write("mine");
  expect(await shown()).toBe("3: passed, passed, passed");
  await write("mine, edited");
  expect(await shown()).toBe("3: passed, passed, passed");
  await answers.reset(id);
  await write("another try");
  expect(await shown()).toBe("1: no ticks");
  expect((await failAt(2)).ladder).not.toHaveProperty("furthest");
  await write("a third try");
  expect(await shown()).toBe("2: passed, failed, not reached");
});

describe.each(["the first try", "a try after a reset"])("a reset during the check of %s", (which) => {
  async function begin() {
    const repair = await openRepair();
    await repair.failAt(1);
    const reset = () => repair.answers.reset(id);
    if (which !== "the first try") await reset();
    await repair.write("better");
    return { ...repair, reset, undo: () => repair.write("better") };
  }

  test.each(["before", "after"])("that is undone %s its end loses no verdict", async (when) => {
    const { attempts, write, failAt, shown, duringCheck, reset, undo } = await begin();
    duringCheck(reset, ...(when === "before" ? [undo] : []));
    await failAt(3);
    if (when === "after") {
      expect(await shown()).toBe("1: no ticks");
      await undo();
    }
    expect([await shown(), (await attempts.state(id)).outdated]).toEqual(["3: passed, passed, failed", null]);
    await write("better, edited");
    expect(await shown()).toBe("3: passed, passed, failed");
  });

  test.each([withTicks(verdictsAt(3)), notLoaded])("shows nothing of it beside a new text (%#)", async (result) => {
    const { attempts, write, check, shown, duringCheck, reset } = await begin();
    duringCheck(reset, () => write("another try"));
    await check(result);
    expect([await shown(), (await attempts.state(id)).last]).toEqual(["1: no ticks", null]);
  });
});

test.each([
  ["0.10.0, by its failing run", { stage: 2 }, verdictsAt(3), "3: passed, not reached, failed"],
  ["0.11.0", { stage: 2, step: 3, complaint: 3 }, withTicks(verdictsAt(3)), "3: passed, passed, failed"],
  ["0.11.0, after --stage", { stage: 1, step: 2, complaint: 3 }, firstStageOnly, "2: no ticks"],
  ["0.11.0, after a syntax error", { stage: 2, step: 3, complaint: 2 }, notLoaded, "2: no ticks"],
])("a record of %s opens at the right complaint", async (_release, fields, result, expected) => {
  const { attempts, shown } = await openRepair({
    ...fields,
    complaintHints: { 2: 1, 3: 1 },
    last: { at: "", version: "0", result },
  });
  expect([await shown(), (await attempts.state(id)).hints]).toEqual([expected, [`${expected[0]}a`]]);
});

test("a repair that 0.11.0 has passed knows how far the learner had come", async () => {
  const { failAt } = await openRepair({ step: 1, last: { at: "", version: "0", result: withTicks(verdictsAt(4)) } });
  expect((await failAt(1)).ladder).toMatchObject({ current: 1, furthest: 3 });
});

test("a complaint without code of its own needs none, in a copy that has the others' code", async () => {
  const { steps } = await (await openRepair()).attempts.state(id);
  expect(steps!.map(({ needsNoCode }) => needsNoCode)).toEqual([false, true, false]);
});

test("each request opens one more hint of the open complaint", async () => {
  const { attempts, failAt } = await openRepair();
  expect(await attempts.hint(id)).toMatchObject({ hints: ["1a"], hintCount: 2, complaint: { number: 1, count: 3 } });
  await failAt(2);
  expect((await attempts.state(id)).hints).toEqual([]);
  expect((await attempts.hint(id)).hints).toEqual(["2a"]);
  for (let more = 0; more < 2; more++) expect((await attempts.hint(id)).hints).toEqual(["2a", "2b"]);
  await failAt(3);
  expect((await attempts.hint(id, true)).hints).toEqual(["3a"]);
  await failAt(1);
  expect((await attempts.state(id)).hints).toEqual(["1a"]);
  expect((await attempts.all())[id]!.openHints).toEqual({
    "complaint 1": [1],
    "complaint 2": [1, 2],
    "complaint 3": [1],
  });
});

test("the hints of a stage that an earlier release opened stay readable, and a request opens a new one", async () => {
  const { attempts } = await openRepair({ stage: 1, stageHints: { 1: 2 } });
  expect(await attempts.state(id)).toMatchObject({ hints: ["old 1", "1a"], hintCount: 3 });
  expect((await attempts.hint(id)).hints).toEqual(["old 1", "1a", "1b"]);
  expect((await attempts.all())[id]!.openHints["stage 1"]).toEqual([1, 2]);
});

test("a record without complaints opens at the first complaint of its stage", async () => {
  const { attempts } = await openRepair({ stage: 2, stageHints: { 2: 1 } });
  expect(await attempts.state(id)).toMatchObject({ hints: ["old 2"], complaint: { number: 2, goal: "second" } });
});

test("the hints of two copies both stay open after a merge", async () => {
  const mine = await openRepair({ complaintHints: { 1: 2, 2: 1 } });
  const theirs = await openRepair({ complaintHints: { 1: 1, 3: 1 } });
  await mergeRecords(theirs.store, mine.store, new Set());
  expect((await mine.attempts.all())[id]!.openHints).toEqual({
    "complaint 1": [1, 2],
    "complaint 2": [1],
    "complaint 3": [1],
  });
});

describe("a lab", () => {
  const labStages = ["One", "Two"].map((title) => ({ title, hints: [`hint for ${title}`] }));
  const ofLab = (result: RepairResult): LabResult => ({ ...result, form: "lab" });
  const atSecond = ofLab(verdictsAt(2));
  const firstOnly = ofLab(resultOf([[passing("one")]]));

  async function openLab(record?: object) {
    const lab = await openRepair(record, labStages);
    /** The stage, the stages' ticks, and the points. */
    const shown = async () => {
      const { stage, ticks, best } = await lab.attempts.state(id);
      return [stage!.number, ticks.stages.join(", ") || undefined, best];
    };
    return { ...lab, shown };
  }

  test("that passes under --stage earns those points, and is not finished", async () => {
    const { check, shown } = await openLab();
    await check(firstOnly);
    expect(await shown()).toEqual([2, undefined, 12]);
  });

  test("keeps the ticks of its last whole check through a check under --stage", async () => {
    const { check, shown } = await openLab();
    await check(atSecond);
    await check(firstOnly);
    expect(await shown()).toEqual([2, "passed, failed", 12]);
  });

  test("moves its hints after the first runs, which give neither ticks nor points", async () => {
    const { attempts, check, shown } = await openLab();
    await check({ ...atSecond, isQuick: true });
    expect([await shown(), (await attempts.hint(id)).hints]).toEqual([
      [2, "no failure yet, failed", 0],
      ["hint for Two"],
    ]);
  });

  test("is at its start after a reset, with its points, unless the reset is undone", async () => {
    const { answers, attempts, write, check, shown } = await openLab();
    await check(atSecond);
    await answers.reset(id);
    expect([await shown(), (await attempts.hint(id)).hints]).toEqual([[1, undefined, 12], ["hint for One"]]);
    await write("mine");
    expect(await shown()).toEqual([2, "passed, failed", 12]);
    await answers.reset(id);
    await write("another try");
    expect(await shown()).toEqual([1, undefined, 12]);
    await check({ ...atSecond, isQuick: true });
    expect(await shown()).toEqual([2, "no failure yet, failed", 12]);
  });

  test("whose record of 0.12.0 ends with --stage opens at its stage, and claims no pass", async () => {
    const { shown } = await openLab({ stage: 2, best: 3, last: { at: "", version: "0", result: firstOnly } });
    expect(await shown()).toEqual([2, undefined, 3]);
  });

  test("whose record of 0.12.0 ends with a quick check shows that as the result of the first runs", async () => {
    const last = { at: "", version: "0", result: { ...atSecond, isQuick: true } };
    expect(await (await openLab({ stage: 2, best: 3, last })).attempts.state(id)).toMatchObject({ best: 3, last });
  });
});

test.each([
  ["last", {}],
  ["last", { result: null }],
  ["checked", 5],
  ["complaintHints", []],
])("a record whose field %s is %j keeps its points, and is reported with its file", async (field, value) => {
  const { attempts, records, failAt, shown } = await openRepair({ best: 3, [field]: value });
  expect([await shown(), (await attempts.hint(id)).best]).toEqual(["1: no ticks", 3]);
  expect(await records.warnings()).toEqual([expect.stringContaining("exercises.json could not be read")]);
  await failAt(2);
  expect(await shown()).toBe("2: passed, failed, not reached");
});

test("a check that ends after a later one gives its points, and leaves that one's ticks", async () => {
  const { store, write, failAt, shown } = await openRepair();
  const verdict = Promise.withResolvers<ExerciseResult>();
  const begun = Promise.withResolvers<void>();
  const metadata = async () => ({ ...(await course().metadata()), form: "repair" as const, stages });
  const { attempts } = workIn(store, { ...course(), metadata, check: () => (begun.resolve(), verdict.promise) });
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const slowCheck = attempts.check(id);
  await begun.promise;
  vi.advanceTimersByTime(1000);
  await write("newer");
  await failAt(2);
  verdict.resolve(withTicks(verdictsAt(4)));
  await slowCheck;
  expect(await shown()).toBe("2: passed, failed, not reached");
  expect(await attempts.state(id)).toMatchObject({ best: 24, bestText: "mine", isBestEarlier: true });
});
