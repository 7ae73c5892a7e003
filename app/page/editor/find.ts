/** For an exercise's file: find and replace, go to line, and highlighting of the selected name's other occurrences. */
import { highlightSelectionMatches, search, searchKeymap } from "@codemirror/search";
import { Prec, StateEffect } from "@codemirror/state";
import { keymap, type EditorView } from "@codemirror/view";

const extensions = [
  search({ top: true }),
  highlightSelectionMatches({ wholeWords: true }),
  Prec.highest(keymap.of(searchKeymap)),
];
const equipped = new WeakSet<EditorView>();

export function addFind(view: EditorView): void {
  if (!equipped.has(view)) view.dispatch({ effects: StateEffect.appendConfig.of(extensions) });
  equipped.add(view);
}
