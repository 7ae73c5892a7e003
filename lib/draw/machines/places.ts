/**
 * The layout of the machines view, which draws each node as a box. Tiers (such as clients, servers and databases) go in
 * rows or columns, and peers in a ring. With less space, each box shows less detail. Pure.
 */
import type { MachinesModel } from "./moment";
import type { Scene } from "./model";

/** A point, in pixels. */
export interface Spot {
  readonly x: number;
  readonly y: number;
}

/** A machine's box; `x` and `y` are its centre. */
export interface Box extends Spot {
  readonly width: number;
  readonly height: number;
  /** Whether the box has a line for the node's role. */
  readonly hasRole: boolean;
  /** The number of lines for fields of the node's state. */
  readonly fields: number;
  /** How many of the node's lists the box can show, each as a pile of at most `stackHeight` pixels. */
  readonly stacks: number;
  readonly stackHeight: number;
}

/** The size of the picture, and each node's box. */
export interface MachinesLayout {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly Box[];
}

/** The heights of the parts of a box, in pixels. `caption` is the text under a pile, and `below` the bottom padding. */
export const boxPartHeights = { name: 28, role: 14, field: 16, caption: 20, below: 7 } as const;

type DetailLevel = Pick<Box, "width" | "fields" | "stacks" | "stackHeight">;

/** Levels of detail for a box, from everything to only its name. */
const detailLevels: readonly DetailLevel[] = [
  { width: 148, fields: 3, stacks: 2, stackHeight: 60 },
  { width: 116, fields: 2, stacks: 1, stackHeight: 30 },
  { width: 92, fields: 1, stacks: 1, stackHeight: 16 },
  { width: 72, fields: 0, stacks: 0, stackHeight: 0 },
];

const margin = 14;
const maxPictureHeight = 560;

/** Sizes each box for the most that it shows during the run, so that nothing moves during playback. */
function boxesOf({ machines, states, steps }: MachinesModel, detail: DetailLevel): readonly Box[] {
  const allStates = [...states, ...steps.flatMap(({ changes }) => changes)];
  return machines.names.map((name, nodeIndex) => {
    // A state's `lane` is its node's index. `machines.stacks` records each change of a list in a node's state.
    const nodeStates = allStates.filter((state) => state.lane === nodeIndex);
    const lists = new Set(machines.stacks.flatMap(([, owner, field]) => (owner === nodeIndex ? [field] : [])));
    const values = nodeStates.flatMap(({ fields }) => fields);
    const names = new Set(values.flatMap(([field]) => (lists.has(field) || field === "role" ? [] : [field])));
    const roles = [...nodeStates.map(({ role }) => role), ...values.map(([field, value]) => field === "role" && value)];
    const hasRole = roles.some((role) => role && role !== name);
    const fields = Math.min(detail.fields, names.size);
    const stacks = Math.min(detail.stacks, lists.size);
    const textHeight =
      boxPartHeights.name + (hasRole ? boxPartHeights.role : 0) + fields * boxPartHeights.field + boxPartHeights.below;
    const height = Math.max(50, textHeight + (stacks > 0 ? detail.stackHeight + boxPartHeights.caption + 2 : 0));
    return { x: 0, y: 0, width: detail.width, height, hasRole, fields, stacks, stackHeight: detail.stackHeight };
  });
}

/**
 * Groups the nodes into tiers by their distance in links from the nodes that send first. Returns undefined if more than
 * two nodes form no tiers, for example because two nodes of one tier exchange messages.
 */
export function rowsOf({ names, sources, links }: Scene): readonly (readonly number[])[] | undefined {
  const tiers = [sources];
  let remaining = [...names.keys()].filter((nodeIndex) => !sources.includes(nodeIndex));
  while (remaining.length > 0) {
    const last = tiers.at(-1)!;
    const next = remaining.filter((nodeIndex) =>
      links.some((link) => link.includes(nodeIndex) && link.some((end) => last.includes(end))),
    );
    const tier = next.length > 0 ? next : remaining;
    tiers.push(tier);
    remaining = remaining.filter((nodeIndex) => !tier.includes(nodeIndex));
  }
  const hasLinkWithinTier = tiers.some((tier) => links.some((link) => link.every((end) => tier.includes(end))));
  if (!hasLinkWithinTier && tiers.length > 1) return tiers;
  return names.length <= 2 ? names.map((_, nodeIndex) => [nodeIndex]) : undefined;
}

const sum = (sizes: readonly number[]): number => sizes.reduce((total, size) => total + size, 0);

/** Lays the tiers out as columns, from left to right; undefined if they do not fit. */
function layOutHorizontally(
  boxes: readonly Box[],
  tiers: readonly (readonly number[])[],
  width: number,
  isHeightScarce: boolean,
): MachinesLayout | undefined {
  const boxWidth = boxes[0]!.width;
  const gap = Math.min(
    260,
    (width - (isHeightScarce ? 1 : 3) * margin - tiers.length * boxWidth) / Math.max(1, tiers.length - 1),
  );
  const heights = tiers.map((tier) => sum(tier.map((nodeIndex) => boxes[nodeIndex]!.height + 44)) - 44);
  const height = Math.max(isHeightScarce ? 0 : 150, ...heights) + 4 * margin;
  if (gap < (isHeightScarce ? 24 : 110) || height > maxPictureHeight) return undefined;
  const placedBoxes = [...boxes];
  for (const [index, tier] of tiers.entries()) {
    let top = (height - heights[index]!) / 2;
    for (const nodeIndex of tier) {
      const box = boxes[nodeIndex]!;
      placedBoxes[nodeIndex] = {
        ...box,
        x: width / 2 + (index - (tiers.length - 1) / 2) * (boxWidth + gap),
        y: top + box.height / 2,
      };
      top += box.height + 44;
    }
  }
  return { width, height, boxes: placedBoxes };
}

