/** `figure.boxes` and `figure.states`: draws a graph with several spacings, and takes the best one that fits. */
import { hueOfLetter } from "../theme";
import type { Box } from "../space/labels";
import { inside } from "../space/labels";
import { centreOf, cornersOf, padded, point, union, xy } from "./geometry";
import type { Spacing } from "./graph-grid";
import { assignCells, groupHeading, groupPadding, placeBoxes, vertexText } from "./graph-grid";
import type { Graph, Vertex } from "./graph-options";
import { cornerRadius, Router } from "./graph-routes";
import { cardPaint, colourOf, describeArrow, drawArrow, drawDownMarker, toneWord } from "./marks";
import type { FigureKind } from "./drawing-surface";
import { Sheet } from "./drawing-surface";
import { textBlock, largest, sum, withDetails } from "./text";

function drawVertex(sheet: Sheet, vertex: Vertex, box: Box, wrapWidth: number): void {
  const { shape, name, down, dashed = down } = vertex;
  const { x, y, width, height } = box;
  const paint = { ...cardPaint(vertex, colourOf(hueOfLetter(name))), dashed };
  sheet.reserve(box);
  if (shape === "store") {
    const start = `M${xy(point(x, y + 7))}`;
    const arc = `a${width / 2} 7 0 0`;
    const cylinder = `${start}${arc} 1 ${width} 0v${height - 14}${arc} 1 ${-width} 0z`;
    sheet.path(cylinder, { fill: "panel" });
    sheet.path(cylinder, paint);
    sheet.path(`${start}${arc} 0 ${width} 0`, { ...paint, fill: undefined });
  } else if (shape !== "text") {
    sheet.rect(box, cornerRadius(vertex, box), { fill: "panel" });
    sheet.rect(box, cornerRadius(vertex, box), paint);
  }
  for (const slot of shape === "queue" ? [-2, -1, 0, 1] : [])
    sheet.rect({ x: x + width / 2 + slot * 9 + 1, y: y + height - 20, width: 7, height: 13 }, 1.5, {
      fill: paint.stroke,
      tint: 0.45,
    });
  sheet.writeIn(vertexText(vertex, wrapWidth), { ...box, y: y + (shape === "store" ? 5 : shape === "queue" ? -8 : 0) });
  if (down) drawDownMarker(sheet, box);
}

/**
 * Draws the borders of groups, small groups first, so that one can enclose another.
 * @returns functions that write the groups' names
 */
function drawGroups(sheet: Sheet, { groups }: Graph, boxes: ReadonlyMap<string, Box>): (() => void)[] {
  const drawnGroups: { readonly content: Box; readonly frame: Box }[] = [];
  return groups
    .toSorted((a, b) => a.members.length - b.members.length)
    .map(({ name, members, tone }) => {
      const content = union(members.map((member) => boxes.get(member)!));
      const nestedFrames = drawnGroups.filter((other) => inside(other.content, content)).map((other) => other.frame);
      const paddedBounds = padded(union([content, ...nestedFrames]), groupPadding);
      const colour = colourOf(tone, "soft");
      const text = textBlock(name, "strong", colour, paddedBounds.width - 8);
      const headingHeight = Math.max(groupHeading, text.height);
      const frame = padded(
        { ...paddedBounds, y: paddedBounds.y - headingHeight, height: paddedBounds.height + headingHeight },
        Math.max(0, text.width + 8 - paddedBounds.width) / 2,
        0,
      );
      drawnGroups.push({ content, frame });
      sheet.rect(frame, 12, { fill: colour, tint: 0.07 });
      sheet.rect(frame, 12, { stroke: colour, weight: 1, opacity: 0.5 });
      sheet.avoid([...cornersOf(frame), frame], 0.3);
      const candidates = [0, 1, 0.5].map((fraction) => ({
        ...text,
        x: frame.x + 4 + fraction * (frame.width - 8 - text.width),
        y: frame.y + 5,
      }));
      return () => sheet.label(text, point(centreOf(frame).x, frame.y), candidates);
    });
}

/**
 * Draws one graph, and records on the sheet how cramped the result is. `maxAmount` is the largest flow (`amount`) along
 * any arrow; that arrow is the widest.
 */
