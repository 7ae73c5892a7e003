/** Stubs the browser globals that the page's components need for prerendering. Import it before any of them. */
import { parseHTML } from "linkedom";

const { window, document } = parseHTML(
  "<!doctype html><html data-prerendering data-chapter><base href=http://course.invalid/><body></body></html>",
);

// Properties that the stub DOM lacks.
Object.assign(document, { cookie: "", compatMode: "CSS1Compat" });

const nothing = (): void => {};

class NoObserver {
  observe = nothing;
  unobserve = nothing;
  disconnect = nothing;
}

class NoChannel {
  addEventListener = nothing;
  close = nothing;
}

const browser = {
  window: globalThis,
  document,
  location: new URL("http://course.invalid/"),
  localStorage: { getItem: () => null, setItem: nothing, removeItem: nothing },
  matchMedia: () => ({ matches: false, addEventListener: nothing }),
  addEventListener: nothing,
  removeEventListener: nothing,
  IntersectionObserver: NoObserver,
  ResizeObserver: NoObserver,
  BroadcastChannel: NoChannel,
  // Ids in the course are words and dashes; any other character is written as its number.
  CSS: { escape: (text: string) => text.replaceAll(/[^\w-]|^\d/g, (one) => `\\${one.codePointAt(0)!.toString(16)} `) },
  Element: window.Element,
  HTMLElement: window.HTMLElement,
  Node: window.Node,
  navigator: { userAgent: "", platform: "" },
};
// Newer versions of Node have some of these, which cannot be replaced by assignment.
for (const [name, value] of Object.entries(browser)) {
  Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
}
