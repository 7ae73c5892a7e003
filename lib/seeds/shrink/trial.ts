/**
 * One try of a changed schedule. When a move is left out, terms and serial numbers shift, and later messages say
 * something else. A line therefore finds its message by the step that sent it, not by its number or its content.
 */
import { sameData } from "../../model/data";
import { kindOf } from "../../step";
import type { SentMessage } from "../in-flight";
import type { Participants, Wrong } from "../participants";
import { ScheduleReplayer } from "../replayer";
import type { Beginning, Move, Which } from "../schedule";
import type { Line } from "../transcript";

/** A schedule that goes wrong. */
export interface Failing {
  readonly start: Beginning;
  readonly lines: readonly Line[];
  readonly wrong: Wrong;
}

/** What a line does when the step that sent its message is gone: `skip` itself, or take a message that is `alike`. */
export type Orphans = "skip" | "alike";

export class Trial {
  readonly replay: ScheduleReplayer;
  /** The lines that were possible, and the message of each. */
  readonly played: Line[] = [];
  private readonly messages: (SentMessage | undefined)[] = [];

  constructor(
    participants: Participants,
    readonly start: Beginning,
  ) {
    this.replay = new ScheduleReplayer(participants, start, { trace: false });
  }

  /** Plays a line; false if it is not possible. */
  follow(line: Line, orphans: Orphans = "alike"): boolean {
    let { move } = line;
    let sent: SentMessage | undefined;
    if ("nth" in move) {
      sent = this.messageOf(line, move, orphans);
      if (!sent) return false;
      if (sent.nth !== move.nth) move = { ...move, nth: sent.nth };
    }
    if (!this.replay.play(move, line)) return false;
    this.played.push(line);
    this.messages.push(sent);
    return true;
  }

  /** The message that the line would take now. */
  messageOf({ message, sentBy }: Line, which: Which, orphans: Orphans): SentMessage | undefined {
    const { inFlight } = this.replay;
    if (message === undefined) return inFlight.find(which);
    const kind = kindOf(message);
    const link = inFlight.on(which.from, which.to);
    let own: SentMessage | undefined;
    for (let place = link.length - 1; place >= 0; place--) {
      const sent = link[place]!;
      if (sent.copies === 0 || this.senderOf(sent) !== sentBy || kindOf(sent.message) !== kind) continue;
      // One step may send several of a kind.
      if (!own || !sameData(own.message, message)) own = sent;
      if (link[place - 1]?.sentAt !== sent.sentAt) break;
    }
    if (own || orphans === "skip") return own;
    const alike = link.filter((sent) => sent.copies > 0 && kindOf(sent.message) === kind);
    return (alike.length > 1 ? alike.find((sent) => sameData(sent.message, message)) : undefined) ?? alike.at(-1);
  }

  /** The origin of the line in which the message was sent. */
  senderOf({ sentAt }: SentMessage): Line | null {
    const line = this.played[sentAt - 1];
    return line ? (line.origin ?? line) : null;
  }

  /** The lines played, each with the message that it took in this run. */
  lines(): readonly Line[] {
    return this.played.map((line, index) => {
      const sent = this.messages[index];
      const origin = line.origin ?? line;
      if (!sent) return line.origin ? line : { ...line, origin };
      const move = { ...line.move, nth: sent.nth } as Move;
      return { ...line, move, origin, message: sent.message, sentBy: this.senderOf(sent) };
    });
  }
}

/** Plays lines, skipping impossible ones. Undefined unless the run fails and meets its timing constraints, if any. */
export function attempt(participants: Participants, start: Beginning, lines: readonly Line[]): Failing | undefined {
  const trial = new Trial(participants, start);
  const { replay } = trial;
  for (const line of lines) if (!replay.wrong) trial.follow(line);
  return replay.wrong && replay.isInTime ? { start, lines: trial.lines(), wrong: replay.wrong } : undefined;
}

/** The size that shrinking minimises: a move counts once for itself, and once for each fault within it. */
export function weightOf(lines: readonly Line[]): number {
  let weight = 0;
  for (const { move } of lines) {
    weight += 1;
    if ("effectsKept" in move) weight += 1;
    if ("saves" in move) weight += 1;
    if ("corrupted" in move) weight += 1;
    if ("saved" in move) weight += 1;
  }
  return weight;
}
