// Imports a learner's work from another copy of the course, which is only read. In a conflict, the newer version wins
// and the other is backed up. Importing is idempotent.
import { existsSync } from "node:fs";
import { readFile, stat, utimes } from "node:fs/promises";
import { dirname, join } from "node:path";
import { chapterDigestsOf } from "./chapter-file";
import { ChapterCopies } from "./chapter-copies";
import { changedCellsSince } from "../chapter-digests";
import { listFilesBelow, backUpContent, makeFolder, readIfPresent, writeAtomically } from "./files";
import { mergeRecords, type MergedRecords } from "../merge-records";
import { findWork, isStub } from "./find-work";
import type { LearnerFile, LearnerChapter } from "./find-work";
import type { CourseFolders } from "../../course/folders";
import { DiskStore } from "./disk-store";

export interface ImportReport {
  /** The paths of the imported answers and other files. */
  readonly files: string[];
  /** The imported chapters, with the number of edited cells. */
  readonly chapters: { readonly path: string; readonly edited: number }[];
  /** The conflicts: which copy won, and the path of the other version's backup. */
  readonly conflicts: { readonly path: string; readonly winner: "this" | "other"; readonly backupPath: string }[];
  /** The numbers of run cells, predictions and exercises in the other copy's records. */
  readonly recordCounts: MergedRecords["counts"];
  /** The paths of the other copy's record files (progress, predictions, points) that cannot be parsed. */
  readonly unreadable: readonly string[];
}

type FileReport = Omit<ImportReport, "recordCounts" | "unreadable">;

/** @param from the other copy's folder */
export async function importLearnerWork(from: string, folders: CourseFolders): Promise<ImportReport> {
  const report: FileReport = { files: [], chapters: [], conflicts: [] };
  const { chapters, files } = await findWork(from, folders.course);
  for (const file of files) await importFile(file, folders, report);
  for (const chapter of chapters) await importChapter(chapter, folders, report);
  const otherStore = new DiskStore({ course: from, learner: from });
  const {
    counts: recordCounts,
    superseded,
    damagedPaths,
  } = await mergeRecords(otherStore, new DiskStore(folders), new Set(report.files));
  if (superseded !== null) {
    // `count` predictions lost to a newer answer; `theirCount` of them were the other copy's.
    const { count, theirCount, backupPath } = superseded;
    const wins = { this: theirCount, other: count - theirCount };
    for (const winner of ["this", "other"] as const)
      if (wins[winner] > 0) report.conflicts.push({ path: `${wins[winner]} predictions`, winner, backupPath });
  }
  for (const path of await listFilesBelow(from, ".distlab/kept")) {
    const targetPath = join(folders.learner, ...path.split("/"));
    if (!existsSync(targetPath)) await writeWithTime(targetPath, await readFile(join(from, path)), new Date());
  }
  return { ...report, recordCounts, unreadable: damagedPaths };
}

async function writeWithTime(targetPath: string, content: Buffer, changedAt: Date): Promise<void> {
  await makeFolder(dirname(targetPath));
  await writeAtomically(targetPath, content);
  // Preserve the modification time, which decides conflicts in the next import.
  await utimes(targetPath, changedAt, changedAt);
}

/**
 * Returns whether the other copy's version should be written here. In a conflict, backs up the older version.
 * @param mine the current content of `targetPath`; null if it holds none of the learner's work
 */
async function resolveConflict(
  theirs: LearnerFile,
  targetPath: string,
  mine: Buffer | null,
  { learner }: CourseFolders,
  { conflicts }: FileReport,
) {
  if (mine === null) return true;
  if (mine.equals(theirs.content)) return false;
  const isNewer = theirs.changedAt > (await stat(targetPath)).mtime;
  const backupPath = await backUpContent(learner, theirs.path, isNewer ? mine : theirs.content, new Date());
  conflicts.push({ path: theirs.path, winner: isNewer ? "other" : "this", backupPath });
  return isNewer;
}

async function importFile(theirs: LearnerFile, folders: CourseFolders, report: FileReport): Promise<void> {
  const targetPath = join(folders.learner, ...theirs.path.split("/"));
  const current = await readIfPresent(targetPath);
  const mine = current !== null && (await isStub([folders.course], theirs.path, current)) ? null : current;
  if (!(await resolveConflict(theirs, targetPath, mine, folders, report))) return;
  await writeWithTime(targetPath, theirs.content, theirs.changedAt);
  report.files.push(theirs.path);
}

async function importChapter(theirs: LearnerChapter, folders: CourseFolders, report: FileReport): Promise<void> {
  const copies = new ChapterCopies(folders);
  const name = theirs.path.slice("notebooks/".length);
  const targetPath = copies.pathOf(name);
  const [current, base] = await Promise.all([readIfPresent(targetPath), copies.readBase(name)]);
  // `base` has the digests of the chapter as it was copied. An unchanged copy holds none of the learner's work.
  const mine = current !== null && base !== null && chapterDigestsOf(current).file === base.file ? null : current;
  if (!(await resolveConflict(theirs, targetPath, mine, folders, report))) return;
  await copies.put(name, theirs.content, theirs.base);
  await utimes(targetPath, theirs.changedAt, theirs.changedAt);
  const { edited } = changedCellsSince(theirs.base, chapterDigestsOf(theirs.content));
  report.chapters.push({ path: theirs.path, edited: edited.length });
}
