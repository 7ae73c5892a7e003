/** Runs an exercise's checks on an answer. The results are plain data. */
import { playerModel } from "../../draw/player";
import { playerMimeType } from "../../draw/player/model";
import { spaceTime } from "../../draw/space-time";
import type { Data } from "../../model/data";
import { countedOnly, OutOfMemory } from "../../verify/counted";
import type { Answer } from "../realm/answer";
import { AnswerError } from "../realm/answer";
import { CallLog, logged } from "../feedback/call-log";
import { example } from "./kinds";
import { isOtherForm, otherForm, ownFault, Wrong } from "../exercise";
import type { Check, Exercise, FailingRun, Outcome, Setting } from "../exercise";
import { memoryNote, remembering, withCase, withStoppedCall } from "../feedback/failing-case";
import type { CaseOutcome, Memory } from "../feedback/failing-case";
import { watched } from "./pure";
import { TakesTooLong } from "../realm/realm";
import type { StagedHow } from "../processes/messages";
import { printedIn } from "../feedback/printed";
import { replayText } from "../feedback/replay-text";
import type { AnswerPlace } from "../feedback/replay-text";
import type { CheckProgress, CheckResult, ShownRun } from "../result";

/** How the checks are run. */
export interface RunOptions extends Partial<Pick<Setting, "seedOffset">>, Omit<StagedHow, "stage"> {
  /** Called when a check begins, and whenever one of an exercise with stages advances by one per cent. */
  readonly onProgress?: (progress: CheckProgress) => void;
  /** Whether failing runs are drawn. Default: the smallest one. */
  readonly drawings?: "none" | "smallest" | "all";
  /**
   * Called with each result at once, so that points are not lost if a later check never ends. A result with a drawing
   * is reported again when it is drawn.
   */
  readonly onResult?: (result: CheckResult) => void;
  /** The name of the one check that is to be run. Default: all of them. */
  readonly only?: string;
  /**
   * The name of a check of which only the verdict is wanted. No failure is explained, and the checks end as soon as
   * this one has failed and another has passed. Default: all are run and explained.
   */
  readonly verdictOf?: string;
  /** Where the answer is, for the cell that shows a failing run again. Default: in its file. */
  readonly place?: AnswerPlace;
  /** Called for each check that fails, with the data to replay its case. */
  readonly onFailure?: (failure: Failure) => void;
}

/** A check that has failed, and the calls that it has made. */
export interface Failure {
  readonly name: string;
  readonly outcome: CaseOutcome;
  readonly log: CallLog;
}

/** One result for each check, in order. Never throws, whatever the answer does. */
export function runChecks(exercise: Exercise, answer: Answer, options: RunOptions = {}): readonly CheckResult[] {
  const { drawings = "smallest", seedOffset = 0, seed } = options;
  const { exports } = exercise;
  // The check that sees a changed argument first fails for it; those after it judge what the answer does otherwise.
  let pure = exercise.pure ?? [];
  // Likewise, one check fails for an answer that remembers something between calls.
  let memory: Memory = exercise.stateless === true ? "not seen" : "allowed";
  const wanted = wantedChecks(exercise, options);
  const isBrief = options.verdictOf !== undefined;
  const isQuick = options.isQuick === true && exercise.stages !== undefined;
  let [isCaught, hasPassed, failedStage] = [false, false, Infinity];
  const verdicts = wanted.flatMap((check, at) => {
    if ((isCaught && hasPassed) || (!isBrief && (check.stage ?? 0) > failedStage)) return [];
    const onProgress = progressOf(check, at, wanted.length, options);
    const setting = { seedOffset, exports, isQuick, onProgress, ...(seed === undefined ? {} : { seed }) };
    let isCalled = false;
    let failedLog: CallLog | undefined;
    const seen = watched(answer, pure, { onCall: () => (isCalled = true), onFault: () => (pure = []) });
    const tried = (one: Check, brief: boolean): Outcome => {
      const log = new CallLog();
      const first = logged(log, () => judged(one, seen, { ...setting, isBrief: brief }, () => isCalled, log));
      const [outcome, known] = reviewed(one, first, log, answer, memory, brief);
      memory = known;
      if (!outcome.passed) failedLog = log.trimmed();
      return outcome.passed ? (largeFailure(one, answer, setting) ?? outcome) : outcome;
    };
    const again = (): Outcome | undefined => keptFailure(check, options.kept?.[check.name], (one) => tried(one, false));
    const outcome = (isQuick ? again() : undefined) ?? tried(check, isBrief);
    if (!outcome.passed) failedStage = Math.min(failedStage, check.stage ?? Infinity);
    hasPassed ||= outcome.passed;
    isCaught ||= !outcome.passed && check.name === options.verdictOf;
    const replay = replayOf(exercise, check, outcome, options);
    options.onResult?.(resultOf(check, outcome, replay));
    return [{ check, outcome, replay, tried, again, failedLog: () => failedLog }];
  });
  // Small cases, and in a thorough check the stored failing runs, come after all verdicts, so that their calls cannot
  // change any.
  const found = verdicts.map(({ check, outcome: whole, replay, tried, again, failedLog }) => {
    const small = isBrief ? whole : orSmaller(check, whole, (one) => tried(one, false));
    const log = failedLog();
    const outcome = whole.passed && !isQuick ? withRemark(whole, again()) : small;
    if (outcome !== whole) options.onResult?.(resultOf(check, outcome, replay));
    if (log !== undefined) options.onFailure?.({ name: check.name, outcome, log });
    return { check, outcome, replay };
  });
  const failing = found.flatMap(({ outcome }) => (outcome.passed || !outcome.run ? [] : [outcome.run]));
  const smallest = failing.toSorted((one, other) => one.size - other.size)[0];
  return found.map(({ check, outcome, replay }) => {
    const isWanted = !outcome.passed || seed !== undefined;
    const drawn = isWanted && (drawings === "all" || (drawings === "smallest" && outcome.run === smallest));
    const result = resultOf(check, outcome, replay, drawn ? answer : undefined);
    if (result.run?.bundle) options.onResult?.(result);
    return result;
  });
}

