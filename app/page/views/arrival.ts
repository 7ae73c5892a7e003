/** Scrolls to the URL's target or the last reading position, clear of the toolbar, and records the position. */
import { useEffect } from "preact/hooks";
import type { OpenChapter } from "../state/chapter";
import { layOutTo } from "../state/far";
import type { Route } from "../state/address";
import { elementOf, putInView, sectionOf, takePlaceLeft, topCell } from "../state/place";
import { presenting } from "../state/presenting";
import { route } from "../state/route";

/** How long the scroll position is held: longer than it takes to render everything above it. */
const settleMs = 4000;
const lookAfterMs = 120;
/** How long words that were searched for are marked. */
const foundMs = 4000;

let release = (): void => {};

/**
 * Holds an element's top `below` pixels below the toolbar while content above it loads, until the reader interacts.
 * @param find looks the element up each time, since its cell may be re-rendered
 */
function holdInView(find: () => HTMLElement | null, below?: number): void {
  release();
  const put = (): void => {
    const element = find();
    if (element === null) return;
    layOutTo(element);
    putInView(element, below);
  };
  const observer = new ResizeObserver(put);
  const events = ["wheel", "touchstart", "pointerdown", "keydown"] as const;
  const timer = setTimeout(() => release(), settleMs);
  release = () => {
    observer.disconnect();
    clearTimeout(timer);
    for (const event of events) removeEventListener(event, release, true);
    release = () => {};
  };
  for (const event of events) addEventListener(event, release, { capture: true, passive: true });
  put();
  const cells = document.querySelector(".cells");
  if (cells !== null) observer.observe(cells);
}

/** Remembers which cell is at the top of the window, and how far it is scrolled. */
export function usePlace(chapter: OpenChapter, ready: boolean): void {
  useEffect(() => {
    if (!ready) return;
    let timer: ReturnType<typeof setTimeout> | null = null;
    const look = (): void => {
      timer = null;
      const place = topCell();
      if (place !== null) chapter.progress.notePlace(place.cell, place.below);
    };
    const onScroll = (): void => {
      timer ??= setTimeout(look, lookAfterMs);
    };
    addEventListener("scroll", onScroll, { passive: true });
    addEventListener("pagehide", look);
    return () => {
      removeEventListener("scroll", onScroll);
      removeEventListener("pagehide", look);
      if (timer !== null) clearTimeout(timer);
      release();
    };
  }, [chapter, ready]);
}

const lettersOf = (text: string | null): string => (text ?? "").replaceAll(/[^\p{L}\p{N}]/gu, "");

/** Highlights and returns the matching bold words, or the paragraph that begins with them; else returns the cell. */
function wordsIn(cell: HTMLElement, text: string | null): HTMLElement {
  if (text === null) return cell;
  const all = (selector: string): readonly HTMLElement[] => [
    ...cell.querySelectorAll<HTMLElement>(`.prose ${selector}`),
  ];
  const found =
    all("strong").find((one) => one.textContent === text) ??
    all(":is(p, li, tr, summary)").find((one) => lettersOf(one.textContent).startsWith(lettersOf(text)));
  if (found === undefined) return cell;
  if (found.tagName !== "SUMMARY") found.closest("details")?.setAttribute("open", "");
  found.classList.add("is-found");
  setTimeout(() => found.classList.remove("is-found"), foundMs);
  return found;
}

function goToCell(chapter: OpenChapter, id: string, text: string | null): boolean {
  if (chapter.document.cell(id) === undefined) return false;
  chapter.heldBack.reveal(id);
  chapter.document.select(id, { scroll: false });
  // A cell that was held back is drawn by the next frame.
  const arrive = (): void => {
    const element = elementOf(id);
    if (element === null) return;
    const words = wordsIn(element, text);
    if (words === element) holdInView(() => elementOf(id));
    else holdInView(() => words, 90);
  };
  requestAnimationFrame(arrive);
  return true;
}

export function goToSection(slug: string): boolean {
  const element = sectionOf(slug);
  if (element === null) return false;
  holdInView(() => sectionOf(slug));
  element.tabIndex = -1;
  element.focus({ preventScroll: true });
  return true;
}

/** Jumps to the replacement of a cell or section that the chapter no longer has. */
async function goToFormerPlace(chapter: OpenChapter, { section, cell }: Route): Promise<void> {
  const { cellInPlaceOf } = await import("../model/earlier-chapters");
  const place = section === null ? `cell-${cell}` : `section-${section}`;
  const id = cellInPlaceOf(chapter.id, place, chapter.document.notebook.peek());
  if (id !== null) goToCell(chapter, id, null);
}

/** Whether ../arrive.ts has already positioned the chapter, and whether the reader has interacted since. */
function takeEarlier(): { readonly arrived: boolean; readonly acted: boolean } {
  const { dataset } = document.documentElement;
  const arrived = dataset["arrived"] !== undefined;
  delete dataset["arrived"];
  return { arrived, acted: arrived && dataset["acted"] !== undefined };
}

/** Goes to the section or the cell of the address, or to where the reader left off. */
export function useArrival(chapter: OpenChapter, ready: boolean): void {
  const arrival = route.value;
  useEffect(() => {
    if (!ready) return;
    const { arrived, acted } = takeEarlier();
    if (acted || arrival.workbench !== undefined) return;
    const { section, cell, text } = arrival;
    const left = takePlaceLeft();
    if (left !== null && elementOf(left.cell) !== null) return holdInView(() => elementOf(left.cell), left.below);
    if (section !== null && goToSection(section)) return;
    if (cell !== null && goToCell(chapter, cell, text)) return;
    if (section !== null || cell !== null) void goToFormerPlace(chapter, arrival);
    // A chapter is presented from its beginning, wherever the teacher has read last.
    const reads = section === null && cell === null && !presenting.peek();
    const place = reads ? chapter.progress.place() : null;
    const element = place === null ? null : elementOf(place.cell);
    if (place === null || element === null) return void (arrived || scrollTo(0, 0));
    holdInView(() => elementOf(place.cell), place.below);
  }, [chapter, ready, arrival]);
}
