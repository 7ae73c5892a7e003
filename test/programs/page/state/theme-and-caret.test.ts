/** Small rules of the page that need measurements, but no browser. */
import { afterEach, expect, test, vi } from "vitest";
import { visibleCaret } from "../../../../app/page/editor/visible-caret";

afterEach(() => void vi.unstubAllGlobals());

test("the system's theme applies unless the reader has chosen one", async () => {
  const query = { matches: true };
  vi.stubGlobal("matchMedia", () => query);
  const { themeFor } = await import("../../../../app/page/state/settings/stored-theme");
  expect([themeFor("system"), themeFor("light")]).toEqual(["dark", "light"]);
  query.matches = false;
  expect([themeFor("system"), themeFor("dark")]).toEqual(["light", "dark"]);
});

test.each([
  ["behind the toolbar", 40, 56],
  ["between the bars", 200, 200],
  ["behind the Check bar", 495, 474],
])("a caret %s ends up clear of both", (_, top, expected) => {
  const boxed = (box: object) => ({ getBoundingClientRect: () => box });
  let scrolled = 0;
  vi.stubGlobal("document", { querySelector: (name: string) => (name === ".toolbar" ? boxed({ bottom: 50 }) : null) });
  vi.stubGlobal("requestAnimationFrame", (task: () => void) => task());
  vi.stubGlobal("scrollBy", (by: { top: number }) => (scrolled += by.top));
  const view = {
    hasFocus: true,
    dom: { closest: () => ({ querySelector: () => boxed({ top: 500 }) }) },
    state: { selection: { main: { head: 0 } } },
    coordsAtPos: () => ({ top, bottom: top + 20 }),
  };
  Reflect.get(visibleCaret, "value")({ transactions: [{ scrollIntoView: true }], view });
  expect(top - scrolled).toBe(expected);
});
