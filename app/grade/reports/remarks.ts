/** Remarks for the teacher: how submissions were understood, what was left out, and why. */
import { someOf } from "../submissions/answers";
import type { SubmissionResult } from "../../../lib/grade/result";

export interface Remark {
  /** The learner concerned. Omitted for a remark about the whole class. */
  readonly learner?: string;
  readonly remark: string;
}

/** All remarks: those about the class first, then each learner's. */
export function allRemarks(ofClass: readonly string[], results: readonly SubmissionResult[]): readonly Remark[] {
  const ofLearners = results.flatMap(({ learner, problems, remarks = [] }) =>
    [...problems, ...remarks].map((remark) => ({ learner, remark })),
  );
  return [...ofClass.map((remark) => ({ remark })), ...ofLearners];
}

/** A remark that applies to at least this many learners is printed once. */
const manyLearners = 3;

/** Formats remarks as lines, merging those that many learners share. */
export function remarkLines(remarks: readonly Remark[]): readonly string[] {
  const learnersBy = new Map<string, string[]>();
  for (const { learner, remark } of remarks)
    if (learner !== undefined) learnersBy.set(remark, [...(learnersBy.get(remark) ?? []), learner]);
  const told = new Set<string>();
  return remarks.flatMap(({ learner, remark }) => {
    const learners = learnersBy.get(remark) ?? [];
    if (learner === undefined) return [remark];
    if (learners.length < manyLearners) return [`${learner}: ${remark}`];
    if (told.has(remark)) return [];
    told.add(remark);
    return [`${someOf(learners)}: ${remark}`];
  });
}
