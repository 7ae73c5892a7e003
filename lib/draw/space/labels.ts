/**
 * Label placement. Each label has candidate positions, best first. Labels never overlap each other, nor an obstacle;
 * crossing a line has a penalty. A label that fits nowhere is left out: its arrow or mark keeps a tooltip, and a dot
 * shows that there is something to read.
 *
 * Greedy, in order of importance, and deterministic: the same picture each time.
 */

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Segment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** The penalty for a label that crosses this line. Default 1. */
  readonly weight?: number;
}

export interface Place extends Box {
  /** This position's own penalty, besides that of crossed lines. Default 0. */
  readonly cost?: number;
}

export interface LabelRequest {
  /** The candidate positions, best first. */
  readonly places: readonly Place[];
  /** The label is left out rather than placed at this cost or more. Default: no limit. */
  readonly costLimit?: number;
  /** More important labels are placed first. */
  readonly importance: number;
}

export interface Obstacles {
  readonly boxes: readonly Box[];
  readonly segments: readonly Segment[];
  /** Labels must stay inside this box. */
  readonly frame: Box;
}

/** For each request the index of its chosen position, or -1 where there is none. */
export function placeLabels(requests: readonly LabelRequest[], obstacles: Obstacles): readonly number[] {
  const chosen = requests.map(() => -1);
  const taken: Box[] = [...obstacles.boxes];
  const order = requests
    .map((_, index) => index)
    .toSorted((a, b) => requests[b]!.importance - requests[a]!.importance || a - b);
  for (const index of order) {
    const { places, costLimit = Infinity } = requests[index]!;
    // A drawing is tall, and only what is at the label's own height can be in its way.
    const [top, bottom] = [
      Math.min(...places.map(({ y }) => y)),
      Math.max(...places.map(({ y, height }) => y + height)),
    ];
    const boxes = taken.filter(({ y, height }) => y <= bottom && y + height >= top);
    const segments = obstacles.segments.filter(
      ({ y1, y2 }) => Math.min(y1, y2) <= bottom + 1 && Math.max(y1, y2) >= top - 1,
    );
    let best = -1;
    let leastCost = costLimit;
    for (const [at, place] of places.entries()) {
      if (!inside(place, obstacles.frame) || boxes.some((box) => overlaps(box, place))) continue;
      const cost = at * 0.35 + (place.cost ?? 0) + crossed(place, segments, leastCost);
      if (cost < leastCost) [best, leastCost] = [at, cost];
    }
    chosen[index] = best;
    if (best >= 0) taken.push(places[best]!);
  }
  return chosen;
}

function crossed(place: Box, segments: readonly Segment[], enough: number): number {
  let cost = 0;
  for (const segment of segments) {
    if (cost >= enough) break;
    if (touches(segment, place)) cost += segment.weight ?? 1;
  }
  return cost;
}

export function inside(box: Box, frame: Box): boolean {
  return (
    box.x >= frame.x &&
    box.y >= frame.y &&
    box.x + box.width <= frame.x + frame.width &&
    box.y + box.height <= frame.y + frame.height
  );
}

export function overlaps(one: Box, other: Box): boolean {
  return (
    one.x < other.x + other.width &&
    other.x < one.x + one.width &&
    one.y < other.y + other.height &&
    other.y < one.y + one.height
  );
}

/** Whether a line goes through a box: Liang and Barsky's clipping, 1984. */
export function touches(line: Segment, box: Box): boolean {
  const dx = line.x2 - line.x1;
  const dy = line.y2 - line.y1;
  let enters = 0;
  let leaves = 1;
  const sides: readonly (readonly [run: number, room: number])[] = [
    [-dx, line.x1 - box.x],
    [dx, box.x + box.width - line.x1],
    [-dy, line.y1 - box.y],
    [dy, box.y + box.height - line.y1],
  ];
  for (const [run, room] of sides) {
    if (run === 0) {
      if (room < 0) return false;
    } else if (run < 0) enters = Math.max(enters, room / run);
    else leaves = Math.min(leaves, room / run);
  }
  return enters <= leaves;
}
