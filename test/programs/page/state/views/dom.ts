/** Renders the page's components without a browser, in the prerenderer's document. Import it before any of them. */
// oxlint-disable-next-line import/no-unassigned-import -- it sets the globals
import "../../../../../app/page/prerender/browser-stubs";
import { h, render, type FunctionComponent } from "preact";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, vi } from "vitest";
import { emptyLocalStorage } from "../../../site/reader/browser";

export const unmount = (): void => void act(() => render(null, document.body));

beforeEach(() => {
  vi.stubGlobal("localStorage", emptyLocalStorage());
  vi.stubGlobal("sessionStorage", emptyLocalStorage());
  vi.stubGlobal("scrollTo", () => {});
});
afterEach(unmount);

/** Shows a component anew, as after a reload. */
export function mount<Properties extends object>(view: FunctionComponent<Properties>, properties: Properties): void {
  unmount();
  void act(() => render(h(view, properties), document.body));
}

export const all = (selector: string): HTMLElement[] => [...document.querySelectorAll<HTMLElement>(selector)];

export const texts = (selector: string): string[] => all(selector).map(({ textContent }) => textContent.trim());

export const attributes = (selector: string, name: string): (string | null)[] =>
  all(selector).map((element) => element.getAttribute(name));

/** Clicks the first button or link whose text begins with these words. */
export function click(words: string): void {
  const target = all("button, a").find(({ textContent }) => textContent.startsWith(words));
  if (target === undefined) throw new Error(`"${words}" is not among: ${texts("button, a").join(" | ")}`);
  void act(() => target.click());
}
