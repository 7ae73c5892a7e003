/**
 * A hook for a CodeMirror editor. The editor is created once, when it nears the viewport or the browser is idle,
 * follows external text changes, and is destroyed on unmount. Until then, a static placeholder shows the text.
 */
import type { EditorView } from "@codemirror/view";
import type { RefObject } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { createEditor, replaceText, type EditorOptions } from "../editor/editor";
import { stillCode } from "../editor/still";
import { whenNear } from "../near";

/** A lazily created editor. Its component re-renders when it is created. */
export interface LazyEditor {
  /** Null until it is made. */
  readonly current: EditorView | null;
  /** The editor, made now if need be; null when its component is gone. */
  open(): EditorView | null;
}

class Place implements LazyEditor {
  current: EditorView | null = null;
  make: (() => EditorView) | null = null;

  open(): EditorView | null {
    return this.current ?? this.make?.() ?? null;
  }
}

/**
 * @param text the rendered text; a change triggers synchronization
 * @param latest reads the current text, which may be newer than the rendered one
 */
export function useEditor(
  place: RefObject<HTMLDivElement | null>,
  text: string,
  latest: () => string,
  options: Omit<EditorOptions, "parent" | "text">,
): LazyEditor {
  const editor = useMemo(() => new Place(), []);
  const [, setMade] = useState(false);
  const given = useRef(options);
  given.current = options;
  useLayoutEffect(() => {
    const parent = place.current;
    if (parent === null) return;
    const callOff = whenNear(parent, () => void editor.open());
    /** A click on the placeholder creates the editor and places the caret. */
    const openHere = (event: MouseEvent): void => {
      if (event.button !== 0 || editor.current !== null) return;
      const view = editor.open();
      if (view === null) return;
      event.preventDefault();
      const at = view.posAtCoords({ x: event.clientX, y: event.clientY }, false);
      view.dispatch({ selection: { anchor: at } });
      view.focus();
    };
    editor.make = () => {
      callOff();
      parent.replaceChildren();
      editor.current = createEditor({
        ...given.current,
        parent,
        text: latest(),
        // Read at each call: the component may have been given other functions since.
        onChange: (changed) => given.current.onChange(changed),
        onFocus: () => given.current.onFocus?.(),
      });
      setMade(true);
      return editor.current;
    };
    parent.addEventListener("mousedown", openHere);
    return () => {
      callOff();
      parent.removeEventListener("mousedown", openHere);
      editor.current?.destroy();
      editor.current = editor.make = null;
    };
    // The editor is made once; later texts come in below.
  }, []);
  useLayoutEffect(() => {
    if (editor.current === null) place.current?.replaceChildren(stillCode({ ...given.current, text }));
  }, [text, options.task]);
  useEffect(() => {
    if (editor.current !== null) replaceText(editor.current, latest());
  }, [text]);
  return editor;
}
