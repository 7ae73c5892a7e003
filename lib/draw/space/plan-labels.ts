/** Collects a space-time diagram's labels and their candidate positions, and places those that fit. */
import { truncateToWidth, textWidth } from "../measure";
import { tenth } from "../round";
import { formatCompactData, operation as formatOperation } from "../words";
import type { Box, Segment, LabelRequest, Place } from "./labels";
import { placeLabels, touches } from "./labels";
import type { Arrow, Label, Line, PlacedBar, PlacedMark, PlacedWall } from "./layout";
import { headHeight } from "./layout";
import type { Mark, Message } from "./items";
import type { ScaledPlan } from "./shown";

/** The diagram's positioned shapes, which labels describe and must avoid. */
export interface PlacedShapes {
  readonly arrows: readonly Arrow[];
  /** The symbols of events, such as crashes and timers. */
  readonly marks: readonly PlacedMark[];
  /** The clients' operations. */
  readonly bars: readonly PlacedBar[];
  /** The barriers that show partitions and cut links. */
  readonly walls: readonly PlacedWall[];
  /** The nodes' lifelines. */
  readonly lines: readonly Line[];
  /** The y coordinate at which the time axis ends. */
  readonly bottom: number;
}

/** A candidate position, with the text that fits there. */
interface TextCandidate extends Place {
  readonly text: string;
}

/** A label to place, and the dot that replaces it if it fits nowhere. */
interface PendingLabel {
  readonly request: LabelRequest & { readonly places: readonly TextCandidate[] };
  readonly label: Omit<Label, "x" | "y" | "text">;
  readonly fallbackDot?: PlacedMark;
}

/** Font sizes; they must match those in `paint.ts` and `canvas.ts`. */
export const fontSize = { lane: 14, label: 11.5, tick: 11 } as const;
const lineHeight = 14;
/** The distance from a label's top to its baseline. */
const ascent = 11;

/** Places the labels. `more` has a dot for each message label that fits nowhere. */
export function planLabels(
  plan: ScaledPlan,
  shapes: PlacedShapes,
): { readonly labels: readonly Label[]; readonly more: readonly PlacedMark[] } {
  const pendingLabels = [...markLabels(plan, shapes), ...barLabels(plan, shapes), ...messageLabels(plan, shapes)];
  const chosenIndices = placeLabels(
    pendingLabels.map(({ request }) => request),
    {
      boxes: [...shapes.marks.map((mark) => boxOfMark(mark)), ...shapes.bars.map((bar) => boxOfBar(bar))],
      segments: segmentsOf(plan, shapes),
      frame: { x: 50, y: headHeight, width: plan.width - 58, height: shapes.bottom - headHeight + 14 },
    },
  );
  const labels: Label[] = [];
  const more: PlacedMark[] = [];
  for (const [index, { label, request, fallbackDot }] of pendingLabels.entries()) {
    const candidate = request.places[chosenIndices[index]!];
    if (candidate)
      labels.push({ ...label, text: candidate.text, x: tenth(candidate.x + 2), y: tenth(candidate.y + ascent) });
    else if (fallbackDot) more.push(fallbackDot);
  }
  return { labels, more };
}

export function boxOfMark(mark: PlacedMark): Box {
  const radius = mark.kind === "crash" || mark.kind === "violation" || mark.kind === "fail" ? 9 : 7;
  return { x: mark.x - radius, y: mark.y - radius, width: 2 * radius, height: 2 * radius };
}

function boxOfBar(bar: PlacedBar): Box {
  return { x: bar.x - 5, y: bar.y1 - 1, width: 10, height: bar.y2 - bar.y1 + 2 };
}

const thickLineCost = 6;

