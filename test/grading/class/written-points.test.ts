/** The points in each report, and the assignment in each exported grader. */
import type { grading } from "distlab";
import { describe, expect, test, vi } from "vitest";
import { assignmentNotebook } from "../../../app/classroom/nbgrader-assignments";
import { classroom50Files } from "../../../app/classroom/portable/classroom50";
import { gradescopeFiles } from "../../../app/classroom/portable/gradescope";
import {
  classroom50Report,
  classroomRun,
  gradescopeReport,
  junitReport,
  pointsText,
} from "../../../app/classroom/reports/formats";
import { scoresFiles } from "../../../app/classroom/reports/scores";
import { classSummary } from "../../../app/classroom/reports/summary";
import { lab, labResult } from "./small-lab";

// The grader's own files take seconds to pack, and do not depend on the assignment.
vi.mock("../../../app/classroom/portable/grader-files", () => ({ graderFiles: () => [] }));

function submission(exercise: grading.ExerciseResult): grading.SubmissionResult {
  const { score, maxScore } = exercise;
  return {
    learner: "Ann",
    sandbox: "bubblewrap",
    score,
    maxScore,
    exercises: [exercise],
    problems: [],
    milliseconds: 1,
  };
}

const right = submission(labResult([4, 4, 4]));
const partial = submission(labResult([4, 1]));
const unjudged = submission(labResult([4], { unjudged: true }));
const missing = submission({ ...labResult([]), missing: true });
const marked = (result: grading.SubmissionResult, points: number) => ({ ...result, byHand: { points, comment: "" } });

test.each([
  ["a partial answer", "score", "5", partial],
  ["a partial answer", "max_score", "12", partial],
  ["a partial answer", lab.id, "5", partial],
  ["an unjudged answer", "score", "", unjudged],
  ["an unjudged answer", lab.id, "", unjudged],
  ["an unjudged answer", "total", "", unjudged],
  ["an unjudged answer with points by hand", "total", "6", marked(unjudged, 2)],
  ["a missing answer", "not_handed_in", lab.id, missing],
  ["a deduction", "score", "5", marked(partial, -4.3)],
  ["a deduction", "points_by_hand", "-4.3", marked(partial, -4.3)],
  ["a deduction", "total", "0.7", marked(partial, -4.3)],
  ["a deduction above the score", "total", "0", marked(partial, -9)],
])("for %s, the column %s of scores.csv has %j", (_what, column, expected, result) => {
  const [header, row] = scoresFiles([result])
    .forPrograms.split("\r\n")
    .map((line) => line.split(","));
  expect(row![header!.indexOf(column)]).toBe(expected);
});

test("a spreadsheet with semicolons gets decimal commas", () => {
  expect(scoresFiles([marked(partial, 0.5)], [], ";").forSpreadsheets).toContain(';"5,5"');
});

test.each([
  ["score", 5],
  ["tests.0.status", "passed"],
  ["tests.1.status", "failed"],
  ["tests.1.score", 1],
  ["tests.1.max_score", 4],
])("Gradescope's report of a partial answer has %s = %j", (path, value) => {
  expect(gradescopeReport(partial)).toHaveProperty(path, value);
});

test.each([
  ["score", 5],
  ["max-score", 12],
  ["tests.1.passed", false],
  ["tests.1.score", 1],
  ["tests.1.max-score", 4],
])("Classroom 50's report of a partial answer has %s = %j", (path, value) => {
  expect(classroom50Report(partial, classroomRun({}, new Date(0)))).toHaveProperty(path, value);
});

test("an unjudged check is not reported as failed", () => {
  expect(gradescopeReport(unjudged)).not.toHaveProperty("tests.1.status");
  expect(junitReport([unjudged])).toContain('name="distlab" tests="3" failures="0" errors="2"');
});

test("one unjudged exercise makes a submission's score a lower bound", () => {
  expect(pointsText({ ...right, exercises: [...right.exercises, ...unjudged.exercises] })).toContain("at least");
});

test.each([
  ["handedIn", 3],
  ["passed", 1],
  ["mean", 7.33],
  ["maxScore", 12],
  ["scores.0", { score: 5, learners: 2 }],
  ["checks.0", { name: "check 2", failed: 2, notReached: 0 }],
])("the summary of one right, two partial and one missing answer has %s = %j", (path, value) => {
  expect(classSummary([right, partial, partial, missing], new Map()).exercises[0]).toHaveProperty(path, value);
});

describe("an exported grader", () => {
  const ids = ["01-a/one", "02-b/two"];

  test.each(["--exercise 01-a/one 02-b/two ", "--stage 2 ", "--seed-from='secret'", "gradescope.json after_due_date"])(
    "for Gradescope runs with %s",
    (option) => {
      const files = gradescopeFiles("", ids, { name: "node", bytes: "" }, 2, {
        seedFrom: "secret",
        showResults: "after-due-date",
      });
      expect(files.find(({ name }) => name === "run_autograder")?.bytes).toContain(option);
    },
  );

  test.each([JSON.stringify(ids), '"--stage", "2"'])("for Classroom 50 runs with %s", async (option) => {
    const files = await classroom50Files("", ids, 2);
    expect(files.find(({ name }) => name === "autograder.py")?.bytes).toContain(option);
  });

  test.each([
    ["points", 12],
    ["grade", true],
    ["locked", true],
  ])("for nbgrader has a grading cell with %s = %j", (field, value) => {
    const { cells } = JSON.parse(assignmentNotebook("01-a", [{ exercise: lab, answer: "" }]));
    expect(cells.at(-1).metadata.nbgrader).toHaveProperty(field, value);
  });
});
