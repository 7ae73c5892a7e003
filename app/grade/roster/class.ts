/** Applies the teacher's inputs to a batch: the roster, the deadline and manual marks. */
import type { SubmissionResult } from "../../../lib/grade/result";
import type { Batch } from "../batch";
import { someOf } from "../submissions/answers";
import type { Mark } from "./by-hand";
import type { Corrections } from "./corrections";
import { matched } from "./matching";
import type { Matched } from "./matching";
import { ownersAmong } from "./owners";
import type { Owners } from "./owners";
import { finderOf, withoutZeros } from "./people";
import type { Person, Roster } from "./people";
import { zonedTime } from "./times";

export interface Known {
  /** The class list, if one was given. */
  readonly roster?: Roster;
  /** The teacher's manual assignments of submissions and files. */
  readonly corrections?: Corrections;
  /** In milliseconds since 1970. */
  readonly deadline?: number;
  readonly extensions?: readonly Extension[];
  readonly marks: readonly Mark[];
}

/** Another deadline for one learner or group. */
export interface Extension {
  readonly learner: string;
  readonly deadline: number;
}

export function withKnown(batch: Batch, known: Known): Matched {
  const { roster, corrections } = known;
  const people = roster?.people ?? corrections?.people ?? [];
  const ids = batch.results.flatMap(({ exercises }) => exercises.map(({ id }) => id));
  const ownersOf = ownersAmong(people, { ids, ...(corrections && { corrected: corrections.ownersOf }) });
  const isComplete = roster !== undefined;
  const named: Matched =
    people.length === 0 && !isComplete
      ? { ...batch, unassigned: [], personOf: new Map(), groupWork: new Map() }
      : matched(batch, { people, isComplete, ownersOf });
  const marks = known.marks.filter(({ points, comment }) => points !== 0 || comment !== "");
  const { entryOf: markOf, unused } = byResult(marks, named, people, ownersOf);
  const extensions = byResult(known.extensions ?? [], named, people, ownersOf);
  const results = named.results.map((result) => {
    const { points = 0, comment = "" } = markOf.get(result) ?? {};
    return {
      ...withLateness(result, known.deadline, extensions.entryOf.get(result)),
      ...(points === 0 && comment === "" ? {} : { byHand: { points, comment } }),
    };
  });
  const untimed = results.filter(
    ({ handedIn, late, exercises }) =>
      handedIn === undefined && late === undefined && exercises.some(({ missing }) => !missing),
  );
  const remarks = [
    ...extensions.unused.map(
      ({ learner }) => `--extension was not used for ${learner}. Name each learner once, as in scores.csv`,
    ),
    ...(roster?.table.isGuessed === true
      ? ["The class list is not UTF-8. If letters in its names are wrong, save it as CSV UTF-8"]
      : []),
    ...(known.deadline === undefined
      ? []
      : [
          `The deadline is ${zonedTime(known.deadline)}. ` +
            "For another time zone, add it after the time, as in 2026-03-01T18:00+01:00",
        ]),
    ...(unused.length === 0
      ? []
      : [
          `Not used from by-hand.csv: ${unused.map(({ learner }) => learner).join(", ")}. ` +
            "Each row must name a learner as in scores.csv, and each learner can have only one row",
        ]),
    ...(known.deadline === undefined || untimed.length === 0
      ? []
      : [
          `The deadline was not applied to ${someOf(untimed.map(({ learner }) => learner))}: the files do not say when ` +
            "they were handed in. If you set a due date in Canvas, it marks late files; for Moodle, use its " +
            "grading worksheet as --roster",
        ]),
  ];
  return { ...named, results, remarks: [...remarks, ...named.remarks] };
}

interface ByResult<Entry> {
  readonly entryOf: ReadonlyMap<SubmissionResult, Entry>;
  /** Entries that match no learner, or a learner who already has one. */
  readonly unused: readonly Entry[];
}

/**
 * Matches marks or extensions to results, even if a later attempt has another name or a spreadsheet has turned 00123
 * into 123. A group's entry applies to each member.
 */
