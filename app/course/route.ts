/**
 * A route is a way through the course, which the learner chooses: the tour "One evening", the whole course, a short cut,
 * or a teacher's weeks. `followedRouteOf` says which one they are on, and `neighboursOf` where *Next* leads.
 * place-on-route.ts finds their place on it.
 */
import { chapterCompletionOf, type ChapterTasks } from "./completion";
import type { Chapter, CourseMap, ExerciseFacts } from "./api-types";
import { hasEveningTour, stepOf } from "./tour-passages";
import { isChapter } from "./notebook-ids";
import { isOptionalChapter, type PlacedChapter } from "./reading-order";

/** Where the whole course ends. */
export const finish = { chapter: "20-capstone", target: { section: "your-bank" }, title: "Your bank" } as const;

/** The numbers of each short cut's chapters, in its order. A short cut ends with a lab. short-cuts.ts describes them. */
const shortCutNumbers = { service: [1, 2, 3, 4, 5, 6, 21, 18, 22, 26], raft: [14, 15, 24] };

export type ShortCutId = keyof typeof shortCutNumbers;
export type RouteId = "weeks" | "course" | "tour" | ShortCutId;

export interface RoutedChapter extends ChapterTasks, PlacedChapter, Pick<Chapter, "own"> {}

/** The course's notebooks, with the learner's choice of a route and their steps on the tour. */
export interface RoutedCourse<Listed> extends Pick<CourseMap, "route" | "tour"> {
  readonly chapters: readonly Listed[];
}

export interface CourseRoute<Listed> {
  readonly id: RouteId;
  /** Empty for the tour, which has steps instead (tour-passages.ts). */
  readonly chapters: readonly Listed[];
}

/** The chapters that are not optional: those of a teacher's weeks, or else 01 to 20 and any that a teacher has added. */
function defaultRouteOf<Listed extends RoutedChapter>(notebooks: readonly Listed[]): CourseRoute<Listed> {
  const all = notebooks.filter(isChapter);
  const required = all.filter((chapter) => !isOptionalChapter(chapter));
  const id = all.some(({ week }) => week !== undefined) ? "weeks" : "course";
  // A teacher's selection may have only optional chapters.
  return { id, chapters: required.length > 0 ? required : all };
}

/** The routes whose chapters this copy of the course has, the default first. */
export function routesOf<Listed extends RoutedChapter>(notebooks: readonly Listed[]): readonly CourseRoute<Listed>[] {
  const all = notebooks.filter(isChapter);
  const routes = [defaultRouteOf(notebooks)];
  if (routes[0]!.id === "weeks" && all.some(({ id }) => id === finish.chapter)) {
    const required = all.filter(({ id }) => !isOptionalChapter({ id }));
    routes.push({ id: "course", chapters: required.toSorted((left, right) => left.id.localeCompare(right.id)) });
  }
  if (hasEveningTour(notebooks)) routes.push({ id: "tour", chapters: [] });
  for (const [id, numbers] of Object.entries(shortCutNumbers)) {
    const chapters = numbers.flatMap((number) => all.find((chapter) => Number.parseInt(chapter.id) === number) ?? []);
    if (chapters.length === numbers.length) routes.push({ id: id as ShortCutId, chapters });
  }
  return routes;
}

/** The tour is finished after its last step, and a short cut when its lab is passed. The other routes lead nowhere else. */
export function isFinished({ id, chapters }: CourseRoute<RoutedChapter>, { tour }: Pick<CourseMap, "tour">): boolean {
  if (!(id in shortCutNumbers)) return id === "tour" && stepOf(tour) < 0;
  const { passed, exercises } = chapterCompletionOf(chapters.at(-1)!);
  return passed === exercises;
}

const chosenRouteOf = <Listed extends RoutedChapter>(course: RoutedCourse<Listed>): CourseRoute<Listed> | undefined =>
  routesOf(course.chapters).find(({ id }) => id === course.route?.id);

/** The route that the learner has chosen. The default if there is none, or if it is finished or unavailable. */
export function followedRouteOf<Listed extends RoutedChapter>(course: RoutedCourse<Listed>): CourseRoute<Listed> {
  const chosen = chosenRouteOf(course);
  return chosen === undefined || isFinished(chosen, course) ? defaultRouteOf(course.chapters) : chosen;
}

/**
 * If the learner has chosen a short cut, its lab, and the chapter in which the default route goes on after that lab: the
 * first unfinished one that the short cut has left out.
 */
export function endOfShortCut<Listed extends RoutedChapter>(
  course: RoutedCourse<Listed>,
): { readonly lab: Listed; readonly next: Listed | undefined } | undefined {
  const chosen = chosenRouteOf(course);
  if (chosen === undefined || !(chosen.id in shortCutNumbers)) return undefined;
  const leftOut = defaultRouteOf(course.chapters).chapters.filter((chapter) => !chosen.chapters.includes(chapter));
  return { lab: chosen.chapters.at(-1)!, next: leftOut.find((chapter) => !chapterCompletionOf(chapter).done) };
}

/**
 * The chapters before and after the chapter `id` on the learner's route. Off the route, and beyond its ends, they are its
 * neighbours in the list of chapters. It reads no times, which the cache of prerendered pages ignores.
 */
export function neighboursOf<Listed extends RoutedChapter>(
  course: RoutedCourse<Listed>,
  id: string,
): { readonly previous: Listed | undefined; readonly next: Listed | undefined } {
  const lists = [followedRouteOf(course).chapters, course.chapters.filter(isChapter)];
  const at = (distance: number): Listed | undefined =>
    lists.flatMap((list) => {
      const index = list.findIndex((chapter) => chapter.id === id);
      return index < 0 ? [] : (list[index + distance] ?? []);
    })[0];
  const end = endOfShortCut(course);
  return { previous: at(-1), next: end?.lab.id === id ? end.next : at(1) };
}

interface TimedChapter extends Pick<Chapter, "minutes" | "deeper"> {
  readonly exercises: readonly (ExerciseFacts & { readonly id: string })[];
}

/** The exercises outside a chapter's deeper sections that have an estimate of their minutes. */
export const mainExercisesOf = ({ exercises, deeper }: TimedChapter): TimedChapter["exercises"] =>
  exercises.filter(({ id, minutes }) => minutes !== undefined && !deeper?.exercises.includes(id));

/** How long the main paths of these chapters take. */
export function totalMinutesOf(chapters: readonly TimedChapter[]): { reading: number; withExercises: number } {
  const reading = chapters.reduce((sum, { minutes }) => sum + (minutes ?? 0), 0);
  const solving = chapters.flatMap(mainExercisesOf).reduce((sum, { minutes }) => sum + (minutes ?? 0), 0);
  return { reading, withExercises: reading + solving };
}
