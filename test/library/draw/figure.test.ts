/** Figures: what they say, that their texts never overlap, that they fit a phone, and what they refuse. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { figure } from "../../../lib/draw/figure";
import type { Figure, FigureLayouts } from "../../../lib/draw/figure/types";
import { figureMimeType } from "../../../lib/draw/figure/types";
import { examples } from "./figure-examples";
import { layoutFaults, textsIn, widthOf } from "./figure-faults";

const layoutsOf = (one: Figure): FigureLayouts => one.toMimeBundle()[figureMimeType] as FigureLayouts;

describe.each(Object.entries(examples))("the example of %s", (name, example) => {
  const { wide, narrow = wide, caption } = layoutsOf(example);

  test("is the picture in the gallery", async () => {
    await expect(`${example.toSvg()}\n`).toMatchFileSnapshot(`../../../docs/pictures/figure-${name}.svg`);
  });

  test("fits a phone with the same words, and no text covers another", () => {
    const words = (svg: string) =>
      textsIn(svg)
        .flatMap(({ text }) => text.match(/\p{L}+/gu) ?? [])
        .toSorted();
    expect(widthOf(narrow)).toBeLessThanOrEqual(366);
    expect(words(narrow)).toEqual(words(wide));
    expect([wide, narrow, example.toSvg()].flatMap(layoutFaults)).toEqual([]);
  });

  test("has a dark form of each colour, no references, and its caption in the text form", () => {
    const [style] = /<style>.*<\/style>/.exec(wide)!;
    for (const [paint] of wide.replace(style, "").matchAll(/(?:fill|stroke)="#\w+"/g)) expect(style).toContain(paint);
    expect(wide).not.toMatch(/ id=|url\(/);
    expect(String(example).split("\n")[0]).toBe(caption);
  });
});

test("the text forms say what the pictures show", async () => {
  await expect(`${Object.values(examples).join("\n\n---\n\n")}\n`).toMatchFileSnapshot("snapshots/figures.txt");
});

test("a key belongs to the next node clockwise that is up, also across the top", () => {
  const keys = [
    { at: 0.3, name: "fig" },
    { at: 0.9, name: "kiwi" },
  ];
  const ring = (down: boolean) =>
    String(
      figure.ring({
        nodes: [
          { name: "A", at: 0.1 },
          { name: "B", at: 0.5, down },
        ],
        keys,
      }),
    );
  expect(ring(false)).toContain("A: 60% of the ring, 1 key (kiwi)\nB: 40% of the ring, 1 key (fig)");
  expect(ring(true)).toContain("A: 100% of the ring, 2 keys (fig, kiwi)");
});

test("a text stays text, and a later change to the input leaves the figure as it is", () => {
  const entries = ["<script>"];
  const logs = figure.logs({ rows: [{ name: "constructor", entries }], caption: '"<b>' });
  entries.push("later");
  expect(logs.toSvg()).toContain("&lt;script&gt;");
  expect(logs.toSvg()).not.toMatch(/<script|<b>|later/);
});

test("things keep their places in an animation, and equal steps share their picture", () => {
  const [first, ...others] = [["x"], ["x", "a longer entry"], ["x"]].map((entries) =>
    figure.logs({ rows: [{ name: "A", entries }] }),
  );
  const steps = first!.toAnimation(others);
  const [before, after] = steps.map(({ wide }) => textsIn(wide).find(({ text }) => text === "x")!);
  expect([after!.x, after!.y]).toEqual([before!.x, before!.y]);
  expect(steps[2]).toBe(steps[0]);
});

describe("in random figures, no text covers another or leaves the picture", () => {
  const text = fc.constantFrom("", "7", "x = 1", "acknowledgement", "hears of a higher term", "two\nlines");
  const names = [..."ABCDE"];
  const name = fc.constantFrom(...names);
  const few = <Item>(item: fc.Arbitrary<Item>, maxLength = 5) => fc.array(item, { maxLength });
  const each = <Item>(item: fc.Arbitrary<Item>) =>
    fc
      .array(item, { minLength: 5, maxLength: 5 })
      .map((all) => all.map((one, index) => ({ ...one, name: names[index]! })));
  const [at, turn] = [fc.integer({ min: 1, max: 8 }), fc.nat(100).map((share) => share / 100)];
  const arrow = { from: name, to: name, text, lost: fc.boolean() };
  const isNoLoop = ({ from, to }: { from: string; to: string }): boolean => from !== to;
  const thing = { detail: text, down: fc.boolean() };
  const labels = few(fc.record({ at, text }), 3);
  const span = fc.record({ from: at, to: at, text }).filter(({ from, to }) => from <= to);
  const kinds = {
    logs: fc
      .record({
        rows: each(fc.record({ ...thing, entries: few(text, 8), committed: at, marks: labels, note: text })),
        arrows: few(fc.record({ ...arrow, at }).filter(isNoLoop)),
      })
      .map(figure.logs),
    ring: fc
      .record({
        nodes: each(fc.record({ ...thing, at: turn })),
        keys: few(fc.record({ at: turn, name: text })),
        arrows: few(fc.record(arrow).filter(isNoLoop)),
        centre: text,
      })
      .map(figure.ring),
    sets: fc
      .record({
        nodes: each(fc.record({ ...thing, text })),
        sets: few(fc.record({ name: text.filter(Boolean), members: fc.subarray(names) }), 4),
        below: fc.record({ text, nodes: fc.subarray(names) }),
      })
      .map(figure.sets),
    boxes: fc.record({ boxes: each(fc.record(thing)), arrows: few(fc.record(arrow), 7) }).map(figure.boxes),
    intervals: fc
      .record({
        rows: each(fc.record({ ...thing, bars: few(span, 3), points: labels })),
        lines: labels,
        unit: fc.constant("ms"),
      })
      .map(figure.intervals),
  };

  test.each(Object.entries(kinds))("%s", async (_, figures) => {
    const property = fc.property(figures, (one) => {
      const { wide, narrow = wide } = layoutsOf(one);
      expect([wide, narrow].flatMap(layoutFaults)).toEqual([]);
    });
    await fc.assert(property, { seed: 1, numRuns: 25, endOnFailure: true });
  });

  test("the check finds both faults", () => {
    const svg = examples.sets.toSvg();
    expect(layoutFaults(svg.replaceAll(/<text x="[^"]*"/g, '<text x="90"'))).toContain("“A” covers “B”");
    expect(layoutFaults(svg.replace(/<text x="[^"]*"/, '<text x="900"'))).toEqual(["“A” leaves the picture"]);
  });
});

test.each<[keyof typeof examples | "strip", unknown, string]>([
  ["logs", undefined, "options is undefined; it must be an object"],
  ["logs", { rows: [] }, "rows.length is 0; it must be from 1 to 40"],
  ["logs", { rows: [{ name: "A", entries: [], comitted: 1 }] }, "did you mean `rows[0].committed`?"],
  ["logs", { rows: [{ name: "A", entries: [NaN] }] }, "rows[0].entries[0].text is NaN"],
  ["logs", { rows: [{ name: "A", entries: [], marks: [{ at: 1e9, text: "" }] }] }, "a number from 0 to 201"],
  ["ring", { nodes: [{ name: "A", at: 90 }] }, "nodes[0].at is 90; it must be a number from 0 to 1"],
  ["ring", { nodes: [{ name: "A", tone: "red" }] }, 'nodes[0].tone is "red"; it must be "plain"'],
  ["sets", { nodes: ["A"], sets: [{ name: "W", members: ["F"] }] }, 'a name in sets is "F"; it must be one of A'],
  ["boxes", { boxes: ["A", "A"] }, "different from the others"],
  ["boxes", { boxes: [{ name: "A", at: [0, 0] }, "B"] }, "given for all boxes or for none"],
  ["boxes", { boxes: [..."AB"].map((name) => ({ name, at: [0, 0] })) }, "one column or one row away from A"],
  ["states", { states: ["A"], transitions: [["A", "B"]] }, 'a name in transitions is "B"'],
  ["intervals", { rows: [{ name: "A", bars: [{ from: 2, to: 1 }] }] }, "rows[0].bars[0].to is 1"],
  ["strip", ["A"], 'figures[0] is "A"; it must be a figure'],
])("%s refuses %j", (kind, options, message) => {
  expect(() => figure[kind](options as never)).toThrow(message);
});

test("an arrow between time lines can be a plain line", () => {
  const rows = [{ name: "A" }, { name: "B" }];
  const cut = figure.intervals({ rows, arrows: [{ from: ["A", 1], to: ["B", 2], heads: 0 }] });
  expect(String(cut)).toContain("A at 1 — B at 2");
});

test("a time line's description replaces the list of its items, in a terminal and for a screen reader", () => {
  const rows = [{ name: "A", bars: [{ from: 123, to: 456 }] }];
  const described = figure.intervals({ rows, description: "One outage", caption: "A fails." });
  expect(figure.intervals({ rows }).toSvg()).toContain("from 123 to 456");
  expect(described.toMimeBundle()["text/plain"]).toBe("A fails.\n\nOne outage");
  expect(described.toSvg()).toContain("One outage");
  expect(described.toSvg()).not.toContain("from 123 to 456");
});
