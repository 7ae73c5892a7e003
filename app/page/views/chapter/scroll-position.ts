/**
 * A chapter's scroll position: on opening, scrolls to the URL's target or to where the reader left off, and afterwards
 * saves the position as the reader scrolls.
 */
import { useEffect } from "preact/hooks";
import type { OpenChapter } from "../../state/chapter/chapter";
import { layOutTo } from "../../state/hydration/deferred-layout";
import type { Route } from "../../state/navigation/address";
import {
  findCellElement,
  scrollBelowToolbar,
  findSectionHeading,
  clearPositionInHistory,
  positionToResume,
  currentReadingPosition,
  unfoldAround,
} from "../../state/navigation/reading-position";
import { route } from "../../state/navigation/route";
import { delay } from "../../pending-work";

/** How long the scroll position is held: longer than it takes to render everything above it. */
const holdDurationMs = 4000;
const saveThrottleMs = 120;
/** How long a search result stays highlighted. */
const highlightDurationMs = 4000;

/**
 * The element to scroll to: the opening note of a step of "One evening" if one stands directly above the cell that
 * contains `element`, or else `element` itself.
 */
function arrivalAt(element: HTMLElement | null): HTMLElement | null {
  const above = element?.closest("[data-cell]")?.previousElementSibling;
  return above instanceof HTMLElement && above.matches(".evening-opening") ? above : element;
}

/** Ends the current `holdInView`, if there is one. */
let releaseHold = (): void => {};

/**
 * Holds an element's top `offset` pixels below the toolbar while content above it loads, until the reader interacts.
 * `findElement` looks the element up each time, since its cell may be re-rendered.
 */
function holdInView(findElement: () => HTMLElement | null, offset?: number): void {
  releaseHold();
  const scrollToElement = (): void => {
    const element = findElement();
    if (element === null) return;
    unfoldAround(element);
    layOutTo(element);
    scrollBelowToolbar(element, offset);
  };
  let nextFrame = 0;
  const observer = new ResizeObserver(([entry]) => {
    scrollToElement();
    const { target, borderBoxSize } = entry!;
    if (Math.abs(target.getBoundingClientRect().height - borderBoxSize[0]!.blockSize) < 0.01) return;
    // `scrollToElement` has changed the height. If `target` were still observed in this frame, the browser would
    // report a "ResizeObserver loop" as an uncaught error.
    observer.unobserve(target);
    nextFrame = requestAnimationFrame(() => observer.observe(target));
  });
  const events = ["wheel", "touchstart", "pointerdown", "keydown"] as const;
  const timer = setTimeout(() => releaseHold(), holdDurationMs);
  releaseHold = () => {
    observer.disconnect();
    cancelAnimationFrame(nextFrame);
    clearTimeout(timer);
    for (const event of events) removeEventListener(event, releaseHold, true);
    releaseHold = () => {};
  };
  for (const event of events) addEventListener(event, releaseHold, { capture: true, passive: true });
  scrollToElement();
  const cells = document.querySelector(".cells");
  if (cells !== null) observer.observe(cells);
}

/** Saves which cell is at the top of the window, and its offset in pixels from the toolbar (`below`). */
export function useSaveScrollPosition(chapter: OpenChapter, isChapterLoaded: boolean): void {
  useEffect(() => {
    if (!isChapterLoaded) return;
    let cancelSave: (() => void) | null = null;
    const savePosition = (): void => {
      cancelSave = null;
      const position = currentReadingPosition();
      if (position !== null) chapter.progress.recordPosition(position.cell, position.below);
    };
    const onScroll = (): void => {
      cancelSave ??= delay("saving", saveThrottleMs, savePosition);
    };
    const onHide = (): void => {
      // A tab that was never scrolled has no position with which to replace another browser's.
      if (scrollY > 0 || cancelSave !== null) savePosition();
      void chapter.progress.send();
    };
    addEventListener("scroll", onScroll, { passive: true });
    addEventListener("pagehide", onHide);
    return () => {
      removeEventListener("scroll", onScroll);
      removeEventListener("pagehide", onHide);
      cancelSave?.();
      releaseHold();
    };
  }, [chapter, isChapterLoaded]);
}

const alphanumericsOf = (text: string | null): string => (text ?? "").replaceAll(/[^\p{L}\p{N}]/gu, "");

/**
 * Highlights and returns the bold term that equals `text`, or else the paragraph that begins with `text`. Returns the
 * cell if nothing matches.
 */
