/**
 * The scores that differ from the last reports. A submission that is gone, or has another owner now,
 * changes a learner's score although no answer is judged again.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { withForms } from "../../../lib/course/grading/migrations/results";
import type { ExerciseResult, SubmissionResult } from "../../../lib/course/grading/result";

/** The learners' results in the last reports; none if those are missing or damaged. */
export async function readLastResults(out: string): Promise<readonly SubmissionResult[]> {
  try {
    const { submissions } = JSON.parse(await readFile(join(out, "results.json"), "utf8"));
    return (submissions as SubmissionResult[]).filter(({ exercises }) => Array.isArray(exercises)).map(withForms);
  } catch {
    return [];
  }
}

export type Identity = Pick<SubmissionResult, "learner" | "name" | "id">;

/** Finds a learner among another run's results. A name or an id that two of them share finds neither. */
export function resultFinder<Result extends Identity>(
  results: readonly Result[],
): (learner: Identity) => Result | undefined {
  const indexes = (["id", "name", "learner"] as const).map((field) => ({
    field,
    byValue: Map.groupBy(results, (result) => result[field]),
  }));
  return (learner) =>
    indexes
      .map(({ field, byValue }) => (learner[field] ? byValue.get(learner[field]) : undefined))
      .find((matches) => matches?.length === 1)?.[0];
}

type Points = Pick<ExerciseResult, "score" | "maxScore">;

/** One learner's points for the exercise `id`, before and after. */
export interface ScoreChange {
  readonly learner: string;
  readonly id: string;
  readonly from: Points;
  readonly to: Points;
}

/** The exercises whose score differs. Answers without a score are left out. */
export function changedScores(before: SubmissionResult, after: SubmissionResult): readonly ScoreChange[] {
  return after.exercises.flatMap(({ id, score, maxScore, unjudged }) => {
    const old = before.exercises.find((exercise) => exercise.id === id);
    if (old === undefined || old.unjudged || unjudged || (old.score === score && old.maxScore === maxScore)) return [];
    return { learner: after.learner, id, from: { score: old.score, maxScore: old.maxScore }, to: { score, maxScore } };
  });
}

export const describeChange = ({ learner, id, from, to }: ScoreChange): string =>
  `${learner}: the score of ${id} has changed from ${from.score} of ${from.maxScore} to ${to.score} of ${to.maxScore}`;

/**
 * Remarks on the scores that differ from `last`, and on learners who had points and now have no row. Empty after an
 * interrupted batch. The batch's `scoreChanges` are in its own remarks, and are not repeated.
 */
export function changesSince(
  last: readonly SubmissionResult[],
  {
    results,
    ungraded,
    scoreChanges = [],
  }: { results: readonly SubmissionResult[]; ungraded: readonly string[]; scoreChanges?: readonly ScoreChange[] },
): readonly string[] {
  if (ungraded.length > 0) return [];
  const find = resultFinder(results);
  return last.flatMap((before) => {
    const { name, learner, score, maxScore } = before;
    const after = find(before);
    if (after === undefined)
      // A row that was in doubt has no score.
      return !score ? [] : `${name || learner} had ${score} of ${maxScore} points, and has no row in the reports now`;
    // An answer that was missing while the row was in doubt had no score, rather than 0.
    const scored = before.exercises.filter(({ missing }) => !missing || before.doubts === undefined);
    return changedScores({ ...before, exercises: scored }, after)
      .filter((change) => !scoreChanges.some((named) => isDeepStrictEqual(named, change)))
      .map((change) => describeChange({ ...change, learner: after.name || after.learner }));
  });
}
