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
 * A chapter's merge base: the version that the learner last got, unless an earlier one has more of the learner's cells,
 * as after a save from a tab that was left open. A cell that has the text of any published version is unedited, too.
 * Such cells come from an update that was cut off.
 * @param versions the chapter's published versions, newest first
 */
export function chapterBase(path: string, mine: Buffer, old: Manifest, versions: readonly Buffer[]): ChapterDigests {
  const myDigests = chapterDigestsOf(mine);
  const sharedIds = (digests: ChapterDigests): string[] =>
    Object.keys(digests.cells).filter((id) => digestsOfCell(digests, id).text === digestsOfCell(myDigests, id).text);
  const chapters = versions.filter((version) => isChapterAt(path, version));
  const published = chapters.map((version) => chapterDigestsOf(version));
  const lastGot = chapters.findIndex((version) => versionOf(version) === old.files[path]);
  let base = published[lastGot] ?? { file: "", cells: old.chapters?.[old.files[path] ?? ""] ?? {} };
  for (const earlier of lastGot < 0 ? [] : published.slice(lastGot + 1))
    if (sharedIds(earlier).length > sharedIds(base).length) base = earlier;
  const cells = { ...base.cells };
  const uneditedIds = new Set(sharedIds(base));
  for (const digests of published)
    for (const id of sharedIds(digests).filter((shared) => !uneditedIds.has(shared))) {
      cells[id] = digests.cells[id]!;
      uneditedIds.add(id);
    }
  return { file: "", cells };
}

/** Whether a chapter differs from its base in nothing but what running and saving it changes. */
export const wasOnlyRun = (base: ChapterDigests, mine: Buffer): boolean =>
  changedCellsSince(base, chapterDigestsOf(mine)).edited.length === 0;

const sideOf = (file: Buffer) => ({ notebook: parseChapter(file), digests: chapterDigestsOf(file) });

/** Merges cell by cell. A cell that both sides changed is a conflict, and appears in both versions. */
export function mergeChapter(
  base: ChapterDigests,
  mine: Buffer,
  theirs: Buffer,
): { content: Buffer; conflictCount: number } {
  const merged = mergeChapterUpdate(base, sideOf(mine), sideOf(theirs));
  if (merged === null) return { content: theirs, conflictCount: 0 };
  return { content: Buffer.from(serialiseNotebook(merged.notebook)), conflictCount: merged.conflicts };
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
