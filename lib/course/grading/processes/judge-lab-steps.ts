/**
 * `judgeWithLadder` judges a lab, and adds the verdicts on its steps (`Ladder`): small goals that lead to a stage and
 * give no points. The steps are played first, by a judge of their own, so that they cannot change a stage's verdict. A
 * stage that then fails is explained by the run of its first failed step.
 */
import type { Ladder, StepResult } from "../result";
import type { Outline } from "../score";
import { stepsOf } from "../stages";
import type { JudgeReport } from "./messages";
import type { StartJudge } from "./parallel-lab-judging";
import { judgeStages } from "./remaining-runs";
import type { PassOptions, ResultsOf } from "./remaining-runs";

export async function judgeWithLadder(
  start: StartJudge,
  exercise: Outline,
  options: PassOptions,
  resultsOf: ResultsOf,
): Promise<JudgeReport> {
  const { signal, first } = options;
  if (stepsOf(exercise.stages).length === 0) return judgeStages(start, exercise, options, resultsOf);
  const steps = first?.ladder?.steps ?? first?.ladderProblem ?? (await playSteps(start, exercise, signal));
  if (typeof steps === "string") {
    const verdict = await judgeStages(start, exercise, options, resultsOf);
    // If the answer does not load, or the check was stopped, the verdict says so already.
    return verdict.problems.length > 0 ? verdict : { ...verdict, ladderProblem: steps };
  }

  const failedSteps = steps.filter(({ state }) => state === "failed");
  const stepSeeds: { [stage: number]: number } = {};
  for (const { stage, seed } of failedSteps) stepSeeds[stage] ??= seed!;
  const firstStage = Math.min(options.firstStage ?? 1, failedSteps[0]?.stage ?? Infinity);
  const report = await judgeStages(start, exercise, { ...options, firstStage, stepSeeds }, resultsOf);
  const withLadder = (ladder: Ladder): JudgeReport => ({ ...report, ladder });

  const failedStage = report.results.find(({ passed }) => !passed)?.stage ?? Infinity;
  const current = stepToWorkOn(steps, failedStage);
  if (current === undefined || report.problems.length + report.unfinished.length > 0) return withLadder({ steps });
  if (report.results.some(({ seed }) => seed === current.seed)) return withLadder({ steps, current: current.number });

  // The step's stage has passed or was not checked, so no check shows the step's run.
  const only = exercise.checks.findLast(({ stage }) => stage === current.stage)!.name;
  const failure = resultsOf(await start({ only, seed: current.seed, kept: undefined }, { signal })).at(-1);
  return withLadder(failure?.passed === false ? { steps, current: current.number, failure } : { steps });
}

/** The steps' verdicts, or the reason why they were not played to the end. */
async function playSteps(
  start: StartJudge,
  { stages }: Outline,
  signal: AbortSignal | undefined,
): Promise<readonly StepResult[] | string> {
  const steps = stepsOf(stages);
  const { stepVerdicts, problems, unfinished } = await start({ kind: "steps" }, { signal });
  if (stepVerdicts?.length !== steps.length) return unfinished[0] ?? problems[0] ?? "their runs gave no verdict";
  return steps.map(({ hints: _hints, ...step }, index) => ({ ...step, ...stepVerdicts[index]! }));
}

/**
 * The first failed step up to `failedStage`, or the step that rewrites it. Steps are optional, so a failed step of an
 * earlier stage is skipped if a step of the stage after it has passed.
 */
function stepToWorkOn(steps: readonly StepResult[], failedStage: number): StepResult | undefined {
  const hasTick = (stage: number): boolean => steps.some((step) => step.stage === stage && step.state === "passed");
  const first = steps
    .filter(({ state, stage }) => state === "failed" && stage <= failedStage)
    .find(({ stage }) => stage === failedStage || !hasTick(stage + 1));
  return first && (rewritingStep(steps, first) ?? first);
}

/** The first failed step of a later stage, if it `rewrites` the code of `broken`, whose hints are then out of date. */
function rewritingStep(steps: readonly StepResult[], broken: StepResult): StepResult | undefined {
  const reached = steps.find(({ state, stage }) => state === "failed" && stage > broken.stage);
  // Only trial 0 counts, which repeats the scenario of `broken`. The other trials also fail before the step is begun.
  return reached?.rewrites === broken.number && reached.trial === 0 ? reached : undefined;
}