/** The lines that labels should avoid, each with the penalty (`weight`) for covering it. */
function segmentsOf(plan: ScaledPlan, { arrows, lines, walls }: PlacedShapes): readonly Segment[] {
  return [
    ...arrows.map(({ x1, y1, x2, y2 }) => ({ x1, y1, x2, y2 })),
    ...lines.map(({ lane, weight, y1, y2 }) => {
      const { x } = plan.lanes[lane]!;
      return { x1: x, x2: x, y1, y2, weight: weight === "thick" ? thickLineCost : 3 };
    }),
    ...walls.map(({ x, y1, y2 }) => ({ x1: x, x2: x, y1, y2, weight: 4 })),
  ];
}

function boxAt(text: string, bold: boolean, x: number, y: number, anchor: "start" | "middle" | "end"): TextCandidate {
  const width = textWidth(text, fontSize.label, bold) + 4;
  const left = anchor === "start" ? x : anchor === "end" ? x - width : x - width / 2;
  return { text, x: left, y, width, height: lineHeight };
}

/** A label may exceed its usual width by this factor to avoid being truncated. */
const maxWidthFactor = 1.75;

/**
 * Candidate positions for the full text, and at a high penalty for the text truncated to `width`. The full text is
 * preferred because its end is often the value that matters.
 */
function fullOrTruncatedCandidates(
  text: string,
  width: number,
  bold: boolean,
  candidatesFor: (text: string) => readonly TextCandidate[],
): readonly TextCandidate[] {
  const truncated = truncateToWidth(text, width, fontSize.label, bold);
  if (truncated === text || textWidth(text, fontSize.label, bold) > width * maxWidthFactor)
    return candidatesFor(truncated);
  return [...candidatesFor(text), ...candidatesFor(truncated).map((candidate) => ({ ...candidate, cost: 100 }))];
}

/** Candidate positions to the right of a point, to its left, and both a little higher and lower. */
function candidatesBeside(
  text: string,
  bold: boolean,
  x: number,
  y: number,
  distance: number,
): readonly TextCandidate[] {
  const yOffsets = [-7, -15, 2, -23, 10];
  return yOffsets.flatMap((dy) => [
    boxAt(text, bold, x + distance, y + dy, "start"),
    boxAt(text, bold, x - distance, y + dy, "end"),
  ]);
}

/**
 * The priority of each kind of label. Higher ones are placed first. A `condition` is a change in a node's health, such
 * as a pause; a `value` shows fields of its state; a `repeat` is a message like one just labelled.
 */
const importance = {
  violation: 9,
  crash: 8,
  decided: 7,
  value: 7,
  role: 6,
  operation: 5,
  condition: 4,
  timer: 3,
  message: 2,
  repeat: 1,
} as const;

function markLabels(plan: ScaledPlan, { marks }: PlacedShapes): readonly PendingLabel[] {
  // The plan's `story` has the run's items without coordinates, but with their texts.
  const sourceMarks = plan.story.marks;
  const byEvent = new Map(sourceMarks.map((mark) => [`${mark.kind}:${mark.event}`, mark]));
  const laneGap = (plan.lanes[1]?.x ?? Infinity) - (plan.lanes[0]?.x ?? 0);
  const lastTimer = new Map<number, string>();
  const pendingLabels: PendingLabel[] = [];
  for (const mark of marks) {
    const sourceMark = byEvent.get(`${mark.kind}:${mark.event}`)!;
    if (mark.kind === "timer") {
      // A timer that fires over and over is named once.
      const isRepeat = lastTimer.get(mark.lane) === sourceMark.text;
      lastTimer.set(mark.lane, sourceMark.text);
      if (isRepeat) continue;
    }
    const label = markLabel(mark, sourceMark, laneGap);
    if (label) pendingLabels.push(label);
  }
  return pendingLabels;
}

/** A mark's display text. A violation gets a prefix, because a property's name alone would read as if it held. */
export const writtenText = ({ kind, text }: Mark): string => (kind === "violation" ? `Violated: ${text}` : text);

