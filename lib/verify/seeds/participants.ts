/** Types for replaying a schedule (a list of moves): the system that is run, its nodes, and how a run can fail. */
import type { Script } from "../../base/data/clients";
import type { AnyProtocol, Millis, NodeId, Property } from "../../base/protocol";
import type { HandlerError } from "../../base/step";
import { SimulatedNode } from "../../sim/node";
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
  /** The properties to check after every move. The first `always` that fails ends the run. */
  readonly properties: readonly Property[];
  /** Whether messages of this link arrive in the order in which they were sent. */
  isOrdered(from: NodeId, to: NodeId): boolean;
  /** Timing constraints. Without them, any message in flight may arrive next, as in the checker. */
  readonly timing?: Timing;
}

/** The participants without timing constraints. */
export function untimed(participants: Participants): Participants {
  const { timing: _, ...rest } = participants;
  return rest;
}

/** Extra information about a move, from the run in which it was recorded. */
export interface Hint {
  /** The observed delay since the move's cause, if a fault took it outside its range. It stays allowed. */
  readonly tookMs?: Millis;
}

/** A pending timer. `since` is the number of the move that set it, and `range` is its allowed delay. */
export interface SetTimer {
  readonly since: number;
  readonly range: Range;
}

/** A node of a replayed schedule, in which time is counted in moves. */
export class ReplayedNode extends SimulatedNode {
  /** When each timer was set, and its range. */
  readonly timers = new Map<string, SetTimer>();
  /** While a client script waits: the number of the move in which the wait began, and its maximum length. */
  timeout: { readonly since: number; readonly ms: Millis } | undefined;
  /** The number of the move in which the node last booted. */
  bootedAt = 0;
}

/** A run's failure: a violated property (`violation`), a handler that threw (`fail`), or no progress (`stall`). */
export interface ReplayFailure {
  readonly kind: "violation" | "fail" | "stall";
  /** The property's name, or the handler's. */
  readonly name: string;
  /** The failure message. */
  readonly sentence: string;
  /** The node whose move caused the failure. */
  readonly node?: NodeId;
  /** For `fail`: the handler's error. */
  readonly error?: HandlerError;
}
