/** The points of predictions, counterexamples, challenges, designs and labs, and what the exporters pass on. */
import { describe, expect, test, vi } from "vitest";
import { always, grading, type AnyProtocol } from "distlab";
import { assignmentNotebook } from "../../../app/classroom/nbgrader-assignments";
import { autograder } from "../../../app/classroom/portable/classroom50";
import { gradescopeFiles } from "../../../app/classroom/portable/gradescope";
import { coreOf, type ChecksRequest } from "../../../lib/course/grading/processes/messages";
import { judgeLab, type StartJudge } from "../../../lib/course/grading/processes/parallel-lab-judging";
import { challenges } from "../../../lib/course/labs/challenges/judge";
import { costOf } from "../../../lib/load/price-list";
import { options as shop } from "../../exercises/28-design-a-service/small-shop.checks";
import { commandLine } from "../../programs/cli/fakes";
import { lab, labResult } from "../class/small-lab";
import { id, root } from "../class/submissions/class";

vi.mock("../../../app/classroom/portable/grader-files", () => ({
  graderFiles: () => [],
  nodeBinary: () => ({ name: "node", bytes: "" }),
}));

const hints = ["Look.", "Look again."];

test.each([
  [{}, 3],
  [{ prediction: "no" }, 3],
  [{ prediction: "other" }, 2],
  [{ confidence: 32 }, 2],
  [{ confidence: 100 }, 3],
  [{ confidence: 101 }, 2],
  [{ because: "only three words" }, 2],
])("a prediction with %j earns %i points", (fields, points) => {
  const exercise = grading.prediction({ choices: ["yes", "no", "maybe"], right: "yes", hints, outcome: "Yes." });
  const answer = grading.directAnswer({ prediction: "yes", confidence: 33, because: "it has four words", ...fields });
  expect(grading.exerciseResult(exercise, grading.runChecks(exercise, answer)).score).toBe(points);
});

describe("a counterexample", () => {
  const protocol: AnyProtocol = {
    name: "ticker",
    start(_self, _saved, out) {
      out.setTimer("tick", [10, 10]);
      return { ticks: 0 };
    },
    onTimer(state: { ticks: number }, _timer, out) {
      state.ticks += 1;
      out.setTimer("tick", [10, 10]);
    },
    onMessage() {},
  };
  const failingAt = (limit: number) => ({
    protocol: { A: protocol, B: protocol },
    properties: [always("few ticks", (world) => (world.state("A") as { ticks: number }).ticks < limit)],
  });
  const tick = { kind: "timer", node: "A", timer: "tick" };

  test.each([
    ["breaks nothing", [tick], [1, 0, 0]],
    ["has the most moves allowed", [tick, tick], [1, 3, 2]],
    ["has one move more", [tick, tick, tick], [1, 3, 0]],
    ["also breaks the correct protocol", [tick, tick, tick, tick], [1, 0, 0]],
    ["has an impossible move", [{ ...tick, timer: "other" }], [0, 0, 0]],
    ["has a forbidden move", [{ ...tick, node: "B" }], [0, 0, 0]],
    ["has a move of a forbidden kind", [{ kind: "crash", node: "B" }], [0, 0, 0]],
    ["is empty", [], [0, 0, 0]],
  ])("that %s earns only the points of the checks that it meets", (_what, schedule, expected) => {
    const wrong = failingAt(2);
    const checks = [
      grading.possible({
        name: "possible",
        points: 1,
        wrong,
        kinds: ["timer"],
        forbidden: (move) => (move.kind === "timer" && move.node === "B" ? "is B's" : undefined),
      }),
      grading.breaks({ name: "breaks", points: 3, wrong, correct: failingAt(4), par: 2 }),
      grading.short({ points: 2, wrong, most: 2 }),
    ];
    const exercise = grading.exercise({ kind: "break", exports: ["schedule"], hints, difference: "None.", checks });
    const results = grading.runChecks(exercise, grading.directAnswer({ schedule }), { drawings: "none" });
    expect(results.map(({ points }) => points)).toEqual(expected);
  });
});

test("each level of a challenge has its own points", () => {
  const levels = challenges.counter.levels.map((_, index) => ({ points: index + 2, hint: "Look.", hints }));
  const { checks } = grading.challenge("counter", { difference: "None.", levels });
  expect(checks.map(({ points }) => points)).toEqual(levels.map(({ points }) => points));
});

