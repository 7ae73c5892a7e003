/** Who takes part in an exactly scheduled run, and how it can go wrong. */
import type { Script } from "../model/clients";
import type { AnyProtocol, Millis, NodeId, Property } from "../protocol";
import { SimulatedNode } from "../sim/node";
import type { Range, Timing } from "./timing";

/** Who takes part, and what is watched. */
export interface Participants {
  /** Those with a protocol, then clients. */
  readonly nodes: readonly NodeId[];
  readonly protocols: { readonly [node: NodeId]: AnyProtocol };
  /** Clients that are scripts. */
  readonly clients: { readonly [node: NodeId]: Script };
  /** What the scripts' own streams of chance are drawn from. */
  readonly seed: number | string;
  /** Looked at after every move; the first `always` that fails ends the run. */
  readonly properties: readonly Property[];
  /** Whether messages of this link arrive in the order in which they were sent. */
  isOrdered(from: NodeId, to: NodeId): boolean;
  /** Where the time that things take is kept to; otherwise anything on its way may come next, as in the checker. */
  readonly timing?: Timing;
}

/** The same, where anything on its way may come next. */
export function untimed(participants: Participants): Participants {
  const { timing: _, ...others } = participants;
  return others;
}

/** What is known of a move beyond what it is, from the run in which it was made. */
export interface Hint {
  /** How long after its cause it came, which is possible whatever the network and the timers promise. */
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
  /** Since which move its script has been waiting, and how long it will. */
  timeout: { readonly since: number; readonly ms: Millis } | undefined;
  /** The move in which it booted last. */
  bootedAt = 0;
}

/** How a run went wrong: a property that failed, a handler that did, or progress that was not made. */
export interface Wrong {
  readonly kind: "violation" | "fail" | "stall";
  /** The property's name, or the handler's. */
  readonly name: string;
  /** What is wrong. */
  readonly sentence: string;
  readonly node?: NodeId;
}
