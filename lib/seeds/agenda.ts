/** Lets time pass in an exactly scheduled run: knows when each move was made, and which move is due next. */
import type { Millis, NodeId } from "../protocol";
import type { SentMessage } from "./in-flight";
import type { SetTimer } from "./participants";
import type { ScheduleReplayer } from "./replayer";
import type { Move } from "./schedule";

/** The due times of messages and timers; Infinity for never. Each is computed once. */
export interface Deadlines {
  ofMessage(sent: SentMessage, sentMs: Millis): Millis;
  ofTimer(node: NodeId, set: SetTimer, setMs: Millis): Millis;
}

/** A move, and its time. */
export interface Due {
  readonly move: Move;
  readonly atMs: Millis;
}

export class Agenda {
  private messages: { readonly sent: SentMessage; readonly atMs: Millis }[] = [];
  private seen = 0;
  private readonly timers = new Map<object, Millis>();

  constructor(
    private readonly replay: ScheduleReplayer,
    private readonly deadlines: Deadlines,
    /** The time of each move so far, starting with the boot. The caller appends to it after playing a move. */
    readonly times: Millis[],
  ) {}

  /** The earliest thing that is due. A message that finds its receiver down is lost. */
  next(): Due | undefined {
    const [message, timer] = [this.nextMessage(), this.nextTimer()];
    return message && (!timer || message.atMs <= timer.atMs) ? message : timer;
  }

  private nextMessage(): Due | undefined {
    const { inFlight } = this.replay;
    for (let sent; (sent = inFlight.withId(this.seen + 1)); this.seen++) {
      const atMs = sent.copies > 0 ? this.deadlines.ofMessage(sent, this.times[sent.sentAt]!) : Infinity;
      if (atMs < Infinity) this.messages.push({ sent, atMs });
    }
    this.messages = this.messages.filter(({ sent }) => sent.copies > 0);
    let [first] = this.messages;
    if (!first) return undefined;
    for (const each of this.messages) if (each.atMs < first.atMs) first = each;
    const { from, to } = first.sent;
    // On an ordered link, an older message goes first.
    const { nth } = inFlight.mayArrive(first.sent) ? first.sent : inFlight.on(from, to).find((one) => one.copies > 0)!;
    return { move: { kind: this.replay.isUp(to) ? "deliver" : "drop", from, to, nth }, atMs: first.atMs };
  }

  private nextTimer(): Due | undefined {
    const { replay, timers, times } = this;
    let first: Due | undefined;
    for (const node of replay.participants.nodes) {
      for (const [timer, set] of replay.setTimersOf(node)) {
        let atMs = timers.get(set);
        if (atMs === undefined) timers.set(set, (atMs = this.deadlines.ofTimer(node, set, times[set.since]!)));
        if (atMs < (first?.atMs ?? Infinity)) first = { move: { kind: "timer", node, timer }, atMs };
      }
      const timeout = replay.timeoutOf(node);
      const atMs = timeout ? times[timeout.since]! + timeout.ms : Infinity;
      if (atMs < (first?.atMs ?? Infinity)) first = { move: { kind: "wake", node }, atMs };
    }
    return first;
  }
}

/** The nodes' own clocks, as far as the moves so far have shown them. */
export class Clocks {
  private readonly aheadMs = new Map<NodeId, Millis>();

  note(node: NodeId, move: Move, atMs: Millis): void {
    if ("clockMs" in move && move.clockMs !== undefined) this.aheadMs.set(node, move.clockMs - atMs);
  }

  /** Adds the node's local time to the move. */
  shownIn(node: NodeId, move: Move, atMs: Millis): Move {
    const runsHandler = move.kind === "deliver" || move.kind === "timer" || move.kind === "restart";
    return runsHandler ? { ...move, clockMs: atMs + (this.aheadMs.get(node) ?? 0) } : move;
  }
}
