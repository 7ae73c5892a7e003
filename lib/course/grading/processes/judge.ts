/**
 * Runs an exercise's checks on one answer, which is loaded into a realm (an isolated JavaScript context). Used by the
 * worker thread of `check`, and in the sandbox of `distlab grade`. Each result is reported at once, so that earned
 * points survive a later crash or timeout.
 */
import { AnswerError } from "../realm/answer";
import type { Answer } from "../realm/answer";
import { caseSteps, storyOrigins } from "../feedback/case-steps";
import type { Copies } from "../feedback/case-steps";
import type { Check, Exercise, Outcome, Setting } from "../exercise";
import { withNotation } from "../feedback/notation";
import { diagnose, isDiagnosable } from "../debug/diagnosis";
import type { JudgedAnswer } from "../realm/guest-answer";
import { withLimits } from "../realm/limited-checks";
import { TakesTooLong, withTimeLimit, realmAnswer } from "../realm/realm";
import { runChecks, withStepBudget } from "../checks/run-checks";
import type { Failure } from "../checks/run-checks";
import { upToStage } from "../score";
import { coreOf } from "./messages";
import type { AnswerToJudge, ChecksRequest, JudgeMessage, JudgeScriptOptions, ShareRequest } from "./messages";

/** The sandbox that loads an answer, and its time limit. */
export interface Confinement {
  /** Loads a compiled answer. `millisecondsMax` is the timeout of each call into it. */
  load(script: string, options: { readonly millisecondsMax: number }): JudgedAnswer;
  readonly withTimeLimit: typeof withTimeLimit;
}

const realmConfinement: Confinement = { load: realmAnswer, withTimeLimit };

/** Judges a compiled answer, and reports the results through `report`. The answer's errors are never thrown. */
export function judgeScript(
  exercise: Exercise,
  judgement: JudgeScriptOptions,
  report: (message: JudgeMessage) => void,
  confinement: Confinement = realmConfinement,
): void {
  if (judgement.kind === "share") playShare(exercise, judgement, report, confinement);
  else if (judgement.kind === "steps") playSteps(exercise, judgement, report, confinement);
  else playChecks(exercise, judgement, report, confinement);
  report({ kind: "done" });
}

/** Among the options, `counted` is the answer's script with coverage counters, and `kept` has earlier failures to replay. */
function playChecks(
  exercise: Exercise,
  judgement: AnswerToJudge & ChecksRequest,
  report: (message: JudgeMessage) => void,
  confinement: Confinement,
): void {
  const {
    script,
    counted,
    seedOffset,
    drawings = "smallest",
    only,
    verdictOf,
    checkMsMax,
    isQuick,
    stage,
    seed,
    kept,
  } = judgement;
  const unfinished = new Set<string>();
  const timedExercise = withLimits(
    withShownFailure(withStepRuns(upToStage(exercise, stage), judgement), judgement),
    (run) => confinement.withTimeLimit(checkMsMax, run),
    (name, reason, cutoff) => {
      unfinished.add(name);
      report({ kind: "unfinished", what: `"${name}" ${reason}`, cutoff });
    },
  );
  try {
    const load = (text: string): JudgedAnswer => confinement.load(text, { millisecondsMax: checkMsMax });
    const answer = confinement.withTimeLimit(checkMsMax, () => load(script));
    const failures: Failure[] = [];
    // `drawings` says which failing runs are drawn. `only` names the one check to run. With `verdictOf`, nothing is
    // explained, and checking ends once that check has failed and another has passed.
    const results = runChecks(timedExercise, answer, {
      seedOffset,
      drawings,
      isQuick,
      seed,
      // A stage with a failed step shows that step's run, so its kept run would only delay the verdict.
      kept: isQuick && judgement.stepSeeds?.[judgement.fromStage ?? 1] !== undefined ? undefined : kept,
      isForPage: judgement.onlyStoryboards === false,
      fromStage: judgement.fromStage,
      finished: judgement.finished,
      ...(exercise.stages && { onProgress: (progress) => report({ kind: "progress", progress }) }),
      ...(only === undefined ? {} : { only }),
      ...(verdictOf === undefined ? {} : { verdictOf }),
      withTimeLimit: (run) => confinement.withTimeLimit(checkMsMax, run),
      onFailure: (failure) => failures.push(failure),
      onResult: (result) => {
        if (!unfinished.has(result.name)) report({ kind: "result", result });
      },
    });
    report({ kind: "printed", lines: answer.printed() });
    const hasCases = counted !== undefined && failures.length > 0;
    const isDiagnosed = judgement.findsHarm && unfinished.size === 0 && isDiagnosable(exercise, results);
    // Announces that all verdicts have been sent.
    if (hasCases || isDiagnosed) report({ kind: "judged" });
    if (hasCases) {
      const ended = failures.filter(({ name }) => !unfinished.has(name));
      const replay = (): void => reportCases(ended, { judged: answer, counted: load(counted) }, judgement, report);
      confinement.withTimeLimit(checkMsMax, () => withNotation(exercise.notation, replay));
    }
    const failed = { ...judgement, answer, reload: () => load(script), results, failures };
    const find = () => diagnose(exercise, failed, (result) => report({ kind: "result", result }));
    if (isDiagnosed) report({ kind: "diagnosis", diagnosis: confinement.withTimeLimit(checkMsMax, find) });
  } catch (error) {
    if (error instanceof AnswerError) report({ kind: "problem", problem: error.message });
    else if (error instanceof TakesTooLong) report({ kind: "unfinished", what: `loading the answer ${error.message}` });
    else throw error;
  }
}

