// A three-way merge of a learner's chapter copy with the course's newer version. Untouched cells are updated, and the
// learner's edits and outputs stay. A cell that both changed appears in both versions, for the learner to choose.
import { courseMetadataOf } from "../notebook/json";
import { merge, otherVersionOf } from "../notebook/merge";
import type { AncestorCell } from "../notebook/merge";
import { writeNotebook } from "../notebook/notebook";
import type { Cell, Notebook } from "../notebook/notebook";
import { changedCellsSince, digestsOfCell } from "./chapter-digests";
import type { ChapterDigests } from "./chapter-digests";
import { withMovedControls } from "./moved-controls";
import { checkNotebook, formatNotebook } from "../notebook/nbformat";

export interface MergedChapter {
  readonly notebook: Notebook;
  /** The number of cells that both sides changed. */
  readonly conflicts: number;
}

/** One side of the merge: the learner's copy, or the course's new chapter. */
export interface MergeSide {
  readonly notebook: Notebook;
  readonly digests: ChapterDigests;
}

/** @returns null if the learner has changed nothing, so that the new chapter simply replaces the copy */
export function mergeChapterUpdate(base: ChapterDigests, mine: MergeSide, theirs: MergeSide): MergedChapter | null {
  // Both list cell ids. The cells in `ran` differ only in their outputs.
  const { edited, ran } = changedCellsSince(base, mine.digests);
  if (edited.length === 0 && ran.length === 0) return null;
  /** Whether a cell is the course's side of an open conflict, which the course has changed or removed since. */
  const isOutdatedConflict = (cell: Cell): boolean => {
    const [id, { text }] = [otherVersionOf(cell), digestsOfCell(mine.digests, cell.id)];
    return id !== null && text === digestsOfCell(base, id).text && text !== digestsOfCell(theirs.digests, id).text;
  };
  const myNotebook = { ...mine.notebook, cells: mine.notebook.cells.filter((cell) => !isOutdatedConflict(cell)) };
  const merged = merge(
    reconstructBase(base, mine, theirs, new Set(ran)),
    myNotebook,
    theirs.notebook,
    (other, chosen) => {
      const cell = withMarksOf(theirs.notebook.cells.includes(other) ? other : chosen, chosen);
      return ran.includes(cell.id) && cell.source !== other.source ? withMovedControls(cell, other) : cell;
    },
  );
  // A merge is repeated after a crash between writing the copy and its base. Do not add the same conflict twice.
  const existingConflicts = new Set(
    mine.notebook.cells.filter((cell) => otherVersionOf(cell) !== null).map(conflictKey),
  );
  const isDuplicateConflict = (cell: Cell): boolean =>
    merged.conflicts.includes(cell.id) && existingConflicts.has(conflictKey(cell));
  const cells = merged.notebook.cells.filter((cell) => !isDuplicateConflict(cell));
  const duplicateCount = merged.notebook.cells.length - cells.length;
  return { notebook: { ...merged.notebook, cells }, conflicts: merged.conflicts.length - duplicateCount };
}

/**
 * A cell that the learner has edited or run still follows the course in its metadata, such as a prediction's right
 * answer. Only the marks of a conflict are the learner's. An edited cell is not collapsed in Jupyter.
 */
function withMarksOf(courseCell: Cell, cell: Cell): Cell {
  if (cell === courseCell) return cell;
  const isOwn = ([field]: readonly [string, unknown]): boolean => ["otherVersionOf", "rejected"].includes(field);
  const fields = [
    ...Object.entries(courseMetadataOf(courseCell)),
    ...Object.entries(courseMetadataOf(cell)).filter(isOwn),
  ];
  const { distlab: _, ...others } = { ...cell.metadata, ...(cell.source === courseCell.source && courseCell.metadata) };
  return { ...cell, metadata: fields.length === 0 ? others : { ...others, distlab: Object.fromEntries(fields) } };
}

/** Identifies a conflict cell by the id of the cell that it conflicts with, and by its own content. */
const conflictKey = (cell: Cell): string => `${otherVersionOf(cell)}\n${cell.kind}\n${cell.source}`;

/** The text of the notebook's file, formatted as Jupyter writes it. */
export const serialiseNotebook = (notebook: Notebook): string => formatNotebook(checkNotebook(writeNotebook(notebook)));

/** Reconstructs the merge base. Only its digests are stored, so the texts are looked up on both sides. */
function reconstructBase(
  base: ChapterDigests,
  mine: MergeSide,
  theirs: MergeSide,
  ranCellIds: ReadonlySet<string>,
): AncestorCell[] {
  return Object.keys(base.cells).map((id) => {
    const { text } = digestsOfCell(base, id);
    const unchangedSide = [mine, theirs].find(({ digests }) => digestsOfCell(digests, id).text === text);
    const cellOf = ({ notebook }: MergeSide): Cell | undefined => notebook.cells.find((cell) => cell.id === id);
    // If neither side has the text any more, use a placeholder that differs from both.
    const { kind, source } = (unchangedSide && cellOf(unchangedSide)) ?? {
      kind: "raw" as const,
      source: `\u0000${text}`,
    };
    return { id, kind, source, outputs: ranCellIds.has(id) ? [] : (cellOf(mine)?.outputs ?? []) };
  });
}

/**
 * The one-time notice about an updated chapter.
 * @param backupLocation where the old copy was backed up; null if the reader had edited nothing
 */
export function formatUpdateNotice(conflicts: number, backupLocation: string | null): string {
  const cells = conflicts === 1 ? "One cell was" : `${conflicts} cells were`;
  const conflictNotice =
    conflicts === 0 ? "" : ` ${cells} changed by both you and the course: choose which version to keep.`;
  return (
    "The course has a newer version of this chapter. Cells that you had not changed were updated; the others are as " +
    `you left them.${conflictNotice}${backupLocation === null ? "" : ` Your earlier copy is in ${backupLocation}.`}`
  );
}
