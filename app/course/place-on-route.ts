/**
 * `placeOf` finds where a learner goes on along their route. The first page and `distlab next` both use it, so that they
 * agree. Three acts move the place: reading on in a chapter of the route, a check, and `distlab next CHAPTER`.
 */
import type { Chapter, Exercise, LabOffer } from "./api-types";
import { chapterCompletionOf, isUnfinished, withMainTasks, type ChapterTasks } from "./completion";
import { isTourChapter } from "./tour-passages";
import { endOfShortCut, followedRouteOf, type CourseRoute, type RoutedChapter, type RoutedCourse } from "./route";

export interface WorkedChapter extends RoutedChapter, Pick<Chapter, "offers" | "progress"> {
  readonly exercises: readonly Pick<Exercise, "id" | "points" | "best" | "passed" | "stage" | "checkedAt">[];
}

/** The ids of the chapter's main exercises that lack points, in the chapter's order. */
export const openExercisesOf = (chapter: ChapterTasks): readonly string[] =>
  withMainTasks(chapter)
    .exercises.filter(isUnfinished)
    .map(({ id }) => id);

/**
 * An offer is a chapter's invitation to build some stages of a lab. It is done once the reader has full points for the
 * lab, or has got beyond the offer's `lastStage`.
 */
export function isOfferDone(chapters: readonly WorkedChapter[], offer: LabOffer): boolean {
  const lab = chapters.flatMap(({ exercises }) => exercises).find(({ id }) => id === offer.exercise);
  return lab !== undefined && (lab.passed || (lab.stage ?? 1) > (offer.lastStage ?? Infinity));
}

export interface Place<Listed> {
  readonly route: CourseRoute<Listed>;
  /** The chapter to which the place was last moved. It may be finished. Undefined before the first move, and on the tour. */
  readonly latest: Listed | undefined;
  /** The route's chapters in the order in which to go on: from the place to the end, and then the skipped ones. */
  readonly ahead: readonly Listed[];
  /** A chapter off the route that the learner has checked or named since they last moved on the route, or chose it. */
  readonly detour: Listed | undefined;
}

/** The chapters from `first` on, and then those before it. In their own order if `first` is not among them. */
export function beginningAt<Listed>(chapters: readonly Listed[], first: Listed | undefined): readonly Listed[] {
  const start = first === undefined ? 0 : Math.max(0, chapters.indexOf(first));
  return [...chapters.slice(start), ...chapters.slice(0, start)];
}

const newestOf = (times: readonly (string | null | undefined)[]): string =>
  times.reduce<string>((newest, at) => (at && at > newest ? at : newest), "");

/** The chapter with the newest time after `since`. */
function newestBy<Listed>(
  chapters: readonly Listed[],
  timeOf: (chapter: Listed) => string,
  since = "",
): Listed | undefined {
  const newest = newestOf(chapters.map(timeOf));
  return newest > since ? chapters.find((chapter) => timeOf(chapter) === newest) : undefined;
}

/**
 * @param hasWorkLeft whether a chapter is unfinished. Rereading a finished one does not move the place. The terminal's
 *   version ignores predictions, which cannot be answered there
 */
export function placeOf<Listed extends WorkedChapter>(
  course: RoutedCourse<Listed>,
  hasWorkLeft = (chapter: Listed): boolean => !chapterCompletionOf(chapter).done,
): Place<Listed> {
  const route = followedRouteOf(course);
  const tourAt = course.tour?.at ?? "";
  const movedAt = (chapter: Listed, readAt?: string | null): string => {
    const at = newestOf([readAt, ...chapter.exercises.map(({ checkedAt }) => checkedAt)]);
    // The tour's exercise in chapter 14 must not send a learner past chapters 01 to 13 afterwards.
    const isOfTour = isTourChapter(chapter.id) && (route.id === "tour" || at <= tourAt);
    return newestOf([isOfTour ? null : at, chapter.progress?.chosenAt]);
  };
  const movedOnRouteAt = (chapter: Listed): string =>
    movedAt(chapter, hasWorkLeft(chapter) ? chapter.progress?.readAt : null);

  // The lab of a finished short cut stays the place, until the learner moves on along the default route.
  const end = endOfShortCut(course);
  const onRoute = end === undefined ? route.chapters : [...route.chapters, end.lab];
  const latest = newestBy(onRoute, movedOnRouteAt);
  const isPastEnd = latest === end?.lab && route.id !== course.route?.id;
  const offRoute = course.chapters.filter((chapter) => !onRoute.includes(chapter));
  const since = newestOf([latest && movedOnRouteAt(latest), course.route?.at, tourAt]);
  return {
    route,
    latest,
    ahead: beginningAt(route.chapters, isPastEnd ? end?.next : latest),
    detour: newestBy(offRoute, (chapter) => movedAt(chapter), since),
  };
}
