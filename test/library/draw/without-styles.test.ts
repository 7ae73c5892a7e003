/** GitHub and other viewers take `<style>` and `style` attributes out of drawings: what is left can still be read. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { describe, expect, test } from "vitest";
import { player } from "../../../lib/draw/player";
import { colourValue } from "../../../lib/draw/theme";
import type { Read } from "./markup";
import { readMarkup } from "./markup";
import { contrast } from "./palette";
import { election } from "./scenes";

const ground = colourValue("bg", "light");
const notebooks = join(import.meta.dirname, "../../../notebooks");
const snapshots = join(import.meta.dirname, "snapshots");

function withoutStyles(svg: string): Read {
  return readMarkup(
    svg
      .trim()
      .replaceAll(/<style>[^]*?<\/style>/g, "")
      .replaceAll(/ style="[^"]*"/g, ""),
  );
}

/** What a reader would not see, or see as a black shape. Attributes are inherited, as a browser does it. */
function unreadable(svg: string): readonly string[] {
  const root = withoutStyles(svg);
  const faults: string[] = [];
  const first = root.children.find(({ tag }) => !["title", "desc"].includes(tag));
  if (first?.tag !== "rect" || first.attributes["fill"] !== ground) faults.push("no ground");
  const look = (
    read: Read,
    inherited: { readonly fill?: string; readonly stroke?: string },
    before: readonly Read[] = [],
  ): void => {
    const { fill = inherited.fill, stroke = inherited.stroke } = read.attributes;
    const isShape = ["path", "rect", "circle", "line", "text"].includes(read.tag);
    // A line without a fill is one that encloses nothing.
    const encloses = read.tag !== "line" && !/^(?:M[^A-Z]*[HVL]?[^A-Z]*)+$/i.test(read.attributes["d"] ?? "shape");
    if (isShape && fill === undefined && (stroke === undefined || encloses))
      faults.push(`black: ${describeShape(read)}`);
    if (read.tag === "text" && read.text !== "") {
      if (fill !== undefined && contrast(fill, behind(read, before)) < 4.5) faults.push(`faint: ${read.text}`);
      if (stroke !== undefined && stroke !== "none") faults.push(`letters under a stroke: ${read.text}`);
    }
    for (const [at, child] of read.children.entries())
      look(
        child,
        { ...(fill && { fill }), ...(stroke && { stroke }) },
        child.tag === "text" ? read.children.slice(0, at) : [],
      );
  };
  look(root, {});
  return faults;
}

/** The colour that a text stands on: that of the last opaque box or circle around it in its group, or the ground. */
function behind(text: Read, before: readonly Read[]): string {
  const [textX, textY] = [Number(text.attributes["x"]), Number(text.attributes["y"])];
  const shape = before.findLast(({ tag, attributes }) => {
    const { x, y, width, height, cx, cy, r, fill = "none", opacity, "fill-opacity": fillOpacity } = attributes;
    if (!fill.startsWith("#") || (opacity ?? fillOpacity) !== undefined) return false;
    if (tag === "circle") return Math.hypot(textX - Number(cx), textY - Number(cy)) <= Number(r);
    const [across, down] = [textX - Number(x), textY - Number(y)];
    return tag === "rect" && across >= 0 && across <= Number(width) && down >= 0 && down <= Number(height);
  });
  return shape?.attributes["fill"] ?? ground;
}

function describeShape({ tag, attributes, text }: Read): string {
  return `${tag} ${text || JSON.stringify(attributes).slice(0, 90)}`;
}

describe("without any style", () => {
  test.each(readdirSync(snapshots).filter((name) => name.endsWith(".svg")))("%s can be read", (name) => {
    expect(unreadable(readFileSync(join(snapshots, name), "utf8"))).toEqual([]);
  });

  test("a player's picture can be read", () => {
    expect(unreadable(player(election()).toSvg())).toEqual([]);
  });

  test.each(readdirSync(notebooks).filter((name) => name.endsWith(".ipynb")))(
    "every drawing in %s can be read",
    (name) => {
      const { cells } = parseNotebook(readFileSync(join(notebooks, name), "utf8")) as {
        readonly cells: readonly {
          readonly outputs?: readonly { readonly data?: Record<string, string | string[]> }[];
        }[];
      };
      const drawings = cells.flatMap(({ outputs = [] }) =>
        outputs.flatMap(({ data }) =>
          data?.["image/svg+xml"] === undefined ? [] : [[data["image/svg+xml"]].flat().join("")],
        ),
      );
      expect(drawings.length).toBeGreaterThan(0);
      for (const drawing of drawings) expect(unreadable(drawing)).toEqual([]);
    },
  );

  test("a text on a box is compared with that box", () => {
    const box = `<rect fill="${ground}"/><rect fill="#222222" x="0" y="0" width="20" height="20"/>`;
    const faults = (fill: string, x: number) =>
      unreadable(`<svg>${box}<text fill="${fill}" x="${x}" y="9">a</text></svg>`);
    expect([faults("#ffffff", 9), faults("#ffffff", 30), faults("#000000", 9)]).toEqual([
      [],
      ["faint: a"],
      ["faint: a"],
    ]);
  });

  test("colours that come from classes alone would be seen", () => {
    const faults = unreadable(
      `<svg><style>.a{fill:red}</style><rect class="a" width="9"/><text class="a">word</text></svg>`,
    );
    expect(faults).toEqual(["no ground", 'black: rect {"class":"a","width":"9"}', "black: text word"]);
  });
});
