/**
 * CodeMirror extensions for a lab's workbench: highlighting the lines that ran in a step of a failing run, showing the
 * values of variables in that step, and "go to definition".
 */
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import { diff } from "@codemirror/merge";
import { ChangeSet, StateEffect, StateField, Text, type EditorState, type Extension } from "@codemirror/state";
import { Decoration, EditorView, hoverTooltip, keymap, type DecorationSet } from "@codemirror/view";
import type { Tree } from "@lezer/common";
import { isMac } from "../mac";
import { definitionOf, nameAt, describeValueInStep } from "../model/resolve-name";
import type { HighlightedStep } from "./run-step-highlight";

/** The highlighted step, the answer's text when it was checked, and the learner's edits since then. */
interface StepHighlight {
  readonly step: HighlightedStep;
  readonly source: Text;
  readonly edits: ChangeSet;
}

/** The offset in the current text at which a line of the checked text begins. Undefined if the line was deleted. */
function mapLineStart({ source, edits }: StepHighlight, doc: Text, lineNumber: number): number | undefined {
  if (!(lineNumber >= 1 && lineNumber <= source.lines)) return undefined;
  const { from, to, text } = source.line(lineNumber);
  const start = edits.mapPos(from + Math.max(0, text.search(/\S/)), 1);
  const end = edits.mapPos(to, -1);
  return start < end ? doc.lineAt(start).from : undefined;
}

function decorationsOf(highlight: StepHighlight | null, doc: Text): DecorationSet {
  if (highlight === null) return Decoration.none;
  const { executedLines, marks } = highlight.step;
  const ranges = [...new Set([...executedLines, ...marks.map(({ line }) => line)])].flatMap((lineNumber) => {
    const lineMarks = marks.filter(({ line }) => line === lineNumber);
    const label = [...new Set(lineMarks.map((lineMark) => lineMark.label))].join(" · ");
    const className =
      lineMarks.length === 0
        ? "step-ran"
        : lineMarks.some(({ isFailure }) => isFailure)
          ? "step-line is-bad"
          : "step-line";
    const start = mapLineStart(highlight, doc, lineNumber);
    return start === undefined
      ? []
      : Decoration.line({ class: className, attributes: label ? { "data-label": label } : {} }).range(start);
  });
  return Decoration.set(ranges, true);
}

const setHighlight = StateEffect.define<StepHighlight | null>();

const highlightField = StateField.define<StepHighlight | null>({
  create: () => null,
  update(highlight, { effects, changes }) {
    for (const effect of effects) if (effect.is(setHighlight)) return effect.value;
    return highlight && !changes.empty ? { ...highlight, edits: highlight.edits.compose(changes) } : highlight;
  },
  provide: (field) => EditorView.decorations.compute([field], (state) => decorationsOf(state.field(field), state.doc)),
});

/** About as many lines as a small window shows. */
const linesInView = 24;

/** The line to scroll to: that of an error or a crash, or else the middle of the screenful with the most marks. */
function centreLineOf({ marks, executedLines }: HighlightedStep): number | undefined {
  const errorMark = marks.findLast(({ isFailure }) => isFailure);
  if (errorMark !== undefined) return errorMark.line;
  const lines = marks.length > 0 ? marks.map(({ line }) => line) : executedLines.toReversed();
  const groups = lines.map((first) => lines.filter((line) => first <= line && line < first + linesInView));
  const [largestGroup] = groups.toSorted((a, b) => b.length - a.length);
  return largestGroup?.toSorted((a, b) => a - b)[largestGroup.length >> 1];
}

/** Marks a step's lines, and scrolls to them. A line that was clicked also gets the caret. */
export function highlightStep(view: EditorView, step: HighlightedStep | null): void {
  if (step === null) return view.dispatch({ effects: setHighlight.of(null) });
  const { doc } = view.state;
  const checkedText = step.source ?? doc.toString();
  const currentText = doc.toString();
  const changes = diff(checkedText, currentText, { scanLimit: 5000 }).map(({ fromA, toA, fromB, toB }) => ({
    from: fromA,
    to: toA,
    insert: currentText.slice(fromB, toB),
  }));
  const highlight = {
    step,
    source: Text.of(checkedText.split("\n")),
    edits: ChangeSet.of(changes, checkedText.length),
  };
  const anchor = mapLineStart(highlight, doc, step.targetLine ?? centreLineOf(step) ?? 0);
  view.dispatch({ effects: setHighlight.of(highlight) });
  // A result that arrives while the learner is typing must not scroll the caret away.
  if (anchor === undefined || (view.hasFocus && checkedText !== currentText)) return;
  view.dispatch({
    effects: EditorView.scrollIntoView(anchor, { y: "center" }),
    ...(step.targetLine !== undefined && { selection: { anchor } }),
  });
  if (step.targetLine !== undefined) view.focus();
}

const treeOf = (state: EditorState): Tree => ensureSyntaxTree(state, state.doc.length, 200) ?? syntaxTree(state);

/** The value of the identifier at this offset in the highlighted step, as text. Empty if it is unknown. */
function valueAt(state: EditorState, offset: number): string {
  const values = state.field(highlightField)?.step.values;
  const name = values && nameAt(treeOf(state), offset);
  return name ? describeValueInStep(treeOf(state), state.doc.toString(), name, values).join("\n") : "";
}

const valueTooltip = hoverTooltip(({ state }, offset) => {
  const textContent = valueAt(state, offset);
  const word = state.wordAt(offset);
  if (textContent === "" || word === null) return null;
  const dom = Object.assign(document.createElement("div"), { className: "hover-help step-value", textContent });
  return { pos: word.from, end: word.to, above: true, create: () => ({ dom }) };
});

function goToDefinition(view: EditorView, offset: number): boolean {
  const tree = treeOf(view.state);
  const name = nameAt(tree, offset);
  const definition = name && definitionOf(tree, view.state.doc.toString(), name);
  if (definition === undefined) return false;
  // Put the caret on the clicked name first, so that "undo selection" (Mod-U) returns there.
  view.dispatch({ selection: { anchor: offset } });
  view.dispatch({
    selection: { anchor: definition.to, head: definition.from },
    effects: EditorView.scrollIntoView(definition.from, { y: "center" }),
  });
  view.focus();
  return true;
}

/** All of the workbench's extensions. `onValue` receives the value at the caret, for those who cannot hover. */
export const workbenchExtensions = (onValue: (value: string) => void): Extension => [
  highlightField,
  valueTooltip,
  keymap.of([
    { key: "F12", run: (view) => goToDefinition(view, view.state.selection.main.head), preventDefault: true },
  ]),
  EditorView.domEventHandlers({
    mousedown: (event, view) =>
      (isMac ? event.metaKey : event.ctrlKey) && goToDefinition(view, view.posAtCoords(event, false)),
  }),
  EditorView.updateListener.of(({ state, startState, selectionSet, docChanged }) => {
    if (selectionSet || state.field(highlightField) !== startState.field(highlightField))
      onValue(docChanged ? "" : valueAt(state, state.selection.main.head));
  }),
];
