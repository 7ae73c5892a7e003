/**
 * Guards against double clicks. A start button is often replaced by a stop button, which the second click would hit.
 */

/** The usual double-click interval. */
const doubleMs = 500;

type Kind = "start" | "stop";

let last: { readonly place: string; readonly kind: Kind; readonly at: number } | null = null;

/**
 * @param place identifies the button's location: a cell's id, or a toolbar's name
 * @returns a handler that ignores a click right after one of the opposite kind
 */
export const click = (place: string, kind: Kind, act: () => void) => (): void => {
  const at = performance.now();
  if (last !== null && last.place === place && last.kind !== kind && at - last.at < doubleMs) return;
  last = { place, kind, at };
  act();
};
