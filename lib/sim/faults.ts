/**
 * Faults as plain data: a schedule that can be printed, edited, shrunk and replayed. Times are virtual milliseconds
 * from the start; at its moment a fault comes before everything else.
 *
 * A fault may name a role, such as `leader`, instead of a node: it hits the node whose `view` has that role at that
 * moment. If there is none, the fault has no effect, and the run's notes say so. They also list each fault that never
 * began.
 */
import type { Millis, NodeId } from "../protocol";
import type { LinkOptions } from "./link-options";

/**
 * What a node finds on its disk when it boots again. `previous`: the last save is gone, the one before it is there, as
 * on a disk that is written late. `torn`: the first half of the last save's fields is there, the others are as before.
 */
export type Survives = "kept" | "previous" | "torn" | "lost";

/** The start and end time of a fault. */
export type Window = { readonly atMs: Millis; readonly untilMs: Millis };

/** The start and end time of a cut. Without `healAtMs`, it never heals. */
export type CutWindow = { readonly atMs: Millis; readonly healAtMs?: Millis };

/** A node stops, and may start again: see `crash`. */
export type CrashFault = {
  readonly kind: "crash";
  readonly node: NodeId;
  readonly atMs: Millis;
  /** Default: never. */
  readonly restartAtMs?: Millis;
  readonly saved?: Survives;
};

/** A node stops within a step, after some of its effects: see `crash`. */
export type CrashInStepFault = {
  readonly kind: "crashInStep";
  readonly node: NodeId;
  /** The number of the node's handler call, counted from 1. */
  readonly event: number;
  /** How many of the effects that the handler asks for still take place. */
  readonly effects: number;
  /** How long after the crash it boots again. Default: never. */
  readonly restartAfterMs?: Millis;
  readonly saved?: Survives;
};

/** A node that stopped starts again: see `restart`. */
export type RestartFault = { readonly kind: "restart"; readonly node: NodeId; readonly atMs: Millis };

/** A node is suspended for a time: see `pause`. */
export type PauseFault = { readonly kind: "pause"; readonly node: NodeId } & Window;

/** A node handles everything late: see `slow`. */
export type SlowFault = {
  readonly kind: "slow";
  readonly node: NodeId;
  /** The delay before each message or timer is handled. */
  readonly delayMs?: Millis;
  /** The service time of each message or timer. Events that arrive faster queue up. */
  readonly busyMs?: Millis;
} & Window;

/** Groups of nodes cannot reach each other: see `partition`. */
export type PartitionFault = {
  readonly kind: "partition";
  readonly groups: readonly (readonly NodeId[])[];
} & CutWindow;

/** Links are cut one way: see `cutLinks`. */
export type CutFault = {
  readonly kind: "cut";
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
} & CutWindow;

/** Messages wait on their links: see `holdLinks`. */
export type HoldFault = {
  readonly kind: "hold";
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
} & CutWindow;

/** A node's clock is wrong: see `clock`. */
export type ClockFault = {
  readonly kind: "clock";
  readonly node: NodeId;
  readonly atMs: Millis;
  /** The clock skew: how far the clock is ahead of the true time from now on. */
  readonly skewMs?: Millis;
  /** The clock drift from now on, in parts per million. It affects timers that are set later. */
  readonly driftPpm?: number;
  /** How far the clock jumps. Timers are not affected. */
  readonly jumpMs?: Millis;
};

/** Saves are lost or torn for a time. */
export type DiskFault = { readonly kind: "loseSaves" | "tearSaves"; readonly node: NodeId } & Window;

/** A link is degraded for a time: see `linkFault`. */
export type LinkFault = {
  readonly kind: "link";
  readonly from: readonly NodeId[];
  readonly to: readonly NodeId[];
  readonly options: LinkOptions;
} & Window;

/** The load or the latency of the whole run is a multiple of what it would be: see `scaleLoad` and `scaleLatency`. */
export type ScaleFault = {
  readonly kind: "scaleLoad" | "scaleLatency";
  readonly atMs: Millis;
  readonly factor: number;
};

/** The `nth` message (from 1) that is sent on a link, or the `nth` of this kind. */
export type Nth = { readonly from: NodeId; readonly to: NodeId; readonly nth: number; readonly message?: string };

/** A fault of a single message. With `atMs`, it affects only copies that are still in flight at that time. */
export type MessageFault =
  | ({ readonly kind: "drop"; readonly atMs?: Millis } & Nth)
  | ({ readonly kind: "delay"; readonly byMs: Millis; readonly atMs?: Millis } & Nth)
  | ({ readonly kind: "duplicate"; readonly afterMs: Millis; readonly atMs?: Millis } & Nth);

/** Any fault of a schedule, as plain data. */
export type Fault =
  | CrashFault
  | CrashInStepFault
  | RestartFault
  | PauseFault
  | SlowFault
  | PartitionFault
  | CutFault
  | HoldFault
  | ClockFault
  | DiskFault
  | LinkFault
  | ScaleFault
  | MessageFault;

type But<Of, Fields extends string> = Omit<Of, Fields | "kind">;

