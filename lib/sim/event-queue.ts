/** The event queue: the heap, and what each of its slots stands for. Freed slots are used again. */
import type { Millis } from "../protocol";
import type { Fault } from "./faults";
import type { Boot, Delivery, TimedNode, TimerFiring } from "./timed-node";

/** A message is lost on its way. */
export class Loss {
  readonly kind = "loss";
  constructor(readonly delivery: Delivery) {}
}

/** A second copy is made of a message that is on its way. */
export class Copying {
  readonly kind = "copying";
  constructor(
    readonly delivery: Delivery,
    readonly copyArrivesMs: Millis,
    readonly copyLostAtMs: Millis,
  ) {}
}

/** A script goes on: a sleep is over, or it has waited long enough. */
export class Wake {
  readonly kind = "wake";
  constructor(readonly node: TimedNode) {}
}

/** A message or a timer that a slow node only now gets round to. */
export class Late {
  readonly kind = "late";
  constructor(
    readonly what: Delivery | TimerFiring,
    /** Of the node: what a crash has overtaken is lost, even if the node is up again. */
    readonly incarnation: number,
  ) {}
}

/** A fault begins or ends. */
export class FaultChange {
  readonly kind = "fault";
  constructor(
    readonly fault: Fault,
    readonly begins: boolean,
  ) {}
}

/** All nodes have booted: from here on properties are looked at. */
export class Begin {
  readonly kind = "begin";
}

export type QueuedEvent = Delivery | Loss | Copying | TimerFiring | Boot | Wake | Late | FaultChange | Begin;

/** The message that is on its way until this happens. */
function messageIn(event: QueuedEvent): Delivery | undefined {
  if (event.kind === "loss") return event.delivery;
  const what = event.kind === "late" ? event.what : event;
  return what.kind === "message" ? what : undefined;
}

export class EventQueue {
  /** The virtual time: that of the event which was taken last. */
  nowMs: Millis = 0;
  private readonly heap = new EventHeap();
  private readonly events: (QueuedEvent | undefined)[] = [];
  private readonly free: number[] = [];
  /** How many slots in the heap were cancelled. */
  private cancelled = 0;

  /** The time of what comes next, which may have been cancelled; Infinity where nothing does. */
  get nextTime(): number {
    return this.heap.nextTime;
  }

  /** Whether nothing is going to happen any more. */
  get isEmpty(): boolean {
    return this.heap.length === this.cancelled;
  }

  /** Returns a slot by which it can be cancelled until it happens. */
  add(atMs: Millis, event: QueuedEvent): number {
    const slot = this.free.pop() ?? this.events.length;
    this.events[slot] = event;
    this.heap.push(atMs, slot);
    return slot;
  }

  /** At its moment it comes before all that `add` has added, and after what has a lower `rank`, from 0. */
  addFirst(atMs: Millis, event: QueuedEvent, rank: number): void {
    const slot = this.free.pop() ?? this.events.length;
    this.events[slot] = event;
    this.heap.pushAs(atMs, slot, Number.MIN_SAFE_INTEGER + rank);
  }

  cancel(slot: number): void {
    this.events[slot] = undefined;
    this.cancelled += 1;
    // A timer that is set again with every message must not leave a trail of its former selves.
    if (this.cancelled > 4096 && this.cancelled * 2 > this.heap.length) this.compact();
  }

  /** Takes out what comes next. Undefined where it was cancelled: then no time passes. */
  take(): QueuedEvent | undefined {
    const atMs = this.heap.nextTime;
    const slot = this.heap.pop();
    const event = this.events[slot];
    this.free.push(slot);
    if (event === undefined) {
      this.cancelled -= 1;
      return undefined;
    }
    this.events[slot] = undefined;
    this.nowMs = atMs;
    return event;
  }

  /** The messages on their way, with those that are `held` outside the queue, in the order in which they were sent. */
  deliveries(held: readonly Delivery[] = []): readonly Delivery[] {
    const found = [...held];
    for (const slot of this.heap.waiting()) {
      const event = this.events[slot];
      const delivery = event && messageIn(event);
      if (delivery) found.push(delivery);
    }
    return found.toSorted((left, right) => left.id - right.id);
  }

  private compact(): void {
    this.heap.retain((slot) => {
      if (this.events[slot] !== undefined) return true;
      this.free.push(slot);
      return false;
    });
    this.cancelled = 0;
  }
}

/**
 * The heap of the event queue: four children to each, on typed arrays, ordered by time, then by the order of pushing. A
 * slot, which is a small number, stands for each event; what the event is lies with whoever pushed it.
 *
 * Two things make it fast: what is compared only where times are equal (the order of pushing) is not moved about with
 * the rest, and the four children are compared one by one instead of in a loop, which costs a fifth more.
 */
