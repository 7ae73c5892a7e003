/**
 * An update is made by the release that it replaces. The updaters of 0.5.0 to 0.7.0 leave a reader's stranded cells only
 * in a backup, so the new release repeats the merge, and carries those cells back into the chapter's file.
 */
import { readFile, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import type { Notebook } from "../../../notebook/notebook";
import { carriedTitle } from "../../carried-cells";
import { mergeChapterUpdate, serialiseNotebook } from "../../merge-chapter";
import { ChapterCopies } from "../chapter-copies";
import { chapterDigestsOf, isChapterAt, parseChapter } from "../chapter-file";
import { replaceFile } from "../safe-overwrite";
import type { Say } from "./apply";
import { sideOf } from "./merge-file";
import { newestBackupsIn } from "./broken-legacy-merges";

/** An updater writes a chapter right after its backup. A later save is the reader's, who may have deleted cells. */
const maxMergeMs = 10_000;

async function isWrittenWith(chapter: string, backup: string): Promise<boolean> {
  const file = await stat(chapter).catch(() => null);
  if (file === null) return false;
  const afterMs = file.mtimeMs - (await stat(backup)).mtimeMs;
  return afterMs >= 0 && afterMs <= maxMergeMs;
}

/** The reader's chapter without their code, from the release that is closest to it. The records hold no prose. */
function withReleasedCode(mine: Notebook, releases: readonly Notebook[]): Notebook {
  const sources = new Set(mine.cells.map(({ source }) => source));
  const likeness = ({ cells }: Notebook): number => cells.filter(({ source }) => sources.has(source)).length;
  const closest = releases.toSorted((left, right) => likeness(left) - likeness(right)).at(-1)!;
  const cells = mine.cells.flatMap((cell) =>
    cell.kind === "code" ? closest.cells.filter(({ id }) => id === cell.id) : cell,
  );
  return { ...mine, cells };
}

/** Null if the merged chapter lacks none of the stranded cells. */
function withDroppedCells(merged: Buffer, backup: Buffer, releases: readonly Notebook[]): Buffer | null {
  const base = Buffer.from(serialiseNotebook(withReleasedCode(parseChapter(backup), releases)));
  const carried = mergeChapterUpdate(chapterDigestsOf(base), sideOf(backup), sideOf(merged))?.carried ?? [];
  const notebook = parseChapter(merged);
  if (carried.length === 0) return null;
  return Buffer.from(serialiseNotebook({ ...notebook, cells: [...notebook.cells, ...carried] }));
}

/** A chapter is completed only once, since it gets a newer backup. */
export async function restoreDroppedCells(course: string, say: Say): Promise<void> {
  for (const [path, backupPath] of await newestBackupsIn(course)) {
    if (!(await isWrittenWith(join(course, path), join(course, backupPath)))) continue;
    const backup = await readFile(join(course, backupPath));
    const releases = await new ChapterCopies({ course, learner: course }).readReleases(basename(path, ".ipynb"));
    if (releases.length === 0 || !isChapterAt(path, backup)) continue;
    const onBackup = (): void => say(`  ${path}: the edits that did not fit are now at its end, in "${carriedTitle}".`);
    await replaceFile(course, path, {
      content: null,
      isCourses: () => false,
      ifEdited(merged) {
        const content = isChapterAt(path, merged) ? withDroppedCells(merged, backup, releases) : null;
        return content && { content, onBackup };
      },
    });
  }
}
