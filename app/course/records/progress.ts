/**
 * Describes .distlab/progress.json: what the reader has opened and run, and where they stopped. A field that is added
 * here is typed, validated, stored, merged and put on the course map (CONTRIBUTING.md has the recipe).
 */
import * as is from "./fields";

const stepPlace = is.record({
  /** The step's id. */
  id: is.required(is.id),
  /** The cell at the top of the window, and its offset below the toolbar in pixels. */
  cell: is.required(is.id),
  below: is.required(is.kind<number>("a number", Number.isFinite)),
});

export const chapterProgress = is.record(
  {
    /** When the chapter was first opened. */
    openedAt: is.required(is.time, is.lowest),
    /** The time of the latest visit; empty if that is not known. */
    lastAt: is.withDefault(is.text, ""),
    /** The id of the cell at which the reader stopped; null is the chapter's top. */
    cell: is.nullable(is.id, is.newest),
    /** The ids of the code cells that were run at least once. */
    ran: is.withDefault(is.setOf(is.id), []),
    /** When the reader last read on here, off the tour. Opening the chapter, or looking something up, does not count. */
    readAt: is.nullable({ ...is.time, merge: is.highest }),
    /** Where the reader stopped in a step of the tour. Unlike `cell`, it stays when they look something up. */
    step: is.optional(stepPlace),
    /** When the reader last chose to go on here, with `distlab next CHAPTER`. */
    chosenAt: is.optional(is.time, is.highest),
  },
  "lastAt",
);

const lastReadPosition = is.record(
  {
    chapter: is.required(is.id),
    /** The id of the cell that was in view or in use; null is the chapter's top. */
    cell: is.nullable(is.id, is.newest),
    /** When the reader was last there. */
    at: is.required(is.time),
  },
  "at",
);

const tourProgress = is.record(
  {
    /** The id of the reader's step; null while the reader is not following the tour. */
    current: is.nullable(is.id, is.newest),
    /** The ids of the finished steps. */
    done: is.withDefault(is.setOf(is.id), []),
    /** When the reader last went to a step or left the tour; empty if that is not known. */
    at: is.required(is.text),
  },
  "at",
);

const routeChoice = is.record(
  {
    /** A `RouteId` of app/course/route.ts. Null, or one that this course lacks, stands for the default route. */
    id: is.nullable(is.id, is.newest),
    /** When the reader chose it; empty if that is not known. */
    at: is.required(is.text),
  },
  "at",
);

export const progress = is.record({
  /** By chapter id. Only chapters that were opened have an entry. */
  chapters: is.withDefault(is.tableOf(chapterProgress), {}),
  /** The position at which the reader stopped reading. */
  leftOff: is.nullable(lastReadPosition),
  /** The progress on the tour "One evening". Missing until the reader has begun it. */
  tour: is.optional(tourProgress),
  /** The route that the reader has chosen. Missing until they choose one. */
  route: is.optional(routeChoice),
});

export type ChapterProgress = is.ValueOf<typeof chapterProgress>;
export type LastReadPosition = is.ValueOf<typeof lastReadPosition>;
export type TourProgress = is.ValueOf<typeof tourProgress>;
export type StepPlace = is.ValueOf<typeof stepPlace>;
export type RouteChoice = is.ValueOf<typeof routeChoice>;
export type Progress = is.ValueOf<typeof progress>;
