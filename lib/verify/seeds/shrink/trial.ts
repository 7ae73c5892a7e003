/**
 * A trial is one replay of a candidate schedule during shrinking. The schedule is a list of lines: recorded moves with
 * their metadata. Removing a move changes the numbers and contents of later messages (Raft's terms, for example), so a
 * line identifies its message by the step that sent it.
 */
import { sameData } from "../../../base/data/data";
import { kindOf } from "../../../base/step";
import type { SentMessage } from "../in-flight";
import type { Participants, ReplayFailure } from "../participants";
import { ScheduleReplayer } from "../replayer";
import type { Beginning, Move, Which } from "../schedule";
import type { TranscriptLine } from "../transcript";

/** A failing schedule: its initial conditions, its moves, and its failure (`wrong`). */
export interface FailingSchedule {
  readonly start: Beginning;
  readonly lines: readonly TranscriptLine[];
  readonly wrong: ReplayFailure;
}

/** How to play a move whose message's sending step was removed: `skip` it, or use a message of that kind (`alike`). */
export type OrphanPolicy = "skip" | "alike";

export class ShrinkTrial {
  readonly replay: ScheduleReplayer;
  /** The lines that have been played. `messages` has the message of each at the same index. */
  readonly played: TranscriptLine[] = [];
  private readonly messages: (SentMessage | undefined)[] = [];

  constructor(
    participants: Participants,
    readonly start: Beginning,
  ) {
    this.replay = new ScheduleReplayer(participants, start, { trace: false });
  }

  /** Plays a line; false if it is not possible. */
  follow(line: TranscriptLine, orphanPolicy: OrphanPolicy = "alike"): boolean {
    let { move } = line;
    let sent: SentMessage | undefined;
    // A move that concerns a message names it as the `nth` on its link.
    if ("nth" in move) {
      sent = this.messageOf(line, move, orphanPolicy);
      if (!sent || (line.needsDownReceiver && this.replay.isUp(sent.to))) return false;
      if (sent.nth !== move.nth) move = { ...move, nth: sent.nth };
    }
    if (!this.replay.play(move, line)) return false;
    this.played.push(line);
    this.messages.push(sent);
    return true;
  }

  /** The in-flight message that the line refers to in this replay. */
  messageOf(
    { message, sentBy }: TranscriptLine,
    messageRef: Which,
    orphanPolicy: OrphanPolicy,
  ): SentMessage | undefined {
    const { inFlight } = this.replay;
    if (message === undefined) return inFlight.find(messageRef);
    const kind = kindOf(message);
    const link = inFlight.on(messageRef.from, messageRef.to);
    let match: SentMessage | undefined;
    for (let index = link.length - 1; index >= 0; index--) {
      const sent = link[index]!;
      if (sent.copies === 0 || this.senderOf(sent) !== sentBy || kindOf(sent.message) !== kind) continue;
      // One step may send several messages of the same kind: prefer one with the recorded content.
      if (!match || !sameData(match.message, message)) match = sent;
      // `sentAt` is the number of the move that sent a message.
      if (link[index - 1]?.sentAt !== sent.sentAt) break;
    }
    if (match || orphanPolicy === "skip") return match;
    const sameKindMessages = link.filter((sent) => sent.copies > 0 && kindOf(sent.message) === kind);
    return (
      (sameKindMessages.length > 1 ? sameKindMessages.find((sent) => sameData(sent.message, message)) : undefined) ??
      sameKindMessages.at(-1)
    );
  }

  /** The line of the original run that corresponds to the step that sent the message; null for a first boot. */
  senderOf({ sentAt }: SentMessage): TranscriptLine | null {
    const line = this.played[sentAt - 1];
    return line ? (line.origin ?? line) : null;
  }

  /** The lines played, each with the message that it took in this run. */
  lines(): readonly TranscriptLine[] {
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
export function reproduceFailure(
  participants: Participants,
  start: Beginning,
  lines: readonly TranscriptLine[],
): FailingSchedule | undefined {
  const trial = new ShrinkTrial(participants, start);
  const { replay } = trial;
  for (const line of lines) if (!replay.wrong) trial.follow(line);
  replay.judgeHistory();
  return replay.wrong && replay.isInTime ? { start, lines: trial.lines(), wrong: replay.wrong } : undefined;
}

/** The size that shrinking minimises: a move counts once for itself, and once for each fault within it. */
export function weightOf(lines: readonly TranscriptLine[]): number {
  let weight = 0;
  for (const { move } of lines) {
    weight += 1;
    // In order: a crash within the step, a failed save, a corrupted message, and a disk that a crash damages.
    if ("effectsKept" in move) weight += 1;
    if ("saves" in move) weight += 1;
    if ("corrupted" in move) weight += 1;
    if ("saved" in move) weight += 1;
  }
  return weight;
}
