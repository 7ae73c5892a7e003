/** The participants of an exactly scheduled run, and its kinds of failure. */
import type { Script } from "../model/clients";
import type { AnyProtocol, Millis, NodeId, Property } from "../protocol";
import { SimulatedNode } from "../sim/node";
import type { Range, Timing } from "./timing";

/** A run's nodes, protocols and clients, and the properties to check. */
export interface Participants {
  /** Nodes with a protocol, then clients. */
  readonly nodes: readonly NodeId[];
  readonly protocols: { readonly [node: NodeId]: AnyProtocol };
  /** Clients that are scripts. */
  readonly clients: { readonly [node: NodeId]: Script };
  /** The seed of the scripts' random number generators. */
  readonly seed: number | string;
  /** Checked after every move; the first `always` that fails ends the run. */
  readonly properties: readonly Property[];
  /** Whether messages of this link arrive in the order in which they were sent. */
  isOrdered(from: NodeId, to: NodeId): boolean;
  /** Timing constraints. Without them, any message in flight may arrive next, as in the checker. */
  readonly timing?: Timing;
}

/** The participants without timing constraints. */
export function untimed(participants: Participants): Participants {
  const { timing: _, ...others } = participants;
  return others;
}

/** Extra information about a move, from the run in which it was recorded. */
export interface Hint {
  /** The observed delay since the move's cause. It is allowed even outside the link's or the timer's range. */
  readonly tookMs?: Millis;
}

/** A timer that is set: in which move, and with what range. */
export interface SetTimer {
  readonly since: number;
  readonly range: Range;
}

/** A node whose time is the number of the move. */
export class ReplayedNode extends SimulatedNode {
  /** When each timer was set, and its range. */
  readonly timers = new Map<string, SetTimer>();
  /** The move in which the script began to wait, and its timeout. */
  timeout: { readonly since: number; readonly ms: Millis } | undefined;
  /** The move in which it booted last. */
  bootedAt = 0;
}

/** How a run went wrong: a property that failed, a handler that did, or progress that was not made. */
export interface Wrong {
  readonly kind: "violation" | "fail" | "stall";
  /** The property's name, or the handler's. */
  readonly name: string;
  /** The failure message. */
  readonly sentence: string;
  readonly node?: NodeId;
}
