/** Where the clicker stops, on a wall of 600 pixels whose blocks have given heights. A stop leaves 12 pixels above. */
import { all } from "./dom";
import { signal } from "@preact/signals";
import { afterEach, expect, test, vi } from "vitest";
import { Clicker } from "../../../../../app/page/views/presentation/clicker";

const text = (height: number): string => `<div class="prose"><p data-height="${height}"></p></div>`;
const output = (height: number, content = ""): string => `<div class="output" data-height="${height}">${content}</div>`;

afterEach(() => void vi.useRealTimers());

function wallOf(...blocks: readonly string[]): Clicker {
  document.body.innerHTML = `<div class="cells">${blocks.join("")}</div>`;
  vi.stubGlobal("innerHeight", 600);
  vi.stubGlobal("scrollY", 0);
  vi.stubGlobal("scrollBy", ({ top }: { top: number }) => vi.stubGlobal("scrollY", Math.max(0, scrollY + top)));
  vi.stubGlobal("requestAnimationFrame", () => {});
  let end = 12;
  for (const block of all("[data-height]")) {
    const [top, height] = [end, Number(block.dataset["height"])];
    block.getBoundingClientRect = () => ({ top: top - scrollY, bottom: top + height - scrollY, height }) as DOMRect;
    end += height;
  }
  return new Clicker({ hiddenCells: { hiddenBy: signal(new Map()) } } as never);
}

/** How far the page has scrolled after each press, until the section ends. */
function stopsOf(clicker: Clicker, direction: number): readonly number[] {
  const stops: number[] = [];
  while (stops.length < 10 && clicker.press(direction)) stops.push(scrollY);
  return stops;
}

function curtainOf(clicker: Clicker, isInUse = true): number | null {
  clicker.setInUse(isInUse);
  return clicker.curtainTop.value;
}

test.each([
  ["a section that fits, but for its padding, needs no press", [text(300), text(292)], [], []],
  ["the first paragraph that is cut off comes to the top", [250, 260, 270, 280, 290].map(text), [510, 1060], [510, 0]],
  ["a text stays with the picture that it introduces", [text(300), text(100), output(488)], [300], [0]],
  ["a text does not stay if the two do not fit", [text(300), text(100), output(489)], [400], [0]],
  ["a text does not stay if the wall would hardly move", [text(80), text(100), output(450)], [180], [0]],
  ["a picture stays with the text about it", [text(200), output(300), text(150)], [200], [0]],
  ["a slider begins a stop", [text(200), output(300), output(150, '<p class="control"></p>')], [500], [0]],
  ["a tall block is shown in parts that overlap", [text(100), output(1300)], [100, 610, 824], [314, 0]],
  ["a tall block's last part moves far enough to be noticed", [output(620)], [100], [0]],
])("%s", (_, blocks, forwards, backwards) => {
  const clicker = wallOf(...blocks);
  expect([stopsOf(clicker, 1), stopsOf(clicker, -1)]).toEqual([forwards, backwards]);
});

test("the curtain covers a block that is cut off, unless the mouse is in use or the wall would be empty", () => {
  const clicker = wallOf(text(100), text(200), output(900));
  expect([curtainOf(clicker), curtainOf(clicker, false)]).toEqual([314, null]);
  clicker.press(1);
  expect(curtainOf(clicker)).toBeNull();
});

test("presses wait three seconds for a run that is loading, and the text after it is covered meanwhile", () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const clicker = wallOf(output(200, '<p class="player-room"></p>'), text(100));
  const curtains = [5000, 2999, 1].map((ms) => {
    vi.advanceTimersByTime(ms);
    expect(clicker.press(1)).toBe(true);
    return curtainOf(clicker);
  });
  expect([curtains, scrollY, clicker.press(1)]).toEqual([[214, 214, null], 0, false]);
});
