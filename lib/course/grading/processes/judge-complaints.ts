/**
 * `judgeComplaints` judges a repair, and adds which of its complaints are settled (see ../complaints.ts). The graded
 * runs are played complaint by complaint, up to the first run that fails. All earlier complaints are therefore settled,
 * and no extra runs are needed to find that out.
 */
import { ticksOf } from "../complaints";
import type { Outline } from "../score";
import type { LadderStep } from "../result";
import type { JudgeReport } from "./messages";
import { withCheckOptions } from "./parallel-lab-judging";
import type { StartJudge } from "./parallel-lab-judging";
import { judgeStages } from "./remaining-runs";
import type { PassOptions, ResultsOf } from "./remaining-runs";

/** @param complaints those of all stages, even if `exercise` ends with an earlier one */
export async function judgeComplaints(
  complaints: readonly LadderStep[],
  start: StartJudge,
  exercise: Outline,
  options: PassOptions,
  resultsOf: ResultsOf,
): Promise<JudgeReport> {
  // A run that was kept from an earlier check could be shown in place of the first that fails.
  const withoutKeptRuns = withCheckOptions(start, { kept: undefined });
  const { ladder: _ofFirstPass, ...report } = await judgeStages(
    withoutKeptRuns,
    exercise,
    { ...options, firstStage: 1 },
    resultsOf,
  );
  if (report.problems.length + report.unfinished.length > 0) return report;
  if (options.isQuick !== true) return { ...report, ladder: ticksOf(complaints, report.results, true) };
  // The first runs settle no complaint, but can name one that fails.
  const failures = report.results.filter(({ passed }) => !passed);
  return failures.length === 0 ? report : { ...report, ladder: ticksOf(complaints, failures, false) };
}
