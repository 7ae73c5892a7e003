/**
 * Guards against double clicks. A start button is often replaced by a stop button, which the second click would hit.
 */

/** The usual double-click interval. */
const doubleClickMs = 500;

type ClickKind = "start" | "stop";

let lastClick: { readonly buttonId: string; readonly kind: ClickKind; readonly time: number } | null = null;

/**
 * Returns a click handler that ignores "stop" right after "start" on the same button, and the reverse. `buttonId` is
 * shared by the buttons that replace each other: a cell's id, or a toolbar's name.
 */
export const guardDoubleClick = (buttonId: string, kind: ClickKind, action: () => void) => (): void => {
  const time = performance.now();
  if (
    lastClick !== null &&
    lastClick.buttonId === buttonId &&
    lastClick.kind !== kind &&
    time - lastClick.time < doubleClickMs
  )
    return;
  lastClick = { buttonId, kind, time };
  action();
};
