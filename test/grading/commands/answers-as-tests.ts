/** Runs Vitest and `distlab check` on a learner's answers, and compares what they report. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { grading } from "distlab";
import { expect } from "vitest";
import type { JsonTestResults } from "vitest/node";
import { attemptsPath } from "../../../app/work/record-paths";
import { handedIn, root } from "../class/submissions/class";

export const vitest = "node_modules/vitest/vitest.mjs";
export const fileOf = (exercise: string): string => `exercises/${exercise}.ts`;
export const environment = (home: string) => ({
  ...process.env,
  NO_COLOR: "1",
  DISTLAB_HOME: home,
  DISTLAB_TEST_REPORT: "",
});
export const run = (home: string, args: readonly string[], cwd = root) =>
  spawnSync(process.execPath, args, { cwd, env: environment(home), encoding: "utf8", maxBuffer: 2 ** 28 });

/** Runs Vitest, and returns a function that gives an exercise's tests. */
export function tested(home: string, paths: readonly string[], cwd = root) {
  const { stdout } = run(home, [join(root, vitest), "run", ...paths, "--reporter=json"], cwd);
  const { testResults } = JSON.parse(stdout) as JsonTestResults;
  return (exercise: string) => testResults.find(({ name }) => name.endsWith(fileOf(exercise)))!.assertionResults;
}

export function pointsIn(home: string): Readonly<Record<string, number>> {
  const records: Record<string, { best: number }> = JSON.parse(readFileSync(join(home, attemptsPath), "utf8"));
  return Object.fromEntries(Object.entries(records).map(([exercise, { best }]) => [exercise, best]));
}

export const solutionOf = (exercise: string): string =>
  readFileSync(grading.exerciseFiles(root, exercise).solution, "utf8");

/** @returns the results of `distlab check` */
export function expectAgreement(answers: Readonly<Record<string, string>>): readonly grading.ExerciseResult[] {
  const files = Object.fromEntries(Object.entries(answers).map(([exercise, text]) => [fileOf(exercise), text]));
  const ofVitest = handedIn(files);
  const ofCheck = handedIn(files);
  const testsOf = tested(ofVitest, Object.keys(files));
  const { stdout } = run(ofCheck, ["app/bin/distlab.mjs", "check", ...Object.keys(answers), "--json"]);
  const results: grading.ExerciseResult[] = JSON.parse(stdout).exercises;
  expect(results).toHaveLength(Object.keys(answers).length);
  for (const result of results) {
    const expected = result.checks.map(({ name, passed, message }) => ({
      title: name,
      status: passed ? "passed" : "failed",
      failureMessages: passed ? [] : [expect.stringContaining(message)],
    }));
    expect.soft(testsOf(result.id), result.id).toMatchObject(expected);
  }
  expect(pointsIn(ofVitest)).toEqual(pointsIn(ofCheck));
  return results;
}
