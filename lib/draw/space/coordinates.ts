/**
 * Computes the coordinates of a space-time diagram from its plan: the resolved options and the run's drawable items
 * (its story). Each node has a column, called a lane; a wall is the barrier drawn for cut links.
 */
import { huesOf } from "../theme";
import type { NodeId } from "../../base/protocol";
import { truncateToWidth, wrapped } from "../measure";
import { tenth } from "../round";
import { operation as formatOperation, formatCompactData, number, formatKindAndFields, timeText } from "../words";
import type { Arrow, Layout, Line, Note, PlacedBar, PlacedMark } from "./layout";
import { planLabels, writtenText } from "./plan-labels";
import type { Scale } from "./scale";
import { scaleOf, ticksOf } from "./scale";
import { describe } from "./sentence";
import { wallNotes, wallsOf } from "./walls";
import type { Copy, Message, SpaceTimeStory } from "./items";
import type { Plan, ScaledPlan } from "./shown";

export type { Plan } from "./shown";

/** The margins around the plot, in pixels. */
const margin = { left: 58, right: 18, top: 46, bottom: 16, noteLineHeight: 17 } as const;

export function layoutOf(plan: Plan): Layout {
  const scaledPlan = scalePlan(plan);
  const { scale, lanes, story, walls } = scaledPlan;
  const bottom = margin.top + scale.height;
  const arrows = arrowsOf(scaledPlan);
  const marks = marksOf(scaledPlan);
  const bars = barsOf(scaledPlan);
  const lines = linesOf(scaledPlan);
  const labelLayout = planLabels(scaledPlan, { arrows, marks, bars, walls, lines, bottom });
  const notes = notesOf(scaledPlan);
  const height = bottom + margin.bottom + notes.length * margin.noteLineHeight + (notes.length > 0 ? 6 : 0);
  const { title, description } = describe(plan);
  return {
    width: plan.width,
    height: Math.ceil(height),
    top: margin.top,
    bottom,
    left: margin.left,
    title,
    description,
    unit: story.time === "ms" ? "ms" : "step",
    lanes,
    ticks: ticksOf(scale, story.time),
    // The breaks in the time axis, one for each idle period.
    cuts: scale.pieces
      .filter((piece) => piece.quiet)
      .map(({ from, to, y1, y2 }) => ({ y1, y2, text: `+${formatDuration(to - from)}` })),
    lines,
    walls,
    bars,
    arrows,
    marks: [...marks, ...labelLayout.more],
    labels: labelLayout.labels,
    notes,
    ...(plan.highlight === undefined ? {} : { highlight: plan.highlight }),
  };
}

/** Formats a duration, short enough for the margin. */
function formatDuration(ms: number): string {
  const rounded = Number(ms.toPrecision(2));
  return rounded < 10_000 ? `${number(rounded)} ms` : `${number(rounded / 1000)} s`;
}

export interface DrawnNote extends Note {
  /** Whether the line says which part of the run is not drawn. */
  readonly isAboutOmission?: boolean;
}

/** The notes under the diagram: failure messages in full, the legend, and the plan's own notes. */
function notesOf({ story, from, to, width, notes, omission, walls, laneOf }: ScaledPlan): readonly DrawnNote[] {
  const failures = story.marks.filter(
    ({ kind, at }) => (kind === "violation" || kind === "fail") && at >= from && at <= to,
  );
  const sentences = failures
    .slice(0, 3)
    .map((mark) => (mark.kind === "fail" && mark.node ? `${mark.node}: ${mark.text}` : writtenText(mark)));
  const wrapNote = (text: string, size: number, bad: boolean): readonly Note[] =>
    wrapped(text, width - 40, size, bad).map((line, index) => ({
      text: line,
      ...(bad ? { bad } : {}),
      ...(index > 0 ? { continues: true } : {}),
    }));
  const hasBars = story.bars.some(({ client }) => laneOf.has(client));
  const legend = [...(hasBars ? ["Bar: a client waits for its operation → the result"] : []), ...wallNotes(walls)];
  return [
    ...sentences.flatMap((text) => wrapNote(text, 12, true)),
    ...[legend.join(". "), ...notes]
      .filter((note) => note !== "")
      .flatMap((note) =>
        wrapNote(note, 11, false).map((line) => (note === omission ? { ...line, isAboutOmission: true } : line)),
      ),
  ];
}