/**
 * The node stops: its state and its timers are gone. With `restartAtMs` it boots again, with what it had saved.
 * Instead of a time, an `event` of the node's can be given (the n-th run of its handlers), and how many of the
 * `effects` that the handler asks for still take place: `{ event: 3, effects: 1 }`. A node that crashes at 0 ms has
 * never been up.
 */
export function crash(node: NodeId, when: But<CrashFault, "node">): CrashFault;
export function crash(node: NodeId, when: But<CrashInStepFault, "node">): CrashInStepFault;
export function crash(node: NodeId, when: But<CrashFault, "node"> | But<CrashInStepFault, "node">): Fault {
  return "event" in when ? { kind: "crashInStep", node, ...when } : { kind: "crash", node, ...when };
}

/** A node that has crashed boots again, with what it had saved. */
export function restart(node: NodeId, when: { readonly atMs: Millis }): RestartFault {
  return { kind: "restart", node, ...when };
}

/** The node does nothing for a while and does not know it; messages and timers wait for it. */
export function pause(node: NodeId, when: Window): PauseFault {
  return { kind: "pause", node, ...when };
}

/** The node handles everything late: by `delayMs`, or because each message and timer keeps it busy for `busyMs`. */
export function slow(node: NodeId, how: But<SlowFault, "node">): SlowFault {
  return { kind: "slow", node, ...how };
}

/**
 * Nodes of different groups cannot reach each other: a message between them is lost if it is sent or would arrive
 * during the partition. One that is sent before and arrives after it is delivered. Nodes with a protocol that are in no
 * group form one more group. Scripted clients in no group reach every node.
 */
export function partition(groups: readonly (readonly NodeId[])[], when: CutWindow): PartitionFault {
  return { kind: "partition", groups, ...when };
}

/**
 * Cuts the links from the nodes `from` to the nodes `to`: a message is lost if it is sent or would arrive during the
 * cut. The opposite direction stays open.
 */
export function cutLinks(from: readonly NodeId[], to: readonly NodeId[], when: CutWindow): CutFault {
  return { kind: "cut", from, to, ...when };
}

/**
 * Holds back the messages from the nodes `from` to the nodes `to` that would arrive in this window. At `healAtMs` they
 * all arrive, in their original order.
 */
export function holdLinks(from: readonly NodeId[], to: readonly NodeId[], when: CutWindow): HoldFault {
  return { kind: "hold", from, to, ...when };
}

/** The node's clock is wrong from `atMs` (default 0) on: it has skew or drift, or it jumps. */
export function clock(node: NodeId, how: Partial<But<ClockFault, "node">>): ClockFault {
  return { kind: "clock", node, atMs: 0, ...how };
}

/** Lost writes: the node's saves appear to succeed, but do not reach the disk. */
export function loseSaves(node: NodeId, when: Window): DiskFault {
  return { kind: "loseSaves", node, ...when };
}

/** Torn writes: only the first half of each save reaches the disk; the rest keeps its old value. */
export function tearSaves(node: NodeId, when: Window): DiskFault {
  return { kind: "tearSaves", node, ...when };
}

/** Links behave differently for a while: `linkFault("A", ["B", "C"], { atMs: 100, untilMs: 200, loss: 0.5 })`. */
export function linkFault(
  from: NodeId | readonly NodeId[],
  to: NodeId | readonly NodeId[],
  how: Window & LinkOptions,
): LinkFault {
  const { atMs, untilMs, ...options } = how;
  return { kind: "link", from: listed(from), to: listed(to), atMs, untilMs, options };
}

/**
 * From `atMs` on, nodes make `factor` times as much work: the `workTimer` of a protocol, when it is next set, takes that
 * much less time. A later `scaleLoad` replaces this one, so a factor of 1 ends it.
 */
export function scaleLoad(how: But<ScaleFault, never>): ScaleFault {
  return { kind: "scaleLoad", ...how };
}

/**
 * Every message that is sent from `atMs` on has `factor` times its latency. A later `scaleLatency` replaces this one, so
 * a factor of 1 ends it.
 */
export function scaleLatency(how: But<ScaleFault, never>): ScaleFault {
  return { kind: "scaleLatency", ...how };
}

function listed(nodes: NodeId | readonly NodeId[]): readonly NodeId[] {
  return typeof nodes === "string" ? [nodes] : nodes;
}

/** One message never arrives. With `atMs` it is lost at that moment, if it is still on its way then. */
export function drop(which: Nth & { readonly atMs?: Millis }): MessageFault {
  return { kind: "drop", ...which };
}

/** One message arrives later. With `atMs` it is held up at that moment, if it is still on its way then. */
export function delay(which: Nth & { readonly byMs: Millis; readonly atMs?: Millis }): MessageFault {
  return { kind: "delay", ...which };
}

/**
 * One message arrives twice: again `afterMs` (default 1) after the first time. With `atMs` the copy is made at that
 * moment, if the message is still on its way then.
 */
export function duplicate(which: Nth & { readonly afterMs?: Millis; readonly atMs?: Millis }): MessageFault {
  return { kind: "duplicate", afterMs: 1, ...which };
}