/** A mark's label. A failure's text is always under the drawing, so it is repeated here only if it is short. */
function markLabel(mark: PlacedMark, sourceMark: Mark, laneGap: number): PendingLabel | undefined {
  const text = writtenText(sourceMark);
  const isFailure = mark.kind === "violation" || mark.kind === "fail";
  if (isFailure && textWidth(text, fontSize.label, true) > 260) return undefined;
  const bold =
    isFailure || mark.kind === "role" || mark.kind === "crash" || mark.kind === "decided" || mark.kind === "value";
  const distance = isFailure ? 13 : 11;
  const candidatesFor = (labelText: string): readonly TextCandidate[] => {
    const beside = candidatesBeside(labelText, bold, mark.x, mark.kind === "role" ? mark.y + 9 : mark.y, distance);
    if (mark.kind !== "role" || beside[0]!.width + distance < laneGap) return beside;
    // Beside its node, the role would reach the next line and seem to be that node's. So it may cover its own line.
    const onOwnLine = [8, 22, -22].map((dy) => boxAt(labelText, bold, mark.x, mark.y + dy, "middle"));
    return [...onOwnLine.map((candidate) => ({ ...candidate, cost: -thickLineCost })), ...beside];
  };
  const tone =
    isFailure || mark.kind === "crash" || mark.kind === "save"
      ? "bad"
      : mark.kind === "role" || mark.kind === "decided" || mark.kind === "value"
        ? "lane"
        : "ink";
  const rank = isFailure ? "violation" : mark.kind === "restart" || mark.kind === "save" ? "condition" : mark.kind;
  return {
    request: {
      places: isFailure ? candidatesFor(text) : fullOrTruncatedCandidates(text, 190, bold, candidatesFor),
      importance: importance[rank as keyof typeof importance],
    },
    label: { event: mark.event, tone, lane: mark.lane, bold },
  };
}

function barLabels(plan: ScaledPlan, { bars }: PlacedShapes): readonly PendingLabel[] {
  const byEvent = new Map(plan.story.bars.map((bar) => [bar.event, bar]));
  return bars.map((bar) => {
    const { operation, result } = byEvent.get(bar.event)!;
    // An `open` bar shows no return.
    const text = bar.open
      ? formatOperation(operation, 24)
      : `${formatOperation(operation, 24)} → ${formatCompactData(result ?? null, 16)}`;
    const outerSide = bar.x < plan.lanes[bar.lane]!.x ? -1 : 1;
    const middle = (bar.y1 + bar.y2) / 2 - lineHeight / 2;
    const tops = [middle, bar.y1, bar.y2 - lineHeight, bar.y1 - lineHeight, bar.y2];
    const candidatesOnSide = (side: number): readonly TextCandidate[] =>
      tops.map((y) => boxAt(text, false, bar.x + side * (side === outerSide ? 6 : 18), y, side < 0 ? "end" : "start"));
    return {
      request: {
        places: [...candidatesOnSide(outerSide), ...candidatesOnSide(-outerSide)],
        importance: importance.operation,
      },
      label: { event: bar.event, tone: "lane", lane: bar.lane },
    };
  });
}

/** Candidate label positions, as fractions of an arrow's length. */
const arrowFractions = [0.5, 0.36, 0.64, 0.25, 0.75];

/** In a diagram with at most this many arrows, repeated messages are labelled too, if the label crosses few lines. */
const maxSparseArrows = 40;
/** The label of a repeated message is left out if its best position has at least this penalty. */
const repeatCostLimit = 3;

/** Penalises a position on another message's arrow, where the label would seem to name that message. */
const withOverlapPenalty = (candidate: TextCandidate): TextCandidate => ({
  ...candidate,
  cost: (candidate.cost ?? 0) + 2,
});

