/**
 * A hook for lazy rendering. It turns true, and stays so, when an element nears the viewport or the browser is idle.
 */
import { createContext, type RefObject } from "preact";
import { useContext, useLayoutEffect, useState } from "preact/hooks";
import { whenNearViewport } from "../lazy-render";

/** Disables lazy rendering, for example in a cell that replaces a prerendered one whose drawings are visible. */
export const EagerRenderContext = createContext(false);

export function useNearViewport(element: RefObject<Element | null>): boolean {
  const [isNear, setNear] = useState(useContext(EagerRenderContext));
  useLayoutEffect(
    () => (isNear || element.current === null ? undefined : whenNearViewport(element.current, () => setNear(true))),
    [],
  );
  return isNear;
}
