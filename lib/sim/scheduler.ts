/**
 * A scheduler decides when things happen to the nodes of a run, and in what order. There are two: the engine of
 * `simulate` lets virtual time decide; `ScheduleReplayer`, in `lib/seeds`, plays the moves that it is given.
 */
import type { Data, Envelope, Millis, NodeId } from "../protocol";
import type { Effect, HandlerError, Input } from "../step";
import type { Survives } from "./faults";
import type { SimulatedNode } from "./node";

/** A crash in the middle of a step. */
export interface StepCrash {
  /** How many of the step's effects still take place. */
  readonly effects: number;
  readonly saved?: Survives;
  readonly restartAfterMs?: Millis;
}

/** Sees each step while it is made. */
export interface StepWatcher {
  begins(node: NodeId, input: Input): void;
  /** Whether the node crashes instead of carrying out this effect. It may not if it crashes in this step anyway. */
  interrupts(effect: Effect, mayCrash: boolean): StepCrash | undefined;
  /** The step is over, and so is a crash within it. */
  ends(): void;
}

export interface Scheduler<Node extends SimulatedNode> {
  /** The timestamp for the trace: virtual milliseconds, or the number of the move. */
  readonly now: number;
  /** Whether the run has ended. */
  readonly isOver: boolean;
  /** The messages in flight, in the order in which they were sent. */
  readonly messages: readonly Envelope[];
  /** The node's local time. */
  clockOf(node: Node): Millis;
  /** Decides an `out.choose`: returns an index below `options`. */
  choose(node: Node, options: number): number;
  /** Whether the node crashes in the step that it is about to make. */
  crashWithin(node: Node): StepCrash | undefined;
  /** @throws Refusal where there is no such receiver */
  send(from: Node, to: NodeId, message: Data): void;
  setTimer(node: Node, timer: string, minMs: Millis, maxMs: Millis): void;
  cancelTimer(node: Node, timer: string): void;
  /** Resumes the node's script after `ms`, unless `stopWaiting` cancels that first. */
  wakeAfter(node: Node, ms: Millis): void;
  stopWaiting(node: Node): void;
  /** The node has just crashed: its timers will not fire. */
  crashed(node: Node, within?: StepCrash): void;
  /** A handler or a script has failed, which ends the run. */
  fail(error: HandlerError): void;
}