function messageLabels(plan: ScaledPlan, { arrows }: PlacedShapes): readonly PendingLabel[] {
  const messageBySendEvent = new Map(plan.story.messages.map((message) => [message.event, message]));
  const batches = new Map<string, { readonly message: Message; readonly arrows: Arrow[] }>();
  for (const arrow of arrows) {
    const message = messageBySendEvent.get(arrow.sent)!;
    const key = `${message.from} ${message.sentAt} ${plan.label(message)}`;
    const batch = batches.get(key);
    if (batch) batch.arrows.push(arrow);
    else batches.set(key, { message, arrows: [arrow] });
  }
  const isSparse = arrows.length <= maxSparseArrows;
  const repeats = new RepeatDetector();
  const pendingLabels: PendingLabel[] = [];
  for (const { message, arrows: batch } of batches.values()) {
    const text = plan.label(message);
    const { y1, sent, from, title } = batch[0]!;
    if (text === "") continue;
    const shortText = truncateToWidth(text, 170, fontSize.label);
    const isRepeat = repeats.checkRepeat(text, message, y1);
    if (isRepeat && !isSparse) continue;
    const places = fullOrTruncatedCandidates(text, 170, false, (labelText) =>
      batch.flatMap((arrow) => candidatesAlongArrow(arrow, labelText)),
    ).map((candidate) =>
      isSparse && arrows.some((arrow) => !batch.includes(arrow) && touches(arrow, candidate))
        ? withOverlapPenalty(candidate)
        : candidate,
    );
    const label = { event: sent, tone: "lane", lane: from } as const;
    if (isRepeat)
      pendingLabels.push({ request: { places, importance: importance.repeat, costLimit: repeatCostLimit }, label });
    else {
      pendingLabels.push({
        request: { places, importance: importance.message },
        label,
        fallbackDot: {
          kind: "more",
          event: sent,
          lane: from,
          ...middleOf(batch[0]!),
          title: `${shortText} · ${title}`,
        },
      });
    }
  }
  return pendingLabels;
}

/**
 * Detects repeated labels. A sender's repeated message is labelled once per screen height, and a burst of equal replies
 * once.
 */
class RepeatDetector {
  /** Each sender's last label. */
  private readonly bySender = new Map<string, { readonly text: string; readonly y: number }>();
  /** The y coordinate of the last label, by receiver and label text. */
  private readonly byReceiver = new Map<string, number>();

  /** Records a label, and returns whether it repeats one shortly above it. */
  checkRepeat(text: string, { from, to }: Message, y: number): boolean {
    const lastSent = this.bySender.get(from);
    const lastReceivedY = this.byReceiver.get(`${to} ${text}`);
    const isRepeat =
      (lastSent?.text === text && y - lastSent.y < 420) || (lastReceivedY !== undefined && y - lastReceivedY < 56);
    if (!isRepeat || lastSent?.text !== text) this.bySender.set(from, { text, y });
    if (!isRepeat) this.byReceiver.set(`${to} ${text}`, y);
    return isRepeat;
  }
}

function middleOf({ x1, y1, x2, y2 }: Arrow): { readonly x: number; readonly y: number } {
  return { x: (x1 + x2) / 2, y: (y1 + y2) / 2 };
}

function candidatesAlongArrow(arrow: Arrow, text: string): readonly TextCandidate[] {
  const { x1, y1, x2, y2 } = arrow;
  if (arrow.from === arrow.to) return [boxAt(text, false, x1 + 30, (y1 + y2) / 2 - 7, "start")];
  return arrowFractions.flatMap((fraction) => {
    const x = x1 + (x2 - x1) * fraction;
    const y = y1 + (y2 - y1) * fraction;
    const rise = Math.min(
      16,
      (Math.abs(y2 - y1) / Math.max(Math.abs(x2 - x1), 1)) * textWidth(text, fontSize.label) * 0.5,
    );
    return [
      boxAt(text, false, x, y - lineHeight - 1 - rise * 0.6, "middle"),
      boxAt(text, false, x, y + 1 + rise * 0.6, "middle"),
    ];
  });
}
