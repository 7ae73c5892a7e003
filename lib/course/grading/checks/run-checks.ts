/** Runs an exercise's checks on an answer. The results are plain data. */
import { messageOf } from "../../../base/text/error-message";
import { playerModel } from "../../../draw/player";
import { playerMimeType } from "../../../draw/player/model";
import { spaceTime } from "../../../draw/space-time";
import type { Data } from "../../../base/data/data";
import { countedOnly, OutOfMemory } from "../../../verify/deterministic-limits";
import type { Answer } from "../realm/answer";
import { AnswerError } from "../realm/answer";
import { CallLog, maxRecentCalls, withCallLog } from "../feedback/call-log";
import type { Call } from "../feedback/call-log";
import { example } from "./kinds";
import { isTypeError, malformedResultText, checkErrorFeedback, Wrong } from "../exercise";
import type { Check, Exercise, FailingRun, Outcome, Setting } from "../exercise";
import { remembers, detectHiddenState, withCase, withMissingResult, withStoppedCall } from "../feedback/failing-case";
import type { CaseOutcome, HiddenStateStatus } from "../feedback/failing-case";
import { withPurityChecks } from "./pure";
import { TakesTooLong } from "../realm/realm";
import type { StageCheckOptions } from "../processes/messages";
import { withNotation } from "../feedback/notation";
import { printedIn } from "../feedback/printed";
import { replayText } from "../feedback/replay-text";
import type { AnswerPlace } from "../feedback/replay-text";
import type { CheckProgress, CheckResult, ShownRun } from "../result";

/** How the checks are run. */
export interface RunOptions
  extends Partial<Pick<Setting, "seedOffset" | "finished" | "isForPage">>, Omit<StageCheckOptions, "stage"> {
  /** Called when a check begins and, in an exercise with stages, after each further per cent of progress. */
  readonly onProgress?: (progress: CheckProgress) => void;
  /** Which failing runs are drawn. Default: the smallest one. */
  readonly drawings?: "none" | "smallest" | "all";
  /**
   * Called with each result at once, so that points are not lost if a later check never ends. A result with a drawing
   * is reported again when it is drawn.
   */
  readonly onResult?: (result: CheckResult) => void;
  /** The number of the first stage to check. Default 1. */
  readonly fromStage?: number | undefined;
  /** The name of the one check that is to be run. Default: all of them. */
  readonly only?: string;
  /**
   * The name of a check for which only pass or fail is needed. No failure is explained, and checking ends as soon as
   * this check has failed and another has passed. Default: all checks are run and explained.
   */
  readonly verdictOf?: string;
  /** Whether the answer is in a file or a cell, which the suggested `replay` code depends on. Default: "file". */
  readonly place?: AnswerPlace;
  /** Called for each check that fails, with the data to replay its case. */
  readonly onFailure?: (failure: Failure) => void;
  /**
   * Puts one time limit on the calls that explain or draw a failure. Otherwise each call of the answer starts its own,
   * which costs more than the call.
   */
  readonly withTimeLimit?: <Result>(run: () => Result) => Result;
}

/** A check that has failed, and the calls that it has made. */
export interface Failure {
  readonly name: string;
  readonly outcome: CaseOutcome;
  readonly log: CallLog;
  /** The first few calls that the answer received, if an earlier check made them. They may have left hidden state. */
  readonly earlierCalls?: readonly Call[];
}

/** Runs the checks in order and returns their results. Never throws, whatever the answer does. */
export function runChecks(exercise: Exercise, answer: Answer, options: RunOptions = {}): readonly CheckResult[] {
  return withNotation(exercise.notation, () => runInOrder(exercise, answer, options));
}