/** Lays the tiers out from top to bottom; undefined if they do not fit. */
function layOutVertically(
  boxes: readonly Box[],
  tiers: readonly (readonly number[])[],
  width: number,
): MachinesLayout | undefined {
  const gap = tiers.length > 2 ? 64 : 84;
  const placedBoxes = [...boxes];
  let top = margin;
  for (const tier of tiers) {
    const columnWidth = Math.min(240, width / tier.length);
    const tierHeight = Math.max(...tier.map((nodeIndex) => boxes[nodeIndex]!.height));
    if (columnWidth < boxes[0]!.width + 10) return undefined;
    for (const [index, nodeIndex] of tier.entries())
      placedBoxes[nodeIndex] = {
        ...boxes[nodeIndex]!,
        x: width / 2 + (index - (tier.length - 1) / 2) * columnWidth,
        y: top + tierHeight / 2,
      };
    top += tierHeight + gap;
  }
  const height = top - gap + margin;
  return height > maxPictureHeight ? undefined : { width, height, boxes: placedBoxes };
}

/** Lays the machines out clockwise from the top, in the flattest ellipse that leaves room for the messages. */
function layOutRing(boxes: readonly Box[], width: number, maxHeight: number): MachinesLayout | undefined {
  const gap = Math.max(10, Math.min(width / 8, 260 / boxes.length));
  const angles = boxes.map((_, nodeIndex) => (2 * Math.PI * nodeIndex) / boxes.length);
  const maxSine = Math.max(0.5, ...angles.map((angle) => Math.sin(angle)));
  for (let radiusY = 100; radiusY < maxHeight; radiusY += 10) {
    const radiusX = Math.min(2 * radiusY, ((width - boxes[0]!.width) / 2 - margin / 2) / maxSine);
    const placedBoxes = boxes.map((box, nodeIndex) => ({
      ...box,
      x: Math.round(width / 2 + radiusX * Math.sin(angles[nodeIndex]!)),
      y: Math.round(-radiusY * Math.cos(angles[nodeIndex]!)),
    }));
    const top = Math.min(...placedBoxes.map(({ y, height }) => y - height / 2)) - margin;
    const height = Math.max(...placedBoxes.map(({ y, height: boxHeight }) => y + boxHeight / 2)) + margin - top;
    if (height > maxHeight) break;
    const isApart = (box: Box, other: Box): boolean =>
      Math.abs(box.x - other.x) >= box.width + gap ||
      Math.abs(box.y - other.y) >= (box.height + other.height) / 2 + gap;
    if (placedBoxes.every((box, nodeIndex) => placedBoxes.slice(nodeIndex + 1).every((other) => isApart(box, other))))
      return { width, height, boxes: placedBoxes.map((box) => ({ ...box, y: box.y - top })) };
  }
  return undefined;
}

/** The options of `layOutMachines`. */
export interface Arrangement {
  /** The nodes and links from which the tiers are derived. Pass the original run's to lay out a changed run like it. */
  readonly order?: Scene;
  /** Whether height is scarce: then the tiers stay side by side, with short links. */
  readonly isLow?: boolean;
}

/**
 * Lays out the machines in as much detail as fits.
 * @param width the available width. If even the smallest boxes do not fit, the result is wider and must be scaled down.
 */
export function layOutMachines(model: MachinesModel, width: number, arrangement: Arrangement = {}): MachinesLayout {
  const { order = model.machines, isLow = false } = arrangement;
  const tiers = rowsOf(order);
  // In a ring the piles are lower, to leave height for the links.
  const boxesByDetail = detailLevels.map((detail) =>
    boxesOf(model, tiers ? detail : { ...detail, stackHeight: Math.min(30, detail.stackHeight) }),
  );
  for (const boxes of tiers ? boxesByDetail : []) {
    const layout =
      layOutHorizontally(boxes, tiers!, width, isLow) ?? (isLow ? undefined : layOutVertically(boxes, tiers!, width));
    if (layout) return layout;
  }
  for (let scale = 1; ; scale *= 1.25) {
    for (const boxes of scale === 1 ? boxesByDetail : boxesByDetail.slice(-1)) {
      const layout = layOutRing(boxes, width * scale, maxPictureHeight * scale);
      if (layout) return layout;
    }
  }
}

/**
 * A point on the way from one box to another, from 0 at the edge of the first to 1 at the edge of the second.
 * @param sideOffset the offset to the right of the direction of travel
 */
export function pointBetweenBoxes(from: Box, to: Box, progress: number, sideOffset = 0): Spot {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.sqrt(dx * dx + dy * dy);
  const edgeFraction = ({ width, height }: Box): number =>
    Math.min((width / 2 + 8) / Math.abs(dx), (height / 2 + 8) / Math.abs(dy));
  const fraction = edgeFraction(from) + progress * (1 - edgeFraction(from) - edgeFraction(to));
  return {
    x: from.x + fraction * dx - (sideOffset * dy) / length,
    y: from.y + fraction * dy + (sideOffset * dx) / length,
  };
}
