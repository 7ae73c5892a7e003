/** Restores the course's original text, with undo. */
import * as course from "../client/course";
import { reasonOf } from "../model/errors";
import { merge } from "../../notebook/merge";
import { readNotebook, type Notebook } from "../../notebook/notebook";
import { restored, type Extent } from "../model/restore";
import type { ChapterParts } from "./chapter-parts";

/** @param from the notebook whose code produced the incoming outputs */
function put(chapter: ChapterParts, notebook: Notebook, from: Notebook): void {
  const before = new Map(chapter.document.cells.map((cell) => [cell.id, cell]));
  chapter.document.change(() => notebook);
  // The run status of a replaced cell no longer applies.
  const changed = notebook.cells.filter((cell) => before.get(cell.id) !== cell).map(({ id }) => id);
  chapter.runner.forget(changed);
  void chapter.freshness.noteBrought(changed, from);
}

/**
 * Shows a notice with an Undo button for the last change. Undoing preserves later edits.
 * @param before the notebook before the change
 */
export function offerUndo(chapter: ChapterParts, text: string, before: Notebook): void {
  const { document } = chapter;
  const after = document.notebook.peek();
  const act = (): void => {
    const now = document.notebook.peek();
    const { notebook } = merge(after.cells, now, before);
    put(chapter, notebook, before);
    const back = notebook.cells.find(({ id }) => !now.cells.some((cell) => cell.id === id));
    if (back !== undefined) document.select(back.id);
  };
  if (after !== before) chapter.notify(text, { label: "Undo", act });
}

/** @param id the cell, or one in the section */
export async function restore(chapter: ChapterParts, extent: Extent, id: string): Promise<void> {
  const { document } = chapter;
  const what = `This ${extent}`;
  try {
    await chapter.saver.saveNow();
    const { notebook, kept } = await course.originalChapter(chapter.id);
    const before = document.notebook.peek();
    const original = readNotebook(notebook);
    const after = restored(before, original, extent, id);
    if (after === null) return chapter.notify(`${what} is as in the course.`);
    put(chapter, after, original);
    const place = kept === null ? "" : ` Your version is also in ${kept}.`;
    offerUndo(chapter, `${what} is as in the course again.${place}`, before);
  } catch (error) {
    chapter.notify(`${what} was not restored: ${reasonOf(error)}.`);
  }
}
