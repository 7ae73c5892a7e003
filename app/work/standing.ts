/**
 * `standingOf` says where a learner stands in an exercise: points, ticks, the stage, step or complaint to work on, its
 * hints, and the failure to show. The workbench, the chapter, the first page and the commands all print its answer, so
 * that they agree. It is a pure function.
 */
import { ticksOf } from "../../lib/course/grading/complaints";
import { failuresToShow } from "../../lib/course/grading/feedback/select-report-parts";
import { hasStages, isQuick, isStaged, ladderOf } from "../../lib/course/grading/forms";
import type { ExerciseForm, ExerciseResult, LadderStep } from "../../lib/course/grading/result";
import { stageResults, stepsOf, type Stage } from "../../lib/course/grading/stages";
import type { CheckedVersion, ExerciseFile, LastCheck, Standing, Tick } from "../course/api-types";
import { latestCheckOf, type AttemptRecord } from "./attempt-record";
import { changeSinceBest } from "./best-text";
import { checksOfText, identityOf, isSameText } from "./checked-texts";
import { hintsOfComplaint, hintsOfExercise, hintsOfStage, type HintList } from "./hint-lists";
import { positionAfter } from "./position-after";

/** What `standingOf` needs to know about an exercise. */
export interface ExerciseOutline {
  readonly form: ExerciseForm;
  readonly maxScore: number;
  readonly hints: readonly string[];
  readonly stages?: readonly Stage[] | undefined;
  /** A hash of the exercise's checks. Without it, no verdict counts as one of older checks. */
  readonly checksVersion?: string | undefined;
}

export type AnswerText = Pick<ExerciseFile, "content" | "version" | "pristine">;

export const needsNoCodeText =
  "The course's solution needs no new code for this complaint: its code for the earlier ones settles this one too.";

/**
 * @param text the answer's present text; null if the exercise has no file
 * @param running what is known of a check that has not ended. Its first runs are in `stored` once they are played
 */
export function standingOf(
  exercise: ExerciseOutline,
  stored: AttemptRecord,
  text: AnswerText | null,
  running: Standing["running"] = null,
): Standing {
  const { form, maxScore } = exercise;
  const record = recordFor(exercise, stored, text);
  const { best, bestText, last, firstRuns } = record;
  const shown = latestCheckOf(record);
  const outdated = (check: LastCheck | null): Standing["outdated"] => whyOutdated(check, exercise, text);
  const changedSinceBest = text === null ? undefined : changeSinceBest(stored, text);
  const position = positionOf(exercise, record);
  const hints = hintsAt(exercise, position, record);
  return {
    form,
    best,
    maxScore,
    passed: best >= maxScore,
    ...(bestText !== undefined && { bestText }),
    ...(changedSinceBest && { changedSinceBest }),
    isBestEarlier:
      (last?.result.score ?? best) < best || (changedSinceBest === "kept" && (!last || outdated(last) === "text")),
    running,
    last: shown,
    outdated: outdated(shown),
    outdatedTicks: outdated(firstRuns ?? last) ? "all" : outdated(last) && "earned",
    failure: (shown && failuresToShow(shown.result)[0]) ?? null,
    ...position,
    isStageNew: shown !== null && isStageNew(shown, record.checked),
    milestone: milestoneOf(record, form) ?? null,
    hints: hints.open,
    hintCount: hints.count,
  };
}

/** Whether `text` is one that the record had before its reset, so that the reset is undone. */
export const undoesReset = ({ versionBeforeReset, last, firstRuns }: AttemptRecord, text: AnswerText): boolean =>
  [versionBeforeReset, last?.version, firstRuns?.version].includes(text.version);

/**
 * The record as it applies to `text`. If that text was checked before, or was edited from one that was, the
 * checks and the position are those of that text. Otherwise a learner begins an exercise with stages again after a
 * reset, and also if another program, such as git, has restored the stub.
 */
