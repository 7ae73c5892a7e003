/**
 * Folds the top of an editor's text into one line, which a click opens: the imports of a chapter's cell, or the opening
 * comment of an exercise's file. That comment states the task, which the page shows already.
 */
import { codeFolding, foldEffect } from "@codemirror/language";
import type { EditorState, Extension } from "@codemirror/state";
import { taskOf } from "../../course/task-comment";
import { leadingImportsOf, type TextRange } from "../model/imports";

/** What an editor's text is, as far as folding is concerned. */
export interface FoldOptions {
  readonly text: string;
  /** The exercise's task, shown beside the editor. The comment that repeats it is folded. */
  readonly task?: string | null;
  /** Whether the `import` statements at the top are folded. */
  readonly foldsImports?: boolean;
}

/** The part of a text that is folded at first; null if there is none. */
export function foldedRangeOf({ text, task, foldsImports }: FoldOptions): TextRange | null {
  if (foldsImports === true) return leadingImportsOf(text);
  if (typeof task !== "string" || taskOf(text) !== task) return null;
  return { from: text.indexOf("/**") + 3, to: text.indexOf("*/") };
}

export const importsLabel = "▸ imports";

export const folding = (subject: "imports" | "task"): Extension =>
  codeFolding({
    placeholderDOM: (view, unfold) => {
      const taskLabel = view.dom.closest(".workbench") === null ? "the task, as above" : "the task";
      const button = document.createElement("button");
      button.type = "button";
      button.className = `${subject}-fold`;
      button.textContent = subject === "imports" ? importsLabel : taskLabel;
      button.title = subject === "imports" ? "Show the imports" : "Show the comment";
      button.addEventListener("click", unfold);
      return button;
    },
  });

export const withFold = (state: EditorState, range: TextRange | null): EditorState =>
  range === null ? state : state.update({ effects: foldEffect.of(range) }).state;
