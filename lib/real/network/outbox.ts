/** The bounded queue of outgoing messages (parcels) for one connection between processes, and its reconnect backoff. */
import type { Parcel } from "./wire";

/** How many messages a link queues for a slow or unreachable peer. */
export interface OutboxLimits {
  /** The queue's capacity; further messages are dropped. */
  readonly messagesMax: number;
  /** The queue length at which back pressure starts: this process then stops reading that peer's requests. */
  readonly pushBackFrom: number;
}

/** The default limits. */
export const outboxLimits: OutboxLimits = { messagesMax: 50_000, pushBackFrom: 10_000 };

export class Outbox {
  private parcels: Parcel[] = [];

  constructor(private readonly limits: OutboxLimits = outboxLimits) {}

  get length(): number {
    return this.parcels.length;
  }

  /** Whether the queue is long enough for back pressure. */
  get pushesBack(): boolean {
    return this.parcels.length >= this.limits.pushBackFrom;
  }

  /** Returns false, and drops the message, if the queue is full. */
  add(parcel: Parcel): boolean {
    if (this.parcels.length >= this.limits.messagesMax) return false;
    this.parcels.push(parcel);
    return true;
  }

  /** Dequeues up to `maxCount` messages. */
  take(maxCount: number = Infinity): readonly Parcel[] {
    if (maxCount >= this.parcels.length) {
      const all = this.parcels;
      this.parcels = [];
      return all;
    }
    return this.parcels.splice(0, maxCount);
  }
}

/** How long to wait before a link is tried again: doubles from 20 ms to 1 s, less a random part of up to a half. */
export function backoffMs(failures: number, random: () => number): number {
  let delayMs = 20;
  for (let attempt = 1; attempt < failures && delayMs < 1000; attempt++) delayMs *= 2;
  return Math.min(delayMs, 1000) * (1 - random() / 2);
}
