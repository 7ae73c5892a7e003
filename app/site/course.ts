/** Collects a site's course data: what the server would return for a new reader. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { grading } from "distlab";
import { findables } from "../course/find";
import { CourseReader } from "../course/map";
import type { ChapterInfo } from "../course/map";
import { homepageOf } from "../course/homepage";
import { isReleased, type Releases } from "../course/releases";
import { taskOf } from "../course/task";
import type { Chapter } from "../course/contract";
import type { SiteCourse, SiteExercise, SiteExercises, SiteFindables } from "./contents";

/** Normalizes line endings, so that a site built on Windows is identical. */
const textOf = (path: string): string => readFileSync(path, "utf8").replaceAll("\r\n", "\n");

function exerciseFrom(root: string, id: string, withSolutions: boolean, releases?: Releases): SiteExercise {
  const { checks, kind, hints, difference, choices, stages } = grading.loadExercise(root, id);
  const { stub, solution } = grading.exerciseFiles(root, id);
  const text = existsSync(stub) ? textOf(stub) : null;
  return {
    stub: text,
    task: text === null ? null : taskOf(text),
    kind,
    maxScore: grading.pointsOf({ checks }),
    hints,
    difference,
    choices,
    solution: withSolutions || isReleased(releases, id) ? textOf(solution) : null,
    stages,
    stageSolutions: stages
      ?.map((_stage, at) => grading.stageSolution(root, id, at + 1))
      .map((path, at) =>
        (withSolutions || isReleased(releases, id, at + 1)) && existsSync(path) ? textOf(path) : null,
      ),
  };
}

/** A chapter's entry in the map. Every page embeds the map, so unused fields are dropped. */
const chapterFrom = ({ questions, places: _places, ...info }: ChapterInfo, exercises: SiteExercises): Chapter => ({
  ...info,
  description: undefined,
  cells: [],
  exercises: info.exercises.map((one) => ({
    ...one,
    started: false,
    hasFile: (exercises[one.id]?.stub ?? null) !== null,
    best: 0,
  })),
  predictions: questions.map(({ id }) => ({ id, answered: false })),
  progress: null,
});

export interface WholeCourse {
  readonly withSolutions: boolean;
  readonly course: SiteCourse;
  readonly findables: SiteFindables;
  readonly exercises: SiteExercises;
  /** The meta descriptions for search engines, by notebook id. */
  readonly descriptions: ReadonlyMap<string, string | null>;
}

/** @param root the course's folder  @param paths of the chapters' notebooks; all of them by default */
export async function wholeCourse(
  root: string,
  withSolutions: boolean,
  paths?: readonly string[],
  releases?: Releases,
): Promise<WholeCourse> {
  const all = await new CourseReader({ course: root, learner: join(root, "app/dist/nobody") }).chapters();
  const chapters = all.filter(({ own, path }) => !own && paths?.includes(join(root, path)) !== false);
  const isThere = (id: string): boolean => chapters.some((chapter) => chapter.id === id);
  const ids = grading.exerciseIds(root).filter((id) => isThere(id.split("/")[0] ?? ""));
  const exercises = Object.fromEntries(ids.map((id) => [id, exerciseFrom(root, id, withSolutions, releases)]));
  const map = {
    title: "Distributed systems",
    homepage: homepageOf(root),
    chapters: chapters.map((chapter) =>
      chapterFrom({ ...chapter, prerequisites: chapter.prerequisites.filter(isThere) }, exercises),
    ),
    leftOff: null,
  };
  return {
    withSolutions,
    course: { map, chapters: chapters.map(({ id, questions }) => ({ id, questions })) },
    findables: await findables(chapters, join(root, "lib/dist")),
    exercises,
    descriptions: new Map(chapters.map(({ id, description, question }) => [id, description ?? question])),
  };
}
