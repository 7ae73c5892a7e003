/** Scrolls the page so that the caret is never behind the toolbar or an exercise's sticky Check bar. */
import { EditorView } from "@codemirror/view";

const gap = 6;

function uncoverCaret(view: EditorView): void {
  const cell = view.dom.closest(".code-cell, .cell");
  const caret = view.hasFocus ? view.coordsAtPos(view.state.selection.main.head) : null;
  if (cell === null || caret === null) return;
  const top = document.querySelector(".toolbar")?.getBoundingClientRect().bottom ?? 0;
  const bottom = cell.querySelector(".check-bar")?.getBoundingClientRect().top ?? Infinity;
  if (caret.bottom > bottom) scrollBy({ top: caret.bottom - bottom + gap, behavior: "instant" });
  else if (caret.top < top) scrollBy({ top: caret.top - top - gap, behavior: "instant" });
}

/** CodeMirror's own scroll margins end at the editor's box, and the bars lie outside it. */
export const visibleCaret = EditorView.updateListener.of(({ transactions, view }) => {
  if (transactions.some(({ scrollIntoView }) => scrollIntoView)) requestAnimationFrame(() => uncoverCaret(view));
});
