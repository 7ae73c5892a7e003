/** The bounded send queue of one link. Pure. */
import type { Parcel } from "./wire";

/** How many messages a link queues for a slow or unreachable peer. */
export interface OutboxLimits {
  /** The queue's capacity; further messages are dropped. */
  readonly messagesMax: number;
  /** Back pressure starts at this queue length: a peer that does not read its replies gets no more requests read. */
  readonly pushBackFrom: number;
}

export const outboxLimits: OutboxLimits = { messagesMax: 50_000, pushBackFrom: 10_000 };

export class Outbox {
  private parcels: Parcel[] = [];

  constructor(private readonly limits: OutboxLimits = outboxLimits) {}

  get length(): number {
    return this.parcels.length;
  }

  get pushesBack(): boolean {
    return this.parcels.length >= this.limits.pushBackFrom;
  }

  /** Returns false, and drops the message, if the queue is full. */
  add(parcel: Parcel): boolean {
    if (this.parcels.length >= this.limits.messagesMax) return false;
    this.parcels.push(parcel);
    return true;
  }

  /** Dequeues up to `most` messages. */
  take(most: number = Infinity): readonly Parcel[] {
    if (most >= this.parcels.length) {
      const all = this.parcels;
      this.parcels = [];
      return all;
    }
    return this.parcels.splice(0, most);
  }
}

/** How long to wait before a link is tried again: doubles from 20 ms to 1 s, less a random part of up to a half. */
export function backoffMs(failures: number, random: () => number): number {
  let wait = 20;
  for (let time = 1; time < failures && wait < 1000; time++) wait *= 2;
  return Math.min(wait, 1000) * (1 - random() / 2);
}
