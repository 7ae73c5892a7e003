// Imports a learner's work from another copy of the course, which is only read. In a conflict, the newer version wins
// and the other is backed up. Importing is idempotent.
import { readFile, stat, utimes } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { chapterDigestsOf, isChapter } from "./chapter-file";
import { ChapterCopies } from "./chapter-copies";
import { changedCellsSince } from "../chapter-digests";
import { digest, listFilesBelow, backUpContent, listBriefly, makeFolder, readIfPresent } from "./files";
import { replaceFile, type Replacement } from "./safe-overwrite";
import { mergeRecords, type MergedRecords } from "../merge-records";
import { hasTourOnlyForBrowser } from "../migrations/browser-tour";
import { findWork, isStub, readLearnerFile } from "./find-work";
import { findLeftBehind } from "./files-not-imported";
import type { LearnerFile, LearnerChapter } from "./find-work";
import { copiesFolder, type CourseFolders } from "../../course/folders";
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
  /** Whether a site's saved file has progress on "One evening". Only browsers store that, so it is not imported. */
  readonly omitsEvening: boolean;
  /** Lines that name the other copy's remaining files, unless they are known to be the course's. */
  readonly leftBehind: readonly string[];
}

const draftsFolder = ".distlab/author";

type FileReport = Pick<ImportReport, "files" | "chapters" | "conflicts">;

/** @param from the other copy's folder */
export async function importLearnerWork(from: string, folders: CourseFolders): Promise<ImportReport> {
  const report: FileReport = { files: [], chapters: [], conflicts: [] };
  const { chapters, files, examined } = await findWork(from, folders.course);
  for (const file of files) await importFile(file, folders, report);
  for (const chapter of chapters) await importChapter(chapter, folders, report);
  const drafts = (await listFilesBelow(from, draftsFolder)).filter((path) => dirname(path) === draftsFolder);
  for (const path of drafts) await importDraft(from, path, folders, report);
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
  const backups = await listFilesBelow(from, ".distlab/kept");
  for (const path of backups)
    await replaceFile(folders.learner, path, { content: await readFile(join(from, path)), isUnedited: () => false });
  const omitsEvening = await hasTourOnlyForBrowser(otherStore);
  const others = await findLeftBehind(from, folders, new Set([...examined, ...drafts, ...backups]));
  const leftBehind = await listBriefly(folders.learner, others, ".distlab/not-imported.txt");
  return { ...report, recordCounts, unreadable: damagedPaths, omitsEvening, leftBehind };
}

/**
 * Writes the other copy's version to `path`, unless the learner's version there is newer. In a conflict, the older
 * version is backed up.
 * @param isUnedited whether a content holds none of the learner's work
 * @returns whether the file was written
 */
async function importVersion(
  theirs: LearnerFile,
  path: string,
  isUnedited: Replacement["isUnedited"],
  { learner }: CourseFolders,
  { conflicts }: FileReport,
): Promise<boolean> {
  const { content, changedAt } = theirs;
  const backupAs = theirs.path.replace(/^\.distlab\//, "");
  const onBackup = (backupPath: string): void =>
    void conflicts.push({ path: theirs.path, winner: "other", backupPath });
  const outcome = await replaceFile(learner, path, {
    content,
    backupAs,
    isUnedited,
    ifEdited: async () => (changedAt > (await stat(join(learner, path))).mtime ? { content, onBackup } : null),
  });
  if (outcome === "kept") {
    const backupPath = await backUpContent(learner, backupAs, content, new Date());
    conflicts.push({ path: theirs.path, winner: "this", backupPath });
  }
  if (outcome === "kept" || outcome === "same") return false;
  // Preserve the modification time, which decides conflicts in the next import.
  await utimes(join(learner, path), changedAt, changedAt);
  return true;
}

async function importFile(theirs: LearnerFile, folders: CourseFolders, report: FileReport): Promise<void> {
  const isUnedited = (current: Buffer): Promise<boolean> => isStub([folders.course], theirs.path, current);
  if (await importVersion(theirs, theirs.path, isUnedited, folders, report)) report.files.push(theirs.path);
}

/** An author's text comes with its merge base. With another base, `npm run author` would misread what was edited. */
async function importDraft(from: string, path: string, folders: CourseFolders, report: FileReport): Promise<void> {
  const basePath = `${draftsFolder}/state/${basename(path)}`;
  const theirs = await readLearnerFile(from, path);
  const theirBase = await readIfPresent(join(from, basePath));
  if (theirBase?.equals(theirs.content)) return;
  const myBase = await readIfPresent(join(folders.learner, basePath));
  if (!(await importVersion(theirs, path, (mine) => myBase?.equals(mine) === true, folders, report))) return;
  await replaceFile(folders.learner, basePath, { content: theirBase, isUnedited: () => true });
  report.files.push(path);
}

async function importChapter(theirs: LearnerChapter, folders: CourseFolders, report: FileReport): Promise<void> {
  const copies = new ChapterCopies(folders);
  const name = theirs.path.slice("notebooks/".length);
  // `base` has the digests of the chapter as it was copied. An unchanged copy holds none of the learner's work.
  const base = await copies.readBase(name);
  const { edited } = changedCellsSince(theirs.base, chapterDigestsOf(theirs.content));
  const mine = await readIfPresent(copies.pathOf(name));
  // A copy that was only run gives way to an edited one, even to an older one.
  const wasOnlyRun = (copy: Buffer): boolean =>
    base !== null && isChapter(name, copy) && changedCellsSince(base, chapterDigestsOf(copy)).edited.length === 0;
  if (edited.length === 0 && mine !== null && !wasOnlyRun(mine)) return;
  const isUnedited = (current: Buffer): boolean =>
    digest(current) === base?.file || (edited.length > 0 && wasOnlyRun(current));
  if (mine === null) {
    // A new copy's merge base goes first: a base without a copy is harmless.
    await makeFolder(dirname(copies.pathOf(name)));
    await copies.writeBase(name, theirs.base);
  }
  if (!(await importVersion(theirs, `${copiesFolder}/${name}`, isUnedited, folders, report))) return;
  await copies.writeBase(name, theirs.base);
  report.chapters.push({ path: theirs.path, edited: edited.length });
}
