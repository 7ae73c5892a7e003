/** What can happen next in an exactly scheduled run, and what cannot, with the reason. */
import { messageText } from "../trace/brief";
import { whyNot } from "./refusal";
import type { Move, NextMove } from "./schedule";
import type { ScheduleReplayer } from "./replayer";

/** Every move, those that need no fault first: messages in the order in which they were sent, then timers. */
export function nextMoves(replay: ScheduleReplayer): readonly NextMove[] {
  if (replay.wrong) return [];
  const { pending } = replay.inFlight;
  const own = Object.keys(replay.participants.protocols);
  const running = own.filter((node) => replay.isUp(node));
  const down = own.filter((node) => !replay.isUp(node));
  const waiting = Object.keys(replay.participants.clients).filter((node) => replay.timeoutOf(node) !== undefined);
  const moves: NextMove[] = [];
  const add = (move: Move, text: string, isFault = false): void => void moves.push({ move, text, isFault });
  for (const sent of pending) {
    const { from, to, nth, message } = sent;
    const text = `${to} receives ${messageText(message)} from ${from}`;
    const move = { kind: "deliver", from, to, nth } as const;
    if (replay.isUp(to) && replay.inFlight.mayArrive(sent)) add(move, text);
    else moves.push({ move, text, isFault: false, impossible: whyNot(replay, move).replace(/^.*?: /, "") });
  }
  for (const node of running) {
    for (const timer of replay.timersOf(node)) add({ kind: "timer", node, timer }, `${node}'s timer ${timer} fires`);
  }
  for (const node of waiting) add({ kind: "wake", node }, `${node} stops waiting for a reply`);
  for (const node of down) add({ kind: "restart", node }, `${node} restarts`);
  for (const node of running) add({ kind: "crash", node }, `${node} crashes`, true);
  for (const { from, to, nth, message } of pending) {
    const text = `${messageText(message)} from ${from} to ${to}`;
    add({ kind: "drop", from, to, nth }, `${text} is lost`, true);
    add({ kind: "duplicate", from, to, nth }, `${text} is duplicated`, true);
  }
  return moves;
}
