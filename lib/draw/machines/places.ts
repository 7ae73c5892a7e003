/** The layout of the machines view: tiers in rows, peers in a ring. With less room, each box shows less. Pure. */
import type { MachinesModel } from "./moment";
import type { Scene } from "./scene";

export interface Spot {
  readonly x: number;
  readonly y: number;
}

/** A machine's box; `x` and `y` are its centre. */
export interface Box extends Spot {
  readonly width: number;
  readonly height: number;
  /** Whether it has a line for its role, and how many for fields. */
  readonly hasRole: boolean;
  readonly fields: number;
  /** How many stacks it has room for, and how high they may grow. */
  readonly stacks: number;
  readonly stackHeight: number;
}

export interface Places {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly Box[];
}

/** Heights within a box. */
export const room = { name: 28, role: 14, field: 16, caption: 20, below: 7 } as const;

type Detail = Pick<Box, "width" | "fields" | "stacks" | "stackHeight">;

/** Levels of detail for a box, from everything to only its name. */
const details: readonly Detail[] = [
  { width: 148, fields: 3, stacks: 2, stackHeight: 60 },
  { width: 116, fields: 2, stacks: 1, stackHeight: 30 },
  { width: 92, fields: 1, stacks: 1, stackHeight: 16 },
  { width: 72, fields: 0, stacks: 0, stackHeight: 0 },
];

const margin = 14;
const heightMost = 560;

/** Each box as large as the run will need it, so that nothing moves while it plays. */
function boxesOf({ machines, states, steps }: MachinesModel, detail: Detail): readonly Box[] {
  const all = [...states, ...steps.flatMap(({ changes }) => changes)];
  return machines.names.map((name, lane) => {
    const own = all.filter((state) => state.lane === lane);
    const lists = new Set(machines.stacks.flatMap(([, at, field]) => (at === lane ? [field] : [])));
    const values = own.flatMap(({ fields }) => fields);
    const names = new Set(values.flatMap(([field]) => (lists.has(field) || field === "role" ? [] : [field])));
    const roles = [...own.map(({ role }) => role), ...values.map(([field, value]) => field === "role" && value)];
    const hasRole = roles.some((role) => role && role !== name);
    const [fields, stacks] = [Math.min(detail.fields, names.size), Math.min(detail.stacks, lists.size)];
    const text = room.name + (hasRole ? room.role : 0) + fields * room.field + room.below;
    const height = Math.max(50, text + (stacks > 0 ? detail.stackHeight + room.caption + 2 : 0));
    return { x: 0, y: 0, width: detail.width, height, hasRole, fields, stacks, stackHeight: detail.stackHeight };
  });
}

/** The nodes by their distance from the sources; undefined where two of one row talk to each other. */
export function rowsOf({ names, sources, links }: Scene): readonly (readonly number[])[] | undefined {
  const rows = [sources];
  let left = [...names.keys()].filter((lane) => !sources.includes(lane));
  while (left.length > 0) {
    const last = rows.at(-1)!;
    const next = left.filter((lane) =>
      links.some((link) => link.includes(lane) && link.some((end) => last.includes(end))),
    );
    const row = next.length > 0 ? next : left;
    rows.push(row);
    left = left.filter((lane) => !row.includes(lane));
  }
  const talks = rows.some((row) => links.some((link) => link.every((end) => row.includes(end))));
  if (!talks && rows.length > 1) return rows;
  return names.length <= 2 ? names.map((_, lane) => [lane]) : undefined;
}

const sum = (sizes: readonly number[]): number => sizes.reduce((all, size) => all + size, 0);

/** Lays the tiers out as columns, from left to right; undefined if they do not fit. */
function across(
  boxes: readonly Box[],
  rows: readonly (readonly number[])[],
  width: number,
  isLow: boolean,
): Places | undefined {
  const size = boxes[0]!.width;
  const gap = Math.min(260, (width - (isLow ? 1 : 3) * margin - rows.length * size) / Math.max(1, rows.length - 1));
  const heights = rows.map((row) => sum(row.map((lane) => boxes[lane]!.height + 44)) - 44);
  const height = Math.max(isLow ? 0 : 150, ...heights) + 4 * margin;
  if (gap < (isLow ? 24 : 110) || height > heightMost) return undefined;
  const placed = [...boxes];
  for (const [at, row] of rows.entries()) {
    let top = (height - heights[at]!) / 2;
    for (const lane of row) {
      const box = boxes[lane]!;
      placed[lane] = { ...box, x: width / 2 + (at - (rows.length - 1) / 2) * (size + gap), y: top + box.height / 2 };
      top += box.height + 44;
    }
  }
  return { width, height, boxes: placed };
}

