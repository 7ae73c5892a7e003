/** One node of a run: its state, its disk and its clock, and what it is in the middle of. */
import type { Script } from "../model/clients";
import type { AnyProtocol, Data, NodeId, Millis } from "../protocol";
import type { ScriptState } from "./scripts";
import type { Boot, Delivery, TimerFiring } from "./event-queue";
import type { Fault, Survives } from "./faults";
import type { Link } from "./network";
import { createRandom } from "./random";
import type { Random } from "./random";

/** A node, whoever decides what happens to it next. */
export class SimulatedNode {
  state: Data = null;
  up = false;
  readonly disk = new Disk();
  /** How often its handlers have run. */
  steps = 0;
  /** The operation that it began last and that has not returned, as an index into the history; -1 if there is none. */
  openOperation = -1;
  script: ScriptState | undefined;

  constructor(
    readonly id: NodeId,
    /** Its place among the nodes. */
    readonly index: number,
    readonly protocol: AnyProtocol | undefined,
    /** What it runs instead of a protocol. */
    readonly plays: Script | undefined,
  ) {}
}

/** A node of a simulation: what time does to it. */
export class TimedNode extends SimulatedNode {
  /** How often it has crashed. */
  incarnation = 0;
  readonly clock = new Clock();
  /** Links to others, by their names, as far as they have been used. */
  readonly links = new Map<NodeId, Link>();
  /** Each set timer's slot in the event queue. */
  readonly timers = new Map<string, number>();
  /** The slot of the time at which its script waits no longer. */
  wake = -1;
  /** Whether it has booted, or crashed before it could. */
  started = false;
  /** The slot of its next boot; -1 where none is planned. */
  boot = -1;
  /** How often each kind of message has been compared before and after its handler: see `isWatched`. */
  readonly seen: { readonly kind: unknown; count: number }[] = [];

  /** How many times as often as its protocol says it makes new work. */
  load = 1;

  /** Whether what comes may have to wait: while it is paused or slow, and until it has caught up. */
  gated = false;
  readonly pausedBy = new Set<Fault>();
  readonly waiting: (Delivery | TimerFiring | Boot)[] = [];
  /** How much later everything is handled, and for how long it keeps the node busy. */
  delayMs: Millis = 0;
  busyMs: Millis = 0;
  /** When a slow node will have handled what it has. */
  caughtUpMs: Millis = 0;

  private choiceStream: Random | undefined;
  private timerStream: Random | undefined;

  constructor(
    id: NodeId,
    index: number,
    protocol: AnyProtocol | undefined,
    plays: Script | undefined,
    private readonly seed: number | string,
  ) {
    super(id, index, protocol, plays);
  }

  /** What it draws its choices from, and its timers' durations. */
  get choices(): Random {
    return (this.choiceStream ??= createRandom(this.seed, `choices ${this.id}`));
  }

  get durations(): Random {
    return (this.timerStream ??= createRandom(this.seed, `timers ${this.id}`));
  }
}

/** A node's own clock: at first it shows the true time; faults set it, and make it run fast or slow. */
export class Clock {
  private atMs: Millis = 0;
  private showedMs: Millis = 0;
  private rate = 1;

  /** What it shows when the true time is `nowMs`. */
  shows(nowMs: Millis): Millis {
    return this.showedMs + (nowMs - this.atMs) * this.rate;
  }

  /** `skewMs`: how far ahead it is from now on; `jumpMs`: how far it jumps; `driftPpm`: how much too fast it runs. */
  change(nowMs: Millis, change: { skewMs?: Millis; jumpMs?: Millis; driftPpm?: number }): void {
    const shows = this.shows(nowMs);
    this.showedMs = (change.skewMs === undefined ? shows : nowMs + change.skewMs) + (change.jumpMs ?? 0);
    this.atMs = nowMs;
    if (change.driftPpm !== undefined) this.rate = 1 + change.driftPpm / 1_000_000;
  }

  /** How long it truly takes until this clock has gone on by `localMs`. */
  trueDuration(localMs: Millis): Millis {
    return localMs / this.rate;
  }
}

/** A node's disk: what it saved, and what a crash leaves of it. */
export class Disk {
  /** What a boot would find now. */
  holds: Data = null;
  /** What it held before the last save. */
  private before: Data = null;
  /** How many faults make it lose, and tear, what it is given to save. */
  losing = 0;
  tearing = 0;

  /** Returns what became of it, where it is not all there. */
  save(saved: Data): "lost" | "torn" | undefined {
    if (this.losing > 0) return "lost";
    this.before = this.holds;
    this.holds = this.tearing > 0 ? torn(this.before, saved) : saved;
    return this.tearing > 0 ? "torn" : undefined;
  }

  /** The node crashes. Returns what became of its disk, where that is not as it was. */
  crash(survives: Survives): "lost" | "torn" | undefined {
    switch (survives) {
      case "kept":
        return undefined;
      case "lost":
        this.holds = null;
        return "lost";
      case "previous":
        this.holds = this.before;
        return "lost";
      case "torn":
        this.holds = torn(this.before, this.holds);
        return "torn";
    }
  }
}

/**
 * A save that was cut short: the first half is new, the rest as before. An object's fields count, in their order, or
 * an array's items; of anything else nothing is new.
 */
export function torn(before: Data, after: Data): Data {
  if (typeof before !== "object" || before === null || typeof after !== "object" || after === null) return before;
  if (Array.isArray(before) !== Array.isArray(after)) return before;
  const fields = Object.keys(after);
  const half = Math.ceil(fields.length / 2);
  if (Array.isArray(after)) return Object.freeze([...after.slice(0, half), ...(before as readonly Data[]).slice(half)]);
  const mixed: Record<string, Data> = {};
  fields.forEach((field, index) => {
    const from = (index < half ? after : before) as { readonly [field: string]: Data };
    if (Object.hasOwn(from, field)) mixed[field] = from[field]!;
  });
  return Object.freeze(mixed);
}

// Which messages are compared before and after their handler. In a notebook's sloppy mode a write to a frozen message
// fails silently; so the first few of each kind at each node are handed over thawed, then ever fewer (the 4th, 8th,
// 16th, …). A handler that changes its messages is found early and named, and watching costs next to nothing.

/** So many kinds are told apart; protocols have fewer. */
const kindsMax = 64;

/** Counts a message, and says whether it is one of those to compare. */
export function isWatched(node: TimedNode, message: Data): boolean {
  const kind =
    typeof message === "object" && message !== null ? (message as { readonly kind?: unknown }).kind : undefined;
  const { seen } = node;
  for (let index = 0; index < seen.length; index++) {
    const entry = seen[index]!;
    if (entry.kind !== kind) continue;
    const count = ++entry.count;
    return count <= 4 || (count & (count - 1)) === 0;
  }
  if (seen.length < kindsMax) seen.push({ kind, count: 1 });
  return true;
}
