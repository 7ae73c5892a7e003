/** `npx vitest exercises/…` judges a learner's answers as `distlab check` does. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { grading } from "distlab";
import { expect, test } from "vitest";
import { answersAt } from "../../../app/tools/vitest/answers";
import { half, handedIn, id, right, root } from "../class/submissions/class";
import { expectAgreement, fileOf, run, solutionOf, tested, vitest } from "./answers-as-tests";

test("they agree on a solution, a wrong answer, a syntax error and an endless loop", () => {
  const results = expectAgreement({
    "13-paxos/learner": solutionOf("13-paxos/learner"),
    [id]: half,
    "13-paxos/acceptor": "export function (",
    "13-paxos/proposer": `${solutionOf("13-paxos/proposer")}\nwhile (true) {}`,
  });
  expect(results.map(({ passed }) => passed)).toEqual([true, false, false, false]);
  expect(results[2]!.checks[0]!.message).toContain("acceptor.ts, line 1 is not TypeScript");
  expect(results[3]!.checks[0]!.message).toContain("was stopped");
});

test("a stub fails if its file is named, and is otherwise a to-do", () => {
  const testsOf = tested(handedIn({}), ["exercises/13-paxos", fileOf("13-paxos/learner")]);
  expect(new Set(testsOf("13-paxos/learner").map(({ status }) => status))).toEqual(new Set(["failed"]));
  expect(new Set(testsOf("13-paxos/acceptor").map(({ status }) => status))).toEqual(new Set(["todo"]));
});

test("a run in a chapter's folder leaves nothing there", () => {
  const folder = join(root, "exercises/13-paxos");
  expect(tested(handedIn({}), ["lear", "--config=../../vitest.config.ts"], folder)("13-paxos/learner")[0]!.status).toBe(
    "todo",
  );
  expect(readdirSync(folder).filter((name) => !name.endsWith(".ts"))).toEqual([]);
});

test("a list of the tests judges nothing", () => {
  const home = handedIn({ [fileOf(id)]: right });
  expect(run(home, [vitest, "list", fileOf(id), "--no-static-parse"]).stdout).toContain(
    grading.loadExercise(root, id).checks[0]!.name,
  );
  expect(readdirSync(home)).toEqual(["exercises"]);
});

test.each(["exercises", "paxos", "13-paxos", "test/exercises/13-paxos", "."])(
  "the filter %s names no answer",
  (filter) => {
    expect(answersAt(filter, root)).toEqual([]);
  },
);
