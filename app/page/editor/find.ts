/**
 * Editor extensions for exercise files: find and replace, go to line, and highlighting of the selected word's matches.
 */
import { highlightSelectionMatches, search, searchKeymap } from "@codemirror/search";
import { Prec, StateEffect } from "@codemirror/state";
import { keymap, type EditorView } from "@codemirror/view";

const extensions = [
  search({ top: true }),
  highlightSelectionMatches({ wholeWords: true }),
  Prec.highest(keymap.of(searchKeymap)),
];
const viewsWithSearch = new WeakSet<EditorView>();

export function addSearchExtensions(view: EditorView): void {
  if (!viewsWithSearch.has(view)) view.dispatch({ effects: StateEffect.appendConfig.of(extensions) });
  viewsWithSearch.add(view);
}
