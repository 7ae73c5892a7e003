/** `migrateAttempts` brings each entry of .distlab/exercises.json, of any release, to the present form. */
import { settledIn } from "../../../lib/course/grading/complaints";
import { isQuick, isStaged } from "../../../lib/course/grading/forms";
import { withForm } from "../../../lib/course/grading/migrations/results";
import { isStopped } from "../../../lib/course/grading/stages";
import type { LastCheck } from "../../course/api-types";
import * as is from "../../course/records/fields";
import { attemptRecordOf, storedCheck } from "../attempt-record";
import type { JsonFields } from "../json-fields";
import { forEachEntry, inOrder, type Migration } from "./migration";

/** Undefined if the entry has no such check, or a damaged one, which the validation reports after the migrations. */
const lastCheckIn = ({ last }: JsonFields): LastCheck | undefined => storedCheck.read(last, () => {});

/** Up to 0.13.0, a result did not name its form. */
const withResultForm: Migration = (entry) => {
  const last = lastCheckIn(entry);
  return last ? { ...entry, last: { ...last, result: withForm(last.result) } } : entry;
};

/** Only 0.11.0 wrote `complaint`, the one that the learner worked on. A passed `--stage` check overwrote it, but left `step`. */
const withComplaintAsStep: Migration = ({ complaint, ...entry }, report) => {
  const fields = is.record({ complaint: is.optional(is.count) }).read({ complaint }, report)!;
  return fields.complaint === undefined || lastCheckIn(entry)?.result.passed ? entry : { ...entry, step: complaint };
};

/** Up to 0.11.0, the pass of a repair did not raise `step`. */
const withStepOfPass: Migration = (entry) => {
  const result = lastCheckIn(entry)?.result;
  const settledCount = result?.form === "repair" && result.passed ? settledIn(result.ladder).length : 0;
  return settledCount > attemptRecordOf(entry).step ? { ...entry, step: settledCount } : entry;
};

/** Up to 0.13.0, a reset set `wasReset`, and the text before it was taken to be that of the last check. */
const withVersionBeforeReset: Migration = ({ wasReset, ...entry }, report) =>
  is.record({ wasReset: is.optional(is.flag) }).read({ wasReset }, report)!.wasReset
    ? { ...entry, versionBeforeReset: lastCheckIn(entry)?.version ?? "" }
    : entry;

/** Up to 0.12.0, a check with stages was stored as `last` even if it had no verdict, or only that of its first runs. */
const withChecksApart: Migration = (entry) => {
  const last = lastCheckIn(entry);
  if (last === undefined || !isStaged(last.result)) return entry;
  const { problems, checks } = last.result;
  if (problems.length > 0 || checks.some(isStopped)) return { ...entry, last: null, unfinished: last };
  return isQuick(last.result) ? { ...entry, last: null, firstRuns: last } : entry;
};

const hintCounts = is.record({
  /** The hints up to this number were open, and so were those in `hintsOpened`. */
  hintsShown: is.withDefault(is.count, 0),
  hintsOpened: is.withDefault(is.listOf(is.count), []),
  /** The count of open hints, by the number of the stage or complaint. */
  stageHints: is.withDefault(is.tableOf(is.count), {}),
  complaintHints: is.withDefault(is.tableOf(is.count), {}),
});

/** No list has more hints, and a larger count in a record must not fill the memory. */
const maxHints = 100;

const numbersUpTo = (count: number): readonly number[] =>
  Array.from({ length: Math.min(count, maxHints) }, (_, index) => index + 1);

/** Up to 0.13.0, the open hints were counted in the fields of `hintCounts`. */
const withOpenHints: Migration = (stored, report) => {
  const { hintsShown, hintsOpened, stageHints, complaintHints, ...entry } = stored;
  const old = hintCounts.read({ hintsShown, hintsOpened, stageHints, complaintHints }, report)!;
  const lists = [
    ["exercise", [...new Set([...old.hintsOpened, ...numbersUpTo(old.hintsShown)])]] as const,
    ...Object.entries(old.stageHints).map(([number, count]) => [`stage ${number}`, numbersUpTo(count)] as const),
    ...Object.entries(old.complaintHints).map(
      ([number, count]) => [`complaint ${number}`, numbersUpTo(count)] as const,
    ),
  ].filter(([, numbers]) => numbers.length > 0);
  // 0.14.0 would take an entry without `openHints` for an old one, and migrate it again.
  if (lists.length === 0) return { openHints: {}, ...entry };
  const { merge } = is.tableOf(is.setOf(is.count));
  return { ...entry, openHints: merge(attemptRecordOf(entry).openHints, Object.fromEntries(lists), true) };
};

export const migrateAttempts: Migration = forEachEntry(
  inOrder([
    withResultForm,
    withComplaintAsStep,
    withStepOfPass,
    withVersionBeforeReset,
    withChecksApart,
    withOpenHints,
  ]),
);
