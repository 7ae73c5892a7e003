/**
 * The trace: everything that happened in a run, in order. Everything a reader sees of a run is drawn from it, and the
 * simulator, the checker and real processes all write the same format.
 *
 * A trace records what every node was given (boots, messages, timers, its random choices, the clock it read), not the
 * states that resulted: because handlers are pure, `replay.ts` can reconstruct any state.
 */
import type { Untyped } from "../data/data";
import type { NodeId, Operation } from "../protocol";

/** The events of a run. With the protocols, they suffice to reconstruct every state: see `replay.ts`. */
export interface Trace {
  readonly nodes: readonly NodeId[];
  /** The unit of `at`: milliseconds of virtual or real time, or steps of the checker. */
  readonly time: "ms" | "steps";
  /** Ordered by `at`; events at the same time are in the order in which they happened. */
  readonly events: readonly TraceEvent[];
  /** Where the run came from, for example `seed 7`. Shown in captions and in instructions for replaying the run. */
  readonly origin: string;
}

interface TimedEvent {
  /** The event's time, in the unit that `Trace.time` names. */
  readonly at: number;
}

interface EventAtNode extends TimedEvent {
  readonly node: NodeId;
}

/** An event that ran a handler, with the further inputs that a replay of the handler needs. */
interface HandlerEvent extends EventAtNode {
  /** The indices that `choose` picked, if it was called. */
  readonly choices?: readonly number[];
  /** The node's local time, if the handler read it. */
  readonly clockMs?: number;
  /** The node crashed in this step, and only this many of its effects took place. */
  readonly effectsKept?: number;
}

/** A node's boot or reboot, with the data that it read from its disk. */
export interface StartEvent extends HandlerEvent {
  readonly kind: "start";
  readonly saved: Untyped;
}

/** A timer fired. */
export interface TimerEvent extends HandlerEvent {
  readonly kind: "timer";
  /** The timer's name. */
  readonly timer: string;
}

/** A message was handled. `id` is that of its `send` event; a duplicate has the same id. */
export interface DeliverEvent extends HandlerEvent {
  readonly kind: "deliver";
  readonly id: number;
  readonly from: NodeId;
  readonly message: Untyped;
}

/** A message was sent. Ids count from 1 in the order of sending. */
export interface SendEvent extends EventAtNode {
  readonly kind: "send";
  readonly id: number;
  readonly to: NodeId;
  readonly message: Untyped;
}

/** A copy of a message will never arrive. */
export interface LoseEvent extends TimedEvent {
  readonly kind: "lose";
  /** The id of the message's `send` event. */
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Untyped;
  /** `loss`: by chance; `drop`: by the schedule; `cut`: the link was cut; `down`: the receiver was down. */
  readonly why: "loss" | "drop" | "cut" | "down";
}

/** The network duplicated or corrupted a message. */
export interface MeddleEvent extends TimedEvent {
  readonly kind: "duplicate" | "corrupt";
  /** The id of the message's `send` event. */
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * The node saved: `saved` is the content of its disk now. A `fate` means that the write failed silently: nothing was
 * written (`lost`), or only half (`torn`). This event also follows a crash that damaged the disk.
 */
export interface SaveEvent extends EventAtNode {
  readonly kind: "save";
  readonly saved: Untyped;
  readonly fate?: "lost" | "torn";
}

/** A node crashed, and is down until its next `start`; or it was paused or resumed, without noticing. */
export interface NodeEvent extends EventAtNode {
  readonly kind: "crash" | "pause" | "resume";
}

/** A note about a node, such as a change in its speed, clock, disk or incoming links. `what` says it in words. */
export interface ConditionEvent extends EventAtNode {
  readonly kind: "condition";
  readonly what: string;
  /** How far the node's clock jumps, if that is all that happens. */
  readonly jumpMs?: number;
  /** The crash just before has destroyed the node's saved data. */
  readonly losesDisk?: true;
}

/** Links were cut (`id` names the cut) or healed. If the cut is a complete partition, `groups` lists its sides. */
export interface CutEvent extends TimedEvent {
  readonly kind: "cut" | "heal";
  readonly id: number;
  readonly links: readonly (readonly [from: NodeId, to: NodeId])[];
  readonly groups?: readonly (readonly NodeId[])[];
}

/** A client's operation began. `op` is the operation's id, which its `complete` event repeats. */
export interface InvokeEvent extends EventAtNode {
  readonly kind: "invoke";
  readonly op: number;
  readonly operation: Untyped;
}
/** A client's operation returned (`result`); `op` ties it to its `invoke`. */
export interface CompleteEvent extends EventAtNode {
  readonly kind: "complete";
  readonly op: number;
  readonly result: Untyped;
}

/** A handler threw or broke a rule (`fail`), or a property failed (`violation`). `what` is the message. */
export interface FailureEvent extends TimedEvent {
  readonly kind: "fail" | "violation";
  readonly node?: NodeId;
  readonly what: string;
  /** The name of the violated property. */
  readonly property?: string;
  /** What that property says is wrong, unless it has only returned false. */
  readonly reason?: string;
  /** Set if the property is a goal that is not reached, rather than an invariant. */
  readonly isGoal?: true;
}

/** Anything that happens in a run. */
export type TraceEvent =
  | StartEvent
  | TimerEvent
  | DeliverEvent
  | SendEvent
  | LoseEvent
  | MeddleEvent
  | SaveEvent
  | NodeEvent
  | ConditionEvent
  | CutEvent
  | InvokeEvent
  | CompleteEvent
  | FailureEvent;

/** An operation in the history of a run, whose `operation` and `result` can be read without a cast. */
export interface RecordedOperation extends Operation {
  readonly operation: Untyped;
  readonly result?: Untyped;
}
