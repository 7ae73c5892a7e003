/** The data formats of a static site, which `distlab site` writes and the page reads. */
import type { Stage } from "../../lib/course/grading/stages";
import type { ChapterQuestion } from "../course/prediction-questions";
import type { PreparedCell } from "../kernel/compiler/compiled-cell";
import type { CourseMap, ExerciseState, SearchIndexEntry } from "../course/api-types";

/** The key of the reader's work in browser storage. It is the same for every path on a host, and every version. */
export const courseId = "distributed-systems";

/** The site's manifest, which the page reads first: the URLs of all other files, relative to the site's root. */
export interface SiteManifest {
  /** The course's id in browser storage, independent of the site's path and version. */
  readonly id: string;
  /** Each file's URL, by its name without a content hash: "cells.js", "notebooks/05-two-generals.ipynb" … */
  readonly files: { readonly [name: string]: string };
  /** The URLs of the page's own assets, and of the pages of the "Famous failures" gallery. */
  readonly page: readonly string[];
  /** The chapters' pictures and the teacher's own files, which the next build removes if they are no longer published. */
  readonly copied?: readonly string[];
  /** Whether the site withholds no solution, which the next build keeps. */
  readonly hasAllSolutions?: boolean;
}

/** An exercise, including the hints and solutions that a server would send only on request. */
export interface SiteExercise {
  /** The code that the reader starts from; null for an exercise without a file. */
  readonly stub: string | null;
  /** The task as Markdown, from the stub's opening comment. */
  readonly task: string | null;
  readonly kind: ExerciseState["kind"];
  readonly form: ExerciseState["form"];
  readonly maxScore: number;
  readonly checksVersion: string;
  readonly hints: readonly string[];
  /** A note shown with the solution: how it may differ from other correct answers. */
  readonly difference: string;
  /** The choices of a prediction exercise. */
  readonly choices?: readonly string[] | undefined;
  /** The reference solution; null if the site was built without it. */
  readonly solution: string | null;
  readonly stages?: readonly Stage[] | undefined;
  /** Each stage's solution; null for a stage without one. */
  readonly stageSolutions?: readonly (string | null)[] | undefined;
  /** The code of each step of a lab, as a diff; null if its stage is not released. */
  readonly stepCodes?: readonly (string | null)[] | undefined;
}

/** The course data that every page needs: "course.json". */
export interface SiteCourse {
  /** The table of contents, without any progress. */
  readonly map: CourseMap;
  /** Each chapter's prediction questions, with their correct answers. */
  readonly chapters: readonly { readonly id: string; readonly questions: readonly ChapterQuestion[] }[];
}

/** The search entries: "findables.json". */
export type SiteSearchIndex = readonly SearchIndexEntry[];

/** Exercises by id. */
export interface SiteExercises {
  readonly [id: string]: SiteExercise;
}

/** The name of the file that holds a chapter's exercises. */
export const exercisesFile = (chapter: string): string => `notebooks/${chapter}.exercises.json`;

/** The name of the file that holds a chapter's records of earlier releases. */
export const recordsFile = (chapter: string): string => `notebooks/${chapter}.records.json`;

/** A cell's saved output, in nbformat. */
export type RecordedOutput = { readonly output_type: string; readonly [field: string]: unknown };

/**
 * A chapter's precompiled cells, in order. Declarations accumulate from cell to cell, so each cell stores only a diff
 * against the previous cell's.
 */
export interface CompiledChapter {
  readonly cells: readonly {
    readonly code: string;
    /** The compiler's result for `code`. */
    readonly cell: PreparedCell;
    /** The saved outputs of a cell that starts processes, and so cannot run in a browser. */
    readonly recorded?: readonly RecordedOutput[];
    /** `text` replaces the previous declarations, except their first `head` and last `tail` characters. */
    readonly declarations: { readonly head: number; readonly text: string; readonly tail: number };
  }[];
}

/** A diff of two texts: the lengths of their common prefix and suffix, and the new text in between. */
export function textDiffOf(before: string, text: string): CompiledChapter["cells"][number]["declarations"] {
  const maxCommonLength = Math.min(before.length, text.length);
  let head = 0;
  while (head < maxCommonLength && before[head] === text[head]) head += 1;
  let tail = 0;
  while (tail < maxCommonLength - head && before.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
  return { head, text: text.slice(head, text.length - tail), tail };
}

/** Looks up the cells that were compiled when the site was built. */
export interface PrecompiledCells {
  /** @param declarations the type declarations of the preceding cells */
  find(code: string, declarations: string): Promise<PrecompiledCell | undefined>;
}

export interface PrecompiledCell {
  /** The compiler's result for the cell's code. */
  readonly cell: PreparedCell;
  /** Saved outputs to show instead of running the cell. */
  readonly recorded?: readonly RecordedOutput[] | undefined;
}