/** Returns the mapping from time to y coordinate in this plan's layout. */
export function scaledHeights(plan: Plan): (at: number) => number {
  const { scale, from, to } = scalePlan(plan);
  return (at) => clampedY(scale, at, from, to);
}

/** Adds the time scale, lanes and walls to a plan. The scale also fits `plan.beside`, a run shown for comparison. */
function scalePlan(plan: Plan): ScaledPlan {
  const { story, nodes, width, from, to } = plan;
  const laneWidth = (width - margin.left - margin.right) / nodes.length;
  // With very many nodes, only every nth is labelled.
  const labelInterval = Math.ceil(24 / laneWidth);
  const hueOf = huesOf(story.nodes);
  const lanes = nodes.map((name, index) => ({
    name: index % labelInterval === 0 ? truncateToWidth(name, laneWidth * labelInterval - 6, 14, true) : "",
    x: Math.round(margin.left + laneWidth * (index + 0.5)),
    colour: hueOf(name),
  }));
  const laneOf = new Map(nodes.map((name, index) => [name, index]));
  const stories = plan.beside ? [story, plan.beside] : [story];
  const flightSpans = stories.map(({ messages }) =>
    messages.filter((message) => laneOf.has(message.from) && laneOf.has(message.to)).flatMap(flightSpansOf),
  );
  const scale = scaleOf({
    from,
    to,
    top: margin.top,
    time: story.time,
    moments: stories.flatMap((runStory) => eventTimesOf({ ...plan, story: runStory })),
    busy: flightSpans.flat(),
    messages: Math.max(...flightSpans.map((spans) => spans.length)),
    heightMin: 220,
    heightMax: plan.heightMax,
    cutQuiet: plan.cutQuiet,
  });
  const scaledPlan = { ...plan, scale, lanes, laneOf };
  return { ...scaledPlan, walls: wallsOf(scaledPlan) };
}

/** The time from sending to delivery or loss, for each copy of a message (a duplicated one has several). */
function flightSpansOf(message: Message): (readonly [number, number])[] {
  if (message.copies.length === 0) return [[message.sentAt, message.sentAt]];
  return message.copies.map((copy) => [message.sentAt, copy.at] as const);
}

function eventTimesOf({ story, from, to }: Plan): readonly number[] {
  const { marks, walls, bars, stretches } = story;
  return [
    ...marks.map(({ at }) => at),
    ...walls.flatMap((wall) => [wall.from, wall.to]),
    ...bars.flatMap((bar) => (bar.to === undefined ? [bar.from] : [bar.from, bar.to])),
    ...stretches.map((stretch) => stretch.from),
  ].filter((at) => at >= from && at <= to);
}

/** Positions the segments (`stretches`) of the nodes' lifelines. */
function linesOf({ story, laneOf, scale, from, to }: ScaledPlan): readonly Line[] {
  return story.stretches
    .filter((stretch) => laneOf.has(stretch.node) && stretch.to >= from && stretch.from <= to)
    .map((stretch) => ({
      lane: laneOf.get(stretch.node)!,
      weight: stretch.weight,
      y1: scale.y(Math.max(from, stretch.from)),
      y2: scale.y(Math.min(to, stretch.to)),
    }))
    .filter((line) => line.y2 > line.y1);
}

