/** What a chapter's number stands for, in a command or in course.json, where exercises are expected. */
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { exerciseOf } from "../notebook/exercise";
import { deeperSectionsOf } from "../notebook/going-deeper-sections";
import { parseNotebook } from "../notebook/nbformat";
import { readNotebook } from "../notebook/notebook";
import { optionalAmong } from "./chapter-headers";

/** Empty if the chapter is missing or cannot be read. */
function deeperExercisesOf(root: string, chapter: string): ReadonlySet<string> {
  try {
    const { cells } = readNotebook(parseNotebook(readFileSync(join(root, "notebooks", `${chapter}.ipynb`), "utf8")));
    return new Set(
      deeperSectionsOf(cells).flatMap((section) => section.cells.flatMap((cell) => exerciseOf(cell) ?? [])),
    );
  } catch {
    return new Set();
  }
}

const without = (ids: readonly string[], leftOut: ReadonlySet<string>): readonly string[] =>
  ids.every((id) => leftOut.has(id)) ? ids : ids.filter((id) => !leftOut.has(id));

/**
 * The exercises that a chapter's page totals: those outside its *Going deeper* sections, or all if it has no others.
 * @param ids all exercises of one chapter; at least one
 */
export const totalledAmong = (root: string, ids: readonly string[]): readonly string[] =>
  ids.length === 1 ? ids : without(ids, deeperExercisesOf(root, posix.dirname(ids[0]!)));

/** The exercises that are not optional, or all if there are no others. */
export const nonOptionalAmong = (root: string, ids: readonly string[]): readonly string[] =>
  without(ids, optionalAmong(root, ids));
