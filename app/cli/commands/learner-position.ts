/**
 * Works out from the saved records which chapter and exercise the learner is at, for `next`, `list`, and `hint` or
 * `debug` without an id.
 */
import { chapterCompletionOf, withMainTasks, type ChapterTasks } from "../../course/completion";
import { currentChapterOf, openExercisesOf, type WorkedChapter } from "../../course/current-chapter";
import type { Exercise, PracticeAttempt, Progress } from "../../course/api-types";
import { CourseReader, type ChapterInfo, type ExerciseInfo } from "../../course/read-contents";
import { handInOf, inOrderOfWeeks, isOpen, openWeeksOf } from "../../course/plan/follow-plan";
import type { CoursePlan } from "../../course/plan/plan";
import { planForLearner } from "../../course/plan/read-plan";
import { answerStatusOf } from "../../course/prediction-questions";
import { isOptionalChapter } from "../../course/reading-order";
import { routeOf } from "../../course/route";
import { Answers } from "../../work/answers";
import { latestCheckOf } from "../../work/attempt-record";
import type { AttemptRecords } from "../../work/attempt-record";
import { readAttempts } from "../../work/attempts";
import { standingFrom, standingIn } from "../../work/course-map";
import { createStubReader } from "../../work/disk/answers";
import { DiskStore } from "../../work/disk/disk-store";
import { ProgressRecords } from "../../work/progress-records";
import { courseFoldersOf, type Context } from "../context";

export interface ChapterStanding extends ChapterInfo {
  readonly exercises: readonly (ExerciseInfo &
    WorkedChapter["exercises"][number] &
    Pick<Exercise, "changedSinceBest">)[];
  readonly week?: number | null;
  readonly progress: WorkedChapter["progress"];
  readonly predictions: ChapterTasks["predictions"];
  readonly earlierTasks?: ChapterTasks["earlierTasks"];
}

/** The course with the learner's results. */
export interface Standing {
  readonly chapters: readonly ChapterStanding[];
  readonly attempts: AttemptRecords;
  readonly practice: readonly PracticeAttempt[];
  readonly progress: Progress;
  /** The teacher's course.json. */
  readonly plan?: CoursePlan | undefined;
}

export async function readStanding(context: Context): Promise<Standing> {
  const store = new DiskStore(courseFoldersOf(context));
  const records = new ProgressRecords(store);
  const [infos, attempts, practice, progress, predictions] = await Promise.all([
    new CourseReader(courseFoldersOf(context), "overview").chapters(),
    readAttempts(store),
    records.practiceAttempts(),
    records.progress(),
    records.predictions(),
  ]);
  const plan = await planForLearner(courseFoldersOf(context));
  const answers = new Answers(store, createStubReader(courseFoldersOf(context)));
  const withStanding = async (exercise: ExerciseInfo): Promise<ChapterStanding["exercises"][number]> => ({
    ...exercise,
    ...(await standingIn(attempts[exercise.id], exercise, answers)),
  });
  const chapters = inOrderOfWeeks(infos, plan).map(async (chapter) => ({
    ...chapter,
    exercises: await Promise.all(chapter.exercises.map(withStanding)),
    progress: progress.chapters[chapter.id] ?? null,
    predictions: answerStatusOf(chapter.questions, predictions),
  }));
  return { chapters: await records.withEarnedTasks(await Promise.all(chapters)), attempts, practice, progress, plan };
}

export const chapterOfExercise = ({ chapters }: Standing, id: string | undefined): ChapterStanding | undefined =>
  chapters.find((chapter) => id?.startsWith(`${chapter.id}/`));

function isPassed(standing: Standing, id: string): boolean {
  const listed = chapterOfExercise(standing, id)?.exercises.find((exercise) => exercise.id === id);
  return (listed ?? standingFrom(standing.attempts[id], null, null)).passed;
}

/** The exercises that were checked, the latest first. */
const checksOf = ({ attempts }: Standing): readonly { readonly id: string; readonly at: string }[] =>
  Object.entries(attempts)
    .flatMap(([id, record]) => {
      const check = latestCheckOf(record);
      return check === null ? [] : [{ id, at: check.at }];
    })
    .toSorted((left, right) => right.at.localeCompare(left.at));

export const latestChapter = ({ chapters, progress }: Standing): ChapterStanding | undefined =>
  currentChapterOf(chapters, progress.leftOff, (chapter) => openExercisesOf(chapter).length > 0);

/**
 * The first exercise without full points, in this order: the main exercises of `from` that were already checked, those
 * of `from` and the unfinished chapters after it, those of unfinished earlier chapters, and then all others. Optional
 * chapters come after the required ones (the route), unless `from` is optional itself. In a teacher's course, `byWeeks`
 * comes before all these.
 * @param ids the exercises that have checks, in reading order
 */
export function nextExercise(
  standing: Standing,
  ids: readonly string[],
  from: ChapterStanding | undefined,
): string | undefined {
  const { chapters } = standing;
  const start = from === undefined ? 0 : chapters.indexOf(from);
  const onwards = [...chapters.slice(start), ...chapters.slice(0, start)];
  const hasLeftRoute = from !== undefined && isOptionalChapter(from);
  const path = (hasLeftRoute ? onwards : [...routeOf(onwards), ...onwards])
    .filter((chapter) => chapter === from || !chapterCompletionOf(chapter).done)
    .flatMap((chapter) => withMainTasks(chapter).exercises.map(({ id }) => id));
  const begun = checksOf(standing).flatMap(({ id }) => (from && openExercisesOf(from).includes(id) ? [id] : []));
  const listed = standing.plan === undefined ? ids : chapters.flatMap(({ exercises }) => exercises.map(({ id }) => id));
  return [...byWeeks(standing, from, begun), ...begun, ...path, ...listed].find(
    (id) => ids.includes(id) && !isPassed(standing, id),
  );
}

/**
 * The exercises that are left to hand in: those of `from`, and then the others, week by week. Empty if the learner works
 * in a chapter of which nothing is handed in, and that has open exercises.
 * @param begun the open main exercises of `from` that were checked, the latest first
 */
function byWeeks(
  { plan, chapters }: Standing,
  from: ChapterStanding | undefined,
  begun: readonly string[],
): readonly string[] {
  const weeks = plan?.weeks ?? [];
  const isOfFrom = (id: string): boolean => id.startsWith(`${from?.id}/`);
  const hasHandIn = weeks.some(({ handIn }) => handIn.some(({ id }) => isOfFrom(id)));
  if (from !== undefined && !hasHandIn && openExercisesOf(from).length > 0) return [];
  const open = openWeeksOf(weeks, chapters, Date.now()).flatMap((week) =>
    handInOf(week, chapters)
      .filter(isOpen)
      .map(({ id }) => id),
  );
  return [...begun.filter((id) => open.includes(id)), ...open.filter(isOfFrom), ...open];
}

/**
 * The last checked exercise, if it lacks points and the learner has not moved on to another chapter since. Otherwise
 * `nextExercise`.
 */
export function currentExercise(standing: Standing, ids: readonly string[]): string | undefined {
  const from = latestChapter(standing);
  const [check] = checksOf(standing);
  if (check !== undefined && ids.includes(check.id) && !isPassed(standing, check.id)) {
    const isLatest = check.at > (standing.progress.leftOff?.at ?? "");
    if (isLatest || chapterOfExercise(standing, check.id) === from) return check.id;
  }
  return nextExercise(standing, ids, from);
}
