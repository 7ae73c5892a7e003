/**
 * An update is made by the release that it replaces, so `restoreDroppedCells` completes an earlier updater's merges:
 * - The updaters of 0.5.0 to 0.7.0 leave a reader's stranded cells only in a backup (`withDroppedCells`).
 * - Those up to 0.11.0 leave an edited cell that the course has removed in its old place (`withRemovedEditsCarried`).
 */
import { readFile, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { otherVersionOf } from "../../../../notebook/merge";
import type { Cell, Notebook } from "../../../../notebook/notebook";
import { carriedTitle, isCarriedCell } from "../../../carried-cells";
import { mergeChapterUpdate, serialiseNotebook } from "../../../merge-chapter";
import { replaceStrandedCells } from "../../../stranded-cells";
import { ChapterCopies } from "../../chapter-copies";
import { chapterDigestsOf, isChapterAt, parseChapter } from "../../chapter-file";
import { replaceFile } from "../../safe-overwrite";
import type { Say } from "../apply";
import { sideOf } from "../merge-file";
import { newestBackupsIn } from "./broken-merges";

/** An updater writes a chapter right after its backup. A later save is the reader's, who may have deleted cells. */
const maxMergeMs = 10_000;

async function isWrittenWith(chapter: string, backup: string): Promise<boolean> {
  const file = await stat(chapter).catch(() => null);
  if (file === null) return false;
  const afterMs = file.mtimeMs - (await stat(backup)).mtimeMs;
  return afterMs >= 0 && afterMs <= maxMergeMs;
}

/**
 * Reconstructs a merge base: the reader's chapter, with the code cells of the release that shares most with it. The
 * text cells stay the reader's, because the releases' records hold only code.
 */
function withReleasedCode(mine: Notebook, releases: readonly Notebook[]): Notebook {
  const sources = new Set(mine.cells.map(({ source }) => source));
  // An edited cell is recognised only by its id.
  const ids = new Set(mine.cells.map(({ id }) => id));
  const likeness = ({ cells }: Notebook): number =>
    cells.filter(({ source }) => sources.has(source)).length + cells.filter(({ id }) => ids.has(id)).length;
  const closest = releases.toSorted((left, right) => likeness(left) - likeness(right)).at(-1)!;
  const cells = mine.cells.flatMap((cell) =>
    cell.kind === "code" ? closest.cells.filter(({ id }) => id === cell.id) : cell,
  );
  return { ...mine, cells };
}

/** Merges `backup` again, and appends to `merged` the stranded cells that this finds. Null if there are none. */
function withDroppedCells(merged: Buffer, backup: Buffer, releases: readonly Notebook[]): Buffer | null {
  const base = Buffer.from(serialiseNotebook(withReleasedCode(parseChapter(backup), releases)));
  const { carried } = mergeChapterUpdate(chapterDigestsOf(base), sideOf(backup), sideOf(merged));
  const notebook = parseChapter(merged);
  if (carried.length === 0) return null;
  return Buffer.from(serialiseNotebook({ ...notebook, cells: [...notebook.cells, ...carried] }));
}

/**
 * Moves the reader's edited code cells that the latest of the `releases` has removed into the section for stranded
 * cells. Null if `merged` has none.
 */
function withRemovedEditsCarried(merged: Buffer, backup: Buffer, releases: readonly Notebook[]): Buffer | null {
  const notebook = parseChapter(merged);
  const mine = parseChapter(backup);
  const findIn = ({ cells }: Notebook, id: string): Cell | undefined => cells.find((cell) => cell.id === id);
  const base = withReleasedCode(mine, releases);
  const latest = releases.at(-1)!;
  const isReaders = ({ id, kind, source }: Cell): boolean =>
    kind === "code" && source === findIn(mine, id)?.source && source !== findIn(base, id)?.source;
  const removedIds = notebook.cells
    .filter((cell) => isReaders(cell) && findIn(base, cell.id) && !findIn(latest, cell.id))
    .map(({ id }) => id);
  if (removedIds.length === 0) return null;
  const theirs = notebook.cells
    .filter((cell) => otherVersionOf(cell) === null)
    .flatMap((cell) => (isReaders(cell) && !isCarriedCell(cell) ? (findIn(latest, cell.id) ?? []) : cell));
  const { cells } = replaceStrandedCells(notebook.cells, mine.cells, theirs, removedIds);
  return Buffer.from(serialiseNotebook({ ...notebook, cells }));
}

/**
 * Completes each chapter that was written just after its newest backup. This happens only once, because the write here
 * makes a newer backup.
 */
export async function restoreDroppedCells(course: string, say: Say): Promise<void> {
  for (const [path, backupPath] of await newestBackupsIn(course)) {
    if (!(await isWrittenWith(join(course, path), join(course, backupPath)))) continue;
    const backup = await readFile(join(course, backupPath));
    const releases = await new ChapterCopies({ course, learner: course }).readReleases(basename(path, ".ipynb"));
    if (releases.length === 0 || !isChapterAt(path, backup)) continue;
    const onBackup = (): void => say(`  ${path}: the edits that did not fit are now at its end, in "${carriedTitle}".`);
    await replaceFile(course, path, {
      content: null,
      isUnedited: () => false,
      ifEdited(merged) {
        if (!isChapterAt(path, merged)) return null;
        const restored = withDroppedCells(merged, backup, releases);
        const content = withRemovedEditsCarried(restored ?? merged, backup, releases) ?? restored;
        return content && { content, onBackup };
      },
    });
  }
}
