/**
 * Carries what a site keeps in localStorage into a work file and back: the progress on "One evening", the reading
 * positions, and the origins of results that are not in their notebooks yet.
 */
import { isJsonFields, type JsonFields } from "../../../work/json-fields";
import type { Progress } from "../../../course/api-types";
import { exportEveningProgress, importEveningProgress } from "../../state/course/evening-tour-progress";
import { saveReadingPosition } from "../../state/navigation/reading-position";
import { exportOrigins, importOrigins } from "../../state/migrations/origins";

/**
 * @param paths the paths of the reader's files
 * @returns null if there is nothing to save
 */
export function exportLocalState(paths: readonly string[]): JsonFields | null {
  const evening = exportEveningProgress();
  const results = exportOrigins(paths);
  return evening === null && results === null ? null : { evening, results: results ?? {} };
}

/** @param importedPaths the files that now have the work file's version */
export function importLocalState({ evening, results }: JsonFields, importedPaths: ReadonlySet<string>): void {
  if (isJsonFields(evening)) importEveningProgress(evening);
  importOrigins(results, importedPaths);
}

/**
 * Copies the reading positions that an import has changed to localStorage, where a chapter reads them before it opens
 * the store.
 */
export function importReadingPositions(before: Progress, after: Progress): void {
  for (const [chapter, { cell }] of Object.entries(after.chapters))
    if (cell !== null && cell !== before.chapters[chapter]?.cell) saveReadingPosition(chapter, { cell });
}
