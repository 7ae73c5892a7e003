/** Arranges a learner's view of the course by the weeks of course.json, for the page and the command line. */
import type { Exercise } from "../api-types";
import { isUnfinished } from "../completion";
import { minutesLate, type CoursePlan, type Week } from "./plan";

/**
 * The chapters in the order of the weeks, followed by those that no week names and the file does not leave out.
 * Each gets its first `week`, or null.
 */
export function inOrderOfWeeks<Listed extends { readonly id: string }>(
  chapters: readonly Listed[],
  plan: Pick<CoursePlan, "weeks" | "leftOut"> | undefined,
): readonly (Listed & { readonly week?: number | null })[] {
  if (plan === undefined) return chapters;
  const order = plan.weeks.flatMap((week) => week.chapters);
  const rankOf = ({ id }: Listed): number => (order.includes(id) ? order.indexOf(id) : order.length);
  return chapters
    .filter(({ id }) => !plan.leftOut.includes(id))
    .toSorted((left, right) => rankOf(left) - rankOf(right))
    .map((chapter) => ({ ...chapter, week: firstWeekOf(chapter.id, plan.weeks)?.number ?? null }));
}

export const firstWeekOf = (chapter: string, weeks: readonly Week[] = []): Week | undefined =>
  weeks.find(({ chapters }) => chapters.includes(chapter));

type ScoredChapters = readonly {
  readonly exercises: readonly Pick<Exercise, "id" | "title" | "points" | "best" | "passed">[];
}[];

/** An exercise to hand in, with the learner's points. Both title and points stop at the week's last stage. */
export interface HandInItem {
  readonly id: string;
  readonly title: string;
  readonly earned: number;
  readonly points: number;
  readonly isDone: boolean;
}

export function handInOf({ handIn }: Week, chapters: ScoredChapters): readonly HandInItem[] {
  const exercises = chapters.flatMap((chapter) => chapter.exercises);
  return handIn.flatMap(({ id, upTo }) => {
    const exercise = exercises.find((one) => one.id === id);
    if (exercise === undefined) return [];
    const points = upTo?.points ?? exercise.points ?? 0;
    const title = upTo === undefined ? exercise.title : `${exercise.title}, up to stage ${upTo.stage}`;
    const isDone = upTo === undefined ? !isUnfinished(exercise) : exercise.best >= upTo.points;
    return { id, title, earned: Math.min(exercise.best, points), points, isDone };
  });
}

export const isOpen = ({ isDone }: HandInItem): boolean => !isDone;

/** "11 of 32 points", or "32 points" before any is earned. */
export function formatPoints(items: readonly HandInItem[]): string {
  const earned = items.reduce((sum, item) => sum + item.earned, 0);
  const points = items.reduce((sum, item) => sum + item.points, 0);
  return `${earned > 0 ? `${earned} of ` : ""}${points} ${points === 1 ? "point" : "points"}`;
}

/** The published weeks in which points are left to earn. Those whose deadline has passed come last. */
export function openWeeksOf(weeks: readonly Week[], chapters: ScoredChapters, now: number): readonly Week[] {
  const open = weeks.filter((week) => week.publish !== "nothing" && handInOf(week, chapters).some(isOpen));
  const isPast = ({ due = Infinity }: Week): number => Math.sign(minutesLate(now, due));
  return open.toSorted((left, right) => isPast(left) - isPast(right));
}

/** A deadline in the reader's time zone, such as "Fri 5 Feb, 18:00 CET". */
export function formatDue(due: number): string {
  const day = new Date(due).toLocaleDateString("en-GB", { weekday: "short", day: "numeric", month: "short" });
  const time = new Date(due).toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit", timeZoneName: "short" });
  return `${day.replace(",", "")}, ${time}`;
}
