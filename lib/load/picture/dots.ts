/** What moves in the picture: requests on their way, the piles in which they wait, and how each of them ends. */
import { element } from "../../draw/element";
import type { Shape } from "../../draw/element";
import { filled, stroked } from "../../draw/theme";
import type { Millis } from "../../base/protocol";
import { distance, lengthOf, overlap, pointOn, spanned } from "./geometry";
import type { Area, Point } from "./geometry";
import { staleAt, totalAt } from "./aggregate-results";
import type { Box } from "./layout";
import { pile as pileMeasures, pitch } from "./pixel-sizes";
import { secondUpTo, speedOf } from "./animation";
import type { Leg, AnimationStage } from "./animation";

const hollow = { ...filled("bg"), ...stroked("bad"), "stroke-width": 1.3 };
const pen = { fill: "none", "stroke-width": 1.8, "stroke-linecap": "round" };

/**
 * The symbol for each kind of dot and of ending. They differ in shape as well as colour, for print and colour-blind
 * readers.
 */
const glyphs = {
  request: { d: "h.1", style: { ...pen, ...stroked("n1"), "stroke-width": 6.4 } },
  hot: { d: "m0-4l4 4-4 4-4-4z", style: { fill: "#f2b632", ...stroked("warn"), "stroke-width": 0.9 } },
  retry: { d: "m0-4l4 7h-8z", style: filled("ink") },
  abandoned: { d: "m0-2.7a2.7 2.7 0 1 0 .1 0z", style: hollow },
  rejected: { d: "m-3-3h6v6h-6z", style: filled("n2") },
  job: { d: "m-2-3h5v7h-5z", style: filled("n1") },
  received: { d: "m-4-4h9v6h-4l-3 3v-3h-2z", style: filled("good") },
  done: { d: "m-3 0l2 3 4-6", style: { ...pen, ...stroked("good") } },
  lost: { d: "m-3-3l6 6m0-6l-6 6", style: { ...pen, ...stroked("bad") } },
  stale: { d: "m-4-5h8l-8 10h8z", style: filled("n4") },
} as const;

export type Glyph = keyof typeof glyphs;
export const allGlyphs = Object.keys(glyphs) as readonly Glyph[];

export function paintGlyphs(glyph: Glyph, points: readonly Point[]): Shape {
  const d = points.map(({ x, y }) => `M${Math.round(x)} ${Math.round(y)}${glyphs[glyph].d}`).join("");
  return element("path", { "data-dots": glyph, d, ...glyphs[glyph].style });
}

interface Mark {
  readonly glyph: Glyph;
  readonly point: Point;
}

/** For how long the end of a request stays in sight. A rare stale read stays for a whole second. */
const markMs = 300;
/** No reply is drawn for longer than this. */
const longestReturnMs = 4000;
/** A tick (the glyph "done") within this many pixels of the mark of a stale read is left out. */
const markSize = 10;
/** The marks of two requests' ends keep this distance, so that each keeps its shape. */
const leastMarkDistance = 9;

/** How many dots wait at a box. Between the ends of two seconds, the pile changes evenly. */
function pileSize({ usersPerDot, jobsPerMark }: AnimationStage, { machines, pile, part }: Box, atMs: Millis): number {
  const second = secondUpTo(atMs);
  const now = totalAt(machines, "waiting", second);
  const isEmptied = part !== "queue" && machines.every(({ state }) => state[second] === "down");
  const earlier = second === 0 || isEmptied ? 0 : totalAt(machines, "waiting", second - 1);
  const waiting = earlier + (now - earlier) * (atMs / 1000 - second);
  const size = part === "queue" ? Math.ceil(waiting / jobsPerMark) : Math.round(waiting / usersPerDot);
  return Math.min(pile.rows * pile.columns, size);
}

/** The room that a pile takes before its box. The queue has its own inside. */
export function pileArea(stage: AnimationStage, box: Box, atMs: Millis): Area {
  const size = box.part === "queue" ? 0 : pileSize(stage, box, atMs);
  const length = size === 0 ? 0 : pileMeasures.gap + pitch * (Math.ceil(size / box.pile.rows) - 0.5);
  const half = (pitch * Math.min(size, box.pile.rows)) / 2;
  return spanned(stage.flow.moved(box.door, -length, -half), stage.flow.moved(box.door, 0, half));
}

const lookOf = (leg: Leg, atMs: Millis): Glyph =>
  Math.max(atMs, leg.arrivedMs) >= leg.abandonedMs ? "abandoned" : leg.look;

/** The dots that wait at a box. Their number comes from the result, and their glyphs from the sampled legs there. */
function pileMarks(stage: AnimationStage, box: Box, atMs: Millis): readonly Mark[] {
  const size = pileSize(stage, box, atMs);
  if (size === 0) return [];
  const arrived = stage.legs.filter((leg) => leg.box === box && leg.arrivedMs <= atMs && leg.begunMs > leg.arrivedMs);
  const waiting = arrived.filter(({ begunMs }) => begunMs > atMs);
  const rows = Math.min(size, box.pile.rows);
  // A dot keeps its row, and the pile moves up as its first dots are served.
  const served = size > rows && box.part !== "queue" ? (arrived.length - waiting.length) % rows : 0;
  return Array.from({ length: size }, (_, index) => {
    const leg = waiting[Math.floor((index * waiting.length) / size)];
    const column = Math.floor((index + served) / rows) - served / rows;
    const row = ((index + served) % rows) - (rows - 1) / 2;
    const point = stage.flow.moved(box.pile.head, -pitch * column, pitch * row);
    if (box.part === "queue") return { glyph: "job", point };
    return { glyph: leg ? lookOf(leg, atMs) : "request", point };
  });
}