function drawGraph(
  sheet: Sheet,
  spec: Graph,
  boxes: ReadonlyMap<string, Box>,
  spacing: Spacing,
  maxAmount: number,
): Sheet {
  const labelWriters: ((width: number) => void)[] = drawGroups(sheet, spec, boxes);
  const router = new Router(spec, boxes);
  for (const [edge, curve] of router.routeAll()) {
    const weight = edge.amount === undefined ? undefined : Math.max(1, (16 * edge.amount) / (maxAmount || 1));
    labelWriters.push(drawArrow(sheet, curve, { ...edge, weight }, weight === undefined ? "soft" : "accent"));
  }
  if (spec.start !== undefined) {
    const curve = router.routeStart(spec.start);
    drawArrow(sheet, curve, {}, "ink");
    sheet.dot(curve[0], 4, { fill: "ink" });
  }
  for (const vertex of spec.boxes) drawVertex(sheet, vertex, boxes.get(vertex.name)!, spacing.boxWidth);
  for (const write of labelWriters) write(spacing.labelWidth);
  sheet.labelPenalty += 4 * router.collisions;
  sheet.isSqueezed = spacing.isTransposed || sheet.labelPenalty >= 2 || (spacing.boxWidth < 80 && sheet.widthMax < 320);
  return sheet;
}

/** Widths for wrapping text, and gaps between columns and between rows, in pixels. Earlier presets are preferred. */
const spacingPresets = [
  { boxWidth: 140, labelWidth: 130, gaps: [40, 24] },
  { boxWidth: 110, labelWidth: 90, gaps: [28, 24] },
  { boxWidth: 140, labelWidth: 110, gaps: [90, 76] },
  { boxWidth: 90, labelWidth: 76, gaps: [20, 24] },
  { boxWidth: 90, labelWidth: 76, gaps: [56, 84] },
  { boxWidth: 64, labelWidth: 56, gaps: [12, 24] },
  { boxWidth: 64, labelWidth: 64, gaps: [16, 84] },
] as const;

/** The candidate spacings, each with a penalty. For comparison, a label that lies on an arrow costs 1. */
const spacings = [false, true].flatMap((isTransposed) =>
  spacingPresets.map((size, rank) => ({ ...size, isTransposed, cost: rank * 0.15 + (isTransposed ? 2.2 : 0) })),
);

export const graph: FigureKind<Graph> = {
  name: "Boxes and arrows",
  /** Draws each of the figure's panels (`frames`) on a canvas of its own (`Sheet`), all with the same spacing. */
  draw(givenFrames, width) {
    const frames = assignCells(givenFrames);
    const maxAmount = largest(frames.flatMap(({ arrows }) => arrows.map(({ amount = 0 }) => amount)));
    const overflowCost = (boxes: readonly Box[]): number => Math.max(0, union(boxes).width - width) / 10;
    const trials = spacings.map((spacing) => {
      const boxesByFrame = placeBoxes(frames, spacing);
      // Transposing the author's grid costs extra, except on a narrow screen such as a phone's.
      const baseCost = spacing.cost + (spacing.isTransposed && width > 480 ? 6 : 0);
      return {
        spacing,
        boxesByFrame,
        baseCost,
        minCost: baseCost + overflowCost(boxesByFrame.flatMap((boxes) => [...boxes.values()])),
      };
    });
    const maxTrials = frames.some(({ arrows }) => arrows.length > 24) ? 2 : trials.length;
    let trialCount = 0;
    let best = { cost: Infinity, sheets: [] as readonly Sheet[] };
    for (const { spacing, boxesByFrame, baseCost, minCost } of trials.toSorted((a, b) => a.minCost - b.minCost)) {
      if (minCost >= best.cost) break;
      // A tangle is crowded at every spacing, and routing its arrows is slow.
      if (++trialCount > maxTrials) break;
      const sheets = frames.map((spec, index) =>
        drawGraph(new Sheet(width), spec, boxesByFrame[index]!, spacing, maxAmount),
      );
      const cost =
        baseCost +
        overflowCost(sheets.map(({ bounds }) => bounds)) +
        sum(sheets.map(({ labelPenalty }) => labelPenalty)) / frames.length;
      if (cost < best.cost) best = { cost, sheets };
    }
    return best.sheets;
  },
  describe: ({ boxes, arrows, groups, start }) => [
    boxes
      .map(({ name, text, detail, down, tone }) =>
        withDetails(name, text, detail, name === start && "start", down && "down", toneWord(tone)),
      )
      .join(", "),
    ...groups.map(({ name, members }) => withDetails(`${name} = {${members.join(", ")}}`)),
    ...arrows.map((arrow) => describeArrow(arrow.from, arrow.to, { ...arrow, text: arrow.text ?? arrow.amount })),
  ],
};
