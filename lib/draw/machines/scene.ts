/** The data that the machines view needs, beyond the states and arrows that a player's model has. Plain JSON. */
import { ownField } from "../../model/data";
import type { Data, NodeId } from "../../protocol";
import type { Scalings, Traced } from "../../trace/replay";
import { changes } from "../space/changes";
import type { Plan } from "../space/plan";
import { drawnCopies } from "../space/plan";
import type { Copy } from "../space/story";
import { storyOf } from "../space/story";
import { data } from "../words";

/** Two nodes, as indices of a model's lanes. */
export type Pair = readonly [from: number, to: number];

/** An arrow's message. Without an end, it is still on its way where the run ends. */
export type Flight = readonly [label: string, sentAt: number, endsAt?: number, fate?: Copy["fate"]];

/**
 * A list field's new length at a step (-1: before the first). Length -1 means no list. Only short lists have `items`.
 */
export type StackChange = readonly [step: number, lane: number, field: string, length: number, items?: string[]];

/** Links that are cut at step `from` and restored at step `until`. */
export interface Outage {
  /** The id of its cut in the trace. */
  readonly cut: number;
  readonly links: readonly Pair[];
  readonly from: number;
  readonly until?: number;
}

export interface Scene {
  /** The nodes' full names; the diagram's are truncated. */
  readonly names: readonly NodeId[];
  /** The nodes that run the same program as the first sender. */
  readonly sources: readonly number[];
  /** Which nodes exchange messages anywhere in the run, each pair once. */
  readonly links: readonly Pair[];
  /** One for each arrow of the layout. */
  readonly flights: readonly Flight[];
  readonly stacks: readonly StackChange[];
  readonly outages: readonly Outage[];
  /** Missing where the run is no simulation. */
  readonly scalings?: Scalings;
}

/** The most items that a stack labels; more would be too thin. */
export const namedItemsMost = 4;

/** @param stepOf the step in which an event takes place */
export function sceneOf(run: Traced, plan: Plan, stepOf: (event: number) => number): Scene {
  const laneOf = new Map(plan.nodes.map((node, lane) => [node, lane]));
  const pairOf = (from: NodeId, to: NodeId): Pair[] =>
    from !== to && laneOf.has(from) && laneOf.has(to) ? [[laneOf.get(from)!, laneOf.get(to)!]] : [];
  const { messages, walls } = storyOf(run);
  const { events } = run.trace;
  const links = new Map<number, Pair>();
  for (const { from, to } of messages) {
    for (const pair of pairOf(from, to)) {
      const key = Math.min(...pair) * laneOf.size + Math.max(...pair);
      if (!links.has(key)) links.set(key, pair);
    }
  }
  // A cut in both directions is two events, and is seen whole from the first.
  const firstStep = (kind: "cut" | "heal", at: number): number =>
    stepOf(events.findIndex((event) => event.at === at && event.kind === kind));
  const programs = plan.nodes.map((node) => ownField(run.protocols, node)?.name);
  const [[first] = [0]] = links.values();
  const takesTime = messages.some(({ sentAt, copies }) => copies.some(({ at }) => at > sentAt));
  const { latency, ...others } = run.scalings ?? {};
  return {
    names: plan.nodes,
    sources: programs.flatMap((program, lane) => (program === programs[first] ? [lane] : [])),
    links: [...links.values()],
    flights: drawnCopies(plan).map(({ message, copy }): Flight => {
      const sent = [plan.label(message), short(message.sentAt)] as const;
      if (copy === undefined) return sent;
      return copy.fate === "delivered" ? [...sent, short(copy.at)] : [...sent, short(copy.at), copy.fate];
    }),
    stacks: stacksOf(run, plan, laneOf, stepOf),
    outages: walls
      .filter((wall) => wall.from <= plan.to && (!wall.isHealed || wall.to >= plan.from))
      .map(({ cut, links: pairs, from, to, isHealed }): Outage => {
        const end = isHealed && to <= plan.to ? { until: firstStep("heal", to) } : {};
        return { cut, links: pairs.flatMap((pair) => pairOf(...pair)), from: firstStep("cut", from), ...end };
      }),
    ...(latency ? { scalings: { ...others, ...(takesTime ? { latency } : {}) } } : {}),
  };
}

/** Rounds a time, which is only used to position a dot. */
const short = (at: number): number => Math.round(at * 1000) / 1000;

function stacksOf(
  run: Traced,
  { from, to }: Plan,
  laneOf: ReadonlyMap<NodeId, number>,
  stepOf: (event: number) => number,
): readonly StackChange[] {
  const { events } = run.trace;
  const all = changes(run).filter(({ event, node }) => laneOf.has(node) && events[event]!.at <= to);
  const isEarlier = ({ event }: { readonly event: number }): boolean => events[event]!.at < from;
  const lastEarlier = new Map(all.filter(isEarlier).map((change) => [change.node, change]));
  const shown = [...laneOf].map(() => new Map<string, string>());
  const found: StackChange[] = [];
  for (const { event, node, view } of [...lastEarlier.values(), ...all.filter((change) => !isEarlier(change))]) {
    const lane = laneOf.get(node)!;
    const fields = view?.fields ?? {};
    const lists = Object.keys(fields).filter((name) => Array.isArray(fields[name]));
    for (const field of new Set([...lists, ...shown[lane]!.keys()])) {
      const stack = stackOf(ownField(fields, field));
      const key = JSON.stringify(stack);
      if (shown[lane]!.get(field) !== key) found.push([stepOf(event), lane, field, ...stack]);
      shown[lane]!.set(field, key);
    }
  }
  return found;
}

function stackOf(value: Data | undefined): [length: number, items?: string[]] {
  if (!Array.isArray(value)) return [-1];
  if (value.length === 0 || value.length > namedItemsMost) return [value.length];
  const said = (item: Data): Data =>
    typeof item === "object" && item !== null
      ? Object.values(item)
          .map((part: Data) => data(part, 16))
          .join(" ")
      : item;
  return [value.length, value.map((item: Data) => data(said(item), 16))];
}
