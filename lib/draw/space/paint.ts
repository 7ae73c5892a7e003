/**
 * Paints a space-time diagram's layout as SVG. It uses no markers, patterns or other references to ids, so that any
 * number of diagrams can share a page.
 */
import { groupArrows, canvas, fontStyles, groupLabels } from "../canvas";
import type { Shape } from "../element";
import { element, formatCoordinate } from "../element";
import type { Colour } from "../theme";
import { filled, nodeColour, stroked } from "../theme";
import type { Arrow, Label, Layout, Line, PlacedBar, PlacedWall } from "./layout";
import { paintArrow } from "./paint-arrows";
import { paintMark } from "./paint-marks";

/** A diagram's layers, from back to front. Most have the shapes for the layout's list of the same name. */
export interface Painted {
  /** The grid lines and the time axis. */
  readonly ground: readonly Shape[];
  /** The column headings. */
  readonly heads: readonly Shape[];
  /** The barriers that show partitions and cut links. */
  readonly walls: readonly Shape[];
  /** The nodes' lifelines. */
  readonly lines: readonly Shape[];
  /** The breaks in the time axis where idle time is skipped. */
  readonly cuts: readonly Shape[];
  /** The clients' operations. */
  readonly bars: readonly Shape[];
  readonly arrows: readonly Shape[];
  /** The symbols of events, such as crashes and timers. */
  readonly marks: readonly Shape[];
  readonly labels: readonly Shape[];
  readonly notes: readonly Shape[];
}

export function paintParts(layout: Layout): Painted {
  return {
    ground: paintGrid(layout),
    heads: paintHeads(layout),
    walls: layout.walls.map((wall) => paintWall(wall)),
    lines: layout.lines.map((line) => paintLine(layout, line)),
    cuts: layout.cuts.flatMap((cut) => paintCut(layout, cut)),
    bars: layout.bars.map((bar) => paintBar(layout, bar)),
    arrows: layout.arrows.map((arrow) => paintArrow(arrow, colourOf(layout, arrow.from), isCurrent(layout, arrow))),
    marks: layout.marks.map((mark) => paintMark(mark, colourOf(layout, mark.lane), layout.left, layout.width - 12)),
    labels: layout.labels.map((label) => paintLabel(layout, label)),
    notes: layout.notes.map(({ text, bad }, index) => {
      const y = layout.height - 10 - (layout.notes.length - 1 - index) * 17;
      return element(
        "text",
        {
          ...(bad ? { ...filled("bad"), ...textStyles.verdict } : { ...filled("soft"), ...textStyles.tick }),
          x: 12,
          y,
        },
        text,
      );
    }),
  };
}

/** Paints the whole diagram as an `<svg>` element. */
export function paint(layout: Layout): Shape {
  const { width, height, title, description } = layout;
  const { ground, heads, walls, lines, cuts, bars, arrows, marks, labels, notes } = paintParts(layout);
  const parts = [...ground, ...heads, ...walls, ...lines, ...cuts, ...bars, groupArrows(arrows), ...marks];
  return canvas({ width, height }, { title, description }, coloursOf(layout), [
    ...parts,
    groupLabels(labels),
    ...notes,
  ]);
}

function coloursOf(layout: Layout): ReadonlySet<Colour> {
  return new Set<Colour>([
    "bg",
    "ink",
    "soft",
    "line",
    "accent",
    "bad",
    ...layout.lanes.map((lane) => nodeColour(lane.colour)),
  ]);
}

const textStyles = {
  ...fontStyles,
  name: { "font-size": 14, "font-weight": 700 },
  verdict: { "font-size": 12, "font-weight": 600 },
};

/** Whether the highlighted event is the sending of this message, or its delivery or loss. */
function isCurrent({ highlight }: Layout, { sent, ended }: Arrow): boolean {
  return highlight !== undefined && (sent === highlight || ended === highlight);
}

/** The colour of the node in a lane (column), or red for -1, which stands for the whole system. */
function colourOf(layout: Layout, lane: number): Colour {
  return lane < 0 ? "bad" : nodeColour(layout.lanes[lane]!.colour);
}

function paintGrid(layout: Layout): readonly Shape[] {
  const { left, width, top, bottom, ticks } = layout;
  const right = width - 12;
  return [
    ...ticks.map(({ y }) => element("path", { ...stroked("line"), d: `M${left} ${formatCoordinate(y)}H${right}` })),
    ...ticks.map(({ y, text }) =>
      element("text", { ...filled("soft"), ...textStyles.tick, x: left - 10, y: y + 4, "text-anchor": "end" }, text),
    ),
    bottom > top &&
      element("path", { ...stroked("line"), d: `M${left} ${formatCoordinate(top)}V${formatCoordinate(bottom)}` }),
  ].filter((item) => item !== false);
}

/** The nodes' names, and the unit of time. */
function paintHeads({ left, top, unit, lanes }: Layout): readonly Shape[] {
  return [
    element("text", { ...filled("soft"), ...textStyles.tick, x: left - 10, y: top - 24, "text-anchor": "end" }, unit),
    ...lanes.map(({ x, name, colour }) =>
      element(
        "text",
        { ...filled(nodeColour(colour)), ...textStyles.name, x, y: top - 22, "text-anchor": "middle" },
        name,
      ),
    ),
  ];
}

