/**
 * Converts a simulation's trace to an exact schedule: every delivery, timer, crash and loss in order. No randomness
 * remains, and the only clock values are those that handlers read.
 */
import { sameData } from "../../base/data/data";
import type { Data, Millis, NodeId } from "../../base/protocol";
import type { Survives } from "../../sim";
import type { LoseEvent, Trace, TraceEvent } from "../../base/trace/trace";
import type { Beginning, Move, Within } from "./schedule";
import { ScheduleReplayer } from "./replayer";
import { allows } from "./timing";
import type { Participants, Hint } from "./participants";

/** One line of a transcript: a move, with the metadata that identifies it during shrinking. */
export interface TranscriptLine extends Hint {
  readonly move: Move;
  /** The move's time in the simulation. */
  readonly atMs?: Millis;
  /** The message's content, used to find the message after its number has changed. */
  readonly message?: Data;
  /** The line of the original run from which this one derives. Default: the line itself. */
  readonly origin?: TranscriptLine;
  /**
   * The `origin` of the line that sent this move's message; null if a first boot sent it. It is missing until the
   * shrinker has played the line.
   */
  readonly sentBy?: TranscriptLine | null;
  /** Set on a drop that is no fault of the network, and so is possible only while its receiver is down. */
  readonly needsDownReceiver?: true;
}

/** A recorded run: its initial conditions, and a line for each move. */
export interface Transcript {
  readonly start: Beginning;
  readonly lines: readonly TranscriptLine[];
}

interface TranscriptOptions {
  /**
   * Whether every message that a crashed node misses becomes a `drop` move. By default it stays in flight and never
   * arrives, unless it would hold up a later message on an ordered link.
   */
  readonly withLossesAtDownNodes?: boolean;
}

/** The maximum number of consecutive times that a script may resume without a trace event. */
const maxSilentWakes = 100;

/** A trace event that calls a handler. */
type StepEvent = Extract<TraceEvent, { kind: "start" | "deliver" | "timer" }>;

/** Converts a trace to a transcript. Events that cannot be replayed are left out, so the failure may be missing. */
export function transcribe(trace: Trace, participants: Participants, options: TranscriptOptions = {}): Transcript {
  const boots = firstBoots(trace);
  const down = trace.nodes.filter((node) => Object.hasOwn(participants.protocols, node) && !boots.has(node));
  const bootsWithDetails = [...boots].filter(([, details]) => Object.keys(details).length > 0);
  const start: Beginning = {
    ...(down.length > 0 ? { down } : {}),
    ...(bootsWithDetails.length > 0 ? { boots: Object.fromEntries(bootsWithDetails) } : {}),
  };
  const writer = new TranscriptWriter(
    trace,
    new ScheduleReplayer(participants, start, { trace: false }),
    new Set(boots.keys()),
  );
  for (const [index, event] of trace.events.entries()) {
    if (event.kind !== "lose" || event.why !== "down" || options.withLossesAtDownNodes) writer.transcribeEvent(index);
    else if (participants.isOrdered(event.from, event.to) && isLinkUsedAfter(trace, event, index))
      writer.transcribeLossWhileDown(index);
  }
  return { start, lines: writer.lines };
}

function isLinkUsedAfter({ events }: Trace, { from, to }: LoseEvent, index: number): boolean {
  return events.findLastIndex((event) => event.kind === "deliver" && event.from === from && event.node === to) > index;
}

/** The nodes that boot before anything else happens, with the choices and faults of each boot. */
function firstBoots({ events }: Trace): ReadonlyMap<NodeId, Within> {
  const boots = new Map<NodeId, Within>();
  for (const [index, event] of events.entries()) {
    if (event.at > 0 || event.kind === "deliver" || event.kind === "timer") break;
    if (event.kind === "start" && !boots.has(event.node)) boots.set(event.node, stepDetailsOf(event, events, index));
  }
  return boots;
}

/** The choices, clock reading, crash and disk faults within the step whose event is at `index`. */
function stepDetailsOf(event: StepEvent, events: readonly TraceEvent[], index: number): Within {
  return {
    ...(event.effectsKept === undefined ? {} : { effectsKept: event.effectsKept }),
    ...(event.choices === undefined ? {} : { choices: event.choices }),
    ...(event.clockMs === undefined ? {} : { clockMs: event.clockMs }),
    ...diskFaultsOf(event, events, index),
  };
}

/** The disk faults of a step: lost or torn saves, and damage by a crash within it. */
function diskFaultsOf({ node, effectsKept }: StepEvent, events: readonly TraceEvent[], index: number): Within {
  let saves: Within["saves"];
  for (let next = index + 1; next < events.length; next++) {
    const event = events[next]!;
    if (event.kind === "start" || event.kind === "deliver" || event.kind === "timer") break;
    if (event.kind === "crash" && event.node === node) {
      const saved = effectsKept === undefined ? undefined : diskAfterCrash(events[next + 1], node);
      return { ...(saves ? { saves } : {}), ...(saved ? { saved } : {}) };
    }
    if (event.kind === "save" && event.node === node && event.fate) saves = event.fate;
  }
  return saves ? { saves } : {};
}

/** Infers what a crash left on the node's disk from `next`, the event after the crash. */
function diskAfterCrash(next: TraceEvent | undefined, node: NodeId): Survives | undefined {
  // The checker records a lost disk as a condition.
  if (next?.kind === "condition" && next.node === node && next.losesDisk) return "lost";
  if (next?.kind !== "save" || next.node !== node || !next.fate) return undefined;
  if (next.fate === "torn") return "torn";
  return next.saved === null ? "lost" : "previous";
}

