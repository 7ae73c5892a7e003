/**
 * An exercise's file begins with its task as a comment, for those who open it in an editor or grade it. The page shows
 * the task as text, so here the comment is one line, and a click opens it.
 */
import { codeFolding, foldEffect } from "@codemirror/language";
import type { EditorState } from "@codemirror/state";
import { taskOf } from "../../course/task";

export const canFoldTask = codeFolding({
  placeholderDOM: (view, open) => {
    const button = document.createElement("button");
    button.type = "button";
    button.className = "task-fold";
    button.textContent = view.dom.closest(".workbench") === null ? "the task, as above" : "the task";
    button.title = "Show the comment";
    button.addEventListener("click", open);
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
