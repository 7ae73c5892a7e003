/** A node under virtual time: its clock, its links, and the events that may have to wait at it. */
import type { Script } from "../model/clients";
import type { AnyProtocol, Data, NodeId, Millis } from "../protocol";
import type { Fault } from "./faults";
import { createRandom } from "./random";
import type { Random } from "./random";
import { SimulatedNode } from "./node";
import type { Arrival } from "./node";
import type { Link } from "./link";

/** A simulated node with its clock, timers and delays. */
export class TimedNode extends SimulatedNode {
  /** How often it has crashed. */
  incarnation = 0;
  readonly clock = new Clock();
  /** Outgoing links by receiver name, created on first use. */
  readonly links = new Map<NodeId, Link<TimedNode>>();
  /** Each set timer's slot in the event queue. */
  readonly timers = new Map<string, number>();
  /** The queue slot of the script's sleep or timeout. */
  wake = -1;
  /** Whether it has booted, or crashed before it could. */
  started = false;
  /** The slot of its next boot; -1 where none is planned. */
  boot = -1;
  /** How often each kind of message has been compared before and after its handler: see `isWatched`. */
  readonly seen: { readonly kind: unknown; count: number }[] = [];

  /** The load factor set by `scaleLoad`. */
  load = 1;

  /** Whether events must pass the `Gate`: while the node is paused or slow, and until it has caught up. */
  gated = false;
  readonly pausedBy = new Set<Fault>();
  readonly waiting: (Delivery | TimerFiring | Boot)[] = [];
  /** A slow node's delay and service time for each event. */
  delayMs: Millis = 0;
  busyMs: Millis = 0;
  /** When a slow node will have cleared its backlog. */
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

  /** The random stream for `out.choose`. Timer durations have their own. */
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

  /** The local time when the true time is `nowMs`. */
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

  /** Converts a duration on this clock to true time. */
  trueDuration(localMs: Millis): Millis {
    return localMs / this.rate;
  }
}

// Which messages are compared before and after their handler. In a notebook's sloppy mode a write to a frozen message
// fails silently; so the first few of each kind at each node are handed over thawed, then ever fewer (the 4th, 8th,
// 16th, …). A handler that changes its messages is found early and named, and watching costs next to nothing.

/** The maximum number of message kinds that are tracked. Real protocols have fewer. */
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

// The events of the event queue.

/** A message in flight. It also serves as the handler's input. */
export class Delivery implements Arrival {
  readonly kind = "message";
  constructor(
    readonly from: NodeId,
    readonly message: Data,
    readonly id: number,
    readonly link: Link<TimedNode>,
  ) {}

  get sender(): TimedNode {
    return this.link.from;
  }

  get node(): TimedNode {
    return this.link.to;
  }
}

/** A pending timer. It also serves as the handler's input. */
export class TimerFiring {
  readonly kind = "timer";
  constructor(
    readonly timer: string,
    readonly node: TimedNode,
  ) {}
}

/** A node boots, for the first time or again. */
export class Boot {
  readonly kind = "boot";
  constructor(readonly node: TimedNode) {}
}
