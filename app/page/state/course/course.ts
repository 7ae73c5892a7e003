/**
 * The course map: the list of chapters with the reader's progress. It is loaded at the start and on each return to the
 * home page, and updated locally in between.
 */
import { computed, signal, type ReadonlySignal } from "@preact/signals";
import { messageOf } from "../../../../lib/base/text/error-message";
import { isChapter, isShortAnswer } from "../../../course/notebook-ids";
import { formatCompletion, chapterCompletionOf, newlyCompletedTasks } from "../../../course/completion";
import { firstWeekOf } from "../../../course/plan/follow-plan";
import type { Week } from "../../../course/plan/plan";
import * as course from "../../client/course";
import { ownNotebookIds } from "../navigation/address";
import { predictionsMade } from "./predictions";

const loadedCourse = signal<course.CourseMap | null>(null);
/** The course map, including predictions made on this page since the map was loaded. */
export const currentCourse: ReadonlySignal<course.CourseMap | null> = computed(() => {
  const loaded = loadedCourse.value;
  const predictions = predictionsMade.value;
  if (loaded === null) return null;
  const chapters = loaded.chapters.map((chapter) => ({
    ...chapter,
    predictions: chapter.predictions.map((prediction) =>
      predictions.has(prediction.id) ? { ...prediction, answered: true } : prediction,
    ),
  }));
  return { ...loaded, chapters };
});
export const courseLoadError = signal<string | null>(null);

export function setLoadedCourse(loaded: course.CourseMap): void {
  for (const { id } of ownNotebooksOf(loaded)) ownNotebookIds.add(id);
  loadedCourse.value = loaded;
}

export async function loadCourse(): Promise<void> {
  try {
    setLoadedCourse(await course.loadMap());
    courseLoadError.value = null;
  } catch (error) {
    courseLoadError.value = messageOf(error);
  }
}

/** The course's numbered chapters. */
export const chaptersOf = (loaded: course.CourseMap | null): readonly course.Chapter[] =>
  loaded?.chapters.filter(isChapter) ?? [];
/** One of the course's unnumbered notebooks, unless this copy of the course leaves it out. */
export const courseNotebookOf = (loaded: course.CourseMap | null, wanted: string): course.Chapter | undefined =>
  loaded?.chapters.find(({ id, own }) => !own && id === wanted);
/** The course's brief notebooks that each answer one question. */
export const shortAnswersOf = (loaded: course.CourseMap | null): readonly course.Chapter[] =>
  loaded?.chapters.filter(({ id, own }) => !own && isShortAnswer(id)) ?? [];
/** The notebooks that the reader has created, which the map marks as `own`. */
export const ownNotebooksOf = (loaded: course.CourseMap | null): readonly course.Chapter[] =>
  loaded?.chapters.filter(({ own }) => own) ?? [];

export function chapterOf(id: string): course.Chapter | undefined {
  return currentCourse.value?.chapters.find((chapter) => chapter.id === id);
}

/** The week for which a chapter is held back, if this copy of the course lacks it for that reason. */
export function unpublishedWeekOf(id: string): Week | undefined {
  const map = loadedCourse.peek();
  const week = map?.chapters.some((chapter) => chapter.id === id) ? undefined : firstWeekOf(id, map?.weeks);
  return week?.publish === "nothing" ? week : undefined;
}

/** Whether a notebook is one of the course's, and so has an original to restore. */
export const isChapterOfCourse = ({ id }: { readonly id: string }): boolean => chapterOf(id)?.own === false;

/** How much of a chapter is done, 0 to 1. */
export const fractionDone = (chapter: course.Chapter): number => chapterCompletionOf(chapter).fraction;

/** The progress ring's accessible label: "40% done". */
export const progressLabel = (chapter: course.Chapter): string =>
  formatCompletion(chapterCompletionOf(chapter), chapter.progress !== null);

/** Updates a chapter's entry in the loaded map. */
function updateChapter(id: string, change: (chapter: course.Chapter) => Partial<course.Chapter>): void {
  const loaded = loadedCourse.peek();
  if (loaded === null) return;
  const chapters = loaded.chapters.map((chapter) => (chapter.id === id ? { ...chapter, ...change(chapter) } : chapter));
  loadedCourse.value = { ...loaded, chapters };
}

const chapterIdOfExercise = (id: string): string => id.split("/")[0] ?? "";

/** Records an exercise's best score in the map. */
export function recordBestScore(id: string, { best, passed }: Pick<course.ExerciseState, "best" | "passed">): void {
  updateChapter(chapterIdOfExercise(id), ({ exercises }) => ({
    exercises: exercises.map((exercise) => (exercise.id === id ? { ...exercise, best, passed } : exercise)),
  }));
}

/**
 * Has the store record a chapter as done as soon as this page completes it, so that it stays done if an update adds a
 * task. The store does that while it assembles the map (`withEarnedTasks`), so after a failure the next page does.
 */
export function recordCompletedChapters(): void {
  const isNewlyDone = (chapter: course.Chapter): boolean =>
    !isShortAnswer(chapter.id) && newlyCompletedTasks(chapter) !== null;
  const newlyDone = computed(() => currentCourse.value?.chapters.filter(isNewlyDone).length ?? 0);
  newlyDone.subscribe((count) => count > 0 && void course.loadMap().catch(() => undefined));
}

/** Marks a chapter as begun. Later changes of the reading position appear only when the map is reloaded. */
export function markChapterStarted(id: string, progress: course.ChapterProgress): void {
  if (chapterOf(id)?.progress === null) updateChapter(id, () => ({ progress }));
}
