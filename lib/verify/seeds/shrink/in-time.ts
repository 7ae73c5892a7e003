/**
 * Checks that a run which was shrunk without timing constraints could also fail in the simulator. Each of its moves
 * (`lines`) is played as early as allowed, after any omitted step that would be overdue by then, such as a heartbeat or
 * a retry. If that run fails too, the failure does not depend on an impossibly late timer or message.
 */
import type { Millis } from "../../../base/protocol";
import { Agenda, Clocks } from "../agenda";
import type { SentMessage } from "../in-flight";
import { nodeOf } from "../schedule";
import type { Timing } from "../timing";
import type { TranscriptLine } from "../transcript";
import type { Referee } from "./oracle";
import type { FailingSchedule, ShrinkTrial } from "./trial";

/** The timing constraints of the original run. */
export interface OriginalTiming {
  readonly timing: Timing;
  /** Whether a message that the run does not deliver need not arrive. A stored schedule may have left out its losses. */
  readonly isLossy: boolean;
  /** Whether moves keep their times, because handlers read their clocks. */
  readonly isPinned: boolean;
}

/** The maximum number of overdue moves that are inserted. */
const maxInsertedMoves = 2000;

/** @param referee decides whether a run has the original failure; it must have no timing constraints */
export function failsInTime(
  referee: Referee,
  { lines }: FailingSchedule,
  { timing, isLossy, isPinned }: OriginalTiming,
): boolean {
  // A fresh replay. `trial.follow` plays a move in it; "skip" refuses a move whose message is no longer sent.
  const trial = referee.begin();
  const { replay, played: playedMoves } = trial;
  const isUsedBySchedule = (sent: SentMessage): boolean =>
    lines.some(({ move, sentBy }) => sentBy === trial.senderOf(sent) && nodeOf(move) === sent.to);
  const times = [0];
  // The deadlines of pending messages and timers. Only a punctual node (no delays, a correct clock) has any.
  const agenda = new Agenda(
    replay,
    {
      ofMessage: (sent, sentMs) =>
        !timing.isPunctual(sent.to) || (isLossy && !isUsedBySchedule(sent))
          ? Infinity
          : sentMs + timing.latencyOf(sent.from, sent.to)[1],
      ofTimer: (node, { range }, setMs) => (timing.isPunctual(node) ? setMs + range[1] : Infinity),
    },
    times,
  );
  // Tracks the nodes' local clocks; `shownIn` stamps an inserted move with its node's reading.
  const clocks = new Clocks();
  const play = (line: TranscriptLine, atMs: Millis): boolean => trial.follow(line, "skip") && times.push(atMs) > 0;
  for (const line of lines) {
    clocks.note(nodeOf(line.move), line.move, line.atMs ?? 0);
    while (!replay.wrong && playedMoves.length < lines.length + maxInsertedMoves) {
      const nowMs = times.at(-1)!;
      const atMs = Math.max(nowMs, isPinned ? (line.atMs ?? 0) : earliestMs(trial, line, times, timing));
      const dueMove = agenda.next();
      // The due move may be this line itself: with pinned times, it can be due a little before its recorded time.
      if (!dueMove || dueMove.atMs >= atMs) {
        play(line, atMs);
        break;
      }
      const dueMs = Math.max(nowMs, dueMove.atMs);
      if (!play({ move: clocks.shownIn(nodeOf(dueMove.move), dueMove.move, dueMs), atMs: dueMs }, dueMs)) break;
    }
  }
  return referee.judge(trial, Infinity) !== undefined;
}

/** The earliest time at which the move's message can arrive or its timer fire. */
function earliestMs(trial: ShrinkTrial, line: TranscriptLine, timesByMove: readonly Millis[], timing: Timing): Millis {
  const { move } = line;
  const { replay } = trial;
  if (move.kind === "deliver") {
    const sent = trial.messageOf(line, move, "skip");
    return sent ? timesByMove[sent.sentAt]! + timing.latencyOf(move.from, move.to)[0] : 0;
  }
  const pendingTimer = move.kind === "timer" ? replay.setTimersOf(move.node).get(move.timer) : undefined;
  const timeout = move.kind === "wake" ? replay.timeoutOf(move.node) : undefined;
  return pendingTimer
    ? timesByMove[pendingTimer.since]! + pendingTimer.range[0]
    : timeout
      ? timesByMove[timeout.since]! + timeout.ms
      : 0;
}
