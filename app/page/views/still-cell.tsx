/**
 * A prerendered cell that is not interactive yet. A live cell that looks the same replaces it when it nears the
 * viewport or the browser is idle, and a click on the old one is replayed.
 */
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { whenNear } from "../near";
import { clickAgain, counterpart, focusAgain } from "../state/anew";
import { elementOf } from "../state/place";

/** The ids of the cells that are still prerendered HTML. */
export const stillCells = new Set<string>();

/** A `dangerouslySetInnerHTML` value that makes Preact leave an element's content alone during hydration. */
export const leftAlone = { __html: "" };

const lookAgainMs = 1000;
const isSelectedIn = (element: HTMLElement): boolean => {
  const selection = getSelection();
  return selection !== null && !selection.isCollapsed && selection.containsNode(element, true);
};

export function StillCell({ id, onWake }: { id: string; onWake: () => void }): JSX.Element {
  const element = useRef<HTMLElement>(null);
  const wake = (clicked?: MouseEvent): void => {
    const old = element.current;
    if (old === null || !stillCells.delete(id)) return;
    const { activeElement } = document;
    const hasFocus = old.contains(activeElement);
    onWake();
    // Preact renders at the end of this task.
    setTimeout(() => {
      const cell = elementOf(id);
      if (cell === null) return;
      if (hasFocus) focusAgain(counterpart(activeElement!, old, cell) ?? cell);
      const target = clicked?.target instanceof Element ? counterpart(clicked.target, old, cell) : null;
      if (target !== null) clickAgain(target, clicked!);
    });
  };
  useLayoutEffect(() => {
    const place = element.current!;
    let callOff = (): void => {};
    let timer: ReturnType<typeof setTimeout> | null = null;
    const come = (): void => {
      // Replacing the cell would clear the reader's text selection.
      if (isSelectedIn(place)) timer = setTimeout(wait, lookAgainMs);
      else wake();
    };
    const wait = (): void => {
      callOff = whenNear(place, come);
    };
    wait();
    return () => {
      callOff();
      if (timer !== null) clearTimeout(timer);
    };
  }, []);
  return (
    <section
      ref={element}
      dangerouslySetInnerHTML={leftAlone}
      onPointerEnter={({ buttons }) => buttons === 0 && wake()}
      onFocusIn={() => wake()}
      onClick={(event) => {
        // The browser itself follows links and opens what is folded.
        const isDone = event.target instanceof Element && event.target.closest("a, summary") !== null;
        wake(isDone ? undefined : event);
      }}
    />
  );
}
