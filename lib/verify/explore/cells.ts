/**
 * A node's part of a state, as one number: its cell. A cell is a slot and an inbox; a slot is what the node remembers
 * (its state, unless it is down, and what it saved) and its timers.
 */
import type { Data } from "../../model/data";
import type { Effect } from "../../step";
import type { Network, Time } from "./options";
import { PairMap, Pairs, Sequences } from "./tables";
import type { Values } from "./values";

/** The parts of a slot, each by its number. `state` is `down` while the node is down. */
export interface Slot {
  readonly state: number;
  readonly saved: number;
  readonly timers: number;
}

export const down = -1;

/** The tables that the parts of a cell are numbered in. */
interface Catalogue {
  readonly values: Values;
  readonly timers: Timers;
  readonly inboxes: Inboxes;
}

export class Cells {
  private readonly lives = new Pairs();
  private readonly slots = new Pairs();
  private readonly cells = new Pairs();
  private readonly received = new PairMap();
  private readonly agedCells = new PairMap();
  private readonly ages = new Pairs();
  /** A cache of each cell's state, which properties read in every explored state. */
  readonly shown: (Data | undefined)[] = [];

  constructor(private readonly catalogue: Catalogue) {}

  slot({ state, saved, timers }: Slot): number {
    return this.slots.intern(this.lives.intern(state, saved), timers);
  }

  parts(slot: number): Slot {
    const life = this.slots.left(slot);
    return { state: this.lives.left(life), saved: this.lives.right(life), timers: this.slots.right(slot) };
  }

  cell(slot: number, inbox: number): number {
    return this.cells.intern(slot, inbox);
  }

  slotOf(cell: number): number {
    return this.cells.left(cell);
  }

  inbox(cell: number): number {
    return this.cells.right(cell);
  }

  partsOf(cell: number): Slot {
    return this.parts(this.cells.left(cell));
  }

  isDown(cell: number): boolean {
    return this.lives.left(this.slots.left(this.cells.left(cell))) === down;
  }

  timers(cell: number): readonly SetTimer[] {
    return this.catalogue.timers.of(this.slots.right(this.cells.left(cell)));
  }

  /** The node's state as data, null while it is down. */
  state(cell: number): Data {
    const known = this.shown[cell];
    if (known !== undefined) return known;
    const { state } = this.partsOf(cell);
    return (this.shown[cell] = state === down ? null : this.catalogue.values.value(state));
  }

  /** The cell with one more message in its inbox. */
  receive(cell: number, message: number): number {
    const remembered = this.received.get(cell, message);
    if (remembered >= 0) return remembered;
    const after = this.cells.intern(this.cells.left(cell), this.catalogue.inboxes.add(this.cells.right(cell), message));
    this.received.set(cell, message, after);
    return after;
  }

  /** The cell with its inbox emptied, for a node that will never read it. */
  purge(cell: number): number {
    return this.cells.intern(this.cells.left(cell), emptyInbox);
  }

  /** The cell after time has passed. */
  aged(cell: number, leastMs: number, mostMs: number): number {
    const age = this.ages.intern(leastMs, mostMs);
    const remembered = this.agedCells.get(cell, age);
    if (remembered >= 0) return remembered;
    const parts = this.partsOf(cell);
    const timers = this.catalogue.timers.aged(parts.timers, leastMs, mostMs);
    const aged = this.cells.intern(this.slot({ ...parts, timers }), this.inbox(cell));
    this.agedCells.set(cell, age, aged);
    return aged;
  }
}

export const emptyInbox = 0;

/**
 * Interns inboxes, the messages in flight to a node. An inbox is a list of message numbers in a normal form, so that
 * equivalent inboxes get the same number. The three networks differ only in that form and in what may arrive next.
 */
export class Inboxes {
  private readonly lists = new Sequences();
  private readonly added = new PairMap();
  private readonly removed = new PairMap();

  /** @param senderOf the sender of a message, by the message's number */
  constructor(
    readonly network: Network,
    private readonly senderOf: (message: number) => number,
  ) {}

  /** The messages on their way, in the normal form. */
  contents(inbox: number): readonly number[] {
    return this.lists.items(inbox);
  }

