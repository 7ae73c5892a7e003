/** The data of the machines view at one moment of a run, and its text description. Pure, and without coordinates. */
import type { PlayerModel } from "../player/model";
import type { ShownField, ShownNode } from "../player/playback";
import { statesAt } from "../player/playback";
import type { Arrow } from "../space/layout";
import { count, spaced } from "../words";
import type { Flight, Pair, Scene } from "./scene";

/** A player model that has the machines view's data, which older saved models lack. */
export type MachinesModel = PlayerModel & { readonly machines: Scene };

/** A list in a node's state. */
export interface Stack {
  readonly name: string;
  readonly length: number;
  /** The items' labels, bottom first; empty where the list is long. */
  readonly items: readonly string[];
  /** Whether the current step changed the list. */
  readonly isNew: boolean;
}

export interface Machine {
  readonly name: string;
  /** Index of its colour. */
  readonly colour: number;
  /** Empty if the node has no role, or the role equals its name. */
  readonly role: string;
  readonly condition: ShownNode["condition"];
  /** Whether the current step involves this node. */
  readonly isCurrent: boolean;
  /** The fields that are not lists. */
  readonly fields: readonly ShownField[];
  readonly stacks: readonly Stack[];
}

/** A message, drawn as a dot on a link. */
export interface Point {
  readonly arrow: Arrow;
  readonly label: string;
  /** Its progress along the link, from 0 to 1. */
  readonly share: number;
  readonly state: "on its way" | "arrives" | "lost";
}

/** A line between two machines, with the ids of the cuts that block each direction. */
export interface Link {
  readonly ends: Pair;
  readonly there: readonly number[];
  readonly back: readonly number[];
}

export interface MachinesMoment {
  readonly machines: readonly Machine[];
  readonly points: readonly Point[];
  readonly links: readonly Link[];
}

/** Each machine after a step. */
export function machinesAt(model: MachinesModel, index: number): readonly Machine[] {
  const { names, stacks } = model.machines;
  const lists = names.map(() => new Map<string, Stack>());
  for (const [step, lane, name, length, items = []] of stacks) {
    if (step <= index) lists[lane]!.set(name, { name, length, items, isNew: step === index && index > 0 });
  }
  return statesAt(model, index).map(({ lane, role, condition, isCurrent, fields }) => {
    const name = names[lane]!;
    const own = [...lists[lane]!.values()].filter(({ length }) => length >= 0);
    // A protocol without a view shows its role as a field.
    const said = role || (fields.find((field) => field.name === "role")?.value ?? "");
    return {
      name,
      colour: model.layout.lanes[lane]!.colour,
      role: said === name ? "" : said,
      condition,
      isCurrent: isCurrent && index > 0,
      fields: fields.filter((field) => field.name !== "role" && !own.some((stack) => stack.name === field.name)),
      stacks: own,
    };
  });
}

/** The median message latency, in the run's unit. */
export function usualLatency({ machines, time }: MachinesModel): number {
  const times = machines.flights
    .flatMap(([, sentAt, endsAt = sentAt, fate]) => (fate === undefined && endsAt > sentAt ? [endsAt - sentAt] : []))
    .toSorted((one, other) => one - other);
  return time === "steps" ? 1 : (times[Math.floor(times.length / 2)] ?? 10);
}

/** The fraction of its link at which a message ends: before a cut, at a machine that is down, or on the way. */
const lostAt = { cut: 0.38, down: 0.94, loss: 0.55, drop: 0.55, delivered: 1 } as const;

/** The playback position: at a step, or at a time between it and the next. */
export interface Position {
  readonly index: number;
  readonly at: number;
  /** While it plays, a loss stays in view for a while, and an arrival does not. */
  readonly isMoving: boolean;
}

/** The messages that are on their way, and those that have just arrived or been lost. */
export function pointsAt(model: MachinesModel, { index, at, isMoving }: Position): readonly Point[] {
  const usual = usualLatency(model);
  const last = model.steps.at(-1)!.at;
  return model.layout.arrows.flatMap((arrow, place): Point | readonly [] => {
    const [label, sentAt, endsAt, fate]: Flight = model.machines.flights[place]!;
    if (arrow.sent > index || arrow.from === arrow.to) return [];
    const goal = lostAt[fate ?? "delivered"];
    if (arrow.end === "open" || arrow.ended > index) {
      // A message that is still in flight when the run ends approaches its receiver without arriving.
      const takes = endsAt === undefined ? Math.max(usual, 1.2 * (last - sentAt)) : endsAt - sentAt;
      const share = takes > 0 ? Math.min(1, Math.max(0, (at - sentAt) / takes)) : 0;
      return { arrow, label, share: share * goal, state: "on its way" };
    }
    const isNow = arrow.ended === index && !isMoving;
    if (fate === undefined) return isNow ? { arrow, label, share: 1, state: "arrives" } : [];
    return isNow || (isMoving && at - endsAt! < 1.5 * usual) ? { arrow, label, share: goal, state: "lost" } : [];
  });
}

/** The links that carry messages in this run, and those that are cut at this step. */
export function linksAt({ machines: { links, outages } }: MachinesModel, index: number): readonly Link[] {
  const found = new Map<string, { ends: Pair; there: number[]; back: number[] }>();
  const linkOf = ([from, to]: Pair): { there: number[]; back: number[] } => {
    const ends = [Math.min(from, to), Math.max(from, to)] as const;
    const link = found.get(ends.join()) ?? { ends, there: [], back: [] };
    found.set(ends.join(), link);
    return link;
  };
  for (const pair of links) linkOf(pair);
  for (const { cut, links: pairs, from, until = Infinity } of outages) {
    if (from > index || until <= index) continue;
    for (const pair of pairs) linkOf(pair)[pair[0] < pair[1] ? "there" : "back"].push(cut);
  }
  return [...found.values()];
}

export function machinesMoment(model: MachinesModel, position: Position): MachinesMoment {
  const { index } = position;
  return { machines: machinesAt(model, index), points: pointsAt(model, position), links: linksAt(model, index) };
}

/** `queue: waiting has 2 items (2, 3); busy true`. */
export function machineWords({ name, role, condition, fields, stacks }: Machine): string {
  const facts = [
    ...[role, condition === "up" ? "" : condition].filter((word) => word !== ""),
    ...stacks.map(({ name: list, length, items }) => {
      return `${spaced(list)} has ${count(length, "item")}${items.length > 0 ? ` (${items.join(", ")})` : ""}`;
    }),
    ...fields.map((field) => `${spaced(field.name)} ${field.value}`),
  ];
  return `${name}: ${facts.join("; ") || "running"}`;
}

/** `upload 3 is on its way from web to queue`. */
export function pointWords({ arrow, label, state }: Point, machines: readonly Machine[]): string {
  const [what, from, to] = [label || "A message", machines[arrow.from]!.name, machines[arrow.to]!.name];
  if (state === "on its way") return `${what} is on its way from ${from} to ${to}`;
  return `${what} from ${from} ${state === "lost" ? `to ${to} is lost` : `arrives at ${to}`}`;
}

/** A sentence for each link that is cut. */
export function cutWords({ links, machines }: MachinesMoment): readonly string[] {
  return links.flatMap(({ ends, there, back }) => {
    const [one, other] = ends.map((lane) => machines[lane]!.name);
    if (there.length > 0 && back.length > 0) return `The link between ${one} and ${other} is cut`;
    if (there.length > 0) return `The link from ${one} to ${other} is cut`;
    return back.length > 0 ? `The link from ${other} to ${one} is cut` : [];
  });
}