function runInOrder(exercise: Exercise, answer: Answer, options: RunOptions): readonly CheckResult[] {
  const { drawings = "smallest", seedOffset = 0, seed, finished, isForPage, withTimeLimit = (run) => run() } = options;
  // Reviewing an outcome and drawing a run call the answer again, outside the check's own limits.
  const withReplayLimits: WithLimits = (replay) => withTimeLimit(() => withStepBudget(answer, replay));
  // A mutated argument fails only the first check that sees it; this list is then emptied.
  let pureFunctionNames = exercise.pure ?? [];
  // Likewise, hidden state between calls fails only one check.
  let hiddenState: HiddenStateStatus = exercise.stateless === true ? "not seen" : "allowed";
  const selected = selectChecks(exercise, options);
  const isBrief = options.verdictOf !== undefined;
  const isQuick = options.isQuick === true && exercise.stages !== undefined;
  const shared = { seedOffset, exports: exercise.exports, isQuick, isForPage, finished, seed };
  const failed: Check[] = [];
  let hasPassed = false;
  let firstCalls: readonly Call[] = [];
  const verdicts = selected.flatMap((check, index) => {
    if (hasPassed && failed.some(({ name }) => name === options.verdictOf)) return [];
    if (!isBrief && failed.some(({ stage = Infinity }) => (check.stage ?? 0) > stage)) return [];
    const onProgress = startProgress(check, index, selected.length, options);
    const setting = { ...shared, onProgress, hasFailed: failed.length > 0 };
    const earlierCalls = firstCalls;
    let isCalled = false;
    let failedLog: CallLog | undefined;
    const wrapped = withPurityChecks(answer, pureFunctionNames, {
      onCall: () => (isCalled = true),
      onFault: () => (pureFunctionNames = []),
    });
    const tryCheck = (variant: Check, brief: boolean): Outcome => {
      const log = new CallLog();
      const rawOutcome = withCallLog(log, () =>
        runCheck(variant, wrapped, { ...setting, isBrief: brief }, () => isCalled, log),
      );
      const [outcome, newStatus] = reviewOutcome(variant, rawOutcome, log, withReplayLimits, hiddenState, brief);
      hiddenState = newStatus;
      if (firstCalls.length === 0) firstCalls = log.first.slice(0, maxRecentCalls);
      if (outcome.passed) return runLargeCase(variant, answer, setting, (large) => (failedLog = large)) ?? outcome;
      failedLog = log.trimmed();
      return outcome;
    };
    // `kept` has each check's failing run from an earlier attempt, which an outcome supplies in `keep`.
    const retryStored = (): Outcome | undefined =>
      replayStored(check, options.kept?.[check.name], (variant) => tryCheck(variant, false));
    const outcome = (isQuick ? retryStored() : undefined) ?? tryCheck(check, isBrief);
    if (!outcome.passed) failed.push(check);
    hasPassed ||= outcome.passed;
    const replay = replayCellOf(exercise, check, outcome, options);
    options.onResult?.(resultOf(check, outcome, replay));
    return [{ check, outcome, replay, tried: tryCheck, again: retryStored, failedLog: () => failedLog, earlierCalls }];
  });
  // Small cases and (unless `isQuick`) stored failures run last, so that their calls cannot change a verdict.
  const outcomes = verdicts.map(
    ({ check, outcome: original, replay, tried: tryCheck, again: retryStored, failedLog, earlierCalls }) => {
      const smallOutcome = isBrief ? original : preferSmallCase(check, original, (one) => tryCheck(one, false));
      const log = failedLog();
      const stored = !isQuick && original.passed ? retryStored() : undefined;
      const outcome = stored ? withStoredRun(original, stored) : smallOutcome;
      if (outcome !== original) options.onResult?.(resultOf(check, outcome, replay));
      if (log !== undefined) options.onFailure?.({ name: check.name, outcome, log, earlierCalls });
      return { check, outcome, replay };
    },
  );
  const smallest = smallestRunOf(outcomes.map(({ outcome }) => outcome));
  return outcomes.map(({ check, outcome, replay }) => {
    const isDrawable = !outcome.passed || seed !== undefined;
    const isDrawn = isDrawable && (drawings === "all" || (drawings === "smallest" && outcome.run === smallest));
    const result = resultOf(check, outcome, replay, isDrawn ? withReplayLimits : undefined);
    if (result.run?.bundle) options.onResult?.(result);
    return result;
  });
}

function smallestRunOf(outcomes: readonly Outcome[]): FailingRun | undefined {
  const failingRuns = outcomes.flatMap(({ passed, run }) => (passed || !run ? [] : [run]));
  return failingRuns.toSorted((one, other) => one.size - other.size)[0];
}

/** The checks to run, in order. Stages are slow, so the `verdictOf` check moves up to follow the first check. */
function selectChecks({ checks, stages }: Exercise, { only, verdictOf, fromStage = 1 }: RunOptions): readonly Check[] {
  const selected = checks.filter(({ name, stage = 1 }) => (only ?? name) === name && stage >= fromStage);
  if (stages === undefined || verdictOf === undefined) return selected;
  return [...new Set([...selected.slice(0, 1), ...selected.filter(({ name }) => name === verdictOf), ...selected])];
}

/** Reports that a check begins. @returns the check's progress callback */
function startProgress(
  { name, stage }: Check,
  index: number,
  count: number,
  options: RunOptions,
): NonNullable<Setting["onProgress"]> {
  let lastPercent = -1;
  const report = (done: number, total: number, isShrinking?: true): void => {
    const percent = Math.floor((100 * (index + (total > 0 ? Math.min(1, done / total) : 0))) / count);
    if (percent <= lastPercent && !isShrinking) return;
    lastPercent = percent;
    options.onProgress?.({
      share: percent / 100,
      check: name,
      ...(stage === undefined ? {} : { stage }),
      ...(isShrinking && { isShrinking }),
    });
  };
  report(0, 1);
  return report;
}

