/**
 * Folds the opening comment of an exercise's file. The comment states the task for anyone who reads the file outside
 * the page. The page shows the task already, so its editor folds the comment into one line, which a click opens.
 */
import { codeFolding, foldEffect } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import { taskOf } from "../../course/task";

export const taskFolding = codeFolding({
  placeholderDOM: (view, unfold) => {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "task-fold";
    button.textContent = view.dom.closest(".workbench") === null ? "the task, as above" : "the task";
    button.title = "Show the comment";
    button.addEventListener("click", unfold);
    return button;
  },
});

/** The state with its opening comment folded, if that comment is the task. */
export function foldTask(state: EditorState, task: string): EditorState {
  const text = state.doc.toString();
  if (taskOf(text) !== task) return state;
  const [from, to] = [text.indexOf("/**") + 3, text.indexOf("*/")];
  return state.update({ effects: foldEffect.of({ from, to }) }).state;
}
