/** A learner's schedule in words, for following it by hand: what each move does, and which one is impossible or needless. */
import { playSchedule } from "../../seeds";
import type { Move } from "../../seeds";
import { ScheduleReplayer } from "../../seeds/replayer";
import { attempt, Shrinker } from "../../seeds/shrink";
import { tellMove } from "../../seeds/tell";
import type { Line } from "../../seeds/transcript";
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
/** How many moves may be played in search of those that are not needed. */
const shrinkMovesMax = 50_000;

/** Plays the moves up to the first one that is not possible. */
function follow(options: SimulateOptions, moves: readonly Move[]) {
  const replay = new ScheduleReplayer(playSchedule({ ...options, properties: [] }, { moves: [] }).participants);
  const played: Line[] = [];
  const lines: string[] = [];
  for (const move of moves) {
    const from = replay.events.length;
    const message = "nth" in move ? replay.inFlight.find(move)?.message : undefined;
    if (!replay.play(move)) break;
    const { event, effects } = tellMove(replay.events.slice(from));
    played.push(message === undefined ? { move } : { move, message });
    lines.push(["nth" in move ? `${event} (nth ${move.nth})` : event, ...shorter(effects)].join(", "));
  }
  return { replay, played, lines };
}

/** A save of a whole log hides what is sent in the same move, and so does a message that is written once for each receiver. */
function shorter(effects: readonly string[]): readonly string[] {
  const kept: string[] = [];
  let last: string | undefined;
  for (const effect of effects.filter((one) => !one.startsWith("saves ") || one.length <= saveMost)) {
    const [, message, to] = /^(sends .*) to (\S+)$/.exec(effect) ?? [];
    kept.push(message !== undefined && message === last ? `${kept.pop()} and ${to}` : effect);
    last = message;
  }
  return kept;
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

/** Moves that break `wrong` but are too many, with the first one marked that the failure does not need. */
export function longCase(wrong: SimulateOptions, moves: readonly Move[]): Case {
  if (moves.length > movesMost) return {};
  const { played, lines } = follow(wrong, moves);
  const { participants } = playSchedule(wrong, { moves: [] });
  const failing = attempt(participants, {}, played);
  const needed = failing ? new Shrinker(participants, failing, shrinkMovesMax).shrink().lines : played;
  if (needed.length === played.length) {
    const note =
      "You cannot shorten this schedule just by removing a move. A shorter one has to reach the goal in a different way.";
    return { note, calls: numberedSteps(lines) };
  }
  // The shrinker also replaces moves, so one that it has not kept may still be needed.
  const first = played.findIndex(
    (line, at) => !needed.includes(line) && attempt(participants, {}, played.toSpliced(at, 1)),
  );
  const marked = first < 0 ? lines : lines.with(first, `${lines[first]}   ✗ the goal does not depend on this`);
  return {
    note: `The goal does not depend on ${counted(played.length - needed.length, "move")} of this schedule.`,
    calls: numberedSteps(marked),
  };
}
