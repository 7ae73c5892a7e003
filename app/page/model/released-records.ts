/**
 * Loads the records of the releases. The page's build replaces this file with one that has a script for each chapter
 * (`splitRecordsPlugin`), so that a reader does not download those of all chapters.
 */
import type { ReleaseRecords } from "../../course/earlier-chapter-versions";

/** Records that cover at least this chapter. */
export const loadRecords = async (_chapter: string): Promise<ReleaseRecords> =>
  (await import("../../course/released-chapters.json")).default as ReleaseRecords;
