// Reads and restores a chapter's original text. The reader's version is backed up first.
import { readFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { isChapter } from "./chapter-file";
import { ChapterCopies } from "./chapter-copies";
import { withPathLock, backUpContent, readIfPresent, toUnixLineEndings } from "./files";
import { originalsFolder, readManifest } from "./handout-files";
import { replaceFile, versionOf, type Fate } from "./safe-overwrite";
import { readSource } from "./update/source";
import { Checkout } from "../../course/git";
import type { CourseFolders } from "../../course/folders";

/**
 * A chapter's current file and its original; null if there is no such chapter. In a checkout, Jupyter saves into the
 * course's own file, so the original comes from git. In a learner's own repository, the last commit may be older than
 * the last update, or have the learner's edits, so a handout's manifest says which version is the teacher's.
 * @param name "05-two-generals.ipynb"
 */
async function readCourseFile(
  { course }: CourseFolders,
  name: string,
): Promise<{ current: Buffer; original: Buffer } | null> {
  const current = await readIfPresent(join(course, "notebooks", name));
  if (current === null || !isChapter(name, current)) return null;
  const git = new Checkout(course);
  const committed = (await git.isTopLevel()) ? await git.fileAt("HEAD", `notebooks/${name}`) : null;
  const version = (await readManifest(course).catch(() => null))?.files[`notebooks/${name}`];
  const candidates = [committed, current, await readIfPresent(join(course, originalsFolder, "notebooks", name))];
  if (version !== undefined && committed !== null)
    candidates.push(await git.fileAt("@{upstream}", `notebooks/${name}`));
  const taken = version === undefined ? undefined : (await readSource(course))?.commit;
  if (taken !== undefined) candidates.push(await git.fileAt(taken, `notebooks/${name}`));
  const handedOut = candidates.find((candidate) => candidate !== null && versionOf(candidate) === version);
  return { current, original: handedOut ?? committed ?? current };
}

/** Compares contents, ignoring line endings, which git may convert on Windows. */
const hasSameText = (file: Buffer, text: Buffer): boolean => toUnixLineEndings(file).equals(toUnixLineEndings(text));

/** A chapter's original text, without side effects. Null for a notebook that is not a chapter. */
export const readOriginalText = async (folders: CourseFolders, name: string): Promise<string | null> =>
  (await readCourseFile(folders, name))?.original.toString("utf8") ?? null;

export interface OriginalWithBackup {
  readonly content: Buffer;
  /** The path of the reader's backup, relative to the learner's folder; null if none was needed. */
  readonly backupPath: string | null;
}

/** A chapter's original text, after backing up the reader's version. Null for a notebook that is not a chapter. */
export async function backUpAndReadOriginal(
  folders: CourseFolders,
  name: string,
  now: Date,
): Promise<OriginalWithBackup | null> {
  const file = await readCourseFile(folders, name);
  if (file === null) return null;
  const copy = await new ChapterCopies(folders).refresh(name);
  const readersVersion = copy === null ? file.current : await readFile(copy);
  const backupPath = hasSameText(readersVersion, file.original)
    ? null
    : await backUpContent(folders.learner, `notebooks/${name}`, readersVersion, now);
  return { content: file.original, backupPath };
}

/** Restores a chapter's original text, after backing up the reader's. Null for a notebook that is not a chapter. */
export async function resetChapter(folders: CourseFolders, name: string): Promise<OriginalWithBackup | null> {
  const file = await readCourseFile(folders, name);
  if (file === null) return null;
  const copies = new ChapterCopies(folders);
  // Update the copy first, so that only the reader's own changes count as differences.
  await copies.refresh(name);
  const { original } = file;
  let backupPath: string | null = null;
  const restore = (path: string, content: Buffer | null): Promise<Fate> =>
    replaceFile(folders.learner, relative(folders.learner, path), {
      content,
      backupAs: `notebooks/${name}`,
      isCourses: (current) => hasSameText(current, original),
      ifEdited: () => ({ content, onBackup: (backup) => void (backupPath ??= backup) }),
    });
  await withPathLock(folders.learner, async () => {
    await restore(copies.pathOf(name), null);
    await copies.removeBase(name);
  });
  await restore(copies.chapterPath(name), original);
  return { content: original, backupPath };
}