/** Plays all steps of a lab. */
function playSteps(
  exercise: Exercise,
  { script, stage, checkMsMax }: AnswerToJudge,
  report: (message: JudgeMessage) => void,
  confinement: Confinement,
): void {
  const { checks } = upToStage(exercise, stage);
  try {
    const verdicts = confinement.withTimeLimit(checkMsMax, () => {
      const answer = confinement.load(script, { millisecondsMax: checkMsMax });
      return checks.flatMap((check) => withStepBudget(answer, () => check.playSteps?.(answer) ?? []));
    });
    report({ kind: "steps", verdicts });
  } catch (error) {
    if (error instanceof TakesTooLong) report({ kind: "unfinished", what: `their runs ${error.message}` });
    else
      report({ kind: "problem", problem: error instanceof Error ? error.message : "their runs ended with an error" });
  }
}

/** The exercise with the same verdicts, in which a failed stage shows the run of its failed step. */
function withStepRuns(exercise: Exercise, { stepSeeds = {}, seedOffset }: AnswerToJudge & ChecksRequest): Exercise {
  const checks = exercise.checks.map((check): Check => {
    const seed = stepSeeds[check.stage ?? 0];
    if (seed === undefined || check.playSteps === undefined) return check;
    const explained = (answer: Answer, outcome: Outcome): Outcome => {
      if (outcome.passed) return outcome;
      const ofStep = check.run(answer, { exports: exercise.exports, seedOffset, seed });
      return ofStep.passed ? outcome : ofStep;
    };
    return {
      ...check,
      // Only the run that is shown is worth shrinking.
      run: (answer, setting) => explained(answer, check.run(answer, { ...setting, isBrief: true })),
      again(answer, stored) {
        const outcome = check.again?.(answer, stored);
        return outcome && explained(answer, outcome);
      },
    };
  });
  return { ...exercise, checks };
}

/** The exercise with the same verdicts, in which the failure that is `shown` already is not explained again. */
function withShownFailure(exercise: Exercise, { shown }: ChecksRequest): Exercise {
  const checks = exercise.checks.map((check): Check => {
    if (check.name !== shown?.check) return check;
    const run = (answer: Answer, setting: Setting): Outcome => {
      const outcome = check.run(answer, { ...setting, isBrief: true });
      if (outcome.passed) return outcome;
      const isShown = shown.trials?.includes(outcome.trial!) ?? true;
      return isShown ? { ...outcome, isShown } : check.run(answer, setting);
    };
    return { ...check, run };
  });
  return { ...exercise, checks };
}

/** Plays the parts (`StagePart`) of a lab that `coreOf` gives to this core, and ends at the first that fails. */
function playShare(
  { checks, exports }: Exercise,
  { script, stages, core, cores, seedOffset, checkMsMax, isQuick = false }: AnswerToJudge & ShareRequest,
  report: (message: JudgeMessage) => void,
  confinement: Confinement,
): void {
  const passes = (answer: JudgedAnswer, stage: number): boolean => {
    const check = checks.findLast((one) => one.stage === stage)!;
    const play = check.parts!(answer, { seedOffset, exports, isQuick });
    for (let index = 0; index < check.partCounts![isQuick ? 0 : 1]; index++) {
      if (coreOf(stage, index, cores) !== core) continue;
      const part = play(index);
      if (part === undefined) return false;
      report({ kind: "part", stage, index, part });
    }
    return true;
  };
  try {
    const answer = confinement.withTimeLimit(checkMsMax, () =>
      confinement.load(script, { millisecondsMax: checkMsMax }),
    );
    for (const stage of stages)
      if (!confinement.withTimeLimit(checkMsMax, () => withStepBudget(answer, () => passes(answer, stage)))) return;
  } catch {
    // The judge that gives the verdict plays the missing part again, and reports the error.
  }
}

/** Replays each failure in the instrumented copy of the answer, and reports which of its lines ran. */
function reportCases(
  failures: readonly Failure[],
  copies: Copies,
  { onlyStoryboards = false }: ChecksRequest,
  report: (message: JudgeMessage) => void,
): void {
  for (const failure of failures) {
    const steps = onlyStoryboards ? undefined : caseSteps(failure, copies);
    // A lab's failure has `evidence` with its key steps (the storyboard). `origins` are the statements behind them.
    const story = failure.outcome.evidence && { origins: storyOrigins(failure, copies) };
    if (steps ?? story) report({ kind: "case", check: failure.name, steps: { ...steps, ...story } });
  }
}
