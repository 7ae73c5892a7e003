/** Turns the names and times in course.json into ids and instants, and refuses those that mean nothing or two things. */
import { existsSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { grading } from "distlab";
import { nearest } from "../../../lib/base/options/nearest";
import { readChapterHeader } from "../chapter-headers";
import { stateFolder } from "../folders";
import { chapterMeaningIn } from "../migrations/plan-file";
import { hasPage, isNumberedChapter } from "../notebook-ids";
import { readDeadline, readTimeZone } from "../times/times";
import { orderShownBy, TimeError } from "../times/written-time";
import type { Name, PlanFile, WeekEntry } from "./parse-plan-file";
import { PlanError, type AssignedExercise, type ChapterExercises, type CoursePlan, type Week } from "./plan";

/** What the names in course.json can mean. */
interface Contents {
  readonly root: string;
  readonly notebooks: readonly string[];
  readonly exercises: readonly string[];
  /** A handout lacks the chapters of the weeks that are not out, and its course.json has their full ids. */
  readonly isHandout: boolean;
  /** Chooses, from all exercises of a chapter, those for which the chapter stands. */
  readonly standingForChapter: (root: string, ids: readonly string[]) => readonly string[];
  /** What the chapters stand for. `findWork` adds those that it looks up. */
  readonly chapterExercises: Record<string, readonly string[]>;
}

/** The ids of the notebooks that a week can name. */
export const notebookIdsOf = (root: string): readonly string[] =>
  readdirSync(join(root, "notebooks"))
    .flatMap((name) => /^(.+)\.ipynb$/.exec(name)?.[1] ?? [])
    .filter(hasPage);

const contentsOf = (file: PlanFile, root: string, recorded: ChapterExercises = {}): Contents => ({
  root,
  notebooks: notebookIdsOf(root),
  exercises: grading.exerciseIds(root),
  isHandout: existsSync(join(root, "handout.json")),
  standingForChapter: chapterMeaningIn(file),
  chapterExercises: { ...recorded },
});

/** The file with ids for each chapter in `handIn` and `release`, so that no update changes what they stand for. */
export function withChaptersWrittenOut(file: PlanFile, root: string): PlanFile {
  const contents = contentsOf(file, root);
  const writeOut = (name: Name): readonly Name[] =>
    contents.notebooks.some((id) => isChapterNamed(String(name).replace(/:\d+$/, ""), id))
      ? findWork(name, "", contents).map(({ id, upTo }) => (upTo === undefined ? id : `${id}:${upTo.stage}`))
      : [name];
  const { $schema, ...fields } = file;
  return {
    ...($schema !== undefined && { $schema }),
    version: 2,
    ...fields,
    weeks: file.weeks.map((week) => ({ ...week, ...(week.handIn && { handIn: week.handIn.flatMap(writeOut) }) })),
    ...(file.release && { release: file.release.flatMap(writeOut) }),
  };
}

/**
 * @param root the course's folder
 * @param recorded as for `readCoursePlan`
 */
export function resolvePlan(file: PlanFile, root: string, recorded?: ChapterExercises): CoursePlan {
  const { title, roster, groups, leaveOut = [], release = [], include = [] } = file;
  const timeZone = file.timeZone === undefined ? undefined : readAt('"timeZone"', () => readTimeZone(file.timeZone!));
  const contents = contentsOf(file, root, recorded);
  const weeks = file.weeks.map((entry, index) => ({
    ...resolveWeek(entry, index + 1, contents),
    due: resolveTime(file, index, "due", timeZone),
    extendedUntil: resolveTime(file, index, "extendedUntil", timeZone),
  }));
  const weekOf = (id: string): Week | undefined => weeks.find(({ chapters }) => chapters.includes(id));
  const leftOut =
    leaveOut === "others"
      ? contents.notebooks.filter((id) => weekOf(id) === undefined)
      : leaveOut.map((name) => findChapter(name, '"leaveOut"', contents));
  const taught = leftOut.find(weekOf);
  if (taught !== undefined)
    throw new PlanError(
      '"leaveOut"',
      `week ${weekOf(taught)!.number} names ${taught} too; remove it from one of the two`,
    );
  return {
    title,
    timeZone,
    weeks,
    leftOut,
    release: release.flatMap((name) => findWork(name, '"release"', contents)),
    include,
    roster,
    groups,
    chapterExercises: contents.chapterExercises,
    warnings: [...orderWarnings(weeks, root), ...deadlineWarnings(weeks)],
  };
}

function resolveWeek(entry: WeekEntry, number: number, contents: Contents): Week {
  const { title, note, read = [], publish = "nothing" } = entry;
  const placeOf = (field: keyof WeekEntry): string => `week ${number}, "${field}"`;
  const isAbsent = contents.isHandout && publish === "nothing";
  const chapters = read.map((name) =>
    isAbsent && hasPage(String(name)) ? String(name) : findChapter(name, placeOf("read"), contents),
  );
  const named = (entry.handIn ?? []).flatMap((name) => findWork(name, placeOf("handIn"), contents));
  checkOneStage(named, placeOf("handIn"), contents.root);
  const handIn = [...new Map(named.map((exercise) => [exercise.id, exercise])).values()];
  return {
    number,
    title,
    note,
    chapters: [...new Set([...chapters, ...handIn.map(({ id }) => posix.dirname(id))])],
    handIn,
    publish,
  };
}

/** Reads a time or a zone, and gives a mistake in it its place in the file. */
function readAt<Value>(place: string, read: () => Value, advice = ""): Value {
  try {
    return read();
  } catch (error) {
    throw error instanceof TimeError ? new PlanError(place, error.message + advice) : error;
  }
}

function resolveTime(
  { weeks }: PlanFile,
  index: number,
  field: "due" | "extendedUntil",
  timeZone: string | undefined,
): number | undefined {
  const text = weeks[index]![field];
  if (text === undefined) return undefined;
  const place = `week ${index + 1}, "${field}"`;
  const order = weeks.map((week) => orderShownBy(week.due ?? "")).find((shown) => shown !== undefined);
  const advice = /\d/.test(text) ? "" : "; without a deadline, leave the field out";
  const instant = readAt(place, () => readDeadline(text, timeZone ?? "UTC", order), advice);
  if (timeZone !== undefined) return instant;
  throw new PlanError(
    place,
    'a due time needs a time zone; add one above the weeks, as in "timeZone": "Europe/Berlin"',
  );
}

const isChapterNamed = (name: string, id: string): boolean =>
  id === name || (/^\d+$/.test(name) && id.startsWith(`${name.padStart(2, "0")}-`));

function onlyMatch(
  matches: readonly string[],
  name: string,
  place: string,
  kind: string,
  known: readonly string[],
): string {
  if (matches.length === 1) return matches[0]!;
  if (matches.length > 1) throw new PlanError(place, `"${name}" means ${matches.join(" and ")}; write one of these`);
  const meant = nearest(name, known);
  throw new PlanError(
    place,
    `there is no ${kind} "${name}"; ${meant ? `did you mean "${meant}"?` : "npx distlab list shows them"}`,
  );
}

/** Refuses a chapter that `--new-chapter` has begun, and whose notebook is not written yet. */
function refuseDraft(name: string, place: string, root: string): void {
  const folder = join(root, stateFolder, "author");
  const draft = (existsSync(folder) ? readdirSync(folder) : [])
    .flatMap((file) => /^(.+)\.txt$/.exec(file)?.[1] ?? [])
    .find((id) => isChapterNamed(name, id));
  if (draft !== undefined)
    throw new PlanError(place, `${draft} is only a draft; to write its notebook, run: npm run author -- ${draft}`);
}

function findChapter(name: Name, place: string, { root, notebooks }: Contents): string {
  const matches = notebooks.filter((id) => isChapterNamed(String(name), id));
  if (matches.length === 0) refuseDraft(String(name), place, root);
  return onlyMatch(matches, String(name), place, "chapter", notebooks);
}

function findWork(written: Name, place: string, contents: Contents): readonly AssignedExercise[] {
  const { root, notebooks, exercises } = contents;
  const [, name = String(written), stage] = /^(.+):(\d+)$/.exec(String(written)) ?? [];
  const withStage = (id: string): AssignedExercise =>
    stage === undefined ? { id } : cutAtStage(id, Number(stage), place, root);
  if (!notebooks.some((id) => isChapterNamed(name, id))) {
    const matches = exercises.filter((id) => id === name || posix.basename(id) === name);
    if (matches.length === 0) refuseDraft(name, place, root);
    return [
      withStage(
        onlyMatch(
          matches,
          name,
          place,
          "exercise or chapter",
          exercises.map((id) => posix.basename(id)),
        ),
      ),
    ];
  }
  const chapter = findChapter(name, place, contents);
  const ids = exercises.filter((id) => posix.dirname(id) === chapter);
  if (ids.length === 0) throw new PlanError(place, `${chapter} has no exercises; name it in a week's "read" instead`);
  return (contents.chapterExercises[chapter] ??= contents.standingForChapter(root, ids)).map(withStage);
}

function cutAtStage(id: string, stage: number, place: string, root: string): AssignedExercise {
  const exercise = grading.loadExercise(root, id);
  const count = exercise.stages?.length ?? 0;
  if (stage < 1 || stage > count)
    throw new PlanError(
      place,
      `${id} has ${count === 0 ? `no stages; remove ":${stage}"` : `no stage ${stage}; write 1 to ${count}`}`,
    );
  return stage === count
    ? { id }
    : { id, upTo: { stage, points: grading.pointsOf(grading.upToStage(exercise, stage)) } };
}

/** A week is graded with one `--stage`, which cuts every exercise that has more stages. */
function checkOneStage(handIn: readonly AssignedExercise[], place: string, root: string): void {
  const cut = handIn.find(({ upTo }) => upTo !== undefined);
  if (cut?.upTo === undefined) return;
  const { stage } = cut.upTo;
  const other = handIn.find(({ id, upTo }) =>
    upTo === undefined ? (grading.loadExercise(root, id).stages?.length ?? 0) > stage : upTo.stage !== stage,
  );
  if (other !== undefined)
    throw new PlanError(
      place,
      `${cut.id} ends at stage ${stage}, but ${other.id} does not. A week has one last stage, so move one of them to a week of its own`,
    );
}

/** Those of `candidates` that the chapter `id` builds on. */
export function prerequisitesAmong(candidates: readonly string[], id: string, root: string): readonly string[] {
  const { prerequisites } = readChapterHeader(root, id);
  const needed = (Array.isArray(prerequisites) ? prerequisites : []).map(String);
  return candidates.filter((candidate) => needed.some((name) => isChapterNamed(name, candidate)));
}

/** A warning for each chapter that is taught before one that it builds on. */
function orderWarnings(weeks: readonly Week[], root: string): readonly string[] {
  const order = [...new Set(weeks.flatMap(({ chapters }) => chapters))];
  const weekOf = (id: string): number => weeks.find(({ chapters }) => chapters.includes(id))!.number;
  return order.filter(isNumberedChapter).flatMap((id) =>
    prerequisitesAmong(order.slice(order.indexOf(id) + 1), id, root).map((later) => {
      const place =
        weekOf(later) === weekOf(id) ? "stands after it in that week" : `comes later (week ${weekOf(later)})`;
      return `${id} (week ${weekOf(id)}) builds on ${later}, which ${place}.`;
    }),
  );
}

/** A warning for each week that is due before the one above it, as after a mistyped year or a week that was moved. */
function deadlineWarnings(weeks: readonly Week[]): readonly string[] {
  const dated = weeks.filter(({ due }) => due !== undefined);
  return dated.flatMap(({ number, due }, index) => {
    const previous = dated[index - 1];
    return previous !== undefined && due! < previous.due!
      ? `Week ${number} is due before week ${previous.number}.`
      : [];
  });
}