export function recordFor(exercise: ExerciseOutline, record: AttemptRecord, text: AnswerText | null): AttemptRecord {
  const { form, stages = [] } = exercise;
  const identity = text && identityOf(text);
  const isOwn = (check: LastCheck | null): boolean =>
    check !== null && identity !== null && isSameText(check, identity);
  // The course may have changed the exercise since, for example from a lab into a repair.
  const adapted = (check: LastCheck | null): LastCheck | null => {
    if (check === null || isStaged(check.result) !== hasStages(exercise)) return null;
    // The pass of a check that played fewer stages would read as a pass of all.
    if (isStaged(check.result) && check.result.stages.length < stages.length) return null;
    return { ...check, ...(isOwn(check) && identity), result: { ...check.result, form } as ExerciseResult };
  };
  const wasReset = text !== null && (text.pristine || record.versionBeforeReset !== null) && !undoesReset(record, text);
  const beginsAgain = wasReset && hasStages(exercise);
  const latest = {
    ...record,
    unfinished: adapted(record.unfinished),
    ...(beginsAgain
      ? { last: null, firstRuns: null, stage: 1, step: 0 }
      : { last: adapted(record.last), firstRuns: adapted(record.firstRuns) }),
  };

  const own = identity && checksOfText(record, identity);
  const { editedFrom, unfinished } = record;
  const precedesEdit = (check: LastCheck | null): boolean => editedFrom !== null && (check?.at ?? "") < editedFrom.at;
  const followsEdit = !beginsAgain && precedesEdit(record.firstRuns ?? record.last);
  const checks = own ?? (followsEdit ? checksOfText(record, editedFrom!) : null);
  if (checks === null) return latest;
  const showsUnfinished = isOwn(unfinished) || (own === null && !precedesEdit(unfinished));
  const shown = { last: adapted(checks.last) ?? latest.last, firstRuns: adapted(checks.firstRuns) };
  return {
    ...latest,
    ...shown,
    ...positionWith(shown.firstRuns ?? shown.last, latest, stages.length),
    unfinished: showsUnfinished ? latest.unfinished : null,
  };
}

/** The stage and the step at which `check` would leave the learner, if it came after the checks of `latest`. */
function positionWith(check: LastCheck | null, latest: AttemptRecord, stageCount: number): Partial<AttemptRecord> {
  const isLatest = check?.at === (latest.firstRuns ?? latest.last)?.at;
  return check && !isLatest && isStaged(check.result) ? positionAfter(latest, check.result, stageCount) : {};
}

/** @param check one of `recordFor`, whose `version` is that of `text` if it has judged that text */
function whyOutdated(
  check: LastCheck | null,
  exercise: ExerciseOutline,
  text: AnswerText | null,
): Standing["outdated"] {
  if (check === null) return null;
  if (text !== null && check.version !== text.version) return "text";
  const { checksVersion, maxScore } = exercise;
  if (checksVersion === undefined) return null;
  // Of a check without a `checksVersion`, only the maximum can be compared.
  const isSame = check.checksVersion ? check.checksVersion === checksVersion : check.result.maxScore === maxScore;
  return isSame ? null : "checks";
}

type Position = Pick<Standing, "ticks" | "stage" | "step" | "complaint">;

function positionOf({ form, stages = [] }: ExerciseOutline, record: AttemptRecord): Position {
  switch (form) {
    case "plain":
    case "prediction":
      return { ticks: { stages: [], steps: [] } };
    case "lab":
    case "design":
      return labPosition(stages, record);
    case "repair":
      return repairPosition(stages, record);
  }
}

const stageAt = (number: number, stages: readonly Stage[]): NonNullable<Standing["stage"]> => ({
  number,
  count: stages.length,
  title: stages[number - 1]!.title,
});

/** The ticks of the last whole check, corrected by the first runs of a later one. Those can take a ✓, but give none. */
function ticksWithFirstRuns(
  { last, firstRuns }: AttemptRecord,
  read: (result: ExerciseResult) => readonly Tick[],
): readonly Tick[] {
  const earned = last ? read(last.result) : [];
  if (firstRuns === null) return earned;
  return read(firstRuns.result).map((tick, index) =>
    tick === "passed" && earned[index] !== "passed" ? "no failure yet" : tick,
  );
}

