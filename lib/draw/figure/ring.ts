/** `figure.ring`: nodes and keys on a circle, where a key belongs to the next node clockwise. */
import { OptionError } from "../../options/errors";
import type { Box } from "../space/labels";
import { overlaps } from "../space/labels";
import type { Colour } from "../theme";
import { count } from "../words";
import type { Point } from "./geometry";
import {
  bent,
  beside,
  boxAround,
  centreOf,
  clipped,
  compass,
  contains,
  moved,
  normal,
  padded,
  point,
  square,
  xy,
} from "./geometry";
import * as is from "./input";
import type { Thing } from "./marks";
import { colourOf, describeArrow, drawArrow, drawDown, paletteOf, toneWord } from "./marks";
import type { Kind } from "./sheet";
import { Sheet } from "./sheet";
import type { TextBlock } from "./text";
import { block, largest, stacked, sum, withDetails } from "./text";
import type { ArrowStyle, FigureOptions, Optional, Tone, Words } from "./types";

type Key = { readonly at: number } & Optional<{ name: Words; tone: Tone }>;

/** The options of `figure.ring`. A position `at` runs from 0 to 1, clockwise from the top. */
export type RingOptions<Node = string | (Thing & Optional<{ at: number }>)> = FigureOptions & {
  /** Evenly spaced, unless they have positions. A name that is repeated has virtual nodes. */
  readonly nodes: readonly Node[];
} & Optional<{
    keys: readonly Key[];
    /** The node whose arcs and keys are emphasised. */
    focus: string;
    centre: Words;
    /** False for a ring on which the nodes own nothing. */
    arcs: boolean;
    arrows: readonly ({ readonly from: string; readonly to: string } & ArrowStyle)[];
  }>;

type Placed = Thing & { readonly at: number };
type Ring = RingOptions<Placed>;

const position = is.between(0, 1);
const check = is.record(
  { nodes: is.listOf(is.named({ at: position, detail: is.words, tone: is.tone, down: is.flag }), 1, 1000) },
  {
    ...is.figureFields,
    keys: is.listOf(is.record({ at: position }, { name: is.words, tone: is.tone }), 0, 200),
    focus: is.name,
    centre: is.words,
    arcs: is.flag,
    arrows: is.listOf(is.record({ from: is.name, to: is.name }, is.arrowFields), 0, 60),
  },
);

export function readRing(options: RingOptions): Ring {
  const spec = check(options, "") as RingOptions<Thing & { readonly at?: number }>;
  is.between(1, 64)(new Set(spec.nodes.map(({ name }) => name)).size, "the number of names in nodes");
  is.checkKnown("focus", [spec.focus], spec.nodes);
  for (const [index, { from, to }] of (spec.arrows ?? []).entries()) {
    is.checkKnown("arrows", [from, to], spec.nodes);
    if (from === to) throw new OptionError(`arrows[${index}].to`, to, "another node than `from`");
  }
  return { ...spec, nodes: spec.nodes.map((node, index) => ({ at: index / spec.nodes.length, ...node })) };
}

/** The arc that ends at each node that is up, in clockwise order. */
function arcsOf({ nodes, arcs }: Ring): readonly { readonly owner: Placed; readonly from: number }[] {
  const up = nodes.filter(({ down }) => !down && arcs !== false).toSorted((a, b) => a.at - b.at);
  return up.map((owner, index) => ({ owner, from: up[index - 1]?.at ?? up.at(-1)!.at - 1 }));
}

function ownedKeys(spec: Ring): readonly (Key & { readonly owner: Placed | undefined })[] {
  const arcs = arcsOf(spec);
  return (spec.keys ?? []).map((key) => ({
    ...key,
    owner: (arcs.find(({ owner }) => owner.at >= key.at) ?? arcs[0])?.owner,
  }));
}

const origin = point(0, 0);
const onCircle = (turn: number, radius: number): Point => moved(origin, compass(turn), radius);

/** The path of an arc. A long one has four pieces, because one arc of SVG cannot be a whole circle. */
function arcPath(from: number, to: number, radius: number): string {
  const shares = to - from > 0.25 ? [0, 0.25, 0.5, 0.75, 1] : [0, 1];
  return `M${shares.map((share) => xy(onCircle(from + (to - from) * share, radius))).join(`A${radius} ${radius} 0 0 1 `)}`;
}

