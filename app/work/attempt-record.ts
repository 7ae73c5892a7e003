/**
 * Describes what .distlab/exercises.json stores for one exercise. after-check.ts writes a check into a record, and
 * standing.ts interprets it. In a merge, the newer record is the one whose answer the learner goes on with.
 */
import { hasStages } from "../../lib/course/grading/forms";
import type { StageCheckOptions } from "../../lib/course/grading/processes/messages";
import type { ExerciseForm, ExerciseResult, MeasuredAttempt } from "../../lib/course/grading/result";
import type { CheckedVersion, LastCheck, TextIdentity } from "../course/api-types";
import * as is from "../course/records/fields";
import { isObject } from "../notebook/json";
import { inOrderOfTime, keptChecks, verdictsIn } from "./checked-texts";

const objects = is.listOf(is.objectWith({}));

const storedResult: is.Kind<ExerciseResult> = {
  read(stored, report) {
    const needsStages = isObject(stored) && hasStages({ form: stored["form"] as ExerciseForm });
    const result = is.objectWith<ExerciseResult>({
      checks: objects,
      problems: is.listOf(is.text),
      stages: needsStages ? objects : is.optional(objects),
      ladder: is.optional(is.objectWith({ steps: objects })),
    });
    return result.read(stored, report);
  },
  merge: is.newest,
};

export const storedCheck = is.objectWith<LastCheck>({ at: is.text, version: is.text, result: storedResult });

const measuredAttempt = is.objectWith<MeasuredAttempt & { readonly version: string }>({
  measures: objects,
});

/** The merge rule of a count that only has a meaning in this copy of the course. */
const own = (mine: number): number => mine;

export const attemptRecord = is.record({
  /** The points of `last`. */
  score: is.withDefault(is.count, 0),
  /** The highest score so far, and the latest text that earned it, if that is known. `higherBest` merges the two. */
  best: is.withDefault(is.count, 0),
  bestText: is.optional(is.text),
  /** The maximum score at the last check. The course's current maximum may differ. */
  maxScore: is.withDefault(is.count, 0),
  /** The numbers of the open hints, in the order of opening, by list: "exercise", "stage 2" or "complaint 3". */
  openHints: is.withDefault(is.tableOf(is.setOf(is.count)), {}),
  /** Whether the solution was shown before the exercise was passed. */
  solutionShown: is.withDefault(is.flag, false, is.highest),
  /** The last check that reached its verdict. The ticks come from it. */
  last: is.nullable(storedCheck, is.newest),
  /** The result of the first runs of a check after `last`, which is still running or has ended early. */
  firstRuns: is.nullable(storedCheck, is.newest),
  /** A check after those two that has no verdict, because the answer did not load or ran out of time. */
  unfinished: is.nullable(storedCheck, is.newest),
  /** The verdicts on other recent texts, oldest first. `keptChecks` limits and merges them. */
  earlierChecks: is.withDefault(is.listOf(storedCheck), []),
  /** The checked text that a save has replaced last, and when. Its verdict is shown until a later check has one. */
  editedFrom: is.nullable(
    is.objectWith<TextIdentity & { readonly at: string }>({ version: is.text, at: is.text }),
    is.newest,
  ),
  /** How often an import has replaced the answer. A check during which this changes gives only points. */
  imports: is.withDefault(is.count, 0, own),
  /** How often the answer was reset. A check during which this changes does not end the reset. */
  resets: is.withDefault(is.count, 0, own),
  /** The version of the text that a reset has replaced. Null again once that text is back, or another has a verdict. */
  versionBeforeReset: is.nullable(is.text, is.newest),

  // Only an exercise with stages changes the remaining fields.
  /** The stage whose hints the learner gets in a lab or a design. */
  stage: is.withDefault(is.count, 1),
  /** The furthest step or complaint that a check has opened; 0 if none. */
  step: is.withDefault(is.count, 0),
  /** Each check's last failing run, by check name. The grader gets these runs back at the next check. */
  kept: is.withDefault(is.objectWith<NonNullable<StageCheckOptions["kept"]>>({}), {}),
  /** The measurements of each answer version that had any, oldest first. */
  attempts: is.withDefault(is.listOf(measuredAttempt), []),
  /** Each checked version of the answer, with the number of stages that it passed, oldest first. */
  checked: is.withDefault(is.listOf(is.objectWith<CheckedVersion>({})), []),
});

export type AttemptRecord = is.ValueOf<typeof attemptRecord>;

/** Attempt records by exercise id. */
export type AttemptRecords = { readonly [id: string]: AttemptRecord };

export const emptyRecord: AttemptRecord = attemptRecord.read({}, () => {})!;

/** Completes some of a record's fields with the defaults. Anything but an object gives `emptyRecord`. */
export const attemptRecordOf = (entry: unknown): AttemptRecord => attemptRecord.read(entry, () => {}) ?? emptyRecord;

/** The fields of `AttemptRecord` that hold a check. */
export const checkFields = ["unfinished", "firstRuns", "last"] as const;

/** The newest of a record's checks; null if it has none. */
export const latestCheckOf = ({ unfinished, firstRuns, last }: AttemptRecord): LastCheck | null =>
  unfinished ?? firstRuns ?? last;

/** When the answer was last checked, whichever of its texts it has now. Undefined if the record has no check. */
export const checkedAtOf = (record: AttemptRecord): string | undefined =>
  (record.unfinished ?? verdictsIn(record).at(-1))?.at;

type Best = Pick<AttemptRecord, "best" | "bestText">;

/** The higher of two best scores, with its text. Of equal scores, `later` wins if it has a text. */
export function higherBest(earlier: Best, later: Best): Best {
  const isLater = later.best > earlier.best || (later.best === earlier.best && later.bestText !== undefined);
  const { best, bestText } = isLater ? later : earlier;
  return { best, bestText: best > 0 ? bestText : undefined };
}

/**
 * @param mine undefined if this copy of the course has no record of the exercise
 * @param isImported whether the other copy's answer was imported, in which case its checks are used too
 */
export function mergeAttempt(
  mine: AttemptRecord | undefined,
  theirs: AttemptRecord,
  isImported: boolean,
): AttemptRecord {
  const old = mine ?? emptyRecord;
  const merged = {
    ...attemptRecord.merge(old, theirs, isImported || mine === undefined),
    ...(isImported ? higherBest(old, theirs) : higherBest(theirs, old)),
    imports: old.imports + Number(isImported),
  };
  // The answer that loses becomes an earlier version, and keeps its verdict.
  return { ...merged, earlierChecks: keptChecks(merged, inOrderOfTime([old, theirs].flatMap(verdictsIn))) };
}
