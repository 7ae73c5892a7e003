/**
 * The course's map: loaded at the start and whenever the reader comes back to the home page, and changed at once by
 * what the reader does meanwhile.
 */
import { computed, signal, type ReadonlySignal } from "@preact/signals";
import { galleryId, isShortAnswer } from "../../course/numbered";
import { standingInWords, standingOf } from "../../course/standing";
import * as course from "../client/course";
import { ownIds } from "./address";
import { predictionsMade } from "./predictions";

export interface Course {
  readonly map: course.CourseMap;
  readonly isCourse: boolean;
}

const loadedCourse = signal<Course | null>(null);
/** The course map, including predictions made on this page since the map was loaded. */
export const theCourse: ReadonlySignal<Course | null> = computed(() => {
  const [known, made] = [loadedCourse.value, predictionsMade.value];
  if (known === null) return null;
  const chapters = known.map.chapters.map((chapter) => ({
    ...chapter,
    predictions: chapter.predictions.map((one) => (made.has(one.id) ? { ...one, answered: true } : one)),
  }));
  return { ...known, map: { ...known.map, chapters } };
});
export const courseFailed = signal<string | null>(null);

export function know(loaded: Course): void {
  for (const { id } of notebooksOf(loaded)) ownIds.add(id);
  loadedCourse.value = loaded;
}

export async function loadCourse(): Promise<void> {
  try {
    know(await course.loadMap());
    courseFailed.value = null;
  } catch (error) {
    courseFailed.value = error instanceof Error ? error.message : String(error);
  }
}

/** The course's numbered chapters, its gallery, its short answers, and the notebooks that the reader has made. */
export const chaptersOf = (known: Course | null): readonly course.Chapter[] =>
  known?.map.chapters.filter(({ id, own }) => !own && id !== galleryId && !isShortAnswer(id)) ?? [];
export const galleryOf = (known: Course | null): course.Chapter | undefined =>
  known?.map.chapters.find(({ id, own }) => !own && id === galleryId);
export const shortAnswersOf = (known: Course | null): readonly course.Chapter[] =>
  known?.map.chapters.filter(({ id, own }) => !own && isShortAnswer(id)) ?? [];
export const notebooksOf = (known: Course | null): readonly course.Chapter[] =>
  known?.map.chapters.filter(({ own }) => own) ?? [];

export function chapterOf(id: string): course.Chapter | undefined {
  return theCourse.value?.map.chapters.find((chapter) => chapter.id === id);
}

/** Whether a notebook is one of the course's, and so has an original to restore. */
export const isChapterOfCourse = ({ id, isCourse }: { readonly id: string; readonly isCourse: boolean }): boolean =>
  isCourse && chapterOf(id)?.own === false;

/** How much of a chapter is done, 0 to 1. */
export const shareDone = (chapter: course.Chapter): number => standingOf(chapter).share;

/** The progress ring's accessible label: "40% done". */
export const progressLabel = (chapter: course.Chapter): string =>
  standingInWords(standingOf(chapter), chapter.progress !== null);

/** The points of a chapter's exercises: those earned, and all. Null where there are none to earn. */
export function pointsOf(chapter: course.Chapter): { readonly earned: number; readonly all: number } | null {
  const all = chapter.exercises.reduce((sum, { points }) => sum + (points ?? 0), 0);
  const earned = chapter.exercises.reduce((sum, { best }) => sum + best, 0);
  return all === 0 ? null : { earned: Math.min(earned, all), all };
}

/** Updates a chapter's entry in the loaded map. */
function note(id: string, change: (chapter: course.Chapter) => Partial<course.Chapter>): void {
  const known = loadedCourse.peek();
  if (known === null) return;
  const chapters = known.map.chapters.map((one) => (one.id === id ? { ...one, ...change(one) } : one));
  loadedCourse.value = { ...known, map: { ...known.map, chapters } };
}

const chapterIn = (id: string): string => id.split("/")[0] ?? "";

/** Records an exercise's best score in the map. */
export function noteBest(id: string, best: number): void {
  note(chapterIn(id), ({ exercises }) => ({
    exercises: exercises.map((one) => (one.id === id ? { ...one, best } : one)),
  }));
}

/** Marks a chapter as begun. Later changes of the reading position appear only when the map is reloaded. */
export function noteBegun(id: string, progress: course.ChapterProgress): void {
  if (chapterOf(id)?.progress === null) note(id, () => ({ progress }));
}