const badgesOf = ({ nodes }: Ring, radius: number): readonly Box[] =>
  nodes.map(({ name, at }) =>
    boxAround(onCircle(at, radius), { width: Math.max(28, block(name, "name", "ink").width + 12), height: 28 }),
  );

/** Whether every node can have its name inside, without covering another node or a key. */
function hasRoomForBadges(spec: Ring, radius: number): boolean {
  const badges = badgesOf(spec, radius);
  const all = [...badges, ...(spec.keys ?? []).map(({ at }) => square(onCircle(at, radius), 1))];
  return badges.every((badge) => badge.width < 80 && !all.some((other) => other !== badge && overlaps(other, badge)));
}

class RingPainter {
  private readonly labels: ((width: number) => void)[] = [];

  constructor(
    private readonly sheet: Sheet,
    private readonly spec: Ring,
    private readonly radius: number,
    private readonly palette: (name: string) => Colour,
  ) {}

  draw(withBadges: boolean): Sheet {
    const { sheet, spec, radius } = this;
    sheet.include(square(origin, 2 * radius + 32));
    this.drawArcs();
    const boxes = this.drawNodes(withBadges);
    this.drawKeys();
    for (const arrow of spec.arrows ?? []) {
      const [from, to] = [arrow.from, arrow.to].map((name) =>
        padded(boxes[spec.nodes.findIndex((one) => one.name === name)]!, 2),
      );
      const hasReply = spec.arrows!.some((other) => other.from === arrow.to && other.to === arrow.from);
      const whole = bent(centreOf(from!), centreOf(to!), hasReply ? 12 : 0);
      const curve = clipped(
        whole,
        (at) => contains(from!, at),
        (at) => contains(to!, at),
      );
      this.labels.push(drawArrow(sheet, curve, arrow, this.palette(arrow.from)));
    }
    const focus = spec.nodes.find(({ name }) => name === spec.focus);
    const centre = block(spec.centre, focus ? "strong" : "label", focus ? this.colour(focus) : "soft", radius * 1.1);
    sheet.label(
      centre,
      origin,
      [0, 20, -20].map((y) => boxAround(point(0, y), centre)),
    );
    for (const write of this.labels) write(90);
    return sheet;
  }

  private colour({ name, tone, down }: Placed): Colour {
    return down ? "soft" : colourOf(tone, this.palette(name));
  }

  private drawArcs(): void {
    const { sheet, spec, radius } = this;
    const arcs = arcsOf(spec);
    if (arcs.length === 0) sheet.path(arcPath(0, 1, radius), { stroke: "soft", opacity: 0.3 });
    for (const { owner, from } of arcs) {
      const isFocus = owner.name === spec.focus;
      const paint = { stroke: this.colour(owner), weight: isFocus ? 22 : 13, opacity: isFocus ? 0.45 : 0.3 };
      sheet.path(arcPath(from, owner.at, radius), paint);
    }
    sheet.avoid(
      Array.from({ length: 25 }, (_, step) => onCircle(step / 24, radius)),
      arcs.length === 0 ? 0.2 : 1,
    );
  }

  /** Nodes have their names inside if all of them fit. Otherwise they are ticks across the ring. */
  private drawNodes(fits: boolean): readonly Box[] {
    const { sheet, spec, radius } = this;
    const names = spec.nodes.map(({ name, down }) => block(name, "name", down ? "soft" : "bg"));
    const badges = badgesOf(spec, radius);
    const areFew = spec.nodes.length <= 24;
    return spec.nodes.map((node, index) => {
      const [badge, colour] = [badges[index]!, this.colour(node)];
      const box = fits ? badge : square(centreOf(badge), 14);
      if (fits) {
        sheet.rect(box, 14, node.down ? { fill: "bg", stroke: colour, dashed: true } : { fill: colour, stroke: "bg" });
        sheet.writeIn(names[index]!, box);
      } else {
        const tick = [-10, 10].map((by) => xy(onCircle(node.at, radius + by))).join("L");
        sheet.path(`M${tick}`, { stroke: colour, weight: areFew ? 4 : 2 });
      }
      sheet.reserve(box);
      if (!areFew && spec.nodes.find(({ name }) => name === node.name) !== node) return box;
      if (node.down) drawDown(sheet, box);
      const text = stacked(block(fits ? "" : node.name, "name", colour, 80), block(node.detail, "small", "soft", 80));
      this.labelAt(text, node.at, [1, -1], fits ? [18, 24, badge.width / 2 + 8] : [13, 18]);
      return box;
    });
  }