  /** The inbox that holds these messages; those of one sender in the order in which they were sent. */
  of(messages: readonly number[]): number {
    return messages.reduce((inbox, message) => this.add(inbox, message), emptyInbox);
  }

  add(inbox: number, message: number): number {
    const remembered = this.added.get(inbox, message);
    if (remembered >= 0) return remembered;
    const before = this.contents(inbox);
    let after = before;
    if (this.network !== "persistent" || !before.includes(message)) {
      const place = before.findIndex((other) => this.comesBefore(message, other));
      after = before.toSpliced(place < 0 ? before.length : place, 0, message);
    }
    const number = this.lists.intern(after);
    this.added.set(inbox, message, number);
    return number;
  }

  /**
   * The inbox's sort order: by number; on ordered links by sender, so that the messages of one sender keep their order.
   */
  private comesBefore(message: number, other: number): boolean {
    if (this.network === "ordered") return this.senderOf(message) < this.senderOf(other);
    return message < other;
  }

  /** The inbox after one copy of `message`, which must be among `next`, has arrived or is lost. */
  remove(inbox: number, message: number): number {
    const remembered = this.removed.get(inbox, message);
    if (remembered >= 0) return remembered;
    const before = this.contents(inbox);
    const number = this.lists.intern(before.toSpliced(before.indexOf(message), 1));
    this.removed.set(inbox, message, number);
    return number;
  }

  /** The messages that may arrive next, each once. */
  next(inbox: number): readonly number[] {
    const contents = this.contents(inbox);
    if (this.network === "persistent") return contents;
    if (this.network === "unordered") return contents.filter((message, place) => message !== contents[place - 1]);
    return contents.filter(
      (message, place) => place === 0 || this.senderOf(message) !== this.senderOf(contents[place - 1]!),
    );
  }
}

export interface SetTimer {
  readonly name: string;
  /** The range of the remaining time; 0 and Infinity if time is asynchronous. */
  readonly minMs: number;
  readonly maxMs: number;
}

/**
 * The timers that a node has set. In asynchronous time only their names matter. In synchronous time each has a range
 * of what is left until it fires, and time passes for all nodes alike: when a timer fires after something between
 * `least` and `most` milliseconds, every other timer has that much less to go.
 */
export class Timers {
  readonly none: number;
  private readonly lists = new Map<number, readonly SetTimer[]>();

  constructor(
    private readonly values: Values,
    private readonly time: Time,
  ) {
    this.none = this.values.intern({});
  }

  /** The timers, by name. */
  of(timers: number): readonly SetTimer[] {
    let list = this.lists.get(timers);
    if (!list) {
      const record = this.values.value(timers) as { readonly [name: string]: readonly [number, number] | true };
      list = Object.entries(record).map(([name, left]) =>
        left === true ? { name, minMs: 0, maxMs: Infinity } : { name, minMs: left[0], maxMs: left[1] },
      );
      this.lists.set(timers, list);
    }
    return list;
  }

  /** The timers after a handler's effects. */
  after(timers: number, effects: readonly Effect[]): number {
    if (!effects.some((effect) => effect.kind === "setTimer" || effect.kind === "cancelTimer")) return timers;
    const record = this.copy(timers);
    for (const effect of effects) {
      if (effect.kind === "cancelTimer") delete record[effect.timer];
      else if (effect.kind === "setTimer") {
        record[effect.timer] = this.time === "asynchronous" ? true : [effect.minMs, effect.maxMs];
      }
    }
    return this.values.intern(record);
  }

  without(timers: number, name: string): number {
    const record = this.copy(timers);
    delete record[name];
    return this.values.intern(record);
  }

  /** The timers after time has passed: at least `leastMs`, at most `mostMs`. */
  aged(timers: number, leastMs: number, mostMs: number): number {
    if (timers === this.none || mostMs === 0) return timers;
    const record: { [name: string]: Data } = {};
    for (const { name, minMs, maxMs } of this.of(timers)) {
      record[name] = [Math.max(0, minMs - mostMs), maxMs - leastMs];
    }
    return this.values.intern(record);
  }

  private copy(timers: number): { [name: string]: Data } {
    return { ...(this.values.value(timers) as { readonly [name: string]: Data }) };
  }
}
