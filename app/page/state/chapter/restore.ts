/** Restores the course's original text, with undo. */
import * as course from "../../client/course";
import { reasonOf } from "../../model/errors";
import { merge } from "../../../notebook/merge";
import { readNotebook, type Notebook } from "../../../notebook/notebook";
import { withOriginalRestored, type RestoreExtent } from "../../model/restore";
import type { ChapterContext } from "./chapter-context";

/** @param outputSource the notebook whose code produced the incoming outputs */
function replaceNotebook(chapter: ChapterContext, notebook: Notebook, outputSource: Notebook): void {
  const before = new Map(chapter.document.cells.map((cell) => [cell.id, cell]));
  chapter.document.change(() => notebook);
  // The run status of a replaced cell no longer applies.
  const changedIds = notebook.cells.filter((cell) => before.get(cell.id) !== cell).map(({ id }) => id);
  chapter.runner.forget(changedIds);
  void chapter.freshness.recordRestoredOutputs(changedIds, outputSource);
}

/**
 * Shows a notice with an Undo button for the last change. Undoing preserves later edits.
 * @param before the notebook before the change
 */
export function offerUndo(chapter: ChapterContext, text: string, before: Notebook): void {
  const { document } = chapter;
  const after = document.notebook.peek();
  const undo = (): void => {
    const current = document.notebook.peek();
    const { notebook } = merge(after.cells, current, before);
    replaceNotebook(chapter, notebook, before);
    const restoredCell = notebook.cells.find(({ id }) => !current.cells.some((cell) => cell.id === id));
    if (restoredCell !== undefined) document.select(restoredCell.id);
  };
  if (after !== before) chapter.notify(text, { label: "Undo", act: undo });
}

/**
 * Restores a cell, a section or the whole chapter.
 * @param id the id of the cell, or of any cell in the section
 */
export async function restoreOriginal(chapter: ChapterContext, extent: RestoreExtent, id: string): Promise<void> {
  const { document } = chapter;
  const subject = `This ${extent}`;
  try {
    await chapter.saver.saveNow();
    const { notebook, kept: backupLocation } = await course.originalChapter(chapter.id);
    const before = document.notebook.peek();
    const original = readNotebook(notebook);
    const after = withOriginalRestored(before, original, extent, id);
    if (after === null) return chapter.notify(`${subject} is as in the course.`);
    replaceNotebook(chapter, after, original);
    const backupNote = backupLocation === null ? "" : ` Your version is also in ${backupLocation}.`;
    offerUndo(chapter, `${subject} is as in the course again.${backupNote}`, before);
  } catch (error) {
    chapter.notify(`${subject} was not restored: ${reasonOf(error)}.`);
  }
}
