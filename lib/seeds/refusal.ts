/** Error messages for impossible moves, which are common in hand-written schedules. */
import type { NodeId } from "../protocol";
import { counted } from "../text/plural";
import type { Move, Which } from "./schedule";
import type { ScheduleReplayer } from "./replayer";

/** One clause without a full stop, about a move that `replay` has just refused. */
export function whyNot(replay: ScheduleReplayer, move: Move): string {
  if (replay.wrong) return `the run has ended: ${replay.wrong.sentence}`;
  return `it is not possible at this point: ${reason(replay, move)}`;
}

function reason(replay: ScheduleReplayer, move: Move): string {
  const { nodes } = replay.participants;
  const named = "from" in move ? [move.from, move.to] : [move.node];
  const stranger = named.find((node) => !nodes.includes(node));
  if (stranger !== undefined) return `there is no node ${stranger}; there are ${nodes.join(", ")}`;
  switch (move.kind) {
    case "deliver":
    case "drop":
    case "duplicate":
      return whyNoMessage(replay, move);
    case "timer":
      return whyNoTimer(replay, move.node, move.timer);
    case "restart":
      return replay.isUp(move.node) ? `${move.node} is running` : `${move.node} is a script, which cannot restart`;
    case "crash":
      return `${move.node} is already down`;
    case "wake":
      return `${move.node} has no script that is waiting`;
  }
}

function whyNoMessage(replay: ScheduleReplayer, which: Which): string {
  const { from, to, nth } = which;
  const kinds = replay.inFlight.sentOn(from, to);
  if (nth > kinds.length) return `${from} has sent ${to} ${messages(kinds)} so far`;
  if (nth < 1) return "messages are counted from 1";
  if (!replay.inFlight.find(which)) return "this message has already arrived or been dropped";
  if (!replay.isUp(to)) return `${to} is down`;
  return "the link is ordered, and an earlier message is still on its way";
}

function whyNoTimer(replay: ScheduleReplayer, node: NodeId, timer: string): string {
  if (!replay.isUp(node)) return `${node} is down`;
  const running = replay.timersOf(node);
  return `${node} has not set the timer ${timer}; ${running.length === 0 ? "it has set none" : `it has set ${running.join(", ")}`}`;
}

/** Formats the number of messages and the kinds of the last few, since a wrong `nth` is usually a miscount. */
function messages(kinds: readonly string[]): string {
  if (kinds.length === 0) return "nothing";
  const last = kinds.slice(-6).join(", ");
  return `${counted(kinds.length, "message")} (${kinds.length > 6 ? "… " : ""}${last})`;
}
