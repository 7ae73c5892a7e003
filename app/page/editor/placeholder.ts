/**
 * A static placeholder for an editor. The code is readable and searchable at once, and has the editor's size, which
 * avoids a layout shift.
 */
import type { EditorOptions } from "./editor";
import { foldedRangeOf, importsLabel, type FoldOptions } from "./fold-imports";
import { isMarkedLine, markedLineClass } from "./marked-lines";
import { hangingIndentOf } from "./wrap";

export function createEditorPlaceholder(options: FoldOptions & Pick<EditorOptions, "lineNumbers">): HTMLElement {
  const { text, lineNumbers, foldsImports } = options;
  const fold = foldedRangeOf(options);
  const label = foldsImports === true ? importsLabel : " the task, as above ";
  const visibleText = fold === null ? text : `${text.slice(0, fold.from)}${label}${text.slice(fold.to)}`;
  const placeholder = document.createElement("div");
  placeholder.className = lineNumbers === true ? "still-code is-numbered" : "still-code";
  placeholder.setAttribute("translate", "no");
  placeholder.append(
    ...visibleText.split("\n").map((line) => {
      const element = document.createElement("div");
      element.style.setProperty("--hang", `${hangingIndentOf(line)}ch`);
      element.textContent = line;
      if (line === importsLabel) element.className = "imports-fold";
      if (isMarkedLine(line)) element.className = markedLineClass;
      return element;
    }),
  );
  return placeholder;
}
