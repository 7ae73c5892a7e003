/**
 * A learner's schedule in words, for following it by hand: what each move does, and which one is impossible or
 * needless.
 */
import { playSchedule } from "../../seeds";
import type { Move } from "../../seeds";
import { ScheduleReplayer } from "../../seeds/replayer";
import { describeMove } from "../../trace/describe";
import type { SimulateOptions } from "../../sim";
import { kindOf } from "../../step";
import { counted } from "../../verify/explore/limits";
import { codeText, numberedSteps } from "./call-text";
import type { Outcome } from "../exercise";

type Case = Pick<Outcome, "calls" | "note">;

/** Nobody follows a longer schedule by hand. */
const movesMost = 80;
const listedMost = 12;
const saveMost = 128;

/** Plays the moves up to the first one that is not possible. */
function follow(options: SimulateOptions, moves: readonly Move[]) {
  const replay = new ScheduleReplayer(playSchedule({ ...options, properties: [] }, { moves: [] }).participants);
  const lines: string[] = [];
  for (const move of moves) {
    const from = replay.events.length;
    if (!replay.play(move)) break;
    const { event, effects } = describeMove(replay.events.slice(from));
    lines.push(["nth" in move ? `${event} (nth ${move.nth})` : event, ...shorter(effects)].join(", "));
  }
  return { replay, lines };
}

/** Drops long saves, which would hide the messages sent in the same move. */
function shorter(effects: readonly string[]): readonly string[] {
  return effects.filter((one) => !one.startsWith("saves ") || one.length <= saveMost);
}

function listed(items: readonly string[]): string {
  const more = items.length > listedMost ? `, and ${items.length - listedMost} more` : "";
  return items.length === 0 ? "none" : `${items.slice(0, listedMost).join(", ")}${more}`;
}

const messagesOf = ({ inFlight }: ScheduleReplayer): string =>
  listed(inFlight.pending.map(({ message, from, to, nth }) => `${kindOf(message)} from ${from} to ${to} (nth ${nth})`));

const timersOf = (replay: ScheduleReplayer): string =>
  listed(replay.participants.nodes.flatMap((node) => replay.timersOf(node).map((timer) => `${node}'s "${timer}"`)));

/** A line for each move, and the messages that have not arrived at the end. */
export function scheduleText(
  options: SimulateOptions,
  moves: readonly Move[],
): { lines: readonly string[]; onTheirWay: string } {
  const { replay, lines } = follow(options, moves);
  return { lines, onTheirWay: messagesOf(replay) };
}

/** The moves up to the first one that is not possible, and what could happen in its place. */
export function impossibleCase(options: SimulateOptions, moves: readonly Move[]): Case {
  const { replay, lines } = follow(options, moves.slice(0, movesMost));
  const move = moves[lines.length];
  if (move === undefined || lines.length === movesMost) return {};
  return {
    calls: [
      ...numberedSteps([...lines, `${codeText(move as never)}   ✗ not possible`]),
      `       Messages on their way at this point: ${messagesOf(replay)}`,
      `       Timers that are set: ${timersOf(replay)}`,
    ],
  };
}

/** Moves that break `wrong` but are too many, with those marked that can be left out together. */
export function longCase(wrong: SimulateOptions, moves: readonly Move[]): Case {
  if (moves.length > movesMost) return {};
  const { lines } = follow(wrong, moves);
  const breaks = (places: readonly number[]): boolean => {
    try {
      return playSchedule(wrong, { moves: places.map((at) => moves[at]!) }).property !== undefined;
    } catch (error) {
      if (error instanceof RangeError) return false;
      throw error;
    }
  };
  const all = [...moves.keys()];
  let needed = all.slice(0, all.findIndex((last) => breaks(all.slice(0, last + 1))) + 1);
  // From the end, so that a move goes before those that it depends on.
  for (const at of needed.toReversed()) {
    const others = needed.filter((one) => one !== at);
    if (breaks(others)) needed = others;
  }
  if (needed.length === moves.length) {
    const note =
      "You cannot shorten this schedule just by removing a move. A shorter one has to reach the goal in a different way.";
    return { note, calls: numberedSteps(lines) };
  }
  const marked = lines.map((line, at) => (needed.includes(at) ? line : `${line}   ✗ the goal does not depend on this`));
  return {
    note: `The goal does not depend on ${counted(moves.length - needed.length, "move")} of this schedule.`,
    calls: numberedSteps(marked),
  };
}
