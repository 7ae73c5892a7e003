/** Saves and restores the reading position in a chapter. It is used before the main script has loaded. */
import { ownKey } from "./own-key";

export interface Place {
  readonly cell: string;
  /** The cell's offset below the toolbar in pixels, negative if it starts above. Omitted if unknown. */
  readonly below?: number;
}

const key = (chapter: string): string => ownKey(`place:${chapter}`);
/** At least this many pixels of a partly scrolled cell are visible when the position is restored. */
export const leastInView = 80;

export function keepPlace(chapter: string, { cell, below = 0 }: Place): void {
  localStorage.setItem(key(chapter), `${cell}@${below}`);
}

/**
 * The reading position stored in this browser, or else the one on the server.
 * @param elsewhere the cell id that the server has
 */
export function placeIn(chapter: string, elsewhere: string | null): Place | null {
  const kept = localStorage.getItem(key(chapter)) ?? elsewhere;
  if (kept === null) return null;
  const [, cell = kept, below] = /^(.*)@(-?\d+)$/.exec(kept) ?? [];
  return below === undefined ? { cell } : { cell, below: Number(below) };
}

/** The bottom edge of the sticky toolbar. */
export function headBottom(): number {
  return document.querySelector(".toolbar")?.getBoundingClientRect().bottom ?? 0;
}

export const elementOf = (cell: string): HTMLElement | null =>
  document.querySelector<HTMLElement>(`main [data-cell="${CSS.escape(cell)}"]`);

export const sectionOf = (slug: string): HTMLElement | null =>
  document.querySelector<HTMLElement>(`main [id="section-${CSS.escape(slug)}"]`);

/** The cell at the top of the window, and its offset below the toolbar. */
export function topCell(): Required<Place> | null {
  const head = headBottom();
  for (const element of document.querySelectorAll<HTMLElement>("main [data-cell]")) {
    const { top, bottom } = element.getBoundingClientRect();
    if (bottom >= head + leastInView) return { cell: element.dataset["cell"]!, below: Math.round(top - head) };
  }
  return null;
}

/** Scrolls an element's top to `below` pixels below the toolbar. */
export function putInView(element: HTMLElement, below = 12): void {
  const { top, height } = element.getBoundingClientRect();
  const offset = Math.max(below, leastInView - height);
  const by = top - headBottom() - offset;
  if (Math.abs(by) >= 1) scrollBy({ top: by, behavior: "instant" });
}

/** The `history.state` that holds the reading position from before a link was followed. */
interface Left {
  readonly left?: Place | null;
}

/** Saves the reading position in the current history entry, before an in-page jump. */
export const notePlaceLeft = (): void => history.replaceState({ left: topCell() } satisfies Left, "");

/** Reads and clears the reading position of the current history entry. */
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
