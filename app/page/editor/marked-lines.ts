/** Tints the lines that a chapter marks with `// ←`, or with `-- ←` in SQL. */
import type { Range, Text } from "@codemirror/state";
import { Decoration, EditorView, type DecorationSet } from "@codemirror/view";

export const markedLineClass = "marked-line";

export const isMarkedLine = (line: string): boolean => /(?:\/\/|--) ←/.test(line);

const tint = Decoration.line({ class: markedLineClass });

function tintsOf(text: Text): DecorationSet {
  const tints: Range<Decoration>[] = [];
  for (let number = 1; number <= text.lines; number += 1) {
    const line = text.line(number);
    if (isMarkedLine(line.text)) tints.push(tint.range(line.from));
  }
  return Decoration.set(tints);
}

export const markedLines = EditorView.decorations.compute(["doc"], ({ doc }) => tintsOf(doc));
