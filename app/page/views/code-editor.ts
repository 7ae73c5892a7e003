/** The editor of a code cell: Jupyter's keys, the focus that was requested, and the marks of errors. */
import { EditorSelection } from "@codemirror/state";
import type { EditorView, KeyBinding } from "@codemirror/view";
import { useComputed } from "@preact/signals";
import type { RefObject } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { objectionsTarget, type Objection } from "../../kernel/asked";
import { perform, showMarks } from "../editor/editor";
import { marksOf, type Mark } from "../model/errors";
import type { Cell } from "../../notebook/notebook";
import { setSource } from "../model/operations";
import type { OpenChapter } from "../state/chapter";
import type { FocusRequest } from "../state/document";
import { useEditor, type LazyEditor } from "./use-editor";

/** The request for the focus that is meant for this cell. */
export function useFocusRequest(chapter: OpenChapter, id: string): FocusRequest | null {
  const { focusRequest } = chapter.document;
  return useComputed(() => (focusRequest.value?.id === id ? focusRequest.value : null)).value;
}

/** Whether the caret is in the first or last line, where an arrow key leaves the cell. */
function atEdge(view: EditorView, edge: "first" | "last"): boolean {
  const { main } = view.state.selection;
  const line = view.state.doc.lineAt(main.head).number;
  return main.empty && line === (edge === "first" ? 1 : view.state.doc.lines);
}

/** Keys of the editor that concern the cell, as in Jupyter. */
function editKeys(chapter: OpenChapter, id: string): KeyBinding[] {
  const { document } = chapter;
  return [
    { key: "Shift-Enter", run: perform(() => chapter.runAndNext()) },
    { key: "Mod-Enter", run: perform(() => chapter.run(id)) },
    { key: "Ctrl-Enter", run: perform(() => chapter.run(id)) },
    { key: "Mod-Shift-Enter", run: perform(() => chapter.run(id, true)) },
    { key: "Ctrl-Shift-Enter", run: perform(() => chapter.run(id, true)) },
    { key: "Alt-Enter", run: perform(() => chapter.runAndInsert()) },
    { key: "Escape", run: perform(() => document.select(id, { scroll: false })) },
    { key: "Mod-s", run: perform(() => void chapter.saver.saveNow()) },
    {
      key: "Ctrl-Shift--",
      run: (view) => {
        document.split(id, view.state.selection.main.head);
        return true;
      },
    },
    { key: "ArrowUp", run: (view) => atEdge(view, "first") && chapter.heldBack.walk(-1, "edit") },
    { key: "ArrowDown", run: (view) => atEdge(view, "last") && chapter.heldBack.walk(1, "edit") },
  ];
}

/** Handles focus requests for this cell's editor. */
function useEditorFocus(chapter: OpenChapter, id: string, editor: LazyEditor): void {
  const request = useFocusRequest(chapter, id);
  // A layout effect, so that the focus moves before the next key press.
  useLayoutEffect(() => {
    const view = request?.target === "editor" ? editor.open() : null;
    if (request === null || view === null) return;
    const { doc } = view.state;
    if (request.caret !== undefined) {
      const position = request.caret === "start" ? 0 : doc.length;
      view.dispatch({ selection: EditorSelection.cursor(position), scrollIntoView: true });
    }
    view.focus();
  }, [request]);
}

/** Puts the caret where an error is. */
export function goTo(view: EditorView | null, mark: Mark): void {
  if (view === null) return;
  const { doc } = view.state;
  const line = doc.line(Math.min(Math.max(1, mark.line), doc.lines));
  const at = Math.min(line.to, line.from + (mark.column ?? 1) - 1);
  view.dispatch({ selection: EditorSelection.cursor(at), scrollIntoView: true });
  view.focus();
}

/** Errors are looked for this long after the last key. */
const lookAfterMs = 700;

/** A cell's compiler errors; null if the kernel is unavailable or busy. */
async function objectionsTo({ kernel, freshness }: OpenChapter, { id, source }: Cell): Promise<readonly Mark[] | null> {
  await freshness.load();
  if (!kernel.canAsk) return null;
  const { imports, cells } = freshness.plan([id], []);
  const answer = await kernel.ask(objectionsTarget, { code: source, imports });
  const { found } = (answer ?? {}) as { readonly found?: readonly Objection[] };
  // The types of cells that have not run yet are not known.
  const knowsTypes = cells.every((other) => other === id);
  return found?.filter(({ isSyntax }) => knowsTypes || isSyntax) ?? null;
}

/** Underlines errors while the reader writes, as soon as the kernel has nothing else to do. */
function useObjections(chapter: OpenChapter, cell: Cell, editor: LazyEditor): void {
  const written = useRef(cell.source);
  const isIdle = useComputed(() => chapter.kernel.state.value.kind === "idle").value;
  const isRunning = useComputed(() => chapter.runner.runs.value.get(cell.id)?.kind === "running").value;
  // Do not check text that is being run: the run's result supplies its marks.
  useEffect(() => void (isRunning && (written.current = cell.source)), [isRunning]);
  useEffect(() => {
    if (written.current === cell.source || !isIdle || editor.current?.hasFocus !== true) return;
    const look = async (): Promise<void> => {
      written.current = cell.source;
      const marks = await objectionsTo(chapter, cell).catch(() => null);
      if (marks !== null && editor.current?.state.doc.toString() === cell.source) showMarks(editor.current, marks);
    };
    const timer = setTimeout(() => void look(), lookAfterMs);
    return () => clearTimeout(timer);
  }, [cell.source, isIdle]);
}

export function useCodeEditor(
  place: RefObject<HTMLDivElement | null>,
  chapter: OpenChapter,
  cell: Cell,
  position: number,
): LazyEditor {
  const { id } = cell;
  const keys = useMemo(() => editKeys(chapter, id), [chapter, id]);
  const view = useEditor(place, cell.source, () => chapter.document.cell(id)?.source ?? "", {
    language: "typescript",
    label: `Code of cell ${position + 1}`,
    hint: cell.source === "" ? "TypeScript" : "",
    help: chapter.kernel,
    keys,
    onChange: (text) => chapter.document.change((notebook) => setSource(notebook, id, text)),
    onFocus: () => chapter.document.noteFocus(id, "edit"),
  });
  useEditorFocus(chapter, id, view);
  useObjections(chapter, cell, view);
  const error = cell.outputs.find((output) => output.kind === "error");
  useEffect(() => {
    if (view.current !== null) showMarks(view.current, error === undefined ? [] : marksOf(error, cell.executionCount));
  }, [error, cell.executionCount, view.current]);
  return view;
}
