// Computes how much of a chapter the learner has completed, for the page and the command line. A chapter's main tasks
// are its exercises and predictions outside the optional deeper sections. It is done when those exercises are passed
// and those predictions are answered, and stays done if a later release adds a task (see `earlierTasks`).
import type { Exercise, TaskIds } from "./api-types";

/** A chapter's exercises and predictions, with the learner's results. */
export interface ChapterTasks {
  readonly exercises: readonly Pick<Exercise, "id" | "points" | "best" | "passed">[];
  readonly predictions: readonly { readonly id: string; readonly answered: boolean }[];
  readonly deeper?: TaskIds | undefined;
  /** The sets of main tasks with which this learner has completed the chapter. */
  readonly earlierTasks?: readonly TaskIds[] | undefined;
}

export interface ChapterCompletion {
  /** The number of exercises with full points, out of `exercises`. */
  readonly passed: number;
  readonly exercises: number;
  /** The number of answered questions, out of `predictions`. */
  readonly answered: number;
  readonly predictions: number;
  /** How much is done, from 0 to 1. An unfinished exercise counts by its best points. */
  readonly fraction: number;
  readonly done: boolean;
}

/** Whether an exercise is left to do. One without `points` is a file that the reader added, and has no checks to pass. */
export const isUnfinished = ({ points, passed }: Pick<Exercise, "points" | "passed">): boolean =>
  points !== null && !passed;

/** A chapter without the exercises and predictions of its deeper sections. */
export const withMainTasks = <Tasks extends ChapterTasks>(chapter: Tasks): Tasks => ({
  ...chapter,
  exercises: chapter.exercises.filter(({ id }) => !chapter.deeper?.exercises.includes(id)),
  predictions: chapter.predictions.filter(({ id }) => !chapter.deeper?.predictions.includes(id)),
});

/** The learner's points on a chapter's main path, out of `total`, and those from its deeper exercises. */
export function chapterPointsOf(chapter: ChapterTasks): { earned: number; total: number; deeper: number } {
  const earnedIn = ({ exercises }: ChapterTasks): number =>
    exercises.reduce((sum, { best, points }) => sum + Math.min(best, points ?? 0), 0);
  const main = withMainTasks(chapter);
  const total = main.exercises.reduce((sum, { points }) => sum + (points ?? 0), 0);
  return { earned: earnedIn(main), total, deeper: earnedIn(chapter) - earnedIn(main) };
}

/**
 * Whether the learner's results still cover `tasks`, one entry of `earlierTasks`. A task that the chapter no longer has
 * is not required. Any score above 0 counts, because an exercise's maximum may have risen since it was passed.
 */
const hasCompleted = ({ exercises, predictions }: ChapterTasks, tasks: TaskIds): boolean =>
  exercises.every(({ id, best }) => best > 0 || !tasks.exercises.includes(id)) &&
  predictions.every(({ id, answered }) => answered || !tasks.predictions.includes(id));

export function chapterCompletionOf(chapter: ChapterTasks): ChapterCompletion {
  const { exercises, predictions } = withMainTasks(chapter);
  const graded = exercises.filter(({ points }) => points !== null);
  const unfinished = graded.filter(isUnfinished);
  const passed = graded.length - unfinished.length;
  const answered = predictions.filter((prediction) => prediction.answered).length;
  const taskCount = graded.length + predictions.length;
  const wasDone = chapter.earlierTasks?.some((tasks) => hasCompleted(chapter, tasks)) === true;
  const partlyPassed = unfinished.reduce((sum, { points, best }) => sum + best / points!, 0);
  const fraction = wasDone ? 1 : (passed + partlyPassed + answered) / Math.max(1, taskCount);
  return {
    passed,
    exercises: graded.length,
    answered,
    predictions: predictions.length,
    fraction,
    done: fraction === 1,
  };
}

/** Today's main tasks, if the chapter is done with them and with none of its `earlierTasks`; otherwise null. */
export function newlyCompletedTasks(chapter: ChapterTasks): TaskIds | null {
  if (!chapterCompletionOf(chapter).done || chapter.earlierTasks?.some((tasks) => hasCompleted(chapter, tasks)))
    return null;
  const { exercises, predictions } = withMainTasks(chapter);
  return {
    exercises: exercises.flatMap(({ id, points }) => (points === null ? [] : id)),
    predictions: predictions.map(({ id }) => id),
  };
}

/** A label such as "40% done" or "not begun". */
export function formatCompletion({ fraction, done }: ChapterCompletion, wasOpened: boolean): string {
  if (done) return "done";
  // Partial progress is never rounded to 0% or 100%.
  if (fraction > 0) return `${Math.min(99, Math.max(1, Math.round(fraction * 100)))}% done`;
  return wasOpened ? "begun" : "not begun";
}
