/**
 * Whether a failure is possible in the simulation's time, once the steps that were left out as irrelevant are put
 * back: heartbeats, retries, other clients. Each move is made as early as it may be, and whatever would be overdue by
 * then happens first. If that run fails too, the short one does not rest on a timer or a message that is too late.
 */
import type { Millis } from "../../protocol";
import { Agenda, Clocks } from "../agenda";
import type { SentMessage } from "../in-flight";
import { nodeOf } from "../schedule";
import type { Timing } from "../timing";
import type { Line } from "../transcript";
import type { Referee } from "./referee";
import type { Failing, Trial } from "./trial";

/** The timing constraints of the original run. */
export interface Promised {
  readonly timing: Timing;
  /** Whether the original run lost messages. If so, a message that no line delivers need not arrive. */
  readonly isLossy: boolean;
  /** Whether moves keep their times, because handlers read their clocks. */
  readonly isPinned: boolean;
}

/** The maximum number of moves that are put back. */
const addedMax = 2000;

/** @param referee a referee without timing constraints */
export function failsInTime(referee: Referee, { lines }: Failing, { timing, isLossy, isPinned }: Promised): boolean {
  const trial = referee.begin();
  const { replay, played } = trial;
  const isTaken = (sent: SentMessage): boolean =>
    lines.some(({ move, sentBy }) => sentBy === trial.senderOf(sent) && nodeOf(move) === sent.to);
  const times = [0];
  const agenda = new Agenda(
    replay,
    {
      ofMessage: (sent, sentMs) =>
        !timing.isPunctual(sent.to) || (isLossy && !isTaken(sent))
          ? Infinity
          : sentMs + timing.latencyOf(sent.from, sent.to)[1],
      ofTimer: (node, { range }, setMs) => (timing.isPunctual(node) ? setMs + range[1] : Infinity),
    },
    times,
  );
  const clocks = new Clocks();
  const play = (line: Line, atMs: Millis): boolean => trial.follow(line, "skip") && times.push(atMs) > 0;
  for (const line of lines) {
    clocks.note(nodeOf(line.move), line.move, line.atMs ?? 0);
    while (!replay.wrong && played.length < lines.length + addedMax) {
      const nowMs = times.at(-1)!;
      const atMs = Math.max(nowMs, isPinned ? (line.atMs ?? 0) : earliestMs(trial, line, times, timing));
      const due = agenda.next();
      // The due move may be this line itself: with pinned times, it can be due a little before its recorded time.
      if (!due || due.atMs >= atMs) {
        play(line, atMs);
        break;
      }
      const dueMs = Math.max(nowMs, due.atMs);
      if (!play({ move: clocks.shownIn(nodeOf(due.move), due.move, dueMs), atMs: dueMs }, dueMs)) break;
    }
  }
  return referee.judge(trial, Infinity) !== undefined;
}

function earliestMs(trial: Trial, line: Line, times: readonly Millis[], timing: Timing): Millis {
  const { move } = line;
  const { replay } = trial;
  if (move.kind === "deliver") {
    const sent = trial.messageOf(line, move, "skip");
    return sent ? times[sent.sentAt]! + timing.latencyOf(move.from, move.to)[0] : 0;
  }
  const set = move.kind === "timer" ? replay.setTimersOf(move.node).get(move.timer) : undefined;
  const timeout = move.kind === "wake" ? replay.timeoutOf(move.node) : undefined;
  return set ? times[set.since]! + set.range[0] : timeout ? times[timeout.since]! + timeout.ms : 0;
}
