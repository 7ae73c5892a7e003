/**
 * Saves the reading position in a chapter, and decides whether a chapter opens there (`positionToResume`). It is used
 * before the main script has loaded.
 */
import { parseLinkAddress } from "../../model/link-address";
import type { Route } from "./address";
import { namespacedKey } from "../storage/namespaced-key";

export interface ReadingPosition {
  /** The id of the cell at the top of the window. */
  readonly cell: string;
  /** The cell's offset below the toolbar in pixels, negative if it starts above. Omitted if unknown. */
  readonly below?: number;
}

const storageKey = (chapter: string): string => namespacedKey(`place:${chapter}`);
const timeKey = (chapter: string): string => namespacedKey(`place-at:${chapter}`);
/** At least this many pixels of a partly scrolled cell are visible when the position is restored. */
export const minVisiblePixels = 80;

export function saveReadingPosition(chapter: string, { cell, below = 0 }: ReadingPosition): void {
  try {
    localStorage.setItem(storageKey(chapter), `${cell}@${below}`);
    localStorage.setItem(timeKey(chapter), new Date().toISOString());
  } catch {
    // Storage is full. The reader's progress also has the cell.
  }
}

/**
 * The newer of the reading positions in this browser and on the server. Only this browser's has an offset, so it also
 * counts if both are at the same cell.
 * @param serverCellId the cell id that the server has
 * @param serverAt when the server last heard of a visit to the chapter (ISO 8601)
 */
export function loadReadingPosition(
  chapter: string,
  serverCellId?: string | null,
  serverAt = "",
): ReadingPosition | null {
  const stored = localStorage.getItem(storageKey(chapter));
  const [, cell = stored, below] = /^(.*)@(-?\d+)$/.exec(stored ?? "") ?? [];
  const isOutdated =
    cell === null || (cell !== serverCellId && serverAt > (localStorage.getItem(timeKey(chapter)) ?? ""));
  if (serverCellId && isOutdated) return { cell: serverCellId };
  if (cell === null) return null;
  return below === undefined ? { cell } : { cell, below: Number(below) };
}

/**
 * The position at which a chapter opens; null if it opens at the route's anchor, or else at its top. After a reload or
 * Back, the anchor has been followed already, and the reader may have read on.
 * @param isPageLoad whether the page has loaded with this route, and not come to it later
 */
export function positionToResume(
  { section, cell }: Route,
  stored: ReadingPosition | null,
  isPageLoad: boolean,
): ReadingPosition | null {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const loadedBy = isPageLoad ? navigation?.type : undefined;
  // A chapter is presented from its anchor or its beginning, wherever the teacher has read last.
  if (new URLSearchParams(location.search).has("present")) return null;
  const left = loadedBy === "reload" ? null : (history.state as HistoryState | null)?.left;
  // A link that carries code is shown at its cell.
  const isFollowed = (loadedBy === "reload" || loadedBy === "back_forward") && parseLinkAddress(location.hash) === null;
  const hasAnchor = section !== null || cell !== null;
  const isShown = (position?: ReadingPosition | null) => position && findCellElement(position.cell) !== null;
  if (isShown(left)) return left!;
  return !hasAnchor || (isFollowed && isShown(stored)) ? stored : null;
}

/** The bottom edge of the sticky toolbar. */
export function toolbarBottom(): number {
  return document.querySelector(".toolbar")?.getBoundingClientRect().bottom ?? 0;
}

export const findCellElement = (cell: string): HTMLElement | null =>
  document.querySelector<HTMLElement>(`main [data-cell="${CSS.escape(cell)}"]`);

export const findSectionHeading = (slug: string): HTMLElement | null =>
  document.querySelector<HTMLElement>(`main [id="section-${CSS.escape(slug)}"]`);

/** The closed *Going deeper* section that hides an element, if any. A browser may still give the element a position. */
export const closedSectionAround = (element: Element | null): HTMLDetailsElement | null =>
  element?.closest("details.deeper:not([open])") ?? null;

/** Opens the deeper section that hides an element. */
export const unfoldAround = (element: Element | null): void => closedSectionAround(element)?.setAttribute("open", "");

/** The cell at the top of the window, and its offset below the toolbar. */
export function currentReadingPosition(): Required<ReadingPosition> | null {
  const toolbarEdge = toolbarBottom();
  for (const element of document.querySelectorAll<HTMLElement>("main [data-cell]")) {
    // A hidden cell still has a box, and returning to it would reveal it.
    if (element.closest("details:not([open])") !== null) continue;
    const { top, bottom } = element.getBoundingClientRect();
    if (bottom >= toolbarEdge + minVisiblePixels)
      return { cell: element.dataset["cell"]!, below: Math.round(top - toolbarEdge) };
  }
  return null;
}

/** Scrolls an element's top to `gap` pixels below the toolbar. */
export function scrollBelowToolbar(element: HTMLElement, gap = 12): void {
  const { top, height } = element.getBoundingClientRect();
  const offset = Math.max(gap, minVisiblePixels - height);
  const distance = top - toolbarBottom() - offset;
  if (Math.abs(distance) >= 1) scrollBy({ top: distance, behavior: "instant" });
}

/** A `history.state`. `left` is the reading position that the reader left by following a link. */
interface HistoryState {
  readonly left?: ReadingPosition | null;
}

/** Saves the reading position in the current history entry, before an in-page jump. */
export const savePositionInHistory = (): void =>
  history.replaceState({ left: currentReadingPosition() } satisfies HistoryState, "");

/** Call this once the position is restored, so that following the entry's own link again leads to its anchor. */
export const clearPositionInHistory = (): void => history.replaceState(null, "");

/**
 * Call this before an element changes height. If the reader has scrolled past it, the text below then stays put.
 * Browsers do that by themselves only for an element that is wholly out of view, and Safari never does.
 * @returns a function to call after the change
 */
export function anchorScrollBelow(element: HTMLElement): () => void {
  const { top, bottom } = element.getBoundingClientRect();
  const isScrolledPast = top < toolbarBottom() && bottom <= innerHeight - minVisiblePixels;
  return () => {
    const distance = isScrolledPast ? element.getBoundingClientRect().bottom - bottom : 0;
    if (Math.abs(distance) >= 1) scrollBy({ top: distance, behavior: "instant" });
  };
}
