/** The editor of an exercise's file, in a chapter or a workbench: its keys, and the marks of type errors. */
import type { Extension } from "@codemirror/state";
import type { EditorView } from "@codemirror/view";
import type { RefObject } from "preact";
import { useEffect } from "preact/hooks";
import { perform, showMarks } from "../editor/editor";
import type { ExerciseSession } from "../state/exercise-session";
import { useEditor, type LazyEditor } from "./use-editor";

const lookAfterMs = 400;

export type Parts = Pick<ExerciseSession, "exercise" | "grading" | "chapter">;

/** Underlines type errors, shortly after the last keystroke. */
function useTypeMarks(view: { readonly current: EditorView | null }, { exercise, grading }: Parts): void {
  const text = exercise.text.value;
  useEffect(() => {
    const timer = setTimeout(() => void grading.lookAtTypes(text), lookAfterMs);
    return () => clearTimeout(timer);
  }, [text]);
  const faults = grading.faults.value;
  useEffect(() => {
    // Marks of an older text would stand in the wrong place.
    if (view.current === null || view.current.state.doc.toString() !== faults.text) return;
    showMarks(view.current, faults.marks);
  }, [faults, view.current]);
}

interface Options {
  readonly onCheck: () => void;
  /** Moves the focus out of the editor. */
  readonly onLeave: () => void;
  readonly extensions?: Extension;
}

export function useAnswerEditor(
  place: RefObject<HTMLDivElement | null>,
  parts: Parts,
  { onCheck, onLeave, extensions = [] }: Options,
): LazyEditor {
  const { exercise, grading, chapter } = parts;
  const { path = "", task = null } = exercise.file.value ?? {};
  const view = useEditor(place, exercise.text.value, () => exercise.text.peek(), {
    language: "typescript",
    label: `File ${path}`,
    lineNumbers: true,
    task,
    help: chapter.kernel,
    extensions,
    keys: [
      ...["Shift-Enter", "Mod-Enter", "Ctrl-Enter"].map((key) => ({ key, run: perform(onCheck) })),
      { key: "Mod-s", run: perform(() => void exercise.save()) },
      { key: "Escape", run: perform(onLeave) },
    ],
    onChange: (text) => exercise.edit(text),
    // A site loads the compiler only now.
    onFocus: () => void grading.lookAtTypes(exercise.text.peek()),
  });
  useTypeMarks(view, parts);
  return view;
}
