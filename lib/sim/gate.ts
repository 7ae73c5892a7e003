/** Queues the messages and timers of paused or slow nodes, preserving their order. */
import { Late } from "./event-queue";
import type { EventQueue } from "./event-queue";
import type { TimedNode, Boot, Delivery, TimerFiring } from "./timed-node";

/** The callbacks for a message or timer that leaves the gate. */
interface Outcomes {
  deliver(node: TimedNode, delivery: Delivery): void;
  fire(firing: TimerFiring): void;
  lose(delivery: Delivery, why: "down"): void;
}

export class Gate {
  constructor(
    private readonly queue: EventQueue,
    private readonly outcomes: Outcomes,
  ) {}

  /** Whether the node handles the event now. If not, the event is queued for later. */
  admits(node: TimedNode, what: Delivery | TimerFiring): boolean {
    if (this.waits(node, what)) return false;
    // A message that is lost because the node is down or cut off takes no service time.
    if (!node.up || (what.kind === "message" && what.link.cuts > 0)) return true;
    const { queue } = this;
    const handledMs = Math.max(queue.nowMs + node.delayMs, node.caughtUpMs) + node.busyMs;
    if (handledMs <= queue.nowMs) {
      node.gated = node.delayMs > 0 || node.busyMs > 0;
      return true;
    }
    node.caughtUpMs = handledMs;
    const slot = queue.add(handledMs, new Late(what, node.incarnation));
    if (what.kind === "timer") node.timers.set(what.timer, slot);
    return false;
  }

  /** Handles an event that a slow node had delayed. */
  late({ what, incarnation }: Late): void {
    const { node } = what;
    if (incarnation !== node.incarnation) {
      if (what.kind === "message") this.outcomes.lose(what, "down");
    } else if (!this.waits(node, what)) {
      if (what.kind === "message") this.outcomes.deliver(node, what);
      else this.outcomes.fire(what);
    }
  }

  isPaused(boot: Boot): boolean {
    return this.waits(boot.node, boot);
  }

  private waits(node: TimedNode, what: Delivery | TimerFiring | Boot): boolean {
    if (node.pausedBy.size === 0) return false;
    node.waiting.push(what);
    // The event has left the queue, and has no slot until the node resumes.
    if (what.kind === "timer") node.timers.delete(what.timer);
    if (what.kind === "boot") node.boot = -1;
    return true;
  }
}

/** Resumes a paused node: its waiting events are scheduled now, in order. */
export function resume(queue: EventQueue, node: TimedNode): void {
  for (const what of node.waiting.splice(0)) {
    const slot = queue.add(queue.nowMs, what);
    if (what.kind === "timer") node.timers.set(what.timer, slot);
    if (what.kind === "boot") node.boot = slot;
  }
}
