/** The layout of a graph's boxes: their cells in a grid, and how large its columns, rows and gaps are. */
import type { Box } from "../space/labels";
import type { Size } from "./geometry";
import { boxAround, point } from "./geometry";
import type { Graph, Vertex } from "./graph-options";
import { arrowLabel, colourOf, hueOfLetter } from "./marks";
import type { TextBlock } from "./text";
import { block, largest, stacked, sum } from "./text";

/** One way to lay out a graph. Several are tried. */
export interface Spacing {
  readonly isTransposed: boolean;
  /** The widths at which the texts of boxes and of arrows are wrapped. */
  readonly boxWidth: number;
  readonly labelWidth: number;
  /** The least gaps between columns and between rows. */
  readonly gaps: readonly [number, number];
}

export function vertexText({ name, text = name, detail, tone, down, shape }: Vertex, width: number): TextBlock {
  const colour = down ? "soft" : colourOf(tone ?? hueOfLetter(name));
  return stacked(
    block(text, shape === "text" ? "label" : "name", colour, width),
    block(detail, "small", "soft", width + 8),
  );
}

const paddings = { box: [18, 18], round: [26, 26], store: [18, 34], queue: [18, 34], text: [4, 4] } as const;

function sizeOf(vertex: Vertex, wrap: number): Size {
  const { width, height } = vertexText(vertex, wrap);
  const [x, y] = paddings[vertex.shape ?? "box"];
  return { width: Math.max(width + x - (wrap < 80 ? 4 : 0), 43), height: height + y };
}

/** A column for each box, by the longest path to it. Arrows that would close a cycle are ignored. */
function layered(frames: readonly Graph[]): ReadonlyMap<string, readonly number[]> {
  const names = [...new Set(frames.flatMap(({ boxes }) => boxes.map(({ name }) => name)))];
  const arrows = frames.flatMap((frame) => frame.arrows);
  if (arrows.length === 0) return new Map(names.map((name, index) => [name, [index, 0]]));
  const targets = (name: string): readonly string[] => arrows.filter(({ from }) => from === name).map(({ to }) => to);
  const [seen, order] = [new Set<string>(), [] as string[]];
  const visit = (name: string): void => {
    if (seen.has(name)) return;
    seen.add(name);
    targets(name).forEach(visit);
    order.unshift(name);
  };
  names.forEach(visit);
  const columns = new Map(names.map((name) => [name, 0]));
  for (const [index, name] of order.entries())
    for (const next of targets(name).filter((one) => order.indexOf(one) > index))
      columns.set(next, Math.max(columns.get(next)!, columns.get(name)! + 1));
  const layerOf = (name: string): readonly string[] => names.filter((one) => columns.get(one) === columns.get(name));
  const rows = largest(names.map((name) => layerOf(name).length));
  return new Map(
    names.map((name) => [name, [columns.get(name)!, layerOf(name).indexOf(name) + (rows - layerOf(name).length) / 2]]),
  );
}

type Cells = ReadonlyMap<string, { readonly at: readonly number[]; readonly size: Size; readonly vertex: Vertex }>;

export const groupPadding = 10;
export const groupHeading = 18;

/** The gap after a column (axis 0) or a row (axis 1): room for the labels of arrows, and for the frames of groups. */
function gapAfter(track: number, axis: 0 | 1, graph: Graph, cells: Cells, spacing: Spacing): number {
  const trackOf = (name: string): number => cells.get(name)!.at[axis]!;
  const labels = graph.arrows.map((arrow) => {
    const [low, high] = [trackOf(arrow.from), trackOf(arrow.to)].toSorted((a, b) => a - b) as [number, number];
    if (low >= track + 1 || high <= track || Math.abs(high - low - 1) > 0.01) return 0;
    const { width, height } = arrowLabel(arrow, "ink", spacing.labelWidth);
    const isStraight = cells.get(arrow.from)!.at[1 - axis] === cells.get(arrow.to)!.at[1 - axis];
    if (axis === 1) return Math.max(36, height + 26);
    return Math.max(spacing.gaps[0] + 10, isStraight || spacing.boxWidth > 100 ? width + 16 : 0);
  });
  const spans = graph.groups.map(({ members }) => members.map(trackOf));
  const ends = spans.some((span) => Math.ceil(Math.max(...span)) === track);
  const starts = spans.some((span) => Math.floor(Math.min(...span)) === track + 1);
  return (
    largest(labels, spacing.gaps[axis]) + (ends ? groupPadding : 0) + (starts ? groupPadding + axis * groupHeading : 0)
  );
}

/** The boxes of each frame, by name. All frames share one grid. */
export function placeBoxes(frames: readonly Graph[], spacing: Spacing): readonly ReadonlyMap<string, Box>[] {
  const automatic = layered(frames.filter(({ boxes }) => boxes[0]!.at === undefined));
  const cellOf = (vertex: Vertex) => {
    const at = vertex.at ?? automatic.get(vertex.name)!;
    return { vertex, at: spacing.isTransposed ? at.toReversed() : at, size: sizeOf(vertex, spacing.boxWidth) };
  };
  const cells: readonly Cells[] = frames.map(({ boxes }) => new Map(boxes.map((one) => [one.name, cellOf(one)])));
  const all = cells.flatMap((frame) => [...frame.values()]);
  const scale = (axis: 0 | 1, side: keyof Size): ((at: number) => number) => {
    const sizes = Array.from({ length: Math.ceil(largest(all.map(({ at }) => at[axis]!))) + 1 }, (_, track) =>
      largest(all.filter(({ at }) => Math.abs(at[axis]! - track) < 1).map(({ size }) => size[side])),
    );
    const steps = sizes.map(
      (size, track) => size + largest(frames.map((one, index) => gapAfter(track, axis, one, cells[index]!, spacing))),
    );
    const middle = (track: number): number => sum(steps.slice(0, track)) + sizes[track]! / 2;
    return (at) => middle(Math.floor(at)) * (1 - (at % 1)) + middle(Math.ceil(at)) * (at % 1);
  };
  const [x, y] = [scale(0, "width"), scale(1, "height")];
  // Boxes of one shape, with or without details, are equally wide in a column, and equally high in a row.
  const boxOf = ({ at, vertex }: (typeof all)[number]): Box => {
    const similar = all.filter(({ vertex: other }) => other.shape === vertex.shape && !other.detail === !vertex.detail);
    const alike = (axis: 0 | 1) => similar.filter((one) => one.at[axis] === at[axis]);
    const width = largest(alike(0).map(({ size }) => size.width));
    return boxAround(point(x(at[0]!), y(at[1]!)), { width, height: largest(alike(1).map(({ size }) => size.height)) });
  };
  return cells.map((frame) => new Map([...frame].map(([name, cell]) => [name, boxOf(cell)])));
}
