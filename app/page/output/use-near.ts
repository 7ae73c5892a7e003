/** A hook for lazy rendering: becomes true, for good, when the element nears the viewport or the browser is idle. */
import { createContext, type RefObject } from "preact";
import { useContext, useLayoutEffect, useState } from "preact/hooks";
import { whenNear } from "../near";

/** Disables lazy rendering, for example in a cell that replaces a prerendered one whose drawings are visible. */
export const MadeAtOnce = createContext(false);

export function useNear(place: RefObject<Element | null>): boolean {
  const [near, setNear] = useState(useContext(MadeAtOnce));
  useLayoutEffect(
    () => (near || place.current === null ? undefined : whenNear(place.current, () => setNear(true))),
    [],
  );
  return near;
}
