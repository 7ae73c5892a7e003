/** Where a reader left a chapter, and how the window gets there. It is asked before the page's script is there. */
import { ownKey } from "./own-key";

export interface Place {
  readonly cell: string;
  /** In pixels, negative when the cell's beginning was above the window; left out where nobody knows. */
  readonly below?: number;
}

const key = (chapter: string): string => ownKey(`place:${chapter}`);
/** Of a cell that is left off in its middle, at least this much is in view again. */
export const leastInView = 80;

export function keepPlace(chapter: string, { cell, below = 0 }: Place): void {
  localStorage.setItem(key(chapter), `${cell}@${below}`);
}

/**
 * Where this browser left the chapter; else where another one did.
 * @param elsewhere the cell that the server knows of
 */
export function placeIn(chapter: string, elsewhere: string | null): Place | null {
  const kept = localStorage.getItem(key(chapter)) ?? elsewhere;
  if (kept === null) return null;
  const [, cell = kept, below] = /^(.*)@(-?\d+)$/.exec(kept) ?? [];
  return below === undefined ? { cell } : { cell, below: Number(below) };
}

/** Where the text begins: below the bar that stays at the top. */
export function headBottom(): number {
  return document.querySelector(".toolbar")?.getBoundingClientRect().bottom ?? 0;
}

export const elementOf = (cell: string): HTMLElement | null =>
  document.querySelector<HTMLElement>(`main [data-cell="${CSS.escape(cell)}"]`);

export const sectionOf = (slug: string): HTMLElement | null =>
  document.querySelector<HTMLElement>(`main [id="section-${CSS.escape(slug)}"]`);

/** The cell at the top of the window, and how far below the page's head it begins. */
export function topCell(): Required<Place> | null {
  const head = headBottom();
  for (const element of document.querySelectorAll<HTMLElement>("main [data-cell]")) {
    const { top, bottom } = element.getBoundingClientRect();
    if (bottom >= head + leastInView) return { cell: element.dataset["cell"]!, below: Math.round(top - head) };
  }
  return null;
}

/** Puts an element's top `below` pixels below the page's head. */
export function putInView(element: HTMLElement, below = 12): void {
  const { top, height } = element.getBoundingClientRect();
  const offset = Math.max(below, leastInView - height);
  const by = top - headBottom() - offset;
  if (Math.abs(by) >= 1) scrollBy({ top: by, behavior: "instant" });
}

/** Where the reader was when a link led away: the browser keeps it with that step of its history. */
interface Left {
  readonly left?: Place | null;
}

/** Notes where the reader is, before a link leads to another place in the page. */
export const notePlaceLeft = (): void => history.replaceState({ left: topCell() } satisfies Left, "");

/** Where the reader was at this step of the history. Asked once: from then on the page itself remembers the place. */
export function takePlaceLeft(): Place | null {
  const { left = null } = (history.state as Left | null) ?? {};
  if (left !== null) history.replaceState(null, "");
  return left;
}

/**
 * Call it before an element changes its height. If the reader is past the element, the text below it then stays put.
 * Browsers do that by themselves only for an element that is wholly out of view, and Safari never does.
 * @returns what to call after the change
 */
export function holdTextBelow(element: HTMLElement): () => void {
  const { top, bottom } = element.getBoundingClientRect();
  const isPast = top < headBottom() && bottom <= innerHeight - leastInView;
  return () => {
    const by = isPast ? element.getBoundingClientRect().bottom - bottom : 0;
    if (Math.abs(by) >= 1) scrollBy({ top: by, behavior: "instant" });
  };
}
