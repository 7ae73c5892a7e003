/**
 * A static placeholder for an editor. The code is readable and searchable at once, and has the editor's size, which
 * avoids a layout shift.
 */
import { taskOf } from "../../course/task";
import type { EditorOptions } from "./editor";
import { hangingIndentOf } from "./wrap";

export function createEditorPlaceholder({
  text,
  lineNumbers,
  task,
}: Pick<EditorOptions, "text" | "lineNumbers" | "task">): HTMLElement {
  const isFolded = typeof task === "string" && taskOf(text) === task;
  const visibleText = isFolded ? text.replace(/\/\*\*[^]*?\*\//, "/** the task, as above */") : text;
  const placeholder = document.createElement("div");
  placeholder.className = lineNumbers === true ? "still-code is-numbered" : "still-code";
  placeholder.setAttribute("translate", "no");
  placeholder.append(
    ...visibleText.split("\n").map((line) => {
      const element = document.createElement("div");
      element.style.setProperty("--hang", `${hangingIndentOf(line)}ch`);
      element.textContent = line;
      return element;
    }),
  );
  return placeholder;
}
