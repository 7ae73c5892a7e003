/** The what-if choices for a clicked node, message or link. */
import type { PlayerModel } from "../../../lib/draw/player/model";
import { statesAt } from "../../../lib/draw/player/playback";
import type { Arrow, PlacedWall } from "../../../lib/draw/space/layout";
import {
  choicesOfLinks,
  choicesOfMessage,
  choicesOfNode,
  cutOf,
  othersThan,
  type Choice,
} from "../../../lib/what-if/choices";
import type { Intervention } from "../../../lib/what-if/intervention";
import type { NextStep, Possibilities } from "../../../lib/what-if/messages";
import { kindOfArrow, type Thing, type ThingAt } from "./things";

/** The title of the clicked item's menu. */
export function nameOf({ layout: { lanes } }: PlayerModel, thing: Thing): string {
  if (thing.kind === "node") return lanes[thing.lane]!.name;
  if (thing.kind === "message") {
    const { arrow } = thing;
    return `${kindOfArrow(arrow)} · ${lanes[arrow.from]!.name} → ${lanes[arrow.to]!.name}`;
  }
  const names = lanes.map(({ name }) => name);
  if (thing.kind === "link") return `Link ${names[thing.ends[0]]} – ${names[thing.ends[1]]}`;
  return `Links ${names.slice(0, thing.lane + 1).join(" ")} – ${names.slice(thing.lane + 1).join(" ")}`;
}

/** A repair for each partition to the right of a lane at a step. Two directions that begin together count as one. */
function repairsOf({ layout: { lanes, walls }, steps }: PlayerModel, lane: number, index: number): readonly Choice[] {
  const { y } = steps[index]!;
  const since = ({ title }: PlacedWall): string => title.split(" to ")[0]!;
  const standing = walls
    .filter(({ x, y1, y2 }) => lanes[lane]!.x < x && x < lanes[lane + 1]!.x && y1 <= y && y <= y2)
    .filter((wall) => y < wall.y2 || wall.title.includes(" to the end"))
    .filter(
      (wall, at, all) => !all.slice(0, at).some((other) => since(other) === since(wall) && other.ways !== wall.ways),
    );
  return standing.flatMap((wall) => {
    const which = standing.length === 1 ? "" : ` (${wall.title.replace(/ to .*? · /, ": ")})`;
    return wall.cut === undefined ? [] : { verb: `are repaired${which}`, change: { kind: "heal", cut: wall.cut } };
  });
}

function choicesOfLink({ ends, cut }: Extract<Thing, { kind: "link" }>, names: readonly string[]): readonly Choice[] {
  if (cut !== undefined) return [{ verb: "is repaired", change: { kind: "heal", cut } }];
  return [{ verb: "is cut", change: cutOf([names[ends[0]]!], [names[ends[1]]!], true) }];
}

/** The menu's entries, derived from the diagram's node states and partitions without asking the kernel. */
export function verbsOf(model: PlayerModel, { thing, index }: ThingAt): readonly string[] {
  const verbs = (choices: readonly Choice[]): readonly string[] => choices.map(({ verb }) => verb);
  if (thing.kind === "message") return thing.arrow.end === "lost" ? [] : verbs(choicesOfMessage(0));
  if (thing.kind === "links") return verbs([...repairsOf(model, thing.lane, index), ...choicesOfLinks([], [])]);
  if (thing.kind === "link") return verbs(choicesOfLink(thing, []));
  const { condition } = statesAt(model, index)[thing.lane]!;
  return verbs(choicesOfNode("", condition, model.layout.lanes.length > 1 ? [""] : []));
}

/** The link nearest to a click, as two indexes into the run's nodes. */
export function linkOf({ layout: { lanes } }: PlayerModel, thing: Thing): readonly [number, number] {
  if (thing.kind === "link") return [lanes[thing.ends[0]]!.colour, lanes[thing.ends[1]]!.colour];
  const [from, to] = thing.kind === "message" ? [thing.arrow.from, thing.arrow.to] : [thing.lane, thing.lane + 1];
  return [lanes[from]!.colour, (lanes[to] ?? lanes[0]!).colour];
}

/** The intervention for a menu entry; undefined if it is not possible in the run. */
export function changeFor(
  model: PlayerModel,
  { thing, index }: ThingAt,
  verb: string,
  possible: Possibilities,
): Intervention | undefined {
  // A diagram has shortened names, and not always all nodes.
  const names = model.machines?.names ?? model.layout.lanes.map(({ colour }) => possible.nodes[colour]!.name);
  const find = (choices: readonly Choice[]): Intervention | undefined =>
    choices.find((choice) => choice.verb === verb)?.change;
  if (thing.kind === "node") {
    // Scripted clients are not in `possible.nodes`.
    const node = possible.nodes.find(({ name }) => name === names[thing.lane]);
    return node && find(choicesOfNode(node.name, node.condition, othersThan(node.name, possible)));
  }
  if (thing.kind === "link") return find(choicesOfLink(thing, names));
  if (thing.kind === "message") {
    const message = messageOf(model, thing.arrow, possible, names);
    return message && find(choicesOfMessage(message.id));
  }
  const cuts = choicesOfLinks(names.slice(0, thing.lane + 1), names.slice(thing.lane + 1));
  return find([...repairsOf(model, thing.lane, index), ...cuts]);
}

/** Finds an arrow's message. Messages sent at the same time are matched to arrows by order. */
function messageOf(
  { layout: { arrows }, steps }: PlayerModel,
  arrow: Arrow,
  { messages }: Possibilities,
  names: readonly string[],
): Possibilities["messages"][number] | undefined {
  const isAlike = (other: Arrow): boolean =>
    other.sent === arrow.sent && other.from === arrow.from && other.to === arrow.to && other.copy !== true;
  const place = arrows.filter(isAlike).findIndex((other) => other.y2 === arrow.y2);
  const onLink = messages.filter(({ from, to }) => from === names[arrow.from] && to === names[arrow.to]);
  // A message sent before the visible part, or within a folded band, has no step of its own.
  const sentThen = onLink.filter(({ sentAt }) => sentAt === steps[arrow.sent]?.at);
  return sentThen[Math.max(0, place)] ?? onLink.at(-1);
}

type Moves = NextStep["moves"];

/** The next moves of a step-based run that involve the clicked item. */
export function movesOf({ layout: { lanes } }: PlayerModel, { thing }: ThingAt, moves: Moves): Moves {
  const laneOf = (node: string): number => lanes.findIndex(({ name }) => name === node);
  return moves.filter(({ move }) => {
    const [from, to] = "node" in move ? [laneOf(move.node), laneOf(move.node)] : [laneOf(move.from), laneOf(move.to)];
    if (thing.kind === "node") return to === thing.lane;
    if (thing.kind === "message") return !("node" in move) && from === thing.arrow.from && to === thing.arrow.to;
    if (thing.kind === "link") return from !== to && thing.ends.includes(from) && thing.ends.includes(to);
    return Math.min(from, to) <= thing.lane && Math.max(from, to) > thing.lane;
  });
}
