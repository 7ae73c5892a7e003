/** The store's sixteen steps: their programs, what a check shows, and what it leaves in a learner's records. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { grading, judgeStore } from "distlab";
import type { LabResult } from "../../../lib/course/grading/result";
import { openLearnersWork } from "../../../app/work/disk/grader";
import type { StartJudge } from "../../../lib/course/grading/processes/parallel-lab-judging";
import { judgeWithLadder } from "../../../lib/course/grading/processes/judge-lab-steps";
import { emptyJudgeReport } from "../../../lib/course/grading/processes/messages";
import { judgeStage, replayFailure } from "../../../lib/course/labs/judge/stage";
import { schemaFaults } from "../class/formats/schemas";
import { numbersOf, plans, serversOf, stages, steps, verdictsOf } from "./store-steps";
import { id, programOf, root, solutionText, storeFrom } from "./stores";
import { resultAsJson } from "../../../app/cli/check/json";
import { check, slowLeader } from "./ladder-programs";

const upTo = (last: number): number[] => Array.from({ length: last }, (_, index) => index + 1);

describe("the program after a step", () => {
  test.each([0, ...upTo(16)])("%i has a tick for exactly its steps, and fails the next", (step) => {
    const verdicts = verdictsOf(programOf(step));
    expect(numbersOf("passed", verdicts)).toEqual(upTo(step));
    expect(numbersOf("failed", verdicts)[0]).toBe(steps[step]?.number);
  });

  test.each([1, 2, 3, 4])("that ends stage %i is that stage's solution", (stage) => {
    const { number } = steps.findLast((step) => step.stage === stage)!;
    expect(programOf(number)).toBe(solutionText(stage).replace(/^\/\*\*[^]*?\*\/\n/, ""));
  });

  test("has no type error", async () => {
    const path = grading.exerciseFiles(root, id).answer;
    for (const step of [0, ...upTo(16)]) expect(await grading.diagnose(root, path, programOf(step))).toEqual([]);
  });
});

test.each(["multi-paxos", "viewstamped", "raft-without-no-op"])("%s fails no step", (name) => {
  const verdicts = verdictsOf(readFileSync(join(root, "test/variants", id, `${name}.ts`), "utf8"));
  expect(numbersOf("failed", verdicts)).toEqual([]);
});

test("a store that never gets into figure 8 has no tick for it", () => {
  expect(numbersOf("not reached", verdictsOf(programOf(12)))).toEqual([14]);
});

test.each([
  { mistake: "a candidate never tries again", step: 4, from: "[];\n  resetElectionTimer(out);", to: "[];" },
  { mistake: "a candidate keeps its old votes", step: 4, from: "state.votes = [];", to: "" },
  {
    mistake: "an old heartbeat is obeyed",
    step: 7,
    from: "if (message.term < state.term)",
    to: 'if (message.kind === "Vote" && message.term < state.term)',
  },
  {
    mistake: "a late message shortens the log",
    step: 10,
    from: "state.log.push(...append.entries.slice(lastIndex(state)))",
    to: "state.log = [...append.entries]",
  },
  {
    mistake: "the entry before an append is not compared",
    step: 12,
    from: "termAt(state, prevIndex) !== prevTerm",
    to: "false",
  },
  {
    mistake: "a follower confirms its whole log",
    step: 12,
    from: "answer(true, matched)",
    to: "answer(true, lastIndex(state))",
  },
  {
    mistake: "a leader steps down without a timer",
    step: 13,
    from: 'out.cancelTimer("heartbeat");\n    resetElectionTimer(out);',
    to: 'out.cancelTimer("heartbeat");',
  },
  {
    mistake: "a leader takes a higher term and goes on leading",
    step: 6,
    from: 'null;\n  state.role = "follower";',
    to: "null;",
  },
  {
    mistake: "a candidate answers commands",
    step: 8,
    from: 'state.role !== "leader"',
    to: 'state.role === "follower"',
  },
  {
    mistake: "only the leader applies entries",
    step: 10,
    from: "  execute(",
    to: 'if (state.role === "leader") execute(',
  },
  {
    mistake: "one copy makes a majority",
    step: 11,
    from: "hasMajority(state, (peer) => state.progress",
    to: "state.peers.length === 0 || state.peers.some((peer) => state.progress",
  },
  { mistake: "the longer log wins an election", step: 13, from: "&& isUpToDate", to: "&& request.lastIndex >= last" },
  {
    mistake: "a follower appends entries that it has",
    step: 10,
    from: "entries.slice(lastIndex(state))",
    to: "entries",
  },
  {
    mistake: "the first entry counts as copied",
    step: 11,
    from: "match >= index",
    to: "match >= index || index === 1",
  },
  { mistake: "a longer log makes up for a lower term", step: 13, from: "request.lastTerm === lastTerm && ", to: "" },
])("step $step is the first to fail if $mistake", ({ step, from, to }) => {
  expect(numbersOf("failed", verdictsOf(programOf(step).replace(from, to)))[0]).toBe(step);
});

test.each(steps)("step $number links to a heading of its chapter", ({ rule }) => {
  const notebook = readFileSync(join(root, `notebooks/${rule!.chapter}.ipynb`), "utf8");
  expect(notebook.match(/(?<=## )[^"\\]+/g)).toContain(rule!.section);
});

test("step 16 catches a vote that erases the saved log, and its storyboard names the field", () => {
  const source = programOf(16).replace(
    "from;\n    save(state, out);",
    "from;\n out.save({ term: state.term, votedFor: from });",
  );
  const verdicts = verdictsOf(source);
  expect(numbersOf("failed", verdicts)).toEqual([16]);
  const { evidence } = judgeStage(plans[3]!, serversOf(source), { seed: verdicts[15]!.seed! });
  expect(JSON.stringify(evidence!.storyboard!.frames)).toContain("which erases log from the disk");
});

test("the storyboard of a double append shows that append, whatever else changes", () => {
  const store = storeFrom(programOf(2), ["seq <= (", "seq < ("]);
  expect(String(judgeStore(store, { stage: 1 }))).toContain('machine.data.x now has "a1;" twice');
});

test("a leader that goes back one entry per heartbeat fails step 12", () => {
  expect(numbersOf("failed", verdictsOf(slowLeader))[0]).toBe(12);
});

test("a stored run that requires progress of servers that it keeps apart does not fail a right store", () => {
  const cut = [
    ["A", "B"],
    ["B", "A"],
    ["B", "C"],
    ["C", "B"],
    ["A", "C"],
    ["C", "A"],
  ] as const;
  const calm = { fromMs: 0, overdueMs: 250, seed: 1, down: [], cut, idle: [] };
  const stall = { goal: "leader", sinceMs: 0, connected: ["A", "B", "C"] };
  const kept = { seed: 1308, stall, schedule: { moves: [], calm } };
  expect(replayFailure(plans[2]!, serversOf(programOf(14)), kept)).toBeUndefined();
});

test("a store that ends without a leader is shown the step in which the last one resigned", () => {
  const source = programOf(13).replace('"heartbeat");\n    resetElectionTimer(out);', '"heartbeat");');
  const { evidence } = judgeStage(plans[2]!, serversOf(source), { seed: verdictsOf(source)[12]!.seed! });
  const { frames, ending } = evidence!.storyboard!;
  expect(JSON.stringify(frames.find(({ step }) => step === ending!.lastProgress))).toContain("stops leading");
});

const withoutOwnVote = (step: number): string => programOf(step).replace("});\n  leadIfElected(state, out);", "});");

describe("a check", () => {
  test("shows a failed step although its stage passes, and takes no points for it", async () => {
    const result = await check(withoutOwnVote(7), 2);
    expect(result.score).toBe(25);
    expect(grading.explainResult(result)).toMatch(/Steps: 1✓ 2✓ \| 3✗ 4✓[^]*✗ Step 3: [^]*A does not lead/);
    expect(
      schemaFaults("check", { score: 25, maxScore: 25, exercises: [JSON.parse(JSON.stringify(resultAsJson(result)))] }),
    ).toEqual([]);
  });

  test("passes over that step once the next stage has a tick", async () => {
    const source = withoutOwnVote(8).replace(
      'if (state.role !== "leader") {',
      'if (state.role !== "leader" && state.peers.length > 0) {',
    );
    const { ladder } = await check(source, 3);
    expect(ladder!.steps[2]!.state).toBe("failed");
    expect(ladder!.current).toBe(9);
  });

  test.each([
    { step: 11, broken: 1, from: "  advanceCommit(state, out);\n}", to: "}" },
    { step: 15, broken: 2, from: "command });\n  save(state, out);", to: "command });" },
  ])("shows step $step if its new code breaks step $broken", async ({ step, broken, from, to }) => {
    const report = grading.explainResult(await check(programOf(step).replace(from, to), 4));
    expect(report).toContain(`of step ${broken}, which now fails too.\n✗ Step ${step}:`);
  });

  test("shows step 1 if it breaks before step 11 is begun", async () => {
    const result = await check(programOf(10).replace("seq <= (", "seq < ("), 3);
    expect(result.ladder!.current).toBe(1);
  });

  test("says why the steps could not be played", async () => {
    const start: StartJudge = ({ kind }) =>
      Promise.resolve({
        ...emptyJudgeReport(),
        unfinished: kind === "steps" ? ["their runs took longer than 1 s"] : [],
      });
    const { ladderProblem } = await judgeWithLadder(start, grading.loadExercise(root, id), {}, () => []);
    const { ladder: _ladder, ...result } = await check(programOf(2), 1);
    expect(grading.explainResult({ ...result, ladderProblem: ladderProblem! })).toContain(
      "The steps could not be checked: their runs took longer than 1 s.",
    );
  });

  test("of the first stage alone does not end with the lab's closing remark", async () => {
    const result = await grading.checkFile({ root, id, source: programOf(2), stage: 1, types: false });
    expect(result.passed).toBe(true);
    expect(result.difference).toBeUndefined();
  });
});

// Release 0.6.0 wrote these records: a thorough check of stage 1, a quick one up to stage 3, and two hints of stage 3.
describe("a lab that was half finished in release 0.6.0", () => {
  const sample = join(import.meta.dirname, "half-finished");
  const openedHints = stages![2]!.hints.slice(0, 2);
  const quick = { isQuick: true, types: false };

  function openSample() {
    const learner = mkdtempSync(join(tmpdir(), "distlab-ladder-"));
    onTestFinished(() => rmSync(learner, { recursive: true, force: true }));
    const answerPath = join(learner, `exercises/${id}.ts`);
    cpSync(join(sample, "answer.txt"), answerPath);
    cpSync(join(sample, "records.txt"), join(learner, ".distlab/exercises.json"));
    return { ...openLearnersWork({ course: root, learner }), answerPath };
  }

  test("keeps its answer, points and hints, and the first runs add their step", async () => {
    const { answers, attempts } = openSample();
    const before = (await attempts.all())[id]!;
    expect(grading.ladderOf(await attempts.check(id, quick))!.current).toBe(11);
    expect(await attempts.state(id)).toMatchObject({ best: 10, hints: openedHints });
    expect((await answers.read(id)).content).toBe(readFileSync(join(sample, "answer.txt"), "utf8"));
    const after = (await attempts.all())[id]!;
    expect(after.kept).toEqual(before.kept);
    expect([after.last, (await attempts.state(id)).step]).toEqual([before.last, 11]);
  });

  test("shows the run, the later ticks and stage 3's hints when a change breaks stage 1", async () => {
    const { attempts, answerPath } = openSample();
    writeFileSync(answerPath, withoutOwnVote(8));
    const result = await attempts.check(id, quick);
    expect(numbersOf("passed", grading.ladderOf(result)!.steps)).toEqual([4, 5, 6, 7, 8]);
    expect(grading.explainResult(result)).toMatch(/A's timer election fires[^]*its own majority/);
    expect((await attempts.state(id)).hints).toEqual(openedHints);

    writeFileSync(answerPath, programOf(0));
    await attempts.check(id, quick);
    expect((await attempts.state(id)).stage!.number, "after starting again").toBe(1);
  });

  test("goes back to stage 1's hints if that breaks before stage 2 has a tick", async () => {
    const { attempts, answerPath } = openSample();
    writeFileSync(answerPath, programOf(2));
    await attempts.check(id, quick);
    expect((await attempts.state(id)).stage!.number).toBe(2);
    writeFileSync(answerPath, programOf(1));
    await attempts.check(id, quick);
    expect((await attempts.state(id)).stage!.number).toBe(1);
  });

  test("names the furthest step opened when an earlier one breaks, until a reset", async () => {
    const { answers, attempts, answerPath } = openSample();
    const attempt = (source: string) => {
      writeFileSync(answerPath, source);
      return attempts.check(id, { ...quick, stage: 2 }) as Promise<LabResult>;
    };
    const keepsItsVote = programOf(5).replace("state.votedFor = null;", "");
    expect((await attempt(programOf(4))).ladder!.furthest).toBeUndefined();
    const report = grading.explainResult(await attempt(keepsItsVote));
    expect(report).toContain("You had reached step 5, and now step 4 fails.");
    expect(report).toContain("Vote (granted=false)");
    await answers.reset(id);
    expect((await attempt(keepsItsVote.concat("// again\n"))).ladder!.furthest).toBeUndefined();
    expect((await attempts.state(id)).best).toBe(10);
  });

  test("gives a step's code only on request, and records that as a look at the solution", async () => {
    const { attempts } = openSample();
    expect(await attempts.solution(id, false, 7)).toBeNull();
    await expect(attempts.solution(id, true, 17)).rejects.toThrow("no code for step 17");
    expect((await attempts.state(id)).solutionShown).toBe(false);
    expect((await attempts.solution(id, true, 7))!.content).toContain("+   if (message.term < state.term) return;");
    expect((await attempts.state(id)).solutionShown).toBe(true);
  });
});