/** Positions the symbols of events, such as crashes and timers. */
function marksOf({ story, laneOf, lanes, scale, from, to, width }: ScaledPlan): readonly PlacedMark[] {
  return story.marks
    .filter((mark) => mark.at >= from && mark.at <= to && (mark.node === undefined || laneOf.has(mark.node)))
    .map((mark) => {
      const lane = mark.node === undefined ? -1 : laneOf.get(mark.node)!;
      const nodePrefix = mark.node === undefined ? "" : `${mark.node}: `;
      return {
        kind: mark.kind,
        event: mark.event,
        lane,
        x: lane < 0 ? (margin.left + width - margin.right) / 2 : lanes[lane]!.x,
        y: scale.y(mark.at),
        title: `${timeText(story.time, mark.at)} · ${nodePrefix}${markText(mark.kind, mark.text)}`,
      };
    });
}

export function markText(kind: PlacedMark["kind"], text: string): string {
  if (kind === "timer") return `timer ${text} fires`;
  if (kind === "decided") return `decided ${text}`;
  return text;
}

/** Positions the bars that show the clients' operations. */
function barsOf({ story, laneOf, lanes, scale, from, to }: ScaledPlan): readonly PlacedBar[] {
  return story.bars
    .filter((bar) => laneOf.has(bar.client) && bar.from <= to && (bar.to ?? to) >= from)
    .map((bar) => {
      const lane = laneOf.get(bar.client)!;
      const side = lane < lanes.length / 2 ? -1 : 1;
      const end = bar.to === undefined ? "never returned" : `returned ${formatCompactData(bar.result ?? null, 60)}`;
      return {
        event: bar.event,
        lane,
        x: lanes[lane]!.x + side * 12,
        y1: scale.y(Math.max(from, bar.from)),
        y2: scale.y(Math.min(to, bar.to ?? to)),
        open: bar.to === undefined,
        title: `${bar.client}: ${formatOperation(bar.operation, 60)}, ${end}`,
      };
    });
}

function arrowsOf(scaledPlan: ScaledPlan): readonly Arrow[] {
  return drawnCopies(scaledPlan).map(({ message, copy, isCopy }) => arrowOf(scaledPlan, message, copy, isCopy));
}

/** One arrow of a message. A duplicated message has several. */
interface DrawnCopy {
  readonly message: Message;
  /** The delivery or loss that ends the arrow; undefined if the message is in flight at the end of the trace. */
  readonly copy: Copy | undefined;
  /** Whether this is a duplicate, that is, not the message's first arrow. */
  readonly isCopy: boolean;
}

/** The message copies that get an arrow, in the order of the layout's arrows. */
export function drawnCopies({ story, nodes, from, to }: Plan): readonly DrawnCopy[] {
  const drawnNodes = new Set(nodes);
  const drawnArrows: DrawnCopy[] = [];
  for (const message of story.messages) {
    if (!drawnNodes.has(message.from) || !drawnNodes.has(message.to) || message.sentAt > to) continue;
    const copies: readonly (Copy | undefined)[] = message.copies.length > 0 ? message.copies : [undefined];
    for (const [index, copy] of copies.entries()) {
      // An instant message from a node to itself gets no arrow; the log shows it.
      if (message.from === message.to && copy?.at === message.sentAt) continue;
      if ((copy === undefined ? message.sentAt : copy.at) >= from)
        drawnArrows.push({ message, copy, isCopy: index > 0 });
    }
  }
  return drawnArrows;
}

/** The gap between the centre of a lifeline and the end of an arrow, which depends on the lifeline's thickness. */
function lifelineOffset(story: SpaceTimeStory, node: NodeId, at: number): number {
  let weight = "thin";
  for (const stretch of story.stretches) if (stretch.node === node && stretch.from <= at) weight = stretch.weight;
  return weight === "thick" ? 5 : weight === "dashed" ? 4 : weight === "down" ? 7 : 2;
}