  private drawKeys(): void {
    const { sheet, spec, radius } = this;
    const keys = ownedKeys(spec);
    for (const { at, name, tone, owner } of keys) {
      const colour = colourOf(tone, owner ? this.colour(owner) : "soft");
      const isFocus = tone === "focus" || (owner !== undefined && owner.name === spec.focus);
      sheet.dot(onCircle(at, radius), isFocus ? 5 : 3.8, { fill: colour });
      this.labelAt(block(name, isFocus ? "strong" : "label", colour, 80), at, [-1, 1], [13, 19]);
    }
    // One key shows the rule, with an arrow to its owner.
    const ways = keys.flatMap(({ at, owner }) => (owner ? [{ at, owner, length: (owner.at - at + 1) % 1 }] : []));
    const way = ways.find(
      ({ owner, length }) => length > 0.07 && length < 0.3 && (spec.focus ?? owner.name) === owner.name,
    );
    if (way === undefined) return;
    const [from, to, outer] = [way.at, way.at + way.length - 0.02, radius + 21];
    const [start, end, handle] = [onCircle(from, outer), onCircle(to, outer), 2.18 * outer * (to - from)];
    const curve = [
      start,
      moved(start, normal(compass(from)), -handle),
      moved(end, normal(compass(to)), handle),
      end,
    ] as const;
    drawArrow(sheet, curve, { weight: 1.1 }, this.colour(way.owner));
  }

  /** @param sides 1 is outside the ring and -1 inside, the preferred one first */
  private labelAt(text: TextBlock, turn: number, sides: readonly number[], gaps: readonly number[]): void {
    const at = onCircle(turn, this.radius);
    const places = [0, 0.05, -0.05].flatMap((shift) =>
      sides.flatMap((side) => gaps.map((gap) => beside(at, onCircle(turn + shift, side), text, gap))),
    );
    this.labels.push(() => this.sheet.label(text, at, places));
  }
}

export const ring: Kind<Ring> = {
  name: "A ring",
  draw(frames, width) {
    const nodes = frames.flatMap((frame) => frame.nodes);
    const margin = 28 + largest(nodes.map(({ detail }) => block(detail, "small", "soft", 80).width)) / 2;
    const radius = Math.round(Math.max(84, Math.min(116, width / 2 - margin)));
    const withBadges = frames.every((spec) => hasRoomForBadges(spec, radius));
    return frames.map((spec) => new RingPainter(new Sheet(width), spec, radius, paletteOf(nodes)).draw(withBadges));
  },
  describe(spec) {
    const [arcs, keys] = [arcsOf(spec), ownedKeys(spec)];
    const clockwise = new Map(spec.nodes.toSorted((a, b) => a.at - b.at).map((node) => [node.name, node]));
    const nodes = [...clockwise.values()].map(({ name, detail, down, tone }) => {
      const node = withDetails(name, detail, down && "down", toneWord(name === spec.focus ? "focus" : tone));
      if (arcs.length === 0) return node;
      const share = sum(arcs.map(({ owner, from }) => (owner.name === name ? owner.at - from : 0)));
      const own = keys.filter(({ owner }) => owner?.name === name);
      const held = keys.length === 0 ? "" : `, ${withDetails(count(own.length, "key"), ...own.map((key) => key.name))}`;
      return `${node}: ${Math.round(share * 100)}% of the ring${held}`;
    });
    const arrows = (spec.arrows ?? []).map((arrow) => describeArrow(arrow.from, arrow.to, arrow));
    return ["Clockwise:", ...nodes, ...arrows, withDetails(spec.centre ?? "")];
  },
};