export class EventHeap {
  length = 0;
  // They start small: most simulations are short, and there are many of them.
  private times = new Float64Array(64);
  private slots = new Int32Array(64);
  /** By slot: which push it was. */
  private sequences = new Float64Array(64);
  private pushed = 0;

  /** The time of the next event; Infinity where there is none. */
  get nextTime(): number {
    return this.length === 0 ? Infinity : this.times[0]!;
  }

  /** @param slot from 0, not in the queue already */
  push(time: number, slot: number): void {
    if (this.length === this.times.length || slot >= this.sequences.length) this.grow(slot);
    const { times, slots } = this;
    this.sequences[slot] = this.pushed++;
    let hole = this.length++;
    while (hole > 0) {
      const parent = (hole - 1) >> 2;
      const parentTime = times[parent]!;
      // Of equal times the one that was pushed first stays above.
      if (parentTime <= time) break;
      times[hole] = parentTime;
      slots[hole] = slots[parent]!;
      hole = parent;
    }
    times[hole] = time;
    slots[hole] = slot;
  }

  /** As `push`, with a place of its own among events of the same time: `push` gives out 0, 1, 2, … */
  pushAs(time: number, slot: number, sequence: number): void {
    if (this.length === this.times.length || slot >= this.sequences.length) this.grow(slot);
    const { times, slots, sequences } = this;
    sequences[slot] = sequence;
    let hole = this.length++;
    while (hole > 0) {
      const parent = (hole - 1) >> 2;
      if (times[parent]! < time || (times[parent] === time && sequences[slots[parent]!]! < sequence)) break;
      times[hole] = times[parent]!;
      slots[hole] = slots[parent]!;
      hole = parent;
    }
    times[hole] = time;
    slots[hole] = slot;
  }

  /** Removes the next event and returns its slot. The queue must not be empty. */
  pop(): number {
    const first = this.slots[0]!;
    const last = --this.length;
    this.sink(0, this.times[last]!, this.slots[last]!);
    return first;
  }

  /** The slots that are waiting, in no order. */
  waiting(): readonly number[] {
    return Array.from(this.slots.subarray(0, this.length));
  }

  /** Drops every slot that is not wanted; the order of the others stays. */
  retain(wanted: (slot: number) => boolean): void {
    const { times, slots } = this;
    let kept = 0;
    for (let index = 0; index < this.length; index++) {
      const slot = slots[index]!;
      if (!wanted(slot)) continue;
      times[kept] = times[index]!;
      slots[kept] = slot;
      kept += 1;
    }
    this.length = kept;
    for (let hole = (kept - 2) >> 2; hole >= 0; hole--) this.sink(hole, times[hole]!, slots[hole]!);
  }

  /** Puts an event where it belongs at or below `hole`. */
  private sink(from: number, time: number, slot: number): void {
    const { times, slots, sequences, length } = this;
    let hole = from;
    for (;;) {
      const first = 4 * hole + 1;
      if (first >= length) break;
      let best = first;
      let bestTime = times[first]!;
      if (first + 3 < length) {
        const second = times[first + 1]!;
        const third = times[first + 2]!;
        const fourth = times[first + 3]!;
        if (second < bestTime || (second === bestTime && this.isEarlier(first + 1, best))) {
          best = first + 1;
          bestTime = second;
        }
        if (third < bestTime || (third === bestTime && this.isEarlier(first + 2, best))) {
          best = first + 2;
          bestTime = third;
        }
        if (fourth < bestTime || (fourth === bestTime && this.isEarlier(first + 3, best))) {
          best = first + 3;
          bestTime = fourth;
        }
      } else {
        for (let child = first + 1; child < length; child++) {
          const childTime = times[child]!;
          if (childTime > bestTime || (childTime === bestTime && !this.isEarlier(child, best))) continue;
          best = child;
          bestTime = childTime;
        }
      }
      if (bestTime > time || (bestTime === time && sequences[slots[best]!]! > sequences[slot]!)) break;
      times[hole] = bestTime;
      slots[hole] = slots[best]!;
      hole = best;
    }
    times[hole] = time;
    slots[hole] = slot;
  }

  private isEarlier(left: number, right: number): boolean {
    return this.sequences[this.slots[left]!]! < this.sequences[this.slots[right]!]!;
  }

  private grow(slot: number): void {
    if (this.length === this.times.length) {
      const { times, slots } = this;
      this.times = new Float64Array(times.length * 2);
      this.times.set(times);
      this.slots = new Int32Array(slots.length * 2);
      this.slots.set(slots);
    }
    if (slot < this.sequences.length) return;
    const { sequences } = this;
    this.sequences = new Float64Array(Math.max(slot + 1, sequences.length * 2));
    this.sequences.set(sequences);
  }
}
