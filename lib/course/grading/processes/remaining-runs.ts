/**
 * A learner's check of an exercise with stages has two passes. The first plays only the first runs of each trial, so
 * that a failure can be shown at once. `judgeStages` is either pass: given the first one's report, it plays all runs
 * that can still change the score, which is therefore the score of a grader's single pass.
 */
import { complaintOfSeed } from "../complaints";
import type { CheckResult } from "../result";
import type { Outline } from "../score";
import { upToStage } from "../score";
import { complaintsOf } from "../stages";
import type { CheckProgressOptions, ChecksRequest, JudgeReport, StageCheckOptions } from "./messages";
import { hasPassed, isLab, judgeLab, withCheckOptions } from "./parallel-lab-judging";
import type { LabScheduleOptions, StartJudge } from "./parallel-lab-judging";

export interface PassOptions
  extends LabScheduleOptions, StageCheckOptions, CheckProgressOptions, Pick<ChecksRequest, "stepSeeds"> {
  /** The report of the first pass, if this is the second. */
  readonly first?: JudgeReport | undefined;
}

/** Reads a report's results, with the answer's lines. */
export type ResultsOf = (report: JudgeReport) => readonly CheckResult[];

/** A judge may report a check several times, and the last report counts. */
const latestResults = ({ results }: JudgeReport): readonly CheckResult[] => [
  ...new Map(results.map((result) => [result.name, result])).values(),
];

/** The first stage that has not passed in `report`; one more than the last if all have. */
function openStageOf({ checks, stages = [] }: Outline, report: JudgeReport): number {
  const passed = new Set(latestResults(report).flatMap((result) => (result.passed ? [result.name] : [])));
  return checks.find(({ name }) => !passed.has(name))?.stage ?? stages.length + 1;
}

/** Whether all runs would give this check the same result as its first runs did. */
function isFinal(result: CheckResult, exercise: Outline): boolean {
  const { passed, kind, points, evidence, isReplayed, stage } = result;
  if (passed) return kind === "example";
  // A kept run costs no points, and more runs may decide what these could not.
  if (isReplayed || points > 0 || evidence?.kind === "undecided") return false;
  // A later run of an earlier complaint may fail too, and that complaint then comes first.
  const complaints = complaintsOf(exercise.stages).filter((complaint) => complaint.stage === stage);
  return (complaintOfSeed(complaints, result) ?? complaints[0]) === complaints[0];
}

/** The last stage that the second pass has to judge; 0 if the first pass has given the whole verdict. */
export function lastStageToFinish(exercise: Outline, first: JudgeReport): number {
  const { checks, stages = [] } = exercise;
  const open = openStageOf(exercise, first);
  const isDecided = latestResults(first).every((result) => result.stage !== open || isFinal(result, exercise));
  const last = Math.min(isDecided ? open - 1 : Infinity, stages.length);
  // A repair's first stage, its incident, usually has no further runs.
  const hasAllRuns = ({ partCounts }: Outline["checks"][number]): boolean =>
    exercise.form === "repair" && partCounts![0] === partCounts![1];
  return checks.every((check) => check.stage! > last || hasAllRuns(check)) ? 0 : last;
}

/** Judges the stages in order, up to the first that fails. */
export async function judgeStages(
  start: StartJudge,
  exercise: Outline,
  options: PassOptions,
  resultsOf: ResultsOf,
): Promise<JudgeReport> {
  const { first, onProgress, signal } = options;
  const judgeUpTo = (stage: number | undefined, startJudge: StartJudge): Promise<JudgeReport> =>
    isLab(exercise)
      ? judgeLab(startJudge, upToStage(exercise, stage), options, resultsOf)
      : startJudge(stage === undefined ? {} : { stage }, { onProgress, signal });
  if (first === undefined) return judgeUpTo(undefined, start);

  const open = openStageOf(exercise, first);
  const last = lastStageToFinish(exercise, first);
  if (last === 0) return first;
  const failure = latestResults(first).findLast(({ passed, stage }) => !passed && stage === open);
  // Shrinking takes long, so the second pass does not explain a failure of this check (or complaint) again.
  const complaints = complaintsOf(exercise.stages);
  const shown = isLab(exercise) &&
    failure && { check: failure.name, trials: complaintOfSeed(complaints, failure)?.group };
  const rest = await judgeUpTo(last, shown ? withCheckOptions(start, { shown }) : start);

  const results = latestResults(rest);
  const endsAtShownFailure = last < open ? hasPassed(rest) : results.some(({ isShown }) => isShown);
  if (!endsAtShownFailure || open > exercise.stages!.length) return rest;
  const confirmed = results.filter(({ isShown }) => !isShown);
  return { ...first, results: [...first.results.filter(({ stage }) => stage === open), ...confirmed] };
}
