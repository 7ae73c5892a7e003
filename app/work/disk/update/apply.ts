/**
 * Decides each file's fate in an update, in the same way for a clone, a learner's own repository and an archive. Every
 * write is atomic and the decisions depend only on the files' contents, so repeating an interrupted update finishes it.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import pLimit from "p-limit";
import { copiesFolder } from "../../../course/folders";
import type { ChapterDigests } from "../../chapter-digests";
import { chapterDigestsOf, isChapterAt } from "../chapter-file";
import { readIfPresent } from "../files";
import type { HandoutFile, Manifest } from "../handout-files";
import { replaceFile, versionOf, type Replacement, type Successor } from "../replace";
import type { History } from "./history";
import { chapterBase, mergeChapter, mergeLines, wasOnlyRun } from "./merge-file";

/** Prints a line for the learner. */
export type Say = (line: string) => void;

export interface Update {
  /** The course's folder. */
  readonly course: string;
  /** A folder for temporary files. */
  readonly scratch: string;
  /** The versions that the learner last got. */
  readonly old: Manifest;
  /** The course's files that may have to be written. */
  readonly files: readonly HandoutFile[];
  /** The paths of files that the course no longer has. */
  readonly removed: readonly string[];
  readonly history: History;
  /** Says how to replace an edited file with the course's version. */
  readonly adviceFor: (path: string) => string;
}

export interface Applied {
  /** How many files were written or removed. */
  readonly changed: number;
  /** The edited files that lack a change of the course. Answers are not among them. */
  readonly outdated: readonly string[];
}

/** The files of the course's programs. These must fit each other, or else no command runs. */
const programPattern = /^(?:(?:lib|app|test)\/|(?:package|package-lock|tsconfig|handout)\.json$)/;

const isAnswer = (path: string): boolean => path.startsWith("exercises/");

/** Whether the course has changed or removed a file since the learner last got it. */
const hasNews = (path: string, content: Buffer | null, old: Manifest): boolean =>
  (content === null ? undefined : versionOf(content)) !== old.files[path];

export async function applyUpdate(update: Update, say: Say): Promise<Applied> {
  const { course, old, history } = update;
  const outdated: string[] = [];
  let changed = 0;
  // Removals come first, since a new file may need an old one's place.
  for (const files of [update.removed.map((path) => ({ path, bytes: null, mode: undefined })), update.files]) {
    const edited = await pLimit(16).map<(typeof files)[number], [string, Replacement][]>(
      files,
      async ({ path, bytes, mode }) => {
        const isCourses = (current: Buffer): boolean =>
          versionOf(current) === old.files[path] || history.has(path, current);
        const replacement = { content: bytes, mode, isCourses };
        const fate = await replaceFile(course, path, replacement);
        if (fate === "replaced") changed += 1;
        if (fate !== "kept") return [];
        return hasNews(path, bytes, old) || (await isBehind(path, bytes, update)) ? [[path, replacement]] : [];
      },
    );
    // One after the other, so that the messages are in order.
    for (const [path, replacement] of edited.flat()) {
      if (await updateEditedFile(path, replacement, update, say)) changed += 1;
      else if (!isAnswer(path) || replacement.content === null) outdated.push(path);
    }
  }
  for (const path of update.removed.filter((candidate) => old.files[candidate] !== undefined)) {
    const copy = path.replace(/^notebooks\//, `${copiesFolder}/`);
    if (copy !== path && existsSync(join(course, copy)))
      say(`  ${path}: the course no longer has this chapter; what you saved in the page is in ${copy}`);
  }
  return { changed, outdated };
}

/** Whether a chapter has an earlier version's cells, as after a save from a tab that was open during an update. */
async function isBehind(path: string, theirs: Buffer | null, { course, old, history }: Update): Promise<boolean> {
  if (theirs === null || !isChapterAt(path, theirs)) return false;
  const mine = await readIfPresent(join(course, path)).catch(() => null);
  if (mine === null || !isChapterAt(path, mine) || wasOnlyRun(chapterDigestsOf(theirs), mine)) return false;
  return !wasOnlyRun(chapterBase(path, mine, old, await history.versions(path)), theirs);
}

/** Updates a file that both the learner and the course have changed. @returns whether it has the course's change now */
async function updateEditedFile(path: string, replacement: Replacement, update: Update, say: Say): Promise<boolean> {
  const { content } = replacement;
  const versions = isAnswer(path) ? [] : await update.history.versions(path);
  let isMerged = false;
  // Finding a base parses each version, so it is done once for each content.
  const bases = new Map<Buffer, ChapterDigests>();
  const baseOf = (mine: Buffer): ChapterDigests =>
    bases.get(mine) ?? bases.set(mine, chapterBase(path, mine, update.old, versions)).get(mine)!;
  const fate = await replaceFile(update.course, path, {
    ...replacement,
    isCourses: async (mine) =>
      (await replacement.isCourses(mine)) ||
      // Without news, the learner may have gone back to an earlier text on purpose, so it is backed up.
      (hasNews(path, content, update.old) && isChapterAt(path, mine) && wasOnlyRun(baseOf(mine), mine)),
    async ifEdited(mine) {
      const merged =
        content === null || isAnswer(path)
          ? null
          : await merge(path, { mine, theirs: content, versions, baseOf }, update, say);
      isMerged = merged !== null;
      if (isMerged || !programPattern.test(path)) return merged;
      return {
        content,
        onBackup: (backup) => say(`  ${path}: the course needs its own version; yours is in ${backup}`),
      };
    },
  });
  if (fate !== "kept" || isMerged) return true;
  if (content === null) say(`  ${path}: the course no longer has this file; yours stays`);
  else if (isAnswer(path)) say(`  ${path}: your answer is in its place; the new stub is test/${path}`);
  else say(`  ${path}: your version stays. To get the course's, ${update.adviceFor(path)}`);
  return false;
}

interface Sides {
  readonly mine: Buffer;
  readonly theirs: Buffer;
  /** The file's published versions. */
  readonly versions: readonly Buffer[];
  /** Finds a chapter's merge base. */
  readonly baseOf: (mine: Buffer) => ChapterDigests;
}

/** Null if the two versions cannot be merged. */
async function merge(
  path: string,
  { mine, theirs, versions, baseOf }: Sides,
  { old, scratch }: Update,
  say: Say,
): Promise<Successor | null> {
  const successor = (content: Buffer, remark = ""): Successor => ({
    content,
    onBackup: (backup) =>
      say(`  ${path}: has your edits and the course's.${remark} Your earlier version is in ${backup}`),
  });
  if (isChapterAt(path, mine) && isChapterAt(path, theirs)) {
    const { content, conflictCount } = mergeChapter(baseOf(mine), mine, theirs);
    const cells = conflictCount === 1 ? "one cell" : `${conflictCount} cells`;
    return successor(
      content,
      conflictCount === 0 ? "" : ` You both changed ${cells}: the course's text is below yours.`,
    );
  }
  // Lines that merge cleanly can still make a notebook or a lock file invalid.
  if (/\.ipynb$|^(?:package-lock|handout)\.json$/.test(path)) return null;
  const base = versions.find((version) => versionOf(version) === old.files[path]);
  const content = base === undefined ? null : await mergeLines(base, mine, theirs, scratch);
  return content === null ? null : successor(content);
}
