/** What a site of static files consists of: `distlab site` writes it, and the page reads it. */
import type { Stage } from "../../lib/grade/stages";
import type { ChapterQuestion } from "../course/questions";
import type { PreparedCell } from "../kernel/prepared";
import type { CourseMap, ExerciseState, Findable } from "../course/contract";

/** Names the course in readers' browsers: their work is found again under it, at every address of a host and in every version. */
export const courseId = "distributed-systems";

/** The first file that the page reads: where all others are, relative to the site's root. */
export interface SiteList {
  /** Names the course in the reader's browser, whatever its address and version are. */
  readonly id: string;
  /** By the name that each has in the build: "cells.js", "course.json", "notebooks/05-two-generals.ipynb" … */
  readonly files: { readonly [name: string]: string };
  /** Of the page itself, and the pages of famous failures. */
  readonly page: readonly string[];
}

/** An exercise, with what a server would tell only when it is asked. */
export interface SiteExercise {
  /** Null for an exercise without a file. */
  readonly stub: string | null;
  readonly task: string | null;
  readonly kind: ExerciseState["kind"];
  readonly maxScore: number;
  readonly hints: readonly string[];
  readonly difference: string;
  /** Of a prediction. */
  readonly choices?: readonly string[] | undefined;
  /** Null where the site was made without solutions. */
  readonly solution: string | null;
  readonly stages?: readonly Stage[] | undefined;
  /** One for each stage; null where it has none of its own. */
  readonly stageSolutions?: readonly (string | null)[] | undefined;
}

/** What every page needs: "course.json". */
export interface SiteCourse {
  /** As somebody sees it who has not begun. */
  readonly map: CourseMap;
  readonly chapters: readonly { readonly id: string; readonly questions: readonly ChapterQuestion[] }[];
}

/** What one can search for: "findables.json". */
export type SiteFindables = readonly Findable[];

/** By their ids. */
export interface SiteExercises {
  readonly [id: string]: SiteExercise;
}

/** The file with the exercises of a chapter. */
export const exercisesFile = (chapter: string): string => `notebooks/${chapter}.exercises.json`;

/** An output as nbformat has it. */
export type RecordedOutput = { readonly output_type: string; readonly [field: string]: unknown };

/**
 * A chapter's cells, compiled one after the other. Their declarations grow from cell to cell: of each only that is there
 * which differs from the one before.
 */
export interface CompiledChapter {
  readonly cells: readonly {
    readonly code: string;
    readonly cell: PreparedCell;
    /** What the notebook shows, where a browser cannot run the cell: it needs processes. */
    readonly recorded?: readonly RecordedOutput[];
    readonly declarations: { readonly head: number; readonly text: string; readonly tail: number };
  }[];
}

/** What `text` has between its common beginning and end with the text before it. */
export function differenceOf(before: string, text: string): CompiledChapter["cells"][number]["declarations"] {
  const most = Math.min(before.length, text.length);
  let head = 0;
  while (head < most && before[head] === text[head]) head += 1;
  let tail = 0;
  while (tail < most - head && before.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
  return { head, text: text.slice(head, text.length - tail), tail };
}

/** Cells that were compiled when the site was made. */
export interface PublishedCells {
  /** @param declarations what the cells before it have declared */
  find(code: string, declarations: string): Promise<PublishedCell | undefined>;
}

export interface PublishedCell {
  readonly cell: PreparedCell;
  /** Shown instead of a run. */
  readonly recorded?: readonly RecordedOutput[] | undefined;
}