describe("a design", () => {
  const parts = { machine: { size: "medium" } } as const;
  function firstStage(answer: Record<string, unknown>, options: grading.RunOptions = {}, budget = costOf(parts)) {
    const exercise = grading.design({
      brief: { ...shop.brief, budget, load: 0.1, scenes: shop.brief.scenes.slice(0, 1) },
      stages: [{ claim: "it works", points: 7, hints }],
      onlyParts: true,
      difference: "None.",
    });
    return grading.runChecks(exercise, grading.directAnswer(answer), options)[0]!;
  }

  test("that costs exactly the budget earns its points, after five runs with the class's seeds", () => {
    expect(firstStage({ parts }, { seedOffset: 20 })).toMatchObject({
      points: 7,
      coverage: expect.stringContaining("5 runs"),
      service: { seed: 21 },
    });
  });

  test("earns nothing above the budget", () => {
    expect(firstStage({ parts }, {}, costOf(parts) - 1).points).toBe(0);
  });

  test("earns nothing with a handler, if the brief asks only for parts", () => {
    expect(firstStage({ parts, view() {} })).toMatchObject({
      points: 0,
      message: expect.stringContaining("only the parts"),
    });
  });
});

test.each([
  [[4, 4, 4], 12],
  [[4, 4, 1], 9],
  [[4, 1, 4], 5],
  [[1, 4, 4], 1],
  [[1, 1, 4], 1],
])("a lab whose stages would earn %j gets %i points, whichever is checked first", async (earned, points) => {
  const outline = { ...lab, checks: lab.checks.map((check) => ({ ...check, partCounts: [1, 1] as const })) };
  const start: StartJudge = async (request) => {
    const { fromStage = 1, stage } = request as ChecksRequest;
    const checks = labResult(earned).checks.slice(fromStage - 1, stage);
    const results = checks.filter((_, index) => checks.slice(0, index).every(({ passed }) => passed));
    return { results, problems: [], printed: [], unfinished: [] };
  };
  for (const firstStage of [1, 2, 3]) {
    const report = await judgeLab(start, outline, { firstStage }, ({ results }) => results);
    expect(grading.exerciseResult(outline, report.results).score).toBe(points);
  }
});

test.each(["fails", "kills its core"])("of a lab's shared runs, only those before one that %s count", async (how) => {
  const outline = { ...lab, checks: lab.checks.map((check) => ({ ...check, partCounts: [100, 100] as const })) };
  const partsOf = (stage: number): string[] => Array.from({ length: 100 }, (_, index) => `${stage}/${index}`);
  const empty = { results: [], problems: [], printed: [], unfinished: [] };
  const taken: unknown[] = [];
  const start: StartJudge = async (request, { onPart }) => {
    if (request.kind !== "share") {
      const { fromStage = 1, finished } = request as ChecksRequest;
      taken.push(finished);
      return { ...empty, results: [labResult([4, 1, 4]).checks[fromStage - 1]!] };
    }
    for (const stage of request.stages)
      for (const [index, part] of partsOf(stage).entries()) {
        if (coreOf(stage, index, request.cores) !== request.core) continue;
        if (part === "2/41") return how === "fails" ? empty : Promise.reject(new Error("killed"));
        onPart!(stage, index, part);
      }
    return empty;
  };
  const report = await judgeLab(start, outline, { cores: 2 }, ({ results }) => results);
  expect(taken).toEqual([partsOf(1), partsOf(2).slice(0, 41)]);
  expect(grading.exerciseResult(outline, report.results).score).toBe(5);
});

test("nbgrader's graded cell is locked, and is worth the exercise's points", () => {
  const { cells } = JSON.parse(assignmentNotebook("01-a", [{ exercise: lab, answer: "" }]));
  expect(cells.at(-1).metadata.nbgrader).toMatchObject({ grade: true, locked: true, points: 12 });
});

test("the autograders grade up to the assigned stage, and Gradescope's with the class's seeds", () => {
  const files = gradescopeFiles(root, [id], undefined, 2, { seedFrom: "spring" });
  expect(files.find(({ name }) => name === "run_autograder")!.bytes).toContain("--stage 2 --seed-from='spring'");
  expect(autograder([id], 2)).toContain('"--stage", "2"');
});

test("distlab gradescope names the assignment's points, and replaces no other file", async () => {
  const { type } = commandLine({ course: root });
  expect((await type("gradescope", id, "--out", "new.zip")).out).toContain("11 points");
  expect((await type("gradescope", id, "--out", "package.json")).error).toContain("is not an autograder");
});
