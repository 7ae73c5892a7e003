/**
 * `afterCheck` writes the result of a check into an exercise's record. The points always count, for the text that was
 * judged. The ticks and the learner's position change only if the check has a verdict and is still the newest.
 */
import { settledIn } from "../../lib/course/grading/complaints";
import { failuresToShow } from "../../lib/course/grading/feedback/select-report-parts";
import { isQuick, isStaged, mapChecks } from "../../lib/course/grading/forms";
import type { CheckResult, ExerciseResult, StagedResult } from "../../lib/course/grading/result";
import { isStopped, isUnchecked, stepShownBy, wasStopped, stepsOf } from "../../lib/course/grading/stages";
import type { LastCheck } from "../course/api-types";
import { fingerprintOf } from "../notebook/fingerprint";
import { higherBest, latestCheckOf, type AttemptRecord } from "./attempt-record";
import { identityOf, inOrderOfTime, keptChecks, verdictsIn } from "./checked-texts";
import { positionAfter } from "./position-after";
import { recordFor, standingOf, type AnswerText, type ExerciseOutline } from "./standing";

const maxStoredAttempts = 50;

/** What a check has read when it began. */
export interface StartedCheck {
  readonly exercise: ExerciseOutline;
  /** The text that it judges. */
  readonly text: AnswerText;
  readonly before: AttemptRecord;
  /** When it began (ISO 8601). */
  readonly at: string;
}

/**
 * @param result that of the first runs, or the final one, after `withHistory`
 * @param presentVersion the version of the answer's text now
 */
export function afterCheck(
  stored: AttemptRecord,
  started: StartedCheck,
  result: ExerciseResult,
  presentVersion: string | undefined,
): AttemptRecord {
  const { exercise, before, text, at } = started;
  const check = { at, ...identityOf(text), checksVersion: exercise.checksVersion, result: withoutRuns(result) };
  const { resets, versionBeforeReset, unfinished } = stored;
  const isReset = resets !== before.resets && versionBeforeReset !== null && presentVersion !== text.version;
  // After a reset, it is as if the check had ended before: its verdict is hidden, and undoing the reset brings it back.
  const old = isReset ? { ...stored, versionBeforeReset: before.versionBeforeReset } : stored;
  const record = { ...withResult(old, started, result, check), ...(isReset && { versionBeforeReset, unfinished }) };
  const verdicts = [...verdictsIn(stored), ...(judgesAllChecks(result, exercise) ? [check] : [])];
  const earlierChecks = keptChecks(record, isOvertaken(started, stored) ? inOrderOfTime(verdicts) : verdicts);
  return { ...record, earlierChecks };
}

/** False if the check was cut short, and with stages also if the answer did not load or `--stage` left some out. */
const judgesAllChecks = (result: ExerciseResult, { stages = [] }: ExerciseOutline): boolean =>
  !wasStopped(result) &&
  !result.checks.some(isStopped) &&
  (!isStaged(result) || (result.problems.length === 0 && result.stages.length >= stages.length));

/** @param check `result` as it is stored */
function withResult(
  stored: AttemptRecord,
  started: StartedCheck,
  result: ExerciseResult,
  check: LastCheck,
): AttemptRecord {
  const { exercise, text } = started;
  const { score, checks, problems, unjudged } = result;
  const points = isQuick(result) ? undefined : higherBest(stored, { best: score, bestText: text.content });
  const record = { ...stored, ...points, maxScore: exercise.maxScore };
  if (wasStopped(result) || isOvertaken(started, stored)) return record;

  if (!isStaged(result)) {
    // After a time-out, the score is only a lower bound.
    const isInconclusive = checks.some(isStopped) && checks.every((one) => one.passed || isUnchecked(one));
    if (isInconclusive && score <= record.score && record.last) return { ...record, unfinished: check };
    const lowerBound = unjudged ? Math.max(record.score, score) : score;
    return { ...record, score: lowerBound, last: check, unfinished: null, versionBeforeReset: null };
  }
  if (problems.length > 0 || checks.some(isStopped)) return { ...record, unfinished: check };

  const stageCount = exercise.stages!.length;
  const isLimited = result.stages.length < stageCount;
  if (isLimited && result.form === "repair") return record;
  const current = { ...recordFor(exercise, record, text), versionBeforeReset: null, unfinished: null };
  // The first runs of a repair name the current complaint by their ticks, and do not count as having reached it.
  if (result.isQuick && result.form === "repair") return { ...current, firstRuns: check };
  const moved = { ...current, ...positionAfter(current, result, stageCount), kept: keptAfter(current, result) };
  // A check under `--stage` says nothing about the later stages, so it moves only the hints.
  if (isLimited) return moved;
  return result.isQuick ? { ...moved, firstRuns: check } : withWholeCheck(moved, check, result, text);
}

