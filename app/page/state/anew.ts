/** Restores focus and replays clicks after cells are re-rendered, by finding each old element's counterpart. */
import { elementOf } from "./place";

const place = globalThis as { repeatedEvents?: WeakSet<Event> };
/** The events that the page has replayed. The set is global, to be shared with ../early.ts. */
export const repeated = (place.repeatedEvents ??= new WeakSet());

export function dispatchAgain(element: Element, event: Event): void {
  repeated.add(event);
  element.dispatchEvent(event);
}

/** The selector for code: the static placeholder or the editor. */
export const code = ".still-code, .cm-content";
/** The selector for elements that take the focus when clicked. */
export const focusable = "a, button, input, select, summary, textarea, [data-cell]";
/** The selector for elements that a reader can click or focus. */
const operable = `a, button, input, select, summary, textarea, .shadow-output, pre, [id^='section-'], ${code}`;

const isAlike =
  (old: HTMLElement) =>
  (one: HTMLElement): boolean =>
    one.tagName === old.tagName &&
    one.textContent === old.textContent &&
    one.getAttribute("aria-label") === old.getAttribute("aria-label");

/** Finds the element in `now` that corresponds to `target` in `old`: by tag, text and label, or else by index. */
export function counterpart(target: Element, old: Element, now: ParentNode): HTMLElement | null {
  const found = target.closest<HTMLElement>(operable);
  if (found === null || !old.contains(found)) return null;
  const kind = found.matches(code) ? code : operable;
  const [before, after] = [old, now].map((cell) => [...cell.querySelectorAll<HTMLElement>(kind)]) as [
    HTMLElement[],
    HTMLElement[],
  ];
  const same = after[before.indexOf(found)] ?? null;
  if (kind === code) return same;
  return after.filter(isAlike(found))[before.filter(isAlike(found)).indexOf(found)] ?? same;
}

/** The element itself if it is still in the DOM, or else its replacement, falling back to its cell. */
export function present(element: Element): HTMLElement | null {
  if (element.isConnected) return element as HTMLElement;
  const old = element.closest<HTMLElement>("[data-cell]");
  if (old !== null) {
    const cell = elementOf(old.dataset["cell"]!);
    return cell === null ? null : (counterpart(element, old, cell) ?? cell);
  }
  const found = element.closest<HTMLElement>(operable);
  return found === null ? null : ([...document.querySelectorAll<HTMLElement>(operable)].find(isAlike(found)) ?? null);
}

export function focusAgain(element: HTMLElement): void {
  if (element instanceof HTMLHeadingElement) element.tabIndex = -1;
  element.focus({ preventScroll: true });
}

type Point = Pick<MouseEvent, "clientX" | "clientY">;

/** Replays a click. Editors also get `mousedown`, on which they take the focus and place the caret. */
export function clickAgain(element: HTMLElement, { clientX, clientY }: Point): void {
  // Editors count clicks: two select a word.
  const at = { bubbles: true, cancelable: true, clientX, clientY, detail: 1 };
  const types = element.matches(code) ? ["mousedown", "mouseup", "click"] : ["click"];
  for (const type of types) dispatchAgain(element, new MouseEvent(type, at));
}