/** A stage takes long, so where only one verdict is wanted, it comes right after the first check. */
function wantedChecks({ checks, stages }: Exercise, { only, verdictOf }: RunOptions): readonly Check[] {
  const wanted = checks.filter(({ name }) => only === undefined || name === only);
  if (stages === undefined || verdictOf === undefined) return wanted;
  return [...new Set([...wanted.slice(0, 1), ...wanted.filter(({ name }) => name === verdictOf), ...wanted])];
}

/** Reports that a check begins. @returns the check's progress callback */
function progressOf(
  { name, stage }: Check,
  at: number,
  count: number,
  options: RunOptions,
): (done: number, total: number) => void {
  let told = -1;
  const tell = (done: number, total: number): void => {
    const hundredths = Math.floor((100 * (at + (total > 0 ? Math.min(1, done / total) : 0))) / count);
    if (hundredths <= told) return;
    told = hundredths;
    options.onProgress?.({ share: hundredths / 100, check: name, ...(stage === undefined ? {} : { stage }) });
  };
  tell(0, 1);
  return tell;
}

function replayOf({ id, exports, checks }: Exercise, check: Check, { seed }: Outcome, options: RunOptions): string {
  const { seedOffset = 0, place = "file" } = options;
  return replayText({ id, exports, number: checks.indexOf(check) + 1, seedOffset, place, seed });
}

/** Replays a stored failing run. Returns its outcome if it can be replayed and still fails. */
function keptFailure(check: Check, kept: Data | undefined, tried: (one: Check) => Outcome): Outcome | undefined {
  if (kept === undefined || check.again === undefined) return undefined;
  let isPlayed = false;
  const outcome = tried({
    ...check,
    run(answer) {
      const found = check.again!(answer, kept);
      isPlayed = found !== undefined;
      return found ?? { passed: true, message: "" };
    },
  });
  return isPlayed && !outcome.passed
    ? { keep: kept, ...outcome, coverage: "the run that failed before fails again" }
    : undefined;
}

/** Notes that a stored run still fails. It costs no points, since other graders do not have that run. */
function withRemark(passed: Outcome, kept: Outcome | undefined): Outcome {
  if (kept === undefined) return passed;
  return { ...passed, note: `A run from an earlier check still fails, which costs no points: ${kept.message}` };
}

/** A failure as the check's small case shows it, if the answer fails there too. */
function orSmaller({ name, points, smallCase }: Check, outcome: Outcome, tried: (small: Check) => Outcome): Outcome {
  if (outcome.passed || smallCase === undefined) return outcome;
  const small = tried(example({ name, points, run: (answer) => void smallCase.run(answer) }));
  if (small.passed) return outcome;
  const { hint } = smallCase;
  return {
    ...(hint === undefined ? {} : { hint }),
    ...small,
    ...(outcome.coverage === undefined ? {} : { coverage: outcome.coverage }),
    ...(outcome.points === undefined ? {} : { points: outcome.points }),
  };
}

const largeHint =
  "This check's smaller cases pass. Does the task set any limit on how many or how large things may be?";

/** A large case has its own budget of steps. It asks for no speed, so an answer that uses them up has not failed. */
function largeFailure({ name, points, largeCase }: Check, answer: Answer, setting: Setting): Outcome | undefined {
  if (largeCase === undefined) return undefined;
  const log = new CallLog();
  const outcome = judged(example({ name, points, run: largeCase }), answer, setting, () => true, log);
  return outcome.passed || log.isCutOff ? undefined : { hint: largeHint, ...outcome };
}

/** Runs one check with counted budgets, for both the answer and any search of its runs. */
function inOneCheck<Result>(answer: Answer, run: () => Result): Result {
  return countedOnly(() => (answer.inOneCheck === undefined ? run() : answer.inOneCheck(run)));
}

/**
 * Replays some of a check's calls, on a new step budget, to detect hidden state and explain a failure.
 * @param before what earlier checks have shown of the answer's memory
 */