const tickByStageState = {
  passed: "passed",
  "no failure yet": "passed",
  failed: "failed",
  stopped: "not reached",
  ahead: "not reached",
} as const;

function labPosition(stages: readonly Stage[], record: AttemptRecord): Position {
  // The steps are played completely with the first runs.
  const check = record.firstRuns ?? record.last;
  const { steps = [], current } = (check && ladderOf(check.result)) ?? {};
  return {
    // The course may have fewer stages by now.
    stage: stageAt(stages[record.stage - 1] ? record.stage : 1, stages),
    ...(current !== undefined && { step: current }),
    ticks: {
      stages: ticksWithFirstRuns(record, (result) => stageResults(result).map(({ state }) => tickByStageState[state])),
      steps: steps.map(({ state }) => state),
    },
  };
}

function repairPosition(stages: readonly Stage[], record: AttemptRecord): Position {
  const complaints = stepsOf(stages);
  const ticks = ticksWithFirstRuns(record, (result) => {
    // A check without a ladder, as of a lab that has become this repair, did not play complaint by complaint.
    const wasInOrder = ladderOf(result) !== undefined;
    return ticksOf(complaints, result.checks, wasInOrder).steps.map(({ state }) => state);
  });
  const firstWith = (tick: Tick): LadderStep | undefined => complaints[ticks.indexOf(tick)];
  // The position outlasts a check that `recordFor` has dropped.
  const withoutTicks =
    complaints[record.step - 1] ?? complaints.find(({ stage }) => stage === record.stage) ?? complaints[0]!;
  const { number, goal, stage } =
    firstWith("failed") ??
    firstWith("not reached") ??
    firstWith("no failure yet") ??
    complaints[ticks.length - 1] ??
    withoutTicks;
  const settled = ticks.filter((tick) => tick === "passed").length;
  return {
    stage: stageAt(stage, stages),
    complaint: { number, goal, settled, count: complaints.length },
    ticks: { stages: [], steps: ticks },
  };
}

/** The list of hints for the place at which the learner stands. */
export function hintsAt(
  { hints, stages = [] }: ExerciseOutline,
  { stage, complaint }: Position,
  record: AttemptRecord,
): HintList {
  if (stage === undefined) return hintsOfExercise(hints, record);
  if (complaint === undefined) return hintsOfStage(stage.number, stages[stage.number - 1]!, record);
  return hintsOfComplaint(stepsOf(stages)[complaint.number - 1]!, record, stages[stage.number - 1]);
}

/** The entry of `versions` for the text of a whole `check`, or else the newest. */
const versionOf = (check: LastCheck | null, versions: readonly CheckedVersion[]): CheckedVersion | undefined =>
  versions.findLast(({ fingerprint }) => fingerprint === check?.fingerprint) ?? versions.at(-1);

/** Whether `check` is the first to reach its failing stage. @param versions has only the whole checks */
function isStageNew(check: LastCheck, versions: readonly CheckedVersion[]): boolean {
  const { result } = check;
  if (!isStaged(result) || result.passed || result.problems.length > 0) return false;
  const count = result.stages.filter(({ passed }) => passed).length;
  const own = isQuick(result) ? null : versionOf(check, versions);
  return count > 0 && own !== undefined && versions.every((version) => version.stagesPassed < count || version === own);
}

/**
 * The version of the answer to compare that of `last` with. After a regression, that is the last version that got further;
 * otherwise, the first that got as far. Undefined if no version has got anywhere.
 */
function milestoneOf({ checked: versions, last }: AttemptRecord, form: ExerciseForm): CheckedVersion | undefined {
  const latest = versionOf(last, versions);
  if (latest === undefined) return undefined;
  const measure = form === "repair" ? "settled" : "stagesPassed";
  const reached = latest[measure] ?? 0;
  const betterVersion = versions.findLast(
    (version) => (version[measure] ?? 0) > reached && version.fingerprint !== latest.fingerprint,
  );
  return betterVersion ?? versions.find((version) => reached > 0 && version[measure] === reached);
}
