/** The gate between the simulator's event queue and a paused or slow node: delays its messages and timers, in order. */
import { DelayedHandling } from "./event-queue";
import type { EventQueue } from "./event-queue";
import type { TimedNode, Boot, Delivery, TimerFiring } from "./timed-node";

/** The callbacks for a message or timer that leaves the gate. */
interface GateCallbacks {
  deliver(node: TimedNode, delivery: Delivery): void;
  fire(firing: TimerFiring): void;
  lose(delivery: Delivery, why: "down"): void;
}

export class Gate {
  constructor(
    private readonly queue: EventQueue,
    private readonly callbacks: GateCallbacks,
  ) {}

  /** Whether the node handles the event now. If not, the event is queued for later. */
  admits(node: TimedNode, event: Delivery | TimerFiring): boolean {
    if (this.deferIfPaused(node, event)) return false;
    // A message that is lost because the node is down or cut off takes no service time.
    if (!node.up || (event.kind === "message" && event.link.cuts > 0)) return true;
    const { queue } = this;
    // A slow node adds a latency (`delayMs`) and a service time (`busyMs`). Its backlog ends at `caughtUpMs`.
    const handledMs = Math.max(queue.nowMs + node.delayMs, node.caughtUpMs) + node.busyMs;
    if (handledMs <= queue.nowMs) {
      // The node has caught up. Its later events bypass the gate, unless it is still slow.
      node.gated = node.delayMs > 0 || node.busyMs > 0;
      return true;
    }
    node.caughtUpMs = handledMs;
    const slot = queue.add(handledMs, new DelayedHandling(event, node.incarnation));
    if (event.kind === "timer") node.timers.set(event.timer, slot);
    return false;
  }

  /** Handles an event that a slow node had delayed, unless the node has crashed since (its `incarnation` differs). */
  late({ what: event, incarnation }: DelayedHandling): void {
    const { node } = event;
    if (incarnation !== node.incarnation) {
      if (event.kind === "message") this.callbacks.lose(event, "down");
    } else if (!this.deferIfPaused(node, event)) {
      if (event.kind === "message") this.callbacks.deliver(node, event);
      else this.callbacks.fire(event);
    }
  }

  /** Whether the booting node is paused. If so, the boot is deferred until the node resumes. */
  isPaused(boot: Boot): boolean {
    return this.deferIfPaused(boot.node, boot);
  }

  private deferIfPaused(node: TimedNode, event: Delivery | TimerFiring | Boot): boolean {
    if (node.pausedBy.size === 0) return false;
    node.waiting.push(event);
    // The event has left the queue, and has no slot until the node resumes.
    if (event.kind === "timer") node.timers.delete(event.timer);
    if (event.kind === "boot") node.boot = -1;
    return true;
  }
}

/** Resumes a paused node: its waiting events are scheduled now, in order. */
export function resume(queue: EventQueue, node: TimedNode): void {
  for (const event of node.waiting.splice(0)) {
    const slot = queue.add(queue.nowMs, event);
    if (event.kind === "timer") node.timers.set(event.timer, slot);
    if (event.kind === "boot") node.boot = slot;
  }
}
