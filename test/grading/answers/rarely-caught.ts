/** Tests that a known wrong answer that only generated inputs catch fails at least 1% of them. */
import { expect, test } from "vitest";
import type { CheckResult } from "../../../lib/course/grading/result";
import { fromFile, grading, root } from "./both-ways";
import { solutionOf, wrongAnswersTo } from "./mistakes";

type Exercise = ReturnType<typeof grading.loadExercise>;

/** The share of a check's inputs or seeds that fail. A fixed case fails always or never. */
function failingShare({ passed, coverage = "" }: CheckResult): number {
  const inputs = /^wrong for (\d+) of (\d+) generated/.exec(coverage);
  if (inputs) return Number(inputs[1]) / Number(inputs[2]);
  const seeds = /^(\d+) of (\d+) seeds passed/.exec(coverage);
  if (seeds) return (Number(seeds[2]) - Number(seeds[1])) / Number(seeds[2]);
  return passed ? 0 : 1;
}

export async function isSurelyCaught(exercise: Exercise, source: string): Promise<boolean> {
  const { checks } = await fromFile(exercise, source);
  return checks.some((check) => failingShare(check) >= 0.01);
}

export const withOnly = (exercise: Exercise, name: string): Exercise => ({
  ...exercise,
  checks: exercise.checks.filter((check) => check.name === name),
});

export const gateExercises = ["13-paxos/proposer", "15-raft-log/append-entries"];

export function testWrongAnswers(id: string): void {
  test(`no wrong answer to ${id} needs a rare input`, async () => {
    const exercise = grading.loadExercise(root, id);
    const examples = exercise.checks.filter(({ kind }) => kind === "example");
    const { checks } = await fromFile({ ...exercise, checks: examples }, solutionOf(id));
    const randomChecks = [
      ...checks.filter(({ coverage }) => coverage?.includes("generated inputs")),
      ...exercise.checks.filter(({ kind }) => kind === "seeds"),
    ];
    const needingAnExample: string[] = [];
    // `npm run mutants` shows that each of the others fails the fixed check that it names.
    for (const { name, source, caughtBy } of wrongAnswersTo(id)) {
      if (!randomChecks.some((check) => check.name === caughtBy)) continue;
      if (await isSurelyCaught(withOnly(exercise, caughtBy), source)) continue;
      if (!(await isSurelyCaught(exercise, source))) needingAnExample.push(name);
    }
    expect(needingAnExample).toEqual([]);
  });
}
