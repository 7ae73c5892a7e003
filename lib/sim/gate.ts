/** What comes to a node that is paused or slow has to wait, and keeps its order. */
import { Late } from "./event-queue";
import type { EventQueue } from "./event-queue";
import type { TimedNode, Boot, Delivery, TimerFiring } from "./timed-node";

/** What becomes of a message or a timer in the end. */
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

  /** Whether a gated node handles it now; if not, it will come again. */
  admits(node: TimedNode, what: Delivery | TimerFiring): boolean {
    if (this.waits(node, what)) return false;
    // What a node does not get, because it is down or cut off, does not keep it busy either.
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

  /** A slow node gets round to it. */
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
    // It has left the queue, so it has no slot there until the node goes on.
    if (what.kind === "timer") node.timers.delete(what.timer);
    if (what.kind === "boot") node.boot = -1;
    return true;
  }
}

/** The node goes on: everything that waited comes now, in its order. */
export function resume(queue: EventQueue, node: TimedNode): void {
  for (const what of node.waiting.splice(0)) {
    const slot = queue.add(queue.nowMs, what);
    if (what.kind === "timer") node.timers.set(what.timer, slot);
    if (what.kind === "boot") node.boot = slot;
  }
}
