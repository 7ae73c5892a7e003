/** The main tasks of each chapter in earlier releases, so that an update never takes a reader's "done" away. */
import { mainPathOf } from "../notebook/deeper";
import { exerciseOf } from "../notebook/exercise";
import type { Notebook } from "../notebook/notebook";
import { questionOf } from "../notebook/prediction";
import type { TaskIds } from "./contract";
import recorded from "./released-tasks.json";

/** The contents of released-tasks.json, by chapter. `npm run release` writes it. */
export type ReleasedTasks = { readonly [chapter: string]: readonly TaskIds[] };

const released: ReadonlyMap<string, readonly TaskIds[]> = new Map(Object.entries(recorded));

function mainTasksIn(notebook: Notebook): TaskIds {
  const cells = mainPathOf(notebook.cells);
  return {
    exercises: cells.flatMap((cell) => exerciseOf(cell) ?? []),
    predictions: cells.flatMap((cell) => questionOf(cell)?.id ?? []),
  };
}

const includesAll = (whole: TaskIds, part: TaskIds): boolean =>
  part.exercises.every((id) => whole.exercises.includes(id)) &&
  part.predictions.every((id) => whole.predictions.includes(id));

/** Adds a release's chapter to its record. A set that includes another one is left out, since it decides nothing. */
export function withTasksOf(notebook: Notebook, sets: readonly TaskIds[]): readonly TaskIds[] {
  const added = mainTasksIn(notebook);
  if (added.exercises.length === 0 || sets.some((set) => includesAll(added, set))) return sets;
  return [...sets.filter((set) => !includesAll(set, added)), added];
}

/** The earlier sets that lack one of today's main tasks; undefined if there is none. */
export function earlierTasksOf(chapter: string, today: Notebook): readonly TaskIds[] | undefined {
  const main = mainTasksIn(today);
  const sets = (released.get(chapter) ?? []).filter((set) => !includesAll(set, main));
  return sets.length === 0 ? undefined : sets;
}