function highlightText(cell: HTMLElement, text: string | null): HTMLElement {
  if (text === null) return cell;
  const queryProse = (selector: string): readonly HTMLElement[] => [
    ...cell.querySelectorAll<HTMLElement>(`.prose ${selector}`),
  ];
  const match =
    queryProse("strong").find((element) => element.textContent === text) ??
    queryProse(":is(p, li, tr, summary)").find((element) =>
      alphanumericsOf(element.textContent).startsWith(alphanumericsOf(text)),
    );
  if (match === undefined) return cell;
  if (match.tagName !== "SUMMARY") match.closest("details")?.setAttribute("open", "");
  match.classList.add("is-found");
  setTimeout(() => match.classList.remove("is-found"), highlightDurationMs);
  return match;
}

/** Selects a cell and scrolls to it, or to `text` within it. Returns false if there is no such cell. */
function goToCell(chapter: OpenChapter, id: string, text: string | null): boolean {
  if (chapter.document.cell(id) === undefined) return false;
  chapter.hiddenCells.reveal(id);
  chapter.document.select(id, { scroll: false });
  // A cell that was hidden until a prediction is made is in the DOM by the next frame.
  const scrollToTarget = (): void => {
    const element = findCellElement(id);
    if (element === null) return;
    const target = highlightText(element, text);
    if (target === element) holdInView(() => arrivalAt(findCellElement(id)));
    else holdInView(() => target, 90);
  };
  requestAnimationFrame(scrollToTarget);
  return true;
}

/** Scrolls to a section's heading and focuses it. Returns false if there is no such section. */
export function goToSection(slug: string): boolean {
  const element = findSectionHeading(slug);
  if (element === null) return false;
  holdInView(() => arrivalAt(findSectionHeading(slug)));
  element.tabIndex = -1;
  element.focus({ preventScroll: true });
  return true;
}

/** The cell that has taken the place of a cell or section that the chapter no longer has. */
const successorOf = async (chapter: OpenChapter, anchor: string): Promise<string | null> =>
  (await import("../../model/earlier-versions")).cellAtAnchor(chapter.id, anchor, chapter.document.notebook.peek());

/** Jumps to the successor of a cell or section that an address names. */
async function goToSuccessor(chapter: OpenChapter, { section, cell }: Route): Promise<void> {
  const id = await successorOf(chapter, section === null ? `cell-${cell}` : `section-${section}`);
  if (id !== null) goToCell(chapter, id, null);
}

/** Resumes reading at the successor of a cell that is gone, or at the unanswered question that hides the successor. */
async function resumeAtSuccessor(chapter: OpenChapter, cell: string): Promise<void> {
  const id = await successorOf(chapter, `cell-${cell}`);
  if (id !== null) goToCell(chapter, chapter.hiddenCells.hiddenBy.peek().get(id) ?? id, null);
}

/**
 * Reads whether the early script, which runs before hydration, has already scrolled the chapter, and whether the reader
 * has interacted since. Only the first call can report such a scroll.
 */
function consumeEarlyScroll(): { readonly hasScrolled: boolean; readonly hasInteracted: boolean } {
  const { dataset } = document.documentElement;
  const hasScrolled = dataset["arrived"] !== undefined;
  delete dataset["arrived"];
  return { hasScrolled, hasInteracted: hasScrolled && dataset["acted"] !== undefined };
}

const routeAtLoad = route.peek();

/** Scrolls to where the reader left off, or to the section or cell in the URL. */
export function useScrollToRoute(chapter: OpenChapter, isChapterLoaded: boolean): void {
  const currentRoute = route.value;
  useEffect(() => {
    if (!isChapterLoaded) return;
    chapter.progress.arriveAt(currentRoute);
    const { hasScrolled, hasInteracted } = consumeEarlyScroll();
    if (hasInteracted || currentRoute.workbench !== undefined) return;
    const { section, cell, text } = currentRoute;
    if (currentRoute.isStep) return;
    const position = positionToResume(currentRoute, chapter.progress.readingPosition(), currentRoute === routeAtLoad);
    clearPositionInHistory();
    if (position !== null) {
      if (findCellElement(position.cell) !== null)
        return holdInView(() => findCellElement(position.cell), position.below);
      if (chapter.document.cell(position.cell) === undefined) void resumeAtSuccessor(chapter, position.cell);
    } else if (section !== null || cell !== null) {
      if (section === null ? goToCell(chapter, cell!, text) : goToSection(section)) return;
      void goToSuccessor(chapter, currentRoute);
    }
    if (!hasScrolled) scrollTo(0, 0);
  }, [chapter, isChapterLoaded, currentRoute]);
}
