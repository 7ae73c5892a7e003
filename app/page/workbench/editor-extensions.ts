/** What the workbench adds to the editor: a step's marked lines, the values of variables, and going to a definition. */
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import { diff } from "@codemirror/merge";
import { ChangeSet, StateEffect, StateField, Text, type EditorState, type Extension } from "@codemirror/state";
import { Decoration, EditorView, hoverTooltip, keymap, type DecorationSet } from "@codemirror/view";
import type { Tree } from "@lezer/common";
import { isMac } from "../mac";
import { definitionOf, nameAt, valueOf } from "../model/code-names";
import type { ShownStep } from "./step";

/** A step, and the edits that the learner has made since its answer was checked. */
interface Marked {
  readonly step: ShownStep;
  readonly source: Text;
  readonly edits: ChangeSet;
}

/** Where a line of the checked answer begins now; undefined if it was deleted. */
function startOf({ source, edits }: Marked, doc: Text, number: number): number | undefined {
  if (!(number >= 1 && number <= source.lines)) return undefined;
  const { from, to, text } = source.line(number);
  const [start, end] = [edits.mapPos(from + Math.max(0, text.search(/\S/)), 1), edits.mapPos(to, -1)];
  return start < end ? doc.lineAt(start).from : undefined;
}

function decorationsOf(marked: Marked | null, doc: Text): DecorationSet {
  if (marked === null) return Decoration.none;
  const { ran, marks } = marked.step;
  const ranges = [...new Set([...ran, ...marks.map(({ line }) => line)])].flatMap((number) => {
    const own = marks.filter(({ line }) => line === number);
    const label = [...new Set(own.map((mark) => mark.label))].join(" · ");
    const kind = own.length === 0 ? "step-ran" : own.some(({ isBad }) => isBad) ? "step-line is-bad" : "step-line";
    const start = startOf(marked, doc, number);
    return start === undefined
      ? []
      : Decoration.line({ class: kind, attributes: label ? { "data-label": label } : {} }).range(start);
  });
  return Decoration.set(ranges, true);
}

const mark = StateEffect.define<Marked | null>();

const markedStep = StateField.define<Marked | null>({
  create: () => null,
  update(marked, { effects, changes }) {
    for (const effect of effects) if (effect.is(mark)) return effect.value;
    return marked && !changes.empty ? { ...marked, edits: marked.edits.compose(changes) } : marked;
  },
  provide: (field) => EditorView.decorations.compute([field], (state) => decorationsOf(state.field(field), state.doc)),
});

/** About as many lines as a small window shows. */
const linesInView = 24;

/** The line of an error or a crash, or else the middle of the screenful that has the most marks. */
function centreOf({ marks, ran }: ShownStep): number | undefined {
  const bad = marks.findLast(({ isBad }) => isBad);
  if (bad !== undefined) return bad.line;
  const lines = marks.length > 0 ? marks.map(({ line }) => line) : ran.toReversed();
  const groups = lines.map((first) => lines.filter((line) => first <= line && line < first + linesInView));
  const [best] = groups.toSorted((one, other) => other.length - one.length);
  return best?.toSorted((one, other) => one - other)[best.length >> 1];
}

/** Marks a step's lines, and scrolls to them. A line that was clicked also gets the caret. */
export function showStep(view: EditorView, step: ShownStep | null): void {
  if (step === null) return view.dispatch({ effects: mark.of(null) });
  const { doc } = view.state;
  const [before, now] = [step.source ?? doc.toString(), doc.toString()];
  const changes = diff(before, now, { scanLimit: 5000 }).map(({ fromA, toA, fromB, toB }) => ({
    from: fromA,
    to: toA,
    insert: now.slice(fromB, toB),
  }));
  const marked = { step, source: Text.of(before.split("\n")), edits: ChangeSet.of(changes, before.length) };
  const anchor = startOf(marked, doc, step.target ?? centreOf(step) ?? 0);
  view.dispatch({ effects: mark.of(marked) });
  // A result that arrives while the learner is typing must not scroll the caret away.
  if (anchor === undefined || (view.hasFocus && before !== now)) return;
  view.dispatch({
    effects: EditorView.scrollIntoView(anchor, { y: "center" }),
    ...(step.target !== undefined && { selection: { anchor } }),
  });
  if (step.target !== undefined) view.focus();
}

const treeOf = (state: EditorState): Tree => ensureSyntaxTree(state, state.doc.length, 200) ?? syntaxTree(state);

/** The value that the name at this offset has in the marked step. */
function valueAt(state: EditorState, offset: number): string {
  const values = state.field(markedStep)?.step.values;
  const name = values && nameAt(treeOf(state), offset);
  return name ? valueOf(treeOf(state), state.doc.toString(), name, values).join("\n") : "";
}

const valueTooltip = hoverTooltip(({ state }, offset) => {
  const [textContent, word] = [valueAt(state, offset), state.wordAt(offset)];
  if (textContent === "" || word === null) return null;
  const dom = Object.assign(document.createElement("div"), { className: "hover-help step-value", textContent });
  return { pos: word.from, end: word.to, above: true, create: () => ({ dom }) };
});

function goToDefinition(view: EditorView, offset: number): boolean {
  const tree = treeOf(view.state);
  const name = nameAt(tree, offset);
  const found = name && definitionOf(tree, view.state.doc.toString(), name);
  if (found === undefined) return false;
  // Undoing the selection then returns to the name that was clicked.
  view.dispatch({ selection: { anchor: offset } });
  view.dispatch({
    selection: { anchor: found.to, head: found.from },
    effects: EditorView.scrollIntoView(found.from, { y: "center" }),
  });
  view.focus();
  return true;
}

/** @param onValue gets the value of the name at the caret, for those who have no mouse */
export const workbenchExtensions = (onValue: (value: string) => void): Extension => [
  markedStep,
  valueTooltip,
  keymap.of([
    { key: "F12", run: (view) => goToDefinition(view, view.state.selection.main.head), preventDefault: true },
  ]),
  EditorView.domEventHandlers({
    mousedown: (event, view) =>
      (isMac ? event.metaKey : event.ctrlKey) && goToDefinition(view, view.posAtCoords(event, false)),
  }),
  EditorView.updateListener.of(({ state, startState, selectionSet, docChanged }) => {
    if (selectionSet || state.field(markedStep) !== startState.field(markedStep))
      onValue(docChanged ? "" : valueAt(state, state.selection.main.head));
  }),
];