/** How a leg's end is marked, if it is. */
export function endingOf(leg: Leg): Glyph | undefined {
  const { ending, isLast } = leg;
  if (ending === "lost" || ending === "stale") return ending;
  if (!isLast || ending === "open") return undefined;
  return ending === "rejected" ? ending : leg.abandonedMs < Infinity ? "abandoned" : "done";
}

function replyMarkOf(stage: AnimationStage, { reply }: Leg, atMs: Millis): Mark | undefined {
  if (!reply || atMs < reply.leftMs) return undefined;
  const travelled = (atMs - reply.leftMs) * speedOf(stage);
  return travelled < lengthOf(reply.way) - pitch
    ? { glyph: reply.kind, point: pointOn(reply.way, travelled) }
    : undefined;
}

function markOf(stage: AnimationStage, leg: Leg, atMs: Millis): Mark | undefined {
  const { flow } = stage;
  const { box, side } = leg;
  if (atMs < leg.arrivedMs) {
    const point = pointOn(leg.way, (atMs - leg.leftMs) * speedOf(stage));
    return { glyph: lookOf(leg, atMs), point: flow.moved(point, 0, 3 * side) };
  }
  const glyph = endingOf(leg);
  const sinceMs = atMs - leg.endedMs;
  if (!glyph || glyph === "rejected" || sinceMs < 0) return undefined;
  const isRare = glyph === "stale" && staleAt(stage.result, secondUpTo(atMs)) < 5 * stage.usersPerDot;
  const share = sinceMs / (isRare ? 1000 : markMs);
  if (share > 1) return undefined;
  if (glyph === "lost") return { glyph, point: flow.moved(box.door, -8 - 20 * share, 9 * Math.sign(side) + 12 * side) };
  const across = (flow.isDown ? 26 : 15) * side - (box.part === "cache" ? 8 : 0);
  return { glyph, point: flow.moved(box.exit, 7 + (flow.isDown ? 14 : 26) * share, across) };
}

const crowdedLegs = new WeakMap<AnimationStage, ReadonlySet<Leg>>();

/**
 * The legs whose end gets no mark, because it would touch an earlier one. That is decided once for the whole run, so
 * that no mark appears halfway. Stale reads are all marked, and a tick never displaces the mark of a failure.
 */
function crowdedIn(stage: AnimationStage): ReadonlySet<Leg> {
  const known = crowdedLegs.get(stage);
  if (known) return known;
  const crowded = new Set<Leg>();
  let inSight: Leg[] = [];
  for (const leg of stage.legs.toSorted((one, other) => one.endedMs - other.endedMs)) {
    const mark = markOf(stage, leg, leg.endedMs);
    if (!mark || mark.glyph === "stale") continue;
    inSight = inSight.filter((other) => !crowded.has(other) && leg.endedMs - other.endedMs < markMs);
    const touched = inSight.filter(
      (other) => distance(markOf(stage, other, leg.endedMs)!.point, mark.point) < leastMarkDistance,
    );
    const hasPriority = mark.glyph !== "done" && touched.every((other) => endingOf(other) === "done");
    if (hasPriority) for (const other of touched) crowded.add(other);
    else if (touched.length > 0) crowded.add(leg);
    inSight.push(leg);
  }
  crowdedLegs.set(stage, crowded);
  return crowded;
}

/** Where each kind of mark stands, in the order of drawing. */
export function marksAt(stage: AnimationStage, atMs: Millis): ReadonlyMap<Glyph, readonly Point[]> {
  const piles = stage.boxes.map((box) => pileArea(stage, box, atMs));
  const points = new Map<Glyph, Point[]>(allGlyphs.map((glyph) => [glyph, []]));
  const add = (mark: Mark | undefined): void => {
    const isInPile = mark && piles.some((pile) => overlap(pile, spanned(mark.point, mark.point)));
    if (mark && !isInPile) points.get(mark.glyph)!.push(mark.point);
  };
  const crowded = crowdedIn(stage);
  for (const leg of stage.legs) {
    if (atMs < leg.leftMs || atMs >= leg.endedMs + longestReturnMs) continue;
    if (atMs < leg.arrivedMs || !crowded.has(leg)) add(markOf(stage, leg, atMs));
    add(replyMarkOf(stage, leg, atMs));
  }
  for (const box of stage.boxes)
    for (const { glyph, point } of pileMarks(stage, box, atMs)) points.get(glyph)!.push(point);
  const isClear = (tick: Point): boolean => points.get("stale")!.every((stale) => distance(tick, stale) >= markSize);
  points.set("done", points.get("done")!.filter(isClear));
  return points;
}

export const paintDots = (stage: AnimationStage, atMs: Millis): Shape =>
  element(
    "g",
    {},
    ...[...marksAt(stage, atMs)].map(([glyph, points]) => points.length > 0 && paintGlyphs(glyph, points)),
  );
