/**
 * Works out from the saved records which chapter and exercise the learner is at, for `next`, `list`, and `hint` or
 * `debug` without an id.
 */
import { chapterCompletionOf, withMainTasks, type ChapterTasks } from "../../course/completion";
import { eveningTour, type TourStop } from "../../course/evening-tour";
import { stepOf } from "../../course/tour-passages";
import { beginningAt, openExercisesOf, placeOf, type Place, type WorkedChapter } from "../../course/place-on-route";
import type { Exercise, PracticeAttempt, Progress } from "../../course/api-types";
import { CourseReader, type ChapterInfo, type ExerciseInfo } from "../../course/read-contents";
import { handInOf, inOrderOfWeeks, isOpen, openWeeksOf } from "../../course/plan/follow-plan";
import type { CoursePlan } from "../../course/plan/plan";
import { planForLearner } from "../../course/plan/read-plan";
import { answerStatusOf } from "../../course/prediction-questions";
import { entryOf } from "../../course/records/fields";
import { Answers } from "../../work/answers";
import { checkedAtOf } from "../../work/attempt-record";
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
    progress: entryOf(progress.chapters, chapter.id) ?? null,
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
      const at = checkedAtOf(record);
      return at === undefined ? [] : [{ id, at }];
    })
    .toSorted((left, right) => right.at.localeCompare(left.at));

export const placeIn = ({ chapters, progress }: Standing): Place<ChapterStanding> =>
  placeOf({ ...progress, chapters }, (chapter) => openExercisesOf(chapter).length > 0);

/** The tour's step, if the learner is on the tour and has not turned to another chapter since they went to that step. */
export function tourStopOf(standing: Standing): TourStop | undefined {
  const { route, detour } = placeIn(standing);
  const isAside = detour !== undefined && openExercisesOf(detour).length > 0;
  return route.id === "tour" && !isAside ? eveningTour.stops[stepOf(standing.progress.tour)] : undefined;
}

/** The exercise that a step of the tour sets, unless it is passed. Its task is the cell "task-NAME". */
export function openExerciseOfStop(standing: Standing, { chapter, target }: TourStop): string | undefined {
  const id = "cell" in target ? target.cell.replace("task-", `${chapter}/`) : undefined;
  return id === undefined || isPassed(standing, id) ? undefined : id;
}

/** The chapter from which `next` goes on. Undefined before the learner has begun. */
export function latestChapter(standing: Standing): ChapterStanding | undefined {
  const { detour, latest } = placeIn(standing);
  const stop = tourStopOf(standing);
  return stop === undefined ? (detour ?? latest) : standing.chapters.find(({ id }) => id === stop.chapter);
}

/**
 * The first exercise without full points, in this order: the main exercises of `from` that were already checked, its
 * other main ones, those of the route's unfinished chapters from there on, those of the other unfinished chapters, and
 * then all others. On a teacher's weeks, `byWeeks` comes before all these.
 * @param ids the exercises that have checks, in reading order
 */
export function nextExercise(
  standing: Standing,
  ids: readonly string[],
  from: ChapterStanding | undefined,
): string | undefined {
  const { chapters } = standing;
  const { route, ahead } = placeIn(standing);
  const path = [...(from === undefined ? [] : [from]), ...beginningAt(ahead, from), ...chapters]
    .filter((chapter) => chapter === from || !chapterCompletionOf(chapter).done)
    .flatMap((chapter) => withMainTasks(chapter).exercises.map(({ id }) => id));
  const begun = checksOf(standing).flatMap(({ id }) => (from && openExercisesOf(from).includes(id) ? [id] : []));
  const due = route.id === "weeks" ? byWeeks(standing, from, begun) : [];
  const listed = standing.plan === undefined ? ids : chapters.flatMap(({ exercises }) => exercises.map(({ id }) => id));
  return [...due, ...begun, ...path, ...listed].find((id) => ids.includes(id) && !isPassed(standing, id));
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
 * The last checked exercise, if it lacks points and the learner has not named another chapter with `distlab next` since.
 * Otherwise the one that `next` shows.
 */
export function currentExercise(standing: Standing, ids: readonly string[]): string | undefined {
  const [check] = checksOf(standing);
  if (check !== undefined && ids.includes(check.id) && !isPassed(standing, check.id)) {
    const others = standing.chapters.filter((chapter) => chapter !== chapterOfExercise(standing, check.id));
    if (others.every(({ progress }) => (progress?.chosenAt ?? "") < check.at)) return check.id;
  }
  const stop = tourStopOf(standing);
  return (stop && openExerciseOfStop(standing, stop)) ?? nextExercise(standing, ids, latestChapter(standing));
}
