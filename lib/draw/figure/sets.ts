/** `figure.sets`: nodes in a row with outlines around sets of them, for quorums and partitions. */
import type { Box } from "../space/labels";
import type { Colour } from "../theme";
import { list } from "../words";
import type { Point } from "./geometry";
import { boxAround, centreOf, direction, distance, movePoint, point, xy } from "./geometry";
import * as is from "./option-validators";
import type { FigureItem } from "./marks";
import { cardPaint, colourOf, drawArrow, drawDownMarker, paletteOf, toneWord } from "./marks";
import { padToSharedOrder } from "./order-across-panels";
import type { FigureKind } from "./drawing-surface";
import { Sheet } from "./drawing-surface";
import type { TextBlock } from "./text";
import { textBlock, largest, stackBlocks, withDetails } from "./text";
import type { FigureOptions, Optional, Tone, FigureText } from "./types";

type Member = FigureItem & Optional<{ text: FigureText }>;
/** A label that arrows connect to some of the nodes, such as a client that writes to a quorum. */
type Client = { readonly text: FigureText; readonly nodes: readonly string[] } & Optional<{ tone: Tone }>;

/** The options of `figure.sets`. */
export type SetsOptions<Node = string | Member> = FigureOptions & {
  readonly nodes: readonly Node[];
  readonly sets: readonly ({ readonly name: string; readonly members: readonly string[] } & Optional<{ tone: Tone }>)[];
} & Optional<{
    /** The note about the nodes that are in several sets. False omits the note and the emphasis on those nodes. */
    overlap: FigureText | false;
    /** A label above the row, with arrows into some nodes. */
    above: Client;
    /** A label below the row, with arrows from some nodes. */
    below: Client;
  }>;

type SetsSpec = SetsOptions<Member>;

const maxNodes = 16;
const checkNames = is.listOf(is.name, 0, maxNodes);
const checkClient = is.record({ text: is.displayText, nodes: checkNames }, { tone: is.tone });
const checkOptions = is.record(
  {
    nodes: is.listOf(
      is.named({ text: is.displayText, detail: is.displayText, tone: is.tone, down: is.flag }),
      1,
      maxNodes,
    ),
    sets: is.listOf(is.record({ name: is.name, members: checkNames }, { tone: is.tone }), 0, 4),
  },
  { ...is.figureFields, overlap: is.orFalse(is.displayText), above: checkClient, below: checkClient },
);

export function readSets(options: SetsOptions): SetsSpec {
  const spec = checkOptions(options, "") as SetsSpec;
  is.checkUnique("nodes", spec.nodes);
  for (const { members } of spec.sets) is.checkKnown("sets", members, spec.nodes);
  for (const side of ["above", "below"] as const) is.checkKnown(side, spec[side]?.nodes ?? [], spec.nodes);
  return spec;
}

/** The names of the nodes that are in several sets, and the note about them. */
function overlapOf({ nodes, sets, overlap }: SetsSpec): {
  readonly namesInSeveral: readonly string[];
  readonly text: FigureText;
} {
  if (overlap === false) return { namesInSeveral: [], text: "" };
  const namesInSeveral = nodes
    .map(({ name }) => name)
    .filter((name) => sets.filter(({ members }) => members.includes(name)).length > 1);
  const subject =
    namesInSeveral.length === 0
      ? "no node is"
      : `${list(namesInSeveral)} ${namesInSeveral.length === 1 ? "is" : "are"}`;
  const defaultText = sets.length < 2 ? "" : `${subject} in ${sets.length === 2 ? "both" : "more than one"}`;
  return { namesInSeveral, text: overlap ?? defaultText };
}

/** The text in a node's box, which this file calls a card. */
const cardText = ({ name, text, detail, down, tone }: Member, colour: Colour, wrapWidth: number): TextBlock =>
  stackBlocks(
    textBlock(name, "name", down || tone === "faded" ? "soft" : colour, wrapWidth),
    textBlock(text, "label", down ? "soft" : colourOf(tone), wrapWidth),
    textBlock(detail, "small", "soft", wrapWidth),
  );

