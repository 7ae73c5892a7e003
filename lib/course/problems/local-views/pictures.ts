/**
 * The two figures of a "You are this node" problem, in which the reader's node is the `seat`. `storyFigure` lists all
 * that the seat has seen, and `runsFigure` draws whole runs in which it sees just that.
 */
import { figureOf } from "../../../draw/figure/output-formats";
import { curveBetween, direction, movePoint, point } from "../../../draw/figure/geometry";
import { drawArrow, drawCross } from "../../../draw/figure/marks";
import { Sheet } from "../../../draw/figure/drawing-surface";
import type { FigureKind } from "../../../draw/figure/drawing-surface";
import { largest, stackBlocks, textBlock } from "../../../draw/figure/text";
import type { Figure, FigureOptions } from "../../../draw/figure/types";
import type { Point } from "../../../draw/figure/geometry";
import { nodeColour } from "../../../draw/theme";
import type { Colour } from "../../../draw/theme";
import type { Move } from "../../../verify/seeds/schedule";

type Mark = Move["kind"] | undefined;
/** Something that happened to the node, and what the node did about it. */
export type Line = { readonly mark: Mark; readonly seen: string; readonly done: string };
type SeatStory = FigureOptions & { readonly hue: number; readonly lines: readonly Line[] };

/** A run. Nodes are indices into `nodes`, and moments are indices into `events`. */
export type Lifelines = FigureOptions & {
  readonly nodes: readonly { readonly name: string; readonly ending: string }[];
  readonly seat: number;
  /** `node` is -1 at the boot and at a loss. */
  readonly events: readonly { readonly node: number; readonly mark: Mark; readonly text: string }[];
  /** `end` is -1 for a message that is still on its way. */
  readonly messages: readonly { from: number; to: number; start: number; end: number; text: string }[];
};

function drawMark(sheet: Sheet, at: Point, mark: Mark, colour: Colour): void {
  if (mark === "crash") drawCross(sheet, at);
  else sheet.dot(at, 4.5, { stroke: colour, weight: 2, fill: mark === "timer" || mark === "restart" ? "bg" : colour });
}

function drawStory({ hue, lines }: SeatStory, width: number): Sheet {
  const sheet = new Sheet(width);
  const colour = nodeColour(hue);
  const room = Math.min(width, 560) - 44;
  for (const [index, { mark, seen, done }] of lines.entries()) {
    const top = index === 0 ? 0 : sheet.bottom + 12;
    const text = stackBlocks(textBlock(seen, "strong", "ink", room), textBlock(done, "label", "ink", room));
    drawMark(sheet, point(0, top + 8), mark, colour);
    sheet.write({ ...text, width: text.width * 1.05 }, 16, top, "start");
  }
  const now = sheet.bottom + 18;
  sheet.line(point(0, 8), point(0, now), { stroke: colour, weight: 2 });
  sheet.sendToBack();
  sheet.line(point(-5, now), point(5, now), { stroke: colour, weight: 2 });
  sheet.write(textBlock("Now. You have seen nothing else.", "label", "soft"), 16, now - 8, "start");
  return sheet;
}

const story: FigureKind<SeatStory> = {
  name: "All that one node has seen",
  draw: (frames, width) => frames.map((frame) => drawStory(frame, width)),
  describe: ({ lines }) => [
    ...lines.map(({ seen, done }, index) => `${index + 1}. ${seen} ${done}`.trim()),
    "You have seen nothing else.",
  ],
};

const rowHeight = 30;

/** The row of each event of each run. The seat's own events are level in all runs, so that its column looks the same. */
function rowsOf(runs: readonly Lifelines[]): readonly (readonly number[])[] {
  const own = runs.map(({ events, seat }) => [...events.keys()].filter((at) => at === 0 || events[at]!.node === seat));
  const levels = [0];
  for (let nth = 1; nth < own[0]!.length; nth++)
    levels.push(levels.at(-1)! + largest(own.map((moments) => moments[nth]! - moments[nth - 1]!)));
  return runs.map(({ events }, run) =>
    events.map((_, at) => {
      const nth = own[run]!.findLastIndex((moment) => moment <= at);
      return levels[nth]! + at - own[run]![nth]!;
    }),
  );
}

function drawRun({ nodes, seat, events, messages }: Lifelines, rows: readonly number[], bottom: number): Sheet {
  const sheet = new Sheet(330);
  const gap = nodes.length === 2 ? 170 : 104;
  const place = (node: number, at: number): Point => point(node * gap, rows[at]! * rowHeight);
  sheet.rect({ x: seat * gap - 13, y: -12, width: 26, height: bottom + 14 }, 8, { fill: nodeColour(seat), tint: 0.13 });
  for (const [node, { name, ending }] of nodes.entries()) {
    sheet.write(textBlock(node === seat ? `${name} (you)` : name, "name", nodeColour(node)), node * gap, -34);
    sheet.line(point(node * gap, -8), point(node * gap, bottom), { stroke: nodeColour(node) }, 0.4);
    sheet.write(textBlock(ending, "strong", "ink", 96), node * gap, bottom + 6);
  }
  const labels = messages.flatMap(({ from, to, start, end, text }) => {
    const origin = place(from, start);
    const colour = nodeColour(from);
    if (end < 0) {
      const tip = point(origin.x + 30 * Math.sign(to - from), origin.y + 16 / Math.abs(to - from));
      sheet.line(origin, tip, { stroke: colour, dashed: true, opacity: 0.7 }, 0.3);
      return [];
    }
    const tip = movePoint(place(to, end), direction(place(to, end), origin), 6);
    return drawArrow(sheet, curveBetween(origin, tip), { text, lost: events[end]!.mark === "drop" }, colour);
  });
  for (const [at, { node, mark, text }] of events.entries()) {
    if (node < 0) continue;
    const centre = place(node, at);
    const label = textBlock(text, "small", mark === "crash" ? "bad" : "ink");
    drawMark(sheet, centre, mark, nodeColour(node));
    const sides = node === 0 ? [-10 - label.width] : [10, -10 - label.width];
    const boxes = [-8, -18].flatMap((up) => sides.map((side) => ({ ...label, x: centre.x + side, y: centre.y + up })));
    sheet.label(label, centre, boxes);
  }
  for (const write of labels) write(gap);
  return sheet;
}

const lifelines: FigureKind<Lifelines> = {
  name: "Runs that look the same to one node",
  draw(runs) {
    const rows = rowsOf(runs);
    return runs.map((run, index) => drawRun(run, rows[index]!, (largest(rows.flat()) + 0.6) * rowHeight));
  },
  describe: ({ nodes, events, messages }) => [
    ...events.slice(1).map(({ node, text }, index) => {
      const message = messages.find(({ end }) => end === index + 1);
      if (message === undefined) return `${index + 1}. ${nodes[node]!.name}: ${text}`;
      const effect = node < 0 ? " (lost)" : text && ` (${nodes[node]!.name}: ${text})`;
      return `${index + 1}. ${nodes[message.from]!.name} → ${nodes[message.to]!.name}: ${message.text}${effect}`;
    }),
    `Now: ${nodes.map(({ name, ending }) => `${name} (${ending})`).join(", ")}`,
  ],
};

export const storyFigure = (spec: SeatStory): Figure => figureOf({ frames: [{ kind: story, spec }] });

export function runsFigure(runs: readonly Lifelines[]): Figure {
  const hasStubs = runs.some(({ messages }) => messages.some(({ end }) => end < 0));
  return figureOf({
    frames: runs.map((spec) => ({ kind: lifelines, spec })),
    note: hasStubs ? "The other messages (dashed) have not arrived." : undefined,
  });
}