/** Whether the answer was imported while the check ran, or a check that began later was recorded. */
function isOvertaken({ before, at }: StartedCheck, now: AttemptRecord): boolean {
  const latestAt = latestCheckOf(now)?.at ?? "";
  // A check that was there before is older, even if it comes from a computer whose clock is ahead.
  return now.imports !== before.imports || (latestAt > at && latestAt !== latestCheckOf(before)?.at);
}

/** Runs and drawings are large, and a check reproduces them. A storyboard stays. */
function withoutRuns(result: ExerciseResult): ExerciseResult {
  const shrink = ({ run: _run, replay: _replay, stepped: _stepped, keep: _keep, ...check }: CheckResult): CheckResult =>
    check.service ? { ...check, service: { ...check.service, sample: undefined } } : check;
  const { harm: _harm, ...rest } = mapChecks(result, shrink);
  // Which failure is shown depends on the runs, so the stored result names it.
  const focus = isStaged(result) ? undefined : failuresToShow(result)[0]?.name;
  return { ...rest, ...(focus !== undefined && { focus }) };
}

/** The failing runs to replay at the next check. */
function keptAfter(old: AttemptRecord, result: StagedResult): AttemptRecord["kept"] {
  // A failed check's `keep` is the data from which its failing run can be replayed. A step's run is not kept, since
  // it would then fail its stage.
  const failingEntries = result.checks
    .filter((check) => !stepShownBy(result, check))
    .flatMap(({ name, keep }) => (keep === undefined ? [] : [[name, keep] as const]));
  return { ...old.kept, ...Object.fromEntries(failingEntries) };
}

function withWholeCheck(old: AttemptRecord, check: LastCheck, result: StagedResult, text: AnswerText): AttemptRecord {
  const stagesPassed = result.stages.filter(({ passed }) => passed).length;
  const settled = result.form === "repair" && { settled: settledIn(result.ladder).length };
  return {
    ...old,
    score: result.score,
    last: check,
    firstRuns: null,
    checked: [...old.checked, { fingerprint: fingerprintOf(text.content), stagesPassed, ...settled }],
    attempts: attemptsWith(old.attempts, result, check),
  };
}

function attemptsWith(
  attempts: AttemptRecord["attempts"],
  { checks }: StagedResult,
  { at, version }: Pick<LastCheck, "at" | "version">,
): AttemptRecord["attempts"] {
  const measures = checks.flatMap((check) => check.measures ?? []);
  if (measures.length === 0) return attempts;
  // The same text, checked again, is the same attempt.
  const others = attempts.at(-1)?.version === version ? attempts.slice(0, -1) : attempts;
  return [...others, { at, version, measures }].slice(-maxStoredAttempts);
}

/**
 * Adds to a result what the learner had reached before its check: the earlier `attempts`, the ladder's `furthest` step
 * if that lies beyond the current one, and in a repair `settledBefore`.
 */
export function withHistory(judged: ExerciseResult, { exercise, text, before, at }: StartedCheck): ExerciseResult {
  if (!isStaged(judged)) return judged;
  const attempts = judged.isQuick ? [] : attemptsWith(before.attempts, judged, { at, version: text.version });
  const measured = attempts.map(({ version: _version, ...attempt }) => attempt);
  const result = { ...judged, ...(measured.length > 0 && { attempts: measured }) };
  if (result.form === "design" || result.ladder === undefined || text.pristine) return result;

  const { current = Infinity } = result.ladder;
  // Under `--stage`, the result's own steps end early.
  const steps = stepsOf(exercise.stages);
  const { step: furthest, stage } = recordFor(exercise, before, text);
  const { ticks, complaint } = standingOf(exercise, before, text);
  const isPastAllSteps = stage > (steps.at(-1)?.stage ?? 0);
  const settledBefore = ticks.steps.flatMap((tick, index) => (tick === "passed" ? [index + 1] : []));
  const history = { ...(current < furthest && !isPastAllSteps && { furthest }), ...(complaint && { settledBefore }) };
  return { ...result, ladder: { ...result.ladder, ...history } };
}