/** The code of the notebook cell that replays this check's failing run. */
function replayCellOf({ id, exports, checks }: Exercise, check: Check, { seed }: Outcome, options: RunOptions): string {
  const { seedOffset = 0, place = "file" } = options;
  return replayText({ id, exports, number: checks.indexOf(check) + 1, seedOffset, place, seed });
}

/** Replays a stored failing run with `check.again`. Returns its outcome if it can be replayed and still fails. */
function replayStored(
  check: Check,
  stored: Data | undefined,
  tryCheck: (variant: Check) => Outcome,
): Outcome | undefined {
  if (stored === undefined || check.again === undefined) return undefined;
  let wasReplayed = false;
  const outcome = tryCheck({
    ...check,
    run(answer) {
      const replayed = check.again!(answer, stored);
      wasReplayed = replayed !== undefined;
      return replayed ?? { passed: true, message: "" };
    },
  });
  return wasReplayed && !outcome.passed
    ? { keep: stored, ...outcome, coverage: "the run that failed before fails again", isReplayed: true }
    : undefined;
}

/** Mentions a stored run that still fails. It changes no points, since other machines do not have that run. */
function withStoredRun(outcome: Outcome, stored: Outcome): Outcome {
  return { ...outcome, note: `A run from an earlier check still fails, which costs no points: ${stored.message}` };
}

/** Replaces a failure's feedback by that of the check's `smallCase`, if the answer fails that case too. */
function preferSmallCase(
  { name, points, smallCase }: Check,
  outcome: Outcome,
  tryCheck: (variant: Check) => Outcome,
): Outcome {
  if (outcome.passed || smallCase === undefined) return outcome;
  const smallOutcome = tryCheck(example({ name, points, run: (answer) => void smallCase.run(answer) }));
  if (smallOutcome.passed) return outcome;
  const { hint } = smallCase;
  return {
    ...(hint === undefined ? {} : { hint }),
    ...smallOutcome,
    ...(outcome.coverage === undefined ? {} : { coverage: outcome.coverage }),
    ...(outcome.points === undefined ? {} : { points: outcome.points }),
  };
}

const largeCaseHint =
  "This check's smaller cases pass. Does the task set any limit on how many or how large things may be?";

/** Runs `largeCase` on a fresh step budget, and returns its failure. Running out of steps is not a failure here. */
function runLargeCase(
  { name, points, largeCase }: Check,
  answer: Answer,
  setting: Setting,
  onThrow: (log: CallLog) => void,
): Outcome | undefined {
  if (largeCase === undefined) return undefined;
  const log = new CallLog();
  // Thousands of large calls would take the answer's memory.
  log.calls = undefined;
  const outcome = withCallLog(log, () =>
    runCheck(example({ name, points, run: largeCase }), answer, setting, () => true, log),
  );
  if (!outcome.passed && !log.isCutOff && log.thrown.length > 0) onThrow(log.trimmed());
  return outcome.passed || log.isCutOff ? undefined : { hint: largeCaseHint, ...outcome };
}

/** Runs one check with deterministic limits: the answer and any search are bounded by counted steps, not by time. */
export function withStepBudget<Result>(answer: Answer, run: () => Result): Result {
  return countedOnly(() => (answer.inOneCheck === undefined ? run() : answer.inOneCheck(run)));
}

/**
 * Replays some of a check's calls, on a new step budget, to detect hidden state and explain a failure.
 * @param previousStatus whether hidden state is allowed, or was detected by an earlier check
 */
function reviewOutcome(
  check: Check,
  outcome: Outcome,
  log: CallLog,
  withLimits: WithLimits,
  previousStatus: HiddenStateStatus,
  isBrief: boolean,
): readonly [Outcome, HiddenStateStatus] {
  if (log.first.length === 0) return [outcome, previousStatus];
  try {
    if (log.isCutOff) return [withStoppedCall(outcome, log), previousStatus];
    return withLimits(() => {
      const hiddenState = previousStatus === "not seen" ? detectHiddenState(log) : undefined;
      const newStatus = hiddenState === undefined ? previousStatus : "seen";
      if (outcome.passed) return [hiddenState === undefined ? outcome : { ...hiddenState, passed: false }, newStatus];
      // `withCase` adds the calls that led to the failure; `remembers` tells the learner about the hidden state.
      if (check.kind === "example" && !isBrief)
        return [withMissingResult(withCase(outcome, log, newStatus)), newStatus];
      return [newStatus === "seen" ? { ...hiddenState, ...outcome, ...remembers } : outcome, newStatus];
    });
  } catch {
    // A replayed answer may return malformed data. The verdict stands, and only the explanation is lost.
    return [outcome, previousStatus];
  }
}