function roundedPath(corners: readonly Point[]): string {
  const pieces = corners.map((corner, index) => {
    const [before, after] = [corners.at(index - 1)!, corners[(index + 1) % corners.length]!].map((other) =>
      xy(movePoint(corner, direction(corner, other), Math.min(10, distance(corner, other) / 2))),
    );
    return `${before}Q${xy(corner)} ${after}`;
  });
  return `M${pieces.join("L")}z`;
}

const setColours: readonly Colour[] = ["accent", "n2", "n4", "n7"];

/**
 * Draws each set's outline in the shape of a comb: a band with the set's name, alternately below and above the row, and
 * a tooth around each run of neighbouring members. The row's middle is at y = 0.
 * @returns functions that write the sets' names
 */
function drawOutlines(sheet: Sheet, spec: SetsSpec, cards: readonly Box[], gap: number): readonly (() => void)[] {
  const halfHeight = cards[0]!.height / 2;
  const bandOffsets = [halfHeight + 13, halfHeight + 13];
  return spec.sets.map(({ name, members, tone }, index) => {
    const colour = colourOf(tone, setColours[index]);
    const sign = index % 2 === 0 ? 1 : -1;
    const margin = Math.min(7, gap / 2 - 1.5) * (index < 2 ? 1 : 0.55);
    const isMember = (nodeIndex: number): boolean => members.includes(spec.nodes[nodeIndex]?.name ?? "");
    const tip = -sign * (halfHeight + (index < 2 ? 7 : 10));
    const root = sign * bandOffsets[index % 2]!;
    const teeth = cards.flatMap(({ x, width }, nodeIndex) => [
      ...(isMember(nodeIndex) && !isMember(nodeIndex - 1) ? [point(x - margin, root), point(x - margin, tip)] : []),
      ...(isMember(nodeIndex) && !isMember(nodeIndex + 1)
        ? [point(x + width + margin, tip), point(x + width + margin, root)]
        : []),
    ]);
    const left = teeth[0]?.x ?? 0;
    const right = teeth.at(-1)?.x ?? sheet.bounds.width;
    const text = textBlock(
      teeth.length === 0 ? `${name} (empty)` : name,
      "strong",
      colour,
      Math.max(110, right - left - 12),
    );
    const nameFits = text.width < right - left - 4;
    const edge = nameFits ? root + sign * (text.height + 7) : root;
    bandOffsets[index % 2]! += text.height + 11;
    if (teeth.length > 0) {
      const corners = [point(left, edge), ...teeth.slice(1, -1), point(right, edge)];
      sheet.path(roundedPath(corners), { stroke: colour, fill: colour, tint: 0.09 });
      sheet.avoid([...corners, corners[0]!]);
    }
    const centre = point((left + right) / 2, root + sign * (text.height / 2 + 2));
    sheet.include(boxAround(centre, { width: 0, height: text.height }));
    const slack = Math.abs((right - left - text.width) / 2 - 6);
    const candidates = [0, -0.5, 0.5, -1, 1].map((shift) => boxAround(point(centre.x + shift * slack, centre.y), text));
    return () => sheet.label(text, centre, candidates);
  });
}

function drawClient(sheet: Sheet, spec: SetsSpec, side: "above" | "below", cards: readonly Box[]): void {
  const client = spec[side];
  if (client === undefined) return;
  const setIndex = spec.sets.findIndex(({ members }) => members.toSorted().join() === client.nodes.toSorted().join());
  const colour = colourOf(client.tone ?? spec.sets[setIndex]?.tone, setColours[setIndex]);
  const text = textBlock(client.text, "name", colour, Math.min(sheet.widthMax, 320));
  const targets = cards
    .filter((_, nodeIndex) => client.nodes.includes(spec.nodes[nodeIndex]!.name))
    .map((card) => centreOf(card).x);
  const middle = centreOf(sheet.bounds).x;
  const slack = Math.max(0, (sheet.bounds.width - text.width) / 2);
  const preferredX = ((targets[0] ?? middle) + (targets.at(-1) ?? middle)) / 2;
  const x = Math.min(Math.max(preferredX, middle - slack), middle + slack);
  const [sign, y] = side === "above" ? [-1, sheet.bounds.y - 26] : [1, sheet.bottom + 26];
  sheet.writeIn(text, boxAround(point(x, y + sign * (text.height / 2 + 3)), text));
  for (const target of targets) {
    const outer = point(x + (target - x) * 0.3, y);
    const inner = point(target, sign * (cards[0]!.height / 2 + 2));
    const outerControl = point(outer.x + (target - x) * 0.3, y - sign * 16);
    const innerControl = point(target, y - sign * 14);
    drawArrow(
      sheet,
      side === "above" ? [outer, outerControl, innerControl, inner] : [inner, innerControl, outerControl, outer],
      {},
      colour,
    );
  }
}

