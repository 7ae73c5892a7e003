/** Goes back to the course's text, with a way back from there. */
import * as course from "../client/course";
import { reasonOf } from "../model/errors";
import { merge } from "../../notebook/merge";
import { readNotebook, type Notebook } from "../../notebook/notebook";
import { restored, type Extent } from "../model/restore";
import type { ChapterParts } from "./chapter-parts";

/** @param from the notebook whose runs have made the results that come */
function put(chapter: ChapterParts, notebook: Notebook, from: Notebook): void {
  const before = new Map(chapter.document.cells.map((cell) => [cell.id, cell]));
  chapter.document.change(() => notebook);
  // How a cell ran says nothing of the text that stands there now.
  const changed = notebook.cells.filter((cell) => before.get(cell.id) !== cell).map(({ id }) => id);
  chapter.runner.forget(changed);
  void chapter.freshness.noteBrought(changed, from);
}

/**
 * Offers to take back what has just been done to a chapter; what is written after it stays.
 * @param before the notebook as it was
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
