/** A run at one moment: which nodes are up, which messages are in flight, and which links are cut. */
import type { Data, Millis, NodeId } from "../protocol";
import type { Trace, TraceEvent } from "../trace/trace";

/** A message that has been sent and has not arrived. */
export interface Underway {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Data;
  /** The message's number on its link, from 1. */
  readonly nth: number;
  readonly sentAt: Millis;
}

type CutEvent = Extract<TraceEvent, { kind: "cut" | "heal" }>;

/** The status of nodes, messages and cuts at one moment. */
export interface Moment {
  readonly conditions: ReadonlyMap<NodeId, "up" | "down" | "paused">;
  readonly underway: readonly Underway[];
  readonly cuts: readonly CutEvent[];
}

/**
 * A time after an event and before anything that comes later, with as few digits as possible: whatever else happens at
 * the event's own time comes before it.
 */
export function timeAfter({ events }: Trace, event: number): Millis {
  const { at } = events[event]!;
  const next = events.find((other, index) => index > event && other.at > at)?.at ?? Infinity;
  for (let unit = 1; unit <= 1e6; unit *= 10) {
    const time = (Math.floor(at * unit) + 1) / unit;
    if (time < next) return time;
  }
  return (at + next) / 2;
}

/** The run's state at a time; events of that very time are still to come. */
export function momentAt({ nodes, events }: Trace, time: number): Moment {
  const conditions = new Map<NodeId, "up" | "down" | "paused">(nodes.map((node) => [node, "up"]));
  const copies = new Map<number, number>();
  const sent = new Map<number, Underway>();
  const onLink = new Map<string, number>();
  const cuts = new Map<number, CutEvent>();
  for (const event of events) {
    if (event.at >= time) break;
    const add = (id: number, change: number): void => void copies.set(id, (copies.get(id) ?? 0) + change);
    if (event.kind === "send") {
      const { id, node: from, to, message } = event;
      const link = JSON.stringify([from, to]);
      const nth = (onLink.get(link) ?? 0) + 1;
      onLink.set(link, nth);
      sent.set(id, { id, from, to, message, nth, sentAt: event.at });
      add(id, 1);
    } else if (event.kind === "duplicate") add(event.id, 1);
    else if (event.kind === "deliver" || event.kind === "lose") add(event.id, -1);
    else if (event.kind === "crash") conditions.set(event.node, "down");
    else if (event.kind === "start") conditions.set(event.node, "up");
    else if (event.kind === "pause" || event.kind === "resume") {
      // A node that is down can be paused too, and stays down.
      if (conditions.get(event.node) !== "down") conditions.set(event.node, event.kind === "pause" ? "paused" : "up");
    } else if (event.kind === "cut") cuts.set(event.id, event);
    else if (event.kind === "heal") cuts.delete(event.id);
  }
  return {
    conditions,
    underway: [...sent.values()].filter(({ id }) => copies.get(id)! > 0),
    cuts: [...cuts.values()],
  };
}