function reviewed(
  check: Check,
  outcome: Outcome,
  log: CallLog,
  answer: Answer,
  before: Memory,
  isBrief: boolean,
): readonly [Outcome, Memory] {
  if (log.first.length === 0) return [outcome, before];
  try {
    if (log.isCutOff) return [withStoppedCall(outcome, log), before];
    return inOneCheck(answer, () => {
      const found = before === "not seen" ? remembering(log) : undefined;
      const memory = found === undefined ? before : "seen";
      if (outcome.passed) return [found === undefined ? outcome : { ...found, passed: false }, memory];
      if (check.kind === "example" && !isBrief) return [withCase(outcome, log, memory), memory];
      return [memory === "seen" ? { ...found, ...outcome, note: memoryNote } : outcome, memory];
    });
  } catch {
    // An answer can reply in any form. It is judged already, and only the explanation is lost.
    return [outcome, before];
  }
}

const copyHint = "The caller still needs what it passed in. Which of your lines changes it, or something inside it?";

const returnHint = "Does the function reach a `return` in every case, and does it return what the task describes?";

/** @param isCalled whether the check has used a function of the answer, whose result it can have failed on */
function judged(check: Check, answer: Answer, setting: Setting, isCalled: () => boolean, log: CallLog): Outcome {
  try {
    return inOneCheck(answer, () => check.run(answer, setting));
  } catch (error) {
    if (error instanceof Wrong) return { ...error.found, passed: false };
    log.isCutOff = error instanceof AnswerError ? error.fault === "out of time" : isLimit(error);
    if (error instanceof AnswerError) {
      const isChange = error.fault === "changed an argument";
      return { passed: false, message: error.message, ...(isChange ? { hint: copyHint } : {}) };
    }
    const message = error instanceof Error ? error.message : String(error);
    if (isOtherForm(error)) {
      if (!isCalled()) return { ...ownFault(check.name, error), passed: false };
      const hint = `${returnHint} JavaScript says: ${message}`;
      return { passed: false, message: `the answer returned ${otherForm}`, hint };
    }
    return { passed: false, message: message.replace("threw AnswerError: ", "failed: ") };
  }
}

const isLimit = (error: unknown): boolean => error instanceof OutOfMemory || error instanceof TakesTooLong;

/** @param drawnOf the answer, where the run is to be drawn */
function resultOf(check: Check, outcome: Outcome, replay: string, drawnOf?: Answer): CheckResult {
  const { name, kind, points: maxPoints } = check;
  const { passed, message, coverage, run, calls, note, hint = check.hint, seed, keep, measures } = outcome;
  // Two equal texts would say that nothing is wrong.
  const { expected, happened }: Partial<Outcome> = outcome.expected === outcome.happened ? {} : outcome;
  const points = passed ? maxPoints : Math.max(0, Math.min(outcome.points ?? 0, maxPoints - 1));
  return {
    name,
    kind,
    points,
    maxPoints,
    passed,
    message,
    ...(expected === undefined ? {} : { expected }),
    ...(happened === undefined ? {} : { happened }),
    ...(coverage === undefined ? {} : { coverage }),
    ...(run === undefined ? {} : { run: shownRun(run, drawnOf) }),
    ...(outcome.evidence && { evidence: outcome.evidence }),
    ...(calls === undefined || calls.length === 0 ? {} : { calls }),
    ...(note === undefined ? {} : { note }),
    ...(run === undefined || passed ? {} : { replay }),
    ...(hint === undefined || passed ? {} : { hint }),
    ...(check.stage === undefined ? {} : { stage: check.stage }),
    ...(seed === undefined ? {} : { seed }),
    ...(keep === undefined || passed || JSON.stringify(keep).length > keptLettersMost ? {} : { keep }),
    ...(measures === undefined ? {} : { measures }),
  };
}

/**
 * The size limit of a stored failure, in characters: it goes into the learner's records, which are read at every visit.
 */
const keptLettersMost = 200_000;

/** More than this fills several screens, and what goes wrong is among the last events. */
const eventsDrawnMost = 60;

/** A run that cannot be drawn, because the answer behaves otherwise the second time, is described in text only. */
function shownRun({ traced, sentence, lines, size, isLaidOut }: FailingRun, drawnOf: Answer | undefined): ShownRun {
  const words = { sentence, lines, size, ...(isLaidOut === true && { isLaidOut }) };
  if (drawnOf === undefined) return { ...words, diagram: "" };
  try {
    // Drawing replays the run, so it needs a step budget.
    return inOneCheck(drawnOf, () => {
      // The failure is at the end, so only the end of a very long run is drawn.
      const part = "end";
      const diagram = spaceTime(traced, { part, maxEvents: eventsDrawnMost });
      // The player's own HTML is left out: it is a hundred times as large, and the page has a player already.
      const bundle = { [playerMimeType]: playerModel(traced, { part, begin: "end" }), ...diagram.toMimeBundle() };
      const printed = printedIn(traced);
      return { ...words, diagram: diagram.toString(), bundle, ...(printed.length === 0 ? {} : { printed }) };
    });
  } catch {
    return { ...words, diagram: "" };
  }
}
