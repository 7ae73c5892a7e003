/** A diagram's legend: the symbols that occur in it, drawn as in the diagram. */
import { asMessages } from "../../../lib/draw/canvas";
import { element, type Shape } from "../../../lib/draw/element";
import type { Arrow, Layout, Line, PlacedMark, PlacedWall } from "../../../lib/draw/space/layout";
import { paintParts } from "../../../lib/draw/space/paint";
import { html, svgElement } from "../../../lib/draw/player/view/dom";

const size = { width: 34, height: 24 } as const;

const empty: Layout = {
  ...size,
  top: 0,
  bottom: size.height,
  left: 0,
  title: "",
  description: "",
  unit: "",
  lanes: [{ name: "", x: 17, colour: 0 }],
  ticks: [],
  cuts: [],
  lines: [],
  walls: [],
  bars: [],
  arrows: [],
  marks: [],
  labels: [],
  notes: [],
};

const lineWords: { readonly [weight in Line["weight"]]: string } = {
  thick: "leads: a leader, coordinator or primary",
  dashed: "stands for election",
  thin: "follows, or has no role",
  paused: "is paused",
  down: "is down",
};

const arrowWords: { readonly [end in Arrow["end"]]: string } = {
  head: "a message arrives",
  lost: "a message is lost",
  jagged: "a message is corrupted on its way",
  open: "a message is still on its way",
};

const markWords: { readonly [kind in PlacedMark["kind"]]: string } = {
  value: "a value that the node holds",
  timer: "a timer fires",
  restart: "a node restarts",
  crash: "a node crashes",
  decided: "a node decides a value",
  violation: "a property is broken",
  fail: "a handler fails",
  save: "a save is lost or torn",
  condition: "a node is paused, or its clock changes",
  more: "more to read: point at it",
  role: "",
};

const wallWords = ({ partial, ways }: Pick<PlacedWall, "partial" | "ways">): string =>
  `${partial === true ? "some messages do not get through" : "no message gets through"}${ways === "both" ? "" : ", in the arrow's direction"}`;

/** The first of each kind. */
const kinds = <Item>(items: readonly Item[], kindOf: (item: Item) => string): readonly Item[] => [
  ...new Map(items.toReversed().map((item) => [kindOf(item), item])).values(),
];

function samples({ lines, arrows, marks, walls, bars, cuts }: Layout): readonly (readonly [Partial<Layout>, string])[] {
  const [y1, y2] = [2, size.height - 2];
  return [
    ...kinds(lines, ({ weight }) => weight).map(
      ({ weight }) => [{ lines: [{ lane: 0, weight, y1, y2 }] }, lineWords[weight]] as const,
    ),
    ...kinds(arrows, ({ end }) => end).map((arrow) => {
      const shown = { ...arrow, from: 0, to: 1, x1: 3, x2: arrow.end === "lost" ? 24 : 31, y1: 8, y2: 15, title: "" };
      return [{ arrows: [shown] }, arrowWords[arrow.end]] as const;
    }),
    ...kinds(marks, ({ kind }) => kind)
      .filter(({ kind }) => markWords[kind] !== "")
      .map((mark) => [{ marks: [{ ...mark, lane: 0, x: 17, y: 12, title: "" }] }, markWords[mark.kind]] as const),
    ...kinds(walls, wallWords).map(
      (wall) => [{ walls: [{ ...wall, x: 17, y1, y2, title: "" }] }, wallWords(wall)] as const,
    ),
    ...bars
      .slice(0, 1)
      .map(
        (bar) => [{ bars: [{ ...bar, lane: 0, x: 17, y1, y2, title: "" }] }, "a client waits for an answer"] as const,
      ),
    ...cuts.slice(0, 1).map(() => [{ cuts: [{ y1, y2, text: "" }] }, "time in which nothing new happens"] as const),
  ];
}

function drawn(sample: Partial<Layout>): SVGElement {
  const parts = paintParts({ ...empty, ...sample });
  const shapes: readonly Shape[] = [parts.walls, parts.lines, parts.cuts, parts.bars, parts.marks].flat();
  const attributes = { viewBox: `0 0 ${size.width} ${size.height}`, ...size, "aria-hidden": "true" };
  return svgElement(element("svg", attributes, ...shapes, asMessages(parts.arrows)));
}

/** The collapsible legend. Its content is rendered when it is opened. */
export class Legend {
  readonly element = html("details", { class: "dlp-legend" }, html("summary", {}, "Legend and pictures"));
  private readonly content = html("div");

  /**
   * @param layoutNow returns the diagram's current layout
   * @param onSave saves the diagram as a file
   */
  constructor(
    private readonly layoutNow: () => Layout,
    onSave: (type: "svg" | "png") => void,
  ) {
    const buttons = (["svg", "png"] as const).map((type) => {
      const button = html("button", { type: "button" }, `Save as ${type.toUpperCase()}`);
      button.addEventListener("click", () => onSave(type));
      return button;
    });
    this.element.append(this.content, html("div", { class: "dlp-bar" }, ...buttons));
    this.element.addEventListener("toggle", () => this.refresh());
  }

  /** Renders the legend again, since another part of the run may have other symbols. */
  refresh(): void {
    if (!this.element.open) return;
    const items = samples(this.layoutNow()).map(([sample, words]) =>
      html("li", {}, drawn(sample), html("span", {}, words)),
    );
    this.content.replaceChildren(html("ul", {}, ...items));
  }
}
