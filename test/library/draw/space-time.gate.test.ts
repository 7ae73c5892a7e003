/** Space-time diagrams of many random runs: labels keep apart and stay inside, and the picture is well formed. */
import { describe, expect, test } from "vitest";
import { textWidth } from "../../../lib/draw/measure";
import { planOf, spaceTime } from "../../../lib/draw/space-time";
import type { Box } from "../../../lib/draw/space/labels";
import { overlaps, placeLabels } from "../../../lib/draw/space/labels";
import type { Label, Layout } from "../../../lib/draw/space/layout";
import { layoutOf } from "../../../lib/draw/space/coordinates";
import { boxOfMark } from "../../../lib/draw/space/plan-labels";
import type { Traced } from "../../../lib/base/trace/replay";
import { allOf, readMarkup } from "./markup";
import { numbers, randomRun } from "./scenes";

const layout = (run: Traced): Layout => layoutOf(planOf(run, {}));

/** The box of a label's letters. */
function boxOf(label: Label): Box {
  return { x: label.x, y: label.y - 10, width: textWidth(label.text, 11.5, label.bold === true), height: 12 };
}

/** Pairs of labels, and labels with marks, that lie on each other. */
function overlapping({ labels, marks }: Pick<Layout, "labels" | "marks">): readonly string[] {
  const boxes = labels.map((label) => ({ name: label.text, box: boxOf(label) }));
  const obstacles = marks
    .filter((mark) => mark.kind !== "role" && mark.kind !== "more")
    .map((mark) => ({ name: mark.title, box: boxOfMark(mark) }));
  return boxes.flatMap(({ name, box }, index) =>
    [...boxes.slice(index + 1), ...obstacles]
      .filter((other) => overlaps(box, other.box))
      .map((other) => `${name} on ${other.name}`),
  );
}

describe("labels", () => {
  test("never overlap each other or a mark, in 150 random runs", () => {
    for (let seed = 1; seed <= 150; seed++) expect(overlapping(layout(randomRun(seed))), `seed ${seed}`).toEqual([]);
  });

  test("would overlap if each simply stood beside what it names: the check sees it", () => {
    const naive = (drawn: Layout): Layout => {
      const marks = new Map(drawn.marks.map((mark) => [mark.event, mark]));
      const arrows = new Map(drawn.arrows.map((arrow) => [arrow.sent, arrow]));
      const labels = drawn.labels.map((label) => {
        const [mark, arrow] = [marks.get(label.event), arrows.get(label.event)];
        return { ...label, x: (mark?.x ?? arrow?.x1 ?? label.x) + 11, y: mark?.y ?? arrow?.y1 ?? label.y };
      });
      return { ...drawn, labels };
    };
    const wrong = Array.from({ length: 40 }, (_, index) => naive(layout(randomRun(index + 1)))).filter(
      (drawn) => overlapping(drawn).length > 0,
    );
    expect(wrong.length).toBeGreaterThan(20);
  });

  test("stay within the drawing, in 150 random runs", () => {
    for (let seed = 1; seed <= 150; seed++) {
      const { labels, width, height } = layout(randomRun(seed));
      for (const box of labels.map((label) => boxOf(label))) {
        expect(box.x, `seed ${seed}`).toBeGreaterThanOrEqual(0);
        expect(box.x + box.width, `seed ${seed}`).toBeLessThanOrEqual(width);
        expect(box.y + box.height, `seed ${seed}`).toBeLessThanOrEqual(height);
      }
    }
  });
});

describe("the placer", () => {
  const frame = { x: 0, y: 0, width: 300, height: 300 };
  const random = (seed: number): { places: Box[]; importance: number }[] => {
    const next = numbers(seed);
    return Array.from({ length: 40 }, () => ({
      places: Array.from({ length: 5 }, () => ({
        x: next() * 250,
        y: next() * 280,
        width: 20 + next() * 60,
        height: 14,
      })),
      importance: Math.floor(next() * 4),
    }));
  };

  test("gives no two labels the same room, and none outside the frame", () => {
    for (let seed = 1; seed <= 200; seed++) {
      const wishes = random(seed);
      const chosen = placeLabels(wishes, { boxes: [], segments: [], frame });
      const boxes = chosen.flatMap((at, index) => (at < 0 ? [] : [wishes[index]!.places[at]!]));
      expect(boxes.length).toBeGreaterThan(5);
      for (const [index, box] of boxes.entries()) {
        expect(boxes.slice(index + 1).some((other) => overlaps(box, other))).toBe(false);
        expect(box.x + box.width).toBeLessThanOrEqual(300);
      }
    }
  });
});

describe("the picture", () => {
  test("is well formed for 60 random runs, and uses no references that another picture on the page could catch", () => {
    for (let seed = 1; seed <= 60; seed++) {
      const svg = spaceTime(randomRun(seed)).toSvg();
      const elements = allOf(readMarkup(svg));
      expect(
        elements.every(({ attributes }) => attributes["id"] === undefined),
        `seed ${seed}`,
      ).toBe(true);
      expect(svg).not.toContain("url(");
      expect(svg).not.toMatch(/NaN|undefined|Infinity/);
    }
  });
});
