/** Lets a presenter's clicker move a run by one stop. The event is cancelled if there is such a stop. */
import type { RefObject } from "preact";
import { useLayoutEffect } from "preact/hooks";

export function useStopEvents(
  host: RefObject<HTMLElement | null>,
  run: { moveByStop(direction: 1 | -1): boolean } | null,
): void {
  useLayoutEffect(() => {
    const element = host.current;
    const move = (event: Event): void => {
      if (run?.moveByStop((event as CustomEvent<1 | -1>).detail)) event.preventDefault();
    };
    element?.addEventListener("distlab-stop", move);
    return () => element?.removeEventListener("distlab-stop", move);
  }, [run]);
}
