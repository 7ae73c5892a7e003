/** Three-way merges of a file that both the learner and the course have changed. */
import { isUtf8 } from "node:buffer";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Checkout } from "../../../course/git";
import { changedCellsSince, digestsOfCell, type ChapterDigests } from "../../chapter-digests";
import { mergeChapterUpdate, serialiseNotebook } from "../../merge-chapter";
import { chapterDigestsOf, isChapterAt, parseChapter } from "../chapter-file";
import { toUnixLineEndings } from "../files";
import { versionOf } from "../replace";
import type { Manifest } from "../handout-files";

/**
 * A chapter's merge base: the version that the learner last got. A cell that has the text of any other published
 * version is unedited, too. Such cells come from an update that was cut off, or from a tab that was left open.
 * @param versions the chapter's published versions
 */
export function chapterBase(path: string, mine: Buffer, old: Manifest, versions: readonly Buffer[]): ChapterDigests {
  const myDigests = chapterDigestsOf(mine);
  let recorded = old.chapters?.[old.files[path] ?? ""];
  const unedited: Record<string, string> = {};
  for (const version of versions) {
    if (!isChapterAt(path, version)) continue;
    const digests = chapterDigestsOf(version);
    if (versionOf(version) === old.files[path]) recorded = digests.cells;
    for (const [id, digest] of Object.entries(digests.cells))
      if (digestsOfCell(digests, id).text === digestsOfCell(myDigests, id).text) unedited[id] ??= digest;
  }
  const base = { file: "", cells: recorded ?? {} };
  for (const id of Object.keys(unedited))
    if (digestsOfCell(base, id).text === digestsOfCell(myDigests, id).text) delete unedited[id];
  return { file: "", cells: { ...base.cells, ...unedited } };
}

/** Whether a chapter differs from its base in nothing but what running and saving it changes. */
export const wasOnlyRun = (base: ChapterDigests, mine: Buffer): boolean =>
  changedCellsSince(base, chapterDigestsOf(mine)).edited.length === 0;

const sideOf = (file: Buffer) => ({ notebook: parseChapter(file), marks: chapterDigestsOf(file) });

/** Merges cell by cell. `conflicts` counts the cells that both sides changed, which appear in both versions. */
export function mergeChapter(
  base: ChapterDigests,
  mine: Buffer,
  theirs: Buffer,
): { content: Buffer; conflicts: number } {
  const merged = mergeChapterUpdate(base, sideOf(mine), sideOf(theirs));
  if (merged === null) return { content: theirs, conflicts: 0 };
  return { content: Buffer.from(serialiseNotebook(merged.notebook)), conflicts: merged.conflicts };
}

/**
 * Merges line by line. Null if the two sides changed the same lines, or if a version is not UTF-8 text.
 * @param scratch a folder for temporary files
 */
export async function mergeLines(base: Buffer, mine: Buffer, theirs: Buffer, scratch: string): Promise<Buffer | null> {
  const sides = { mine, base, theirs };
  if (!Object.values(sides).every((side) => isUtf8(side))) return null;
  for (const [name, side] of Object.entries(sides)) await writeFile(join(scratch, name), toUnixLineEndings(side));
  return new Checkout(scratch).runForBytes("merge-file", "--stdout", "mine", "base", "theirs").catch(() => null);
}