/** Lays the tiers out from top to bottom; undefined if they do not fit. */
function downwards(boxes: readonly Box[], rows: readonly (readonly number[])[], width: number): Places | undefined {
  const gap = rows.length > 2 ? 64 : 84;
  const placed = [...boxes];
  let top = margin;
  for (const row of rows) {
    const each = Math.min(240, width / row.length);
    const high = Math.max(...row.map((lane) => boxes[lane]!.height));
    if (each < boxes[0]!.width + 10) return undefined;
    for (const [at, lane] of row.entries())
      placed[lane] = { ...boxes[lane]!, x: width / 2 + (at - (row.length - 1) / 2) * each, y: top + high / 2 };
    top += high + gap;
  }
  const height = top - gap + margin;
  return height > heightMost ? undefined : { width, height, boxes: placed };
}

/** Lays the machines out in an ellipse, clockwise from the top, as flat as leaves room for the messages. */
function ring(boxes: readonly Box[], width: number, most: number): Places | undefined {
  const gap = Math.max(10, Math.min(width / 8, 260 / boxes.length));
  const angles = boxes.map((_, lane) => (2 * Math.PI * lane) / boxes.length);
  const widest = Math.max(0.5, ...angles.map((angle) => Math.sin(angle)));
  for (let down = 100; down < most; down += 10) {
    const wide = Math.min(2 * down, ((width - boxes[0]!.width) / 2 - margin / 2) / widest);
    const placed = boxes.map((box, lane) => ({
      ...box,
      x: Math.round(width / 2 + wide * Math.sin(angles[lane]!)),
      y: Math.round(-down * Math.cos(angles[lane]!)),
    }));
    const top = Math.min(...placed.map(({ y, height }) => y - height / 2)) - margin;
    const height = Math.max(...placed.map(({ y, height: own }) => y + own / 2)) + margin - top;
    if (height > most) break;
    const isApart = (one: Box, other: Box): boolean =>
      Math.abs(one.x - other.x) >= one.width + gap ||
      Math.abs(one.y - other.y) >= (one.height + other.height) / 2 + gap;
    if (placed.every((one, lane) => placed.slice(lane + 1).every((other) => isApart(one, other))))
      return { width, height, boxes: placed.map((box) => ({ ...box, y: box.y - top })) };
  }
  return undefined;
}

export interface Arrangement {
  /** The scene that determines the machines' order, so that a changed run looks like its original. */
  readonly order?: Scene;
  /** Whether height is scarce: then the rows stay side by side, with short links. */
  readonly isLow?: boolean;
}

/**
 * @param width the available width; where that is too little for names alone, the picture is wider, and has to shrink
 */
export function placesOf(model: MachinesModel, width: number, arrangement: Arrangement = {}): Places {
  const { order = model.machines, isLow = false } = arrangement;
  const rows = rowsOf(order);
  // A ring needs its height for the links.
  const sized = details.map((detail) =>
    boxesOf(model, rows ? detail : { ...detail, stackHeight: Math.min(30, detail.stackHeight) }),
  );
  for (const boxes of rows ? sized : []) {
    const places = across(boxes, rows!, width, isLow) ?? (isLow ? undefined : downwards(boxes, rows!, width));
    if (places) return places;
  }
  for (let wider = 1; ; wider *= 1.25) {
    for (const boxes of wider === 1 ? sized : sized.slice(-1)) {
      const places = ring(boxes, width * wider, heightMost * wider);
      if (places) return places;
    }
  }
}

/**
 * A point on the way from one box to another, from 0 at the edge of the first to 1 at the edge of the second.
 * @param aside the offset to the right of the direction of travel
 */
export function between(from: Box, to: Box, share: number, aside = 0): Spot {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.sqrt(dx * dx + dy * dy);
  const edge = ({ width, height }: Box): number =>
    Math.min((width / 2 + 8) / Math.abs(dx), (height / 2 + 8) / Math.abs(dy));
  const along = edge(from) + share * (1 - edge(from) - edge(to));
  return { x: from.x + along * dx - (aside * dy) / length, y: from.y + along * dy + (aside * dx) / length };
}