function byResult<Entry extends { readonly learner: string }>(
  given: readonly Entry[],
  { results, ungraded, personOf, groupWork }: Matched,
  people: readonly Person[],
  ownersOf: (learner: string) => Owners,
): ByResult<Entry> {
  const { find } = finderOf(people);
  const groups = new Set(groupWork.values());
  const peopleOf = (learner: string): readonly Person[] => {
    // The name of a group's submission may hold the name or the number of one learner.
    const found = groups.has(learner) ? [] : find(learner);
    return found.length > 0 ? found.slice(0, found.length === 1 ? 1 : 0) : ownersOf(learner).people;
  };
  const byName = new Map(results.map((result) => [result.learner, result]));
  const resultsOf = ({ learner }: Entry): readonly SubmissionResult[] => {
    const owners = new Set<Person | undefined>(peopleOf(learner));
    if (owners.size > 0) return results.filter((result) => owners.has(personOf.get(result.learner)));
    const isShort = (result: SubmissionResult): boolean => withoutZeros(result.learner) === withoutZeros(learner);
    const short = /^\d+$/.test(learner) ? results.filter(isShort) : [];
    return short.length === 1 ? short : [];
  };
  const entryOf = new Map<SubmissionResult, Entry>();
  for (const entry of given) if (byName.has(entry.learner)) entryOf.set(byName.get(entry.learner)!, entry);
  const others = given.filter(({ learner }) => !byName.has(learner));
  const later = new Set(ungraded.flatMap((learner) => [learner, ...find(learner)]));
  const unused = others.filter((entry) => {
    const theirs = resultsOf(entry);
    if (theirs.length === 0) return ![entry.learner, ...find(entry.learner)].some((one) => later.has(one));
    const free = theirs.filter((result) => !entryOf.has(result));
    for (const result of free) entryOf.set(result, entry);
    return free.length === 0;
  });
  return { entryOf, unused };
}

function withLateness(result: SubmissionResult, deadline?: number, extension?: Extension): SubmissionResult {
  const { late: _marked, ...unmarked } = result;
  // A platform's mark is about the class's deadline. After an extension, it stays only if there is no time to compare.
  const late = lateness(
    extension && result.handedIn !== undefined ? unmarked : result,
    extension?.deadline ?? deadline,
  );
  const remarks = extension && [
    ...(result.remarks ?? []),
    `The deadline was extended to ${zonedTime(extension.deadline)}`,
  ];
  return { ...unmarked, ...(remarks && { remarks }), ...(late === undefined ? {} : { late }) };
}

const [minute, day] = [60_000, 86_400_000];

/** How late a submission is. The platform's late flag overrides an early time, which may be only the last edit. */
function lateness({ handedIn, late: marked }: SubmissionResult, deadline: number | undefined): string | undefined {
  const late = deadline === undefined || handedIn === undefined ? 0 : handedIn - deadline;
  if (late <= 0) return marked;
  if (late >= 2 * day) return `${Math.round(late / day)} days`;
  const minutes = Math.ceil(late / minute);
  const [hours, rest] = [Math.floor(minutes / 60), minutes % 60];
  return [...(hours > 0 ? [`${hours} h`] : []), ...(rest > 0 ? [`${rest} min`] : [])].join(" ");
}

/**
 * A deadline as people type it: a day, which counts to its end, or a day and a time. Without a zone it is this
 * machine's time.
 */
export function deadlineOf(text: string): number | undefined {
  const [, day_ = "", time = "23:59:59"] = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d.*))?$/.exec(text.trim()) ?? [];
  const parsed = Date.parse(`${day_}T${time.replaceAll(" ", "")}`);
  return day_ === "" || Number.isNaN(parsed) ? undefined : parsed;
}

/** The grade: the score plus manual points, at least 0. */
export const totalOf = ({ score, byHand }: Pick<SubmissionResult, "score" | "byHand">): number =>
  Math.max(0, score + (byHand?.points ?? 0));