function arrowOf(scaledPlan: ScaledPlan, message: Message, copy: Copy | undefined, isCopy: boolean): Arrow {
  const { story, laneOf, scale, from, to } = scaledPlan;
  const lane = laneOf.get(message.from)!;
  const target = laneOf.get(message.to)!;
  const arrivesAt = copy?.at ?? to;
  const y1 = clampedY(scale, message.sentAt, from, to);
  let { x1, x2 } = arrowXRange(scaledPlan, message, copy);
  let y2 = clampedY(scale, arrivesAt, from, to);
  let end: Arrow["end"] = message.corrupted ? "jagged" : "head";
  if (copy === undefined) [end, y2] = ["open", y1 + 9];
  else if (copy.fate !== "delivered") end = "lost";
  // Give a message that is lost at once a visible slope.
  if (end === "lost" && y2 - y1 < 8 && lane !== target) y2 = y1 + 8;
  const startX = x1;
  const distance = x2 - x1;
  const xAt = (at: number): number =>
    startX + (distance * (at - message.sentAt)) / Math.max(arrivesAt - message.sentAt, 1e-9);
  if (message.sentAt < from) x1 = xAt(from);
  if (arrivesAt > to) [x2, end] = [xAt(to), "open"];
  return {
    sent: message.event,
    ended: copy?.event ?? -1,
    from: lane,
    to: target,
    x1: tenth(x1),
    y1: tenth(y1),
    x2: tenth(x2),
    y2: tenth(y2),
    end,
    ...(isCopy ? { copy: true } : {}),
    title: messageTitle(story, message, copy),
  };
}

/**
 * The x coordinates of an arrow's ends: from the sender's lifeline to the receiver's, or to where the message was lost.
 */
function arrowXRange(scaledPlan: ScaledPlan, message: Message, copy: Copy | undefined): { x1: number; x2: number } {
  const { story, laneOf, lanes } = scaledPlan;
  const start = lanes[laneOf.get(message.from)!]!.x;
  const target = lanes[laneOf.get(message.to)!]!.x;
  const direction = Math.sign(target - start);
  const x1 = start + direction * lifelineOffset(story, message.from, message.sentAt);
  const x2 = target - direction * lifelineOffset(story, message.to, copy?.at ?? scaledPlan.to);
  if (copy === undefined) return { x1, x2: x1 + direction * 34 };
  if (copy.fate === "cut") return { x1, x2: wallBetween(scaledPlan, message, copy.at) ?? (x1 + x2) / 2 };
  if (copy.fate === "loss" || copy.fate === "drop") return { x1, x2: x1 + (x2 - x1) * 0.62 };
  return { x1, x2 };
}

/** The x coordinate of the first wall between a message's sender and its receiver. */
function wallBetween(scaledPlan: ScaledPlan, message: Message, at: number): number | undefined {
  const start = scaledPlan.laneOf.get(message.from)!;
  const target = scaledPlan.laneOf.get(message.to)!;
  const low = scaledPlan.lanes[Math.min(start, target)]!.x;
  const high = scaledPlan.lanes[Math.max(start, target)]!.x;
  const y = scaledPlan.scale.y(at);
  const crossedWalls = scaledPlan.walls.filter((wall) => wall.x > low && wall.x < high && wall.y1 <= y && y <= wall.y2);
  const nearest = start < target ? crossedWalls[0] : crossedWalls.at(-1);
  return nearest?.x;
}

function clampedY(scale: Scale, at: number, from: number, to: number): number {
  return scale.y(Math.min(to, Math.max(from, at)));
}

const fateTexts: { readonly [fate in Copy["fate"]]: string } = {
  delivered: "arrives",
  loss: "lost",
  drop: "dropped by the schedule",
  cut: "lost",
  down: "lost",
};

const lossReasons: { readonly [fate in Copy["fate"]]?: string } = {
  cut: ": the link is cut",
  down: ": its receiver is down",
};

function messageTitle(story: SpaceTimeStory, message: Message, copy: Copy | undefined): string {
  const sendText = `${message.from} → ${message.to} at ${timeText(story.time, message.sentAt)}: ${formatKindAndFields(message.message, 120)}`;
  if (copy === undefined) return `${sendText}; still on its way`;
  const extra = `${message.corrupted ? ", corrupted" : ""}${message.duplicated ? ", duplicated" : ""}`;
  return `${sendText}; ${fateTexts[copy.fate]} at ${timeText(story.time, copy.at)}${extra}${lossReasons[copy.fate] ?? ""}`;
}
