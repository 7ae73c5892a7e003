/** Matches submissions to the roster, so that each learner has one result: their own, their group's, or "missing". */
import type { ExerciseResult, SubmissionResult } from "../../../lib/grade/result";
import type { Batch } from "../batch";
import { someOf } from "../submissions/answers";
import { latestAnswers, together } from "./attempts";
import type { Owners } from "./owners";
import { isNamedOtherwise } from "./people";
import type { Person } from "./people";

export interface ClassList {
  readonly people: readonly Person[];
  /** Whether `people` is the whole class. */
  readonly isComplete: boolean;
  readonly ownersOf: (learner: string) => Owners;
}

/** A submission that only the teacher can assign, with its possible owners. */
export interface Unassigned {
  readonly learner: string;
  readonly possible: readonly Person[];
}

/** A batch in which everybody has one result. */
export interface Matched extends Batch {
  readonly unassigned: readonly Unassigned[];
  /** The person behind each learner name in the results. */
  readonly personOf: ReadonlyMap<string, Person>;
  /** The name of a group's submission, by each member's name in the results. */
  readonly groupWork: ReadonlyMap<string, string>;
}

interface Owned {
  readonly result: SubmissionResult;
  /** More than one for a group submission. */
  readonly owners: readonly Person[];
  readonly kind: Owners["kind"];
}

interface Assigned {
  readonly owned: readonly Owned[];
  readonly strangers: readonly SubmissionResult[];
  readonly unassigned: readonly Unassigned[];
  /** Submissions that corrections.csv excludes. */
  readonly ignored: readonly string[];
}

export const calledIn = ({ name, id }: Person): string => name || id;

const isSure = (kind: Owners["kind"]): boolean => kind === "known" || kind === "corrected";

/** Assigns submissions to owners. A guessed match counts only if the learner has no other submission. */
function assigned(results: readonly SubmissionResult[], ownersOf: ClassList["ownersOf"]): Assigned {
  const all = results.map((result) => ({ result, ...ownersOf(result.learner) }));
  const claims = new Map<Person, number>();
  for (const { kind, people } of all)
    if (isSure(kind) || kind === "guessed")
      for (const person of people) claims.set(person, (claims.get(person) ?? 0) + 1);
  const isOwned = ({ kind, people }: Owners): boolean =>
    isSure(kind) || (kind === "guessed" && people.every((person) => claims.get(person) === 1));
  const others = all.filter((one) => !isOwned(one) && one.kind !== "nobody");
  return {
    owned: all.filter(isOwned).map(({ result, people, kind }) => ({
      result,
      owners: people,
      kind,
    })),
    strangers: others.map(({ result }) => result),
    unassigned: others.map(({ result: { learner }, people }) => ({ learner, possible: people })),
    ignored: all.flatMap(({ result, kind }) => (kind === "nobody" ? [result.learner] : [])),
  };
}

export function matched(batch: Batch, list: ClassList): Matched {
  const { people, isComplete, ownersOf } = list;
  const { owned, strangers, unassigned, ignored } = assigned(batch.results, ownersOf);
  const attempts = new Map<Person, Owned[]>();
  for (const one of owned)
    for (const person of one.owners) attempts.set(person, [...(attempts.get(person) ?? []), one]);
  // Learners who may own an unassigned or ungraded submission.
  const possible = new Set([
    ...unassigned.flatMap((one) => one.possible),
    ...batch.ungraded.flatMap((learner) => ownersOf(learner).people),
  ]);
  const absent = isComplete ? people.filter((person) => !attempts.has(person) && !possible.has(person)) : [];
  const rows = unique([
    ...[...attempts].map(([person, theirs]) => ({ person, ...rowOf(person, theirs, batch) })),
    ...strangers.map((result) => ({ result })),
    ...absent.map((person) => ({ person, result: ofPerson(nothingFrom(person, batch), person) })),
  ]);
  const answers = new Map(strangers.map(({ learner }) => [learner, batch.answers.get(learner) ?? []]));
  for (const [person, theirs] of attempts) {
    const name = answers.has(calledIn(person)) ? `${person.name} (${person.id || person.line})` : calledIn(person);
    answers.set(name, latestAnswers(theirs, batch.answers));
  }
  return {
    ...batch,
    answers,
    results: rows.map(({ result }) => result),
    personOf: new Map(rows.flatMap(({ result, person }) => (person ? [[result.learner, person]] : []))),
    groupWork: new Map(rows.flatMap(({ result, work }) => (work === undefined ? [] : [[result.learner, work]]))),
    unassigned,
    remarks: [
      ...remarksOn(owned),
      ...(absent.length === 0 ? [] : [`Handed in nothing: ${absent.map(calledIn).join(", ")}`]),
      ...remarksOnOthers(unassigned, isComplete),
      ...(ignored.length === 0 ? [] : [`Left out, as corrections.csv says: ${someOf(ignored)}`]),
      ...batch.remarks,
    ],
  };
}

