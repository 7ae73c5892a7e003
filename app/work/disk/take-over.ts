// Imports a learner's work from another copy of the course, which is only read. In a conflict, the newer version wins
// and the other is backed up. Importing is idempotent.
import { existsSync } from "node:fs";
import { readFile, stat, utimes } from "node:fs/promises";
import { dirname, join } from "node:path";
import { baseOf } from "./chapter-base";
import { ChapterCopies } from "./chapter-copies";
import { changesSince } from "../chapter-marks";
import { filesBelow, keepAside, makeFolder, readIfPresent, writeAtomically } from "./files";
import { mergeRecords, type MergedRecords } from "../merge-records";
import { findWork, isStub } from "./other-copy";
import type { Written, WrittenChapter } from "./other-copy";
import type { Places } from "../../course/places";
import { DiskStore } from "./disk-store";

export interface TakenOver {
  /** The imported answers and other files. */
  readonly files: string[];
  /** The imported chapters, with the number of edited cells. */
  readonly chapters: { readonly path: string; readonly edited: number }[];
  /** The conflicts: which copy won, and the path of the other version's backup. */
  readonly both: { readonly path: string; readonly counts: "this" | "other"; readonly kept: string }[];
  /** The numbers of run cells, predictions and exercises in the other copy's records. */
  readonly known: MergedRecords["known"];
  /** The paths of the other copy's record files (progress, predictions, points) that cannot be parsed. */
  readonly unreadable: readonly string[];
}

type FileReport = Omit<TakenOver, "known" | "unreadable">;

/** @param from the other copy's folder */
export async function takeOver(from: string, folders: Places): Promise<TakenOver> {
  const report: FileReport = { files: [], chapters: [], both: [] };
  const { chapters, files } = await findWork(from, folders.course);
  for (const file of files) await importFile(file, folders, report);
  for (const chapter of chapters) await importChapter(chapter, folders, report);
  const otherStore = new DiskStore({ course: from, learner: from });
  const {
    known: recordCounts,
    older: superseded,
    damaged: damagedPaths,
  } = await mergeRecords(otherStore, new DiskStore(folders), new Set(report.files));
  if (superseded !== null)
    report.both.push({ path: `${superseded.count} predictions`, counts: "other", kept: superseded.kept });
  for (const path of await filesBelow(from, ".distlab/kept")) {
    const targetPath = join(folders.learner, ...path.split("/"));
    if (!existsSync(targetPath)) await writeWithTime(targetPath, await readFile(join(from, path)), new Date());
  }
  return { ...report, known: recordCounts, unreadable: damagedPaths };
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
  theirs: Written,
  targetPath: string,
  mine: Buffer | null,
  { learner }: Places,
  { both: conflicts }: FileReport,
) {
  if (mine === null) return true;
  if (mine.equals(theirs.content)) return false;
  const isNewer = theirs.changedAt > (await stat(targetPath)).mtime;
  const backupPath = await keepAside(learner, theirs.path, isNewer ? mine : theirs.content, new Date());
  conflicts.push({ path: theirs.path, counts: isNewer ? "other" : "this", kept: backupPath });
  return isNewer;
}

async function importFile(theirs: Written, folders: Places, report: FileReport): Promise<void> {
  const targetPath = join(folders.learner, ...theirs.path.split("/"));
  const current = await readIfPresent(targetPath);
  const mine = current !== null && (await isStub([folders.course], theirs.path, current)) ? null : current;
  if (!(await resolveConflict(theirs, targetPath, mine, folders, report))) return;
  await writeWithTime(targetPath, theirs.content, theirs.changedAt);
  report.files.push(theirs.path);
}

async function importChapter(theirs: WrittenChapter, folders: Places, report: FileReport): Promise<void> {
  const copies = new ChapterCopies(folders);
  const name = theirs.path.slice("notebooks/".length);
  const targetPath = copies.pathOf(name);
  const [current, base] = await Promise.all([readIfPresent(targetPath), copies.base(name)]);
  // An unchanged copy holds none of the learner's work.
  const mine = current !== null && base !== null && baseOf(current).file === base.file ? null : current;
  if (!(await resolveConflict(theirs, targetPath, mine, folders, report))) return;
  await copies.put(name, theirs.content, theirs.base);
  await utimes(targetPath, theirs.changedAt, theirs.changedAt);
  const { edited } = changesSince(theirs.base, baseOf(theirs.content));
  report.chapters.push({ path: theirs.path, edited: edited.length });
}