const mutationHint =
  "The caller still needs what it passed in. Which of your lines changes it, or something inside it?";

const returnHint = "Does the function reach a `return` in every case, and does it return what the task describes?";

/**
 * Runs one check, and turns any exception into a failed outcome. `isCalled` returns whether the check has called the
 * answer yet; if not, a TypeError is the check's own mistake.
 */
function runCheck(check: Check, answer: Answer, setting: Setting, isCalled: () => boolean, log: CallLog): Outcome {
  try {
    return withStepBudget(answer, () => check.run(answer, setting));
  } catch (error) {
    if (error instanceof Wrong) return { ...error.found, passed: false };
    log.isCutOff = error instanceof AnswerError ? error.fault === "out of time" : isLimitError(error);
    if (error instanceof AnswerError) {
      const isMutation = error.fault === "changed an argument";
      return { passed: false, message: error.message, ...(isMutation ? { hint: mutationHint } : {}) };
    }
    const message = messageOf(error);
    if (isTypeError(error)) {
      if (!isCalled()) return { ...checkErrorFeedback(check.name, error), passed: false };
      const hint = `${returnHint} JavaScript says: ${message}`;
      return { passed: false, message: `the answer returned ${malformedResultText}`, hint };
    }
    return { passed: false, message };
  }
}

const isLimitError = (error: unknown): boolean => error instanceof OutOfMemory || error instanceof TakesTooLong;

type WithLimits = <Result>(run: () => Result) => Result;

/**
 * Converts a check's outcome into a plain-data result.
 * @param drawWith passed only if the run should be drawn
 */
function resultOf(check: Check, outcome: Outcome, replayCellCode: string, drawWith?: WithLimits): CheckResult {
  const { name, kind, points: maxPoints } = check;
  const { passed, message, coverage, run, calls, note, hint = check.hint, seed, keep, measures } = outcome;
  // Omit identical `expected` and `happened` texts, which would suggest that nothing is wrong.
  const { expected, happened }: Partial<Outcome> = outcome.expected === outcome.happened ? {} : outcome;
  const points = passed ? maxPoints : Math.max(0, Math.min(outcome.points ?? 0, maxPoints - 1));
  return {
    name,
    kind,
    points,
    maxPoints,
    passed,
    message,
    ...(outcome.unchecked && { unchecked: true }),
    ...(outcome.isReplayed && { isReplayed: true }),
    ...(outcome.hasHiddenState && { hasHiddenState: true }),
    ...(outcome.isShown && { isShown: true }),
    ...(expected === undefined ? {} : { expected }),
    ...(happened === undefined ? {} : { happened }),
    ...(coverage === undefined ? {} : { coverage }),
    ...(run === undefined ? {} : { run: renderRun(run, drawWith) }),
    ...(outcome.service && { service: outcome.service }),
    ...(outcome.evidence && { evidence: outcome.evidence }),
    ...(calls === undefined || calls.length === 0 ? {} : { calls }),
    ...(note === undefined ? {} : { note }),
    ...(run === undefined || passed ? {} : { replay: replayCellCode }),
    ...(hint === undefined || passed ? {} : { hint }),
    ...(check.stage === undefined ? {} : { stage: check.stage }),
    ...(seed === undefined ? {} : { seed }),
    ...(keep === undefined || passed || JSON.stringify(keep).length > maxStoredLength ? {} : { keep }),
    ...(measures === undefined ? {} : { measures }),
  };
}

/**
 * The size limit of a stored failure, in characters: it goes into the learner's records, which are read at every visit.
 */
const maxStoredLength = 200_000;

/** A longer diagram would fill several screens, and the failure is among the last events. */
const maxDrawnEvents = 60;

/** Prepares a run for display. If drawing fails because the answer is not deterministic, only the text remains. */
function renderRun(
  { traced, sentence, lines, size, isLaidOut }: FailingRun,
  drawWith: WithLimits | undefined,
): ShownRun {
  const textFields = { sentence, lines, size, ...(isLaidOut === true && { isLaidOut }) };
  if (drawWith === undefined) return { ...textFields, diagram: "" };
  try {
    return drawWith(() => {
      // The failure is at the end, so only the end of a very long run is drawn.
      const part = "end";
      const diagram = spaceTime(traced, { part, maxEvents: maxDrawnEvents });
      // The player's own HTML is left out: it is a hundred times as large, and the page has a player already.
      const bundle = { [playerMimeType]: playerModel(traced, { part, begin: "end" }), ...diagram.toMimeBundle() };
      const printed = printedIn(traced);
      return { ...textFields, diagram: diagram.toString(), bundle, ...(printed.length === 0 ? {} : { printed }) };
    });
  } catch {
    return { ...textFields, diagram: "" };
  }
}