/** Converts trace events to moves, and replays each move to check that it is possible. */
class TranscriptWriter {
  readonly lines: TranscriptLine[] = [];
  /** When each move was made. */
  private readonly moveTimesMs: number[] = [0];
  /** The drop lines by message id. A drop is undone if a duplicate of the message follows. */
  private readonly dropLines = new Map<number, TranscriptLine>();

  constructor(
    private readonly trace: Trace,
    private readonly replay: ScheduleReplayer,
    /** Nodes whose first boot is part of the initial conditions, and so not a move. */
    private readonly booted: Set<NodeId>,
  ) {}

  transcribeEvent(index: number): void {
    const event = this.trace.events[index]!;
    this.wakeDue(event);
    switch (event.kind) {
      case "start":
        if (this.booted.delete(event.node)) return;
        return this.add({ kind: "restart", node: event.node, ...this.detailsOf(event, index) }, event.at);
      case "timer":
        return this.add(
          { kind: "timer", node: event.node, timer: event.timer, ...this.detailsOf(event, index) },
          event.at,
        );
      case "deliver":
        return this.deliver(event, index);
      case "lose":
        return this.addMessageFault("drop", event.id, event.at);
      case "duplicate":
        return this.addMessageFault("duplicate", event.id, event.at);
      case "crash":
        return this.crash(event.node, index, event.at);
      case "send":
      case "invoke":
        return this.wakeUntil(event);
      default:
    }
  }

  transcribeLossWhileDown(index: number): void {
    const previousLine = this.lines.at(-1);
    this.transcribeEvent(index);
    const line = this.lines.at(-1);
    if (line !== previousLine && line?.move.kind === "drop")
      this.lines.splice(-1, 1, { ...line, needsDownReceiver: true });
  }

  private detailsOf(event: StepEvent, index: number): Within {
    return stepDetailsOf(event, this.trace.events, index);
  }

  /** Plays the move, and if it is possible records it with its time `at` and the delay since its cause. */
  private add(move: Move, at: number): void {
    const { replay } = this;
    if (!replay.play(move)) return;
    this.moveTimesMs[replay.now] = at;
    // If the move has a cause, the last timing constraint leads `from` the causing move `to` this one.
    const bound = replay.bounds.at(-1);
    const tookMs = at - this.moveTimesMs[bound?.from ?? 0]!;
    // An ordinary delay is not recorded: after shrinking, the move may have a cause with another range.
    const isUnusual = bound?.to === replay.now && !allows(bound, tookMs);
    this.lines.push({ move, atMs: at, ...(isUnusual ? { tookMs } : {}) });
  }

  private deliver(event: Extract<TraceEvent, { kind: "deliver" }>, index: number): void {
    const sent = this.replay.inFlight.withId(event.id);
    if (!sent) return;
    const { from, to, nth, message } = sent;
    const corrupted = sameData(message, event.message) ? {} : { corrupted: event.message };
    this.add({ kind: "deliver", from, to, nth, ...corrupted, ...this.detailsOf(event, index) }, event.at);
  }

  private addMessageFault(kind: "drop" | "duplicate", id: number, at: number): void {
    const sent = this.replay.inFlight.withId(id);
    if (!sent) return;
    const { from, to, nth } = sent;
    if (kind === "duplicate" && sent.copies === 0) return this.undoDrop(id);
    this.add({ kind, from, to, nth }, at);
    if (kind === "drop") this.dropLines.set(id, this.lines.at(-1)!);
  }

  /** Removes the drop of a message whose duplicate survives: the two together equal one ordinary message. */
  private undoDrop(id: number): void {
    const line = this.dropLines.get(id);
    if (!line) return;
    const sent = this.replay.inFlight.withId(id)!;
    const { from, to, nth } = sent;
    const index = this.lines.lastIndexOf(line);
    // If a `duplicate` fault delays copies on this link, the copy may arrive later than an ordinary message. Then keep
    // the drop, and put the duplicate before it.
    if (this.replay.participants.timing?.copyDelayOf?.(from, to))
      this.lines.splice(index, 0, { ...line, move: { kind: "duplicate", from, to, nth } });
    else this.lines.splice(index, 1);
    sent.copies += 1;
  }

  /** Adds a crash. A crash within a step is already part of that move, so the replayer rejects it here. */
  private crash(node: NodeId, index: number, at: number): void {
    const saved = diskAfterCrash(this.trace.events[index + 1], node);
    this.add({ kind: "crash", node, ...(saved ? { saved } : {}) }, at);
  }

  /** Wakes the scripts whose timeout expired before this event. At equal times, a wake precedes a message. */
  private wakeDue(event: TraceEvent): void {
    const { participants } = this.replay;
    for (const node of Object.keys(participants.clients)) {
      const isReceiver = event.kind === "deliver" && event.node === node;
      for (let tries = 0; tries < maxSilentWakes; tries++) {
        const timeout = this.replay.timeoutOf(node);
        const dueMs = timeout ? this.moveTimesMs[timeout.since]! + timeout.ms : Infinity;
        if (dueMs > event.at || (dueMs === event.at && !isReceiver)) break;
        this.add({ kind: "wake", node }, dueMs);
      }
    }
  }

  /**
   * Wakes a script until the replay has this send or call too. The trace has no event for an expired sleep or timeout.
   */
  private wakeUntil(event: Extract<TraceEvent, { kind: "send" | "invoke" }>): void {
    if (!Object.hasOwn(this.replay.participants.clients, event.node)) return;
    for (let tries = 0; tries < maxSilentWakes && !this.hasHappened(event); tries++) {
      this.add({ kind: "wake", node: event.node }, event.at);
    }
  }

  private hasHappened(event: Extract<TraceEvent, { kind: "send" | "invoke" }>): boolean {
    if (event.kind === "send") return this.replay.inFlight.withId(event.id) !== undefined;
    return this.replay.history[event.op] !== undefined;
  }
}
