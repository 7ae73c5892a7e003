/** Pure functions that fit a diagram to a width without scaling its text, and filter out what the reader has hidden. */
import { textWidth } from "../../../lib/draw/measure";
import type { PlayerModel } from "../../../lib/draw/player/model";
import { placeLabels } from "../../../lib/draw/space/labels";
import { headHeight, type Arrow, type Label, type Layout } from "../../../lib/draw/space/layout";
import { arrowOfLabel, boxOf, kindOfArrow } from "./things";

/** The minimum gap between lanes. Below it, the whole drawing is scaled down instead. */
const gapLeast = 30;
/** Items within this distance of a lane move with the lane. */
const beside = 13;

/** The same drawing with its lanes spread over another width. A label for which there is no room is left out. */
export function withWidth(model: PlayerModel, room: number): PlayerModel {
  const { layout } = model;
  const { left, lanes } = layout;
  const width = Math.max(Math.round(room), left + 12 + lanes.length * gapLeast);
  const [gap, newGap] = [(layout.width - left - 18) / lanes.length, (width - left - 12) / lanes.length];
  const laneAt = (x: number): number => Math.min(lanes.length - 1, Math.max(0, Math.floor((x - left) / gap)));
  const moved = (x: number): number => {
    const lane = laneAt(x);
    const off = x - lanes[lane]!.x;
    const far = Math.max(0, Math.abs(off) - beside);
    const stretch = (newGap / 2 - beside) / Math.max(1, gap / 2 - beside);
    return left + newGap * (lane + 0.5) + Math.sign(off) * (Math.abs(off) - far + far * stretch);
  };
  const placed = <Item extends { readonly x: number }>(items: readonly Item[]): readonly Item[] =>
    items.map((item) => ({ ...item, x: moved(item.x) }));
  const labels = layout.labels.map((label) => {
    const size = boxOf(label).width;
    const lane = arrowOfLabel(layout, label) ? undefined : lanes[label.lane];
    // A label moves with its lane or its arrow, or stays at the drawing's edge.
    const shift = lane ? moved(lane.x) - lane.x : label.lane < 0 ? 0 : moved(label.x + size / 2) - label.x - size / 2;
    return { ...label, x: Math.max(left - 6, Math.min(label.x + shift, width - size - 2)) };
  });
  const spread: Layout = {
    ...layout,
    width,
    lanes: placed(lanes),
    walls: placed(layout.walls),
    bars: placed(layout.bars),
    marks: placed(layout.marks),
    arrows: layout.arrows.map((arrow) => ({ ...arrow, x1: moved(arrow.x1), x2: moved(arrow.x2) })),
    labels,
  };
  return { ...model, layout: width < layout.width ? { ...spread, labels: apart(spread) } : spread };
}

/** Candidate offsets for a label, in multiples of its height and width. */
const shifts = [0, -0.55, 0.55, -1.1, 1.1, -1.6].flatMap((down) =>
  [0, -0.35, 0.35].map((across) => ({ down, across })),
);

/** Repositions labels so that they overlap neither each other nor marks, and few arrows. */
function apart({ labels, arrows, marks, left, width, bottom }: Layout): readonly Label[] {
  const requests = labels.map((label) => {
    const box = boxOf(label);
    const places = shifts.map(({ down, across }) => ({
      ...box,
      x: Math.max(left - 6, Math.min(box.x + across * box.width, width - box.width - 2)),
      y: box.y + down * box.height,
    }));
    return { places, importance: label.bold ? 2 : 1 };
  });
  const chosen = placeLabels(requests, {
    boxes: marks.flatMap(({ kind, x, y }) => (kind === "more" ? [] : { x: x - 6, y: y - 6, width: 12, height: 12 })),
    segments: arrows.map(({ x1, y1, x2, y2 }) => ({ x1, y1, x2, y2, weight: 2.5 })),
    frame: { x: 0, y: headHeight, width, height: bottom + 14 - headHeight },
  });
  return labels.flatMap((label, at) => {
    const place = requests[at]!.places[chosen[at]!];
    return place ? { ...label, x: place.x, y: label.y + place.y - boxOf(label).y } : [];
  });
}

/** The font size at which the nodes' names do not overlap. */
export function nameSize({ lanes, width, left }: Layout): number {
  const widths = lanes.map(({ name }) => textWidth(name, 0.88, true));
  const widest = Math.max(...widths.map((one, lane) => (one + (widths[lane + 1] ?? one)) / 2));
  return Math.max(8, Math.min(14, ((width - left - 12) / lanes.length - 4) / widest));
}

/** The reader's filters: the message kinds and lanes to hide. */
export interface Hidden {
  readonly kinds: ReadonlySet<string>;
  readonly lanes: ReadonlySet<number>;
}

export function without(model: PlayerModel, { kinds, lanes }: Hidden): PlayerModel {
  if (kinds.size === 0 && lanes.size === 0) return model;
  const { layout } = model;
  const isShown = (arrow: Arrow | undefined): boolean =>
    !arrow || !(kinds.has(kindOfArrow(arrow)) || lanes.has(arrow.from) || lanes.has(arrow.to));
  const isOfShown = ({ lane }: { readonly lane: number }): boolean => !lanes.has(lane);
  return {
    ...model,
    layout: {
      ...layout,
      arrows: layout.arrows.filter(isShown),
      bars: layout.bars.filter(isOfShown),
      marks: layout.marks.filter((mark) => isOfShown(mark) && mark.kind !== "more"),
      labels: layout.labels.filter((label) => isOfShown(label) && isShown(arrowOfLabel(layout, label))),
    },
  };
}