/** An axis break for skipped idle time: a wavy strip across all lanes, with its duration. */
function paintCut({ left, width }: Layout, { y1, y2, text }: Layout["cuts"][number]): readonly Shape[] {
  const middle = (y1 + y2) / 2;
  const extraWaves = Math.floor((width - 12 - left) / 18) - 1;
  // Each `t` mirrors the curve before it, which makes a wave.
  const topEdge = `M${left} ${formatCoordinate(middle - 4)}q9-5 18 0${"t18 0".repeat(extraWaves)}`;
  const bottomEdge = `v8q-9 5-18 0${"t-18 0".repeat(extraWaves)}z`;
  return [
    element("path", { ...filled("bg"), ...stroked("line"), d: topEdge + bottomEdge }),
    element(
      "text",
      {
        ...filled("soft"),
        ...textStyles.tick,
        "font-style": "italic",
        x: left - 10,
        y: middle + 4,
        "text-anchor": "end",
      },
      text,
    ),
  ];
}

function paintLine(layout: Layout, { lane, weight, y1, y2 }: Line): Shape {
  const { x } = layout.lanes[lane]!;
  const stroke = stroked(colourOf(layout, lane));
  const d = `M${x} ${formatCoordinate(y1)}V${formatCoordinate(y2)}`;
  switch (weight) {
    case "down":
      return hatch("soft", x, 9, y1, y2);
    case "paused":
      return element("path", { ...stroke, d, "stroke-width": 2, "stroke-dasharray": "1 7", opacity: 0.6 });
    case "thick":
      return element("path", { ...stroke, d, "stroke-width": 8 });
    case "dashed":
      return element("path", { ...stroke, d, "stroke-width": 5, "stroke-dasharray": "5 3" });
    case "thin":
      return element("path", { ...stroke, d, "stroke-width": 2, opacity: 0.75 });
  }
}

/** Slanted strokes in a band around `x`. */
function hatch(colour: Colour, x: number, halfWidth: number, y1: number, y2: number, opacity = 0.5): Shape {
  let d = "";
  for (let y = y1; y < y2 + 2 * halfWidth; y += 7) {
    // Each stroke rises from the left edge to the right one, as far as it is within the band.
    const low = Math.min(y, y2);
    const high = Math.max(y - 2 * halfWidth, y1);
    if (high >= low) continue;
    d += `M${formatCoordinate(x - halfWidth + (y - low))} ${formatCoordinate(low)}L${formatCoordinate(x - halfWidth + (y - high))} ${formatCoordinate(high)}`;
  }
  return element("path", { ...stroked(colour), d, fill: "none", "stroke-width": 1.1, opacity });
}

/**
 * A vertical barrier for a partition or cut links: hatched, or dashed if some messages still pass (`partial`). `ways`
 * names the blocked directions.
 */
function paintWall({ x, y1, y2, ways, partial, title }: PlacedWall): Shape {
  const middle = (y1 + y2) / 2;
  const directionArrow =
    ways === "right"
      ? `M${formatCoordinate(x - 12)} ${formatCoordinate(middle)}h8m-3-3l3 3l-3 3`
      : `M${formatCoordinate(x + 12)} ${formatCoordinate(middle)}h-8m3-3l-3 3l3 3`;
  const edge = (dx: number): string => `M${formatCoordinate(x + dx)} ${formatCoordinate(y1)}V${formatCoordinate(y2)}`;
  const line = partial
    ? element("path", { ...stroked("ink"), d: edge(0), fill: "none", opacity: 0.6, "stroke-dasharray": "6 4" })
    : element("path", { ...stroked("ink"), d: edge(-5) + edge(5), fill: "none", opacity: 0.5 });
  return element(
    "g",
    {},
    element("title", {}, title),
    !partial && hatch("ink", x, 5, y1, y2, 0.42),
    line,
    ways !== "both" && element("path", { ...stroked("ink"), d: directionArrow, fill: "none", "stroke-width": 1.4 }),
  );
}

/** An operation of a client; one that never returned stays open below. */
function paintBar(layout: Layout, { lane, x, y1, y2, open, title }: PlacedBar): Shape {
  const colour = colourOf(layout, lane);
  const tooltip = element("title", {}, title);
  if (!open) {
    const height = Math.max(3, y2 - y1);
    return element("rect", { ...filled(colour), x: x - 3.5, y: y1, width: 7, height, rx: 2, opacity: 0.8 }, tooltip);
  }
  const d = `M${formatCoordinate(x - 3.5)} ${formatCoordinate(y2)}V${formatCoordinate(y1)}h7V${formatCoordinate(y2)}`;
  return element("path", { ...stroked(colour), d, fill: "none", "stroke-dasharray": "3 3" }, tooltip);
}

function paintLabel(layout: Layout, { text, x, y, tone, lane, bold }: Label): Shape {
  const colour = tone === "lane" ? colourOf(layout, lane) : tone;
  return element("text", { ...filled(colour), ...(bold ? textStyles.strong : {}), x, y }, text);
}