function drawOverlapNote(sheet: Sheet, spec: SetsSpec): void {
  const { namesInSeveral, text: note } = overlapOf(spec);
  const text = textBlock(note, "strong", namesInSeveral.length > 0 ? "good" : "ink", sheet.widthMax - 48);
  const x = centreOf(sheet.bounds).x;
  const y = sheet.bottom + 10;
  sheet.write(text, x, y);
  if (namesInSeveral.length === 0 || text.height === 0) return;
  sheet.rect({ x: x - text.width / 2 - 20, y: y + 2, width: 12, height: 12 }, 3, { stroke: "good", weight: 3 });
}

export const sets: FigureKind<SetsSpec> = {
  name: "Sets of nodes",
  draw(frames, width) {
    const nodes = frames.flatMap((frame) => frame.nodes);
    const palette = paletteOf(nodes);
    const slotsByFrame = padToSharedOrder(frames.map((frame) => frame.nodes));
    const widthPerNode = Math.floor(width / largest(slotsByFrame.map((slots) => slots.length)));
    const gap = widthPerNode > 90 ? 24 : 12;
    const wrapWidth = Math.min(110, widthPerNode - gap);
    const texts = nodes.map((node) => cardText(node, "ink", wrapWidth));
    const maxTextWidth = largest(texts.map((text) => text.width));
    const cardWidth = Math.max(maxTextWidth, Math.min(Math.max(maxTextWidth + 20, 52), widthPerNode - gap));
    const height = largest(texts.map((text) => text.height)) + 16;
    return frames.map((spec, frameIndex) => {
      const sheet = new Sheet(width);
      sheet.isSqueezed =
        widthPerNode < 44 ||
        (width < 320 && height > largest(nodes.map((node) => cardText(node, "ink", 110).height)) + 16);
      const cards = spec.nodes.map((node) => ({
        x: slotsByFrame[frameIndex]!.indexOf(node) * (cardWidth + gap),
        y: -height / 2,
        width: cardWidth,
        height,
      }));
      for (const card of cards) sheet.reserve(card);
      const labelWriters = drawOutlines(sheet, spec, cards, gap);
      const { namesInSeveral } = overlapOf(spec);
      for (const [nodeIndex, node] of spec.nodes.entries()) {
        const paint = cardPaint(node, "soft");
        sheet.rect(cards[nodeIndex]!, 7, { fill: "panel" });
        sheet.rect(
          cards[nodeIndex]!,
          7,
          namesInSeveral.includes(node.name) ? { ...paint, stroke: "good", weight: 3.2 } : paint,
        );
        sheet.writeIn(cardText(node, palette(node.name), wrapWidth), cards[nodeIndex]!);
        if (node.down) drawDownMarker(sheet, cards[nodeIndex]!);
      }
      drawClient(sheet, spec, "above", cards);
      drawClient(sheet, spec, "below", cards);
      for (const write of labelWriters) write();
      drawOverlapNote(sheet, spec);
      return sheet;
    });
  },
  describe: (spec) => [
    spec.nodes
      .map(({ name, text, detail, down, tone }) => withDetails(name, text, detail, down && "down", toneWord(tone)))
      .join(", "),
    ...spec.sets.map(({ name, members }) => withDetails(`${name} = {${members.join(", ")}}`)),
    spec.above ? withDetails(`${spec.above.text} → ${spec.above.nodes.join(", ")}`) : "",
    spec.below ? withDetails(`${spec.below.nodes.join(", ")} → ${spec.below.text}`) : "",
    withDetails(overlapOf(spec).text),
  ],
};