function rowOf(person: Person, theirs: readonly Owned[], batch: Batch): Row {
  const result = ofPerson(
    together(
      theirs.map((one) => one.result),
      batch.answers,
    ),
    person,
  );
  const partners = new Set(theirs.flatMap(({ owners }) => (owners.length > 1 ? owners : [])));
  if (partners.size === 0) return { result };
  const remark = `Handed in by a group: ${[...partners].map(calledIn).join(", ")}`;
  // Each member of a group gets a separate row.
  const own = { ...result, learner: person.id || person.name, remarks: [...(result.remarks ?? []), remark] };
  return { result: own, work: result.learner };
}

function remarksOn(owned: readonly Owned[]): readonly string[] {
  const pairs = (rule: string, some: readonly Owned[]): readonly string[] => {
    const names = some.map(({ result, owners }) => `${result.learner} (${owners.map(calledIn).join(", ")})`);
    return names.length === 0 ? [] : [`${rule} (please check): ${someOf(names)}`];
  };
  const isById = ({ result, owners: [first, ...others], kind }: Owned): boolean =>
    kind === "known" && others.length === 0 && isNamedOtherwise(result.learner, first!);
  return [
    ...pairs("Matched only by their id", owned.filter(isById)),
    ...pairs(
      "Matched by a part of the name",
      owned.filter(({ kind }) => kind === "guessed"),
    ),
  ];
}

function remarksOnOthers(unassigned: readonly Unassigned[], isComplete: boolean): readonly string[] {
  const unknown = unassigned.flatMap(({ learner, possible }) => (possible.length === 0 ? [learner] : []));
  return [
    ...(unknown.length === 0 || !isComplete ? [] : [`Not on the roster: ${unknown.join(", ")}`]),
    ...unassigned.flatMap(({ learner, possible }) => {
      const names = possible.map((person) => `${calledIn(person)} in line ${person.line}`);
      return names.length === 0 ? [] : [`${learner} could be ${someOf(names)} of the roster`];
    }),
  ];
}

function ofPerson(result: SubmissionResult, { name, id, line, handedIn }: Person): SubmissionResult {
  // The platform's submission time overrides the files' timestamps.
  const place = line > 0 ? { rosterLine: line } : {};
  return { ...result, name, id, ...place, ...(handedIn === undefined ? {} : { handedIn }) };
}

function nothingFrom({ name, id }: Person, { results, sandbox }: Batch): SubmissionResult {
  const exercises = (results[0]?.exercises ?? []).map(unanswered);
  const maxScore = exercises.reduce((sum, exercise) => sum + exercise.maxScore, 0);
  const learner = id || name;
  return { learner, sandbox: sandbox.level, score: 0, maxScore, exercises, problems: [], milliseconds: 0 };
}

function unanswered({ id, title, maxScore, checks }: ExerciseResult): ExerciseResult {
  const message = "nothing was handed in";
  return {
    id,
    title,
    score: 0,
    maxScore,
    passed: false,
    checks: checks.map(({ name, kind, maxPoints }) => ({ name, kind, points: 0, maxPoints, passed: false, message })),
    typeErrors: [],
    problems: [message],
    printed: [],
    milliseconds: 0,
    missing: true,
  };
}

interface Row {
  readonly result: SubmissionResult;
  /** Omitted for an unassigned submission. */
  readonly person?: Person;
  /** The name of the group's submission. */
  readonly work?: string;
}

/** Sorts rows by name and makes the names unique: one learner's id may be another's folder name. */
function unique(rows: readonly Row[]): readonly Row[] {
  const taken = new Set<string>();
  const sorted = rows.toSorted((a, b) => (a.result.learner < b.result.learner ? -1 : 1));
  return sorted.map(({ result, ...more }) => {
    let { learner } = result;
    for (let number = 2; taken.has(learner); number += 1) learner = `${result.learner} (${number})`;
    taken.add(learner);
    return { ...more, result: { ...result, learner } };
  });
}
