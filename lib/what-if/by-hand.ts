/**
 * Stepping through a run by hand: nothing happens by itself, and at each step the reader chooses what comes
 * next. It begins in any run that counts steps, such as a counterexample, or in one that has only just begun.
 */
import { canonical } from "../model/data";
import { gist } from "../draw/words";
import type { Data, Property } from "../protocol";
import { nextMoves } from "../seeds/next-moves";
import type { Prefix } from "../seeds/prefix";
import { ScheduleReplayer } from "../seeds/replayer";
import type { Move } from "../seeds/schedule";
import { ScheduledRun } from "../seeds/shrunk-run";
import type { Traced } from "../trace/replay";
import type { NextStep, Outlook, Standing } from "./messages";

/** Whether a run can be continued by hand: its steps are moves, and not moments of a simulation. */
export function isPlayable(run: Traced): boolean {
  return run instanceof ScheduledRun || run.trace.time === "steps";
}

function replayOf({ participants, schedule }: Prefix): ScheduleReplayer {
  const replay = new ScheduleReplayer(participants, schedule);
  for (const move of schedule.moves) replay.play(move);
  return replay;
}

/** What can happen after the last move of a schedule. */
export function nextStep(prefix: Prefix): Pick<NextStep, "moves" | "standings"> {
  const replay = replayOf(prefix);
  const standing = ({ kind, name }: Property): Standing["state"] => {
    if (kind === "canAlwaysReach") return "not known here";
    if (kind === "sometimes") return replay.neverHeld.includes(name) ? "not yet" : "holds";
    return replay.wrong?.name === name ? "broken" : "holds";
  };
  return {
    moves: labelled(replay),
    standings: prefix.participants.properties.map((property) => ({
      property: property.name,
      state: standing(property),
    })),
  };
}

/** @param message the label of the move's message */
function labelOf(move: Move, message: string): string {
  switch (move.kind) {
    case "deliver":
      return `${move.to} receives “${message}” from ${move.from}`;
    case "drop":
    case "duplicate":
      return `“${message}” from ${move.from} to ${move.to} is ${move.kind === "drop" ? "lost" : "duplicated"}`;
    case "timer":
      return `${move.node}'s “${move.timer}” timer fires`;
    case "wake":
      return `${move.node} stops waiting`;
    default:
      return `${move.node} ${move.kind === "crash" ? "crashes" : "restarts"}`;
  }
}

/** The message that a move is about. */
function messageOf(move: Move, events: Traced["trace"]["events"]): Data {
  if (!("nth" in move)) return null;
  const sent = events.filter((event) => event.kind === "send" && event.node === move.from && event.to === move.to);
  const event = sent[move.nth - 1];
  return event?.kind === "send" ? event.message : null;
}

/** A move of a run in a few words: `B receives “Vote (term 2)” from A`. */
export function moveLabel({ schedule, trace }: ScheduledRun, index: number): string {
  const move = schedule.moves[index]!;
  return labelOf(move, gist(messageOf(move, trace.events)));
}

/** Messages on one link that would have the same label are numbered, the oldest first. */
function labelled(replay: ScheduleReplayer): NextStep["moves"] {
  const moves = nextMoves(replay).map((next) => ({
    ...next,
    label: labelOf(next.move, gist(messageOf(next.move, replay.events))),
  }));
  return moves.map((next) => {
    const alike = moves.filter(({ label }) => label === next.label);
    return alike.length === 1
      ? next
      : { ...next, label: `${next.label} (${alike.indexOf(next) + 1} of ${alike.length})` };
  });
}

/** The run with more moves at its end. */
export function playOn({ participants, schedule }: Prefix, moves: readonly Move[]): ScheduledRun {
  return new ScheduledRun(participants, { ...schedule, moves: [...schedule.moves, ...moves] }, "played by hand");
}

/** The number of messages that one `onward` move delivers at most, so that the reader need not deliver each. */
const onwardMost = 12;

/** What a network without faults would do next: messages arrive in the order in which they were sent. */
export function asTheNetworkWould(prefix: Prefix, most = onwardMost): readonly Move[] {
  const replay = replayOf(prefix);
  const moves: Move[] = [];
  while (moves.length < most) {
    const next = nextMoves(replay).find(
      ({ isFault, impossible, move }) => !isFault && !impossible && move.kind === "deliver",
    );
    if (!next || !replay.play(next.move)) break;
    moves.push(next.move);
  }
  return moves;
}

/**
 * Looks for the fewest steps after which a property fails, without any further fault.
 * @param runsMost how many runs are played at most
 */
export function canGoWrong(prefix: Prefix, runsMost = 4000): Omit<Outlook, "kind"> {
  const { participants, schedule } = prefix;
  const seen = new Set<string>();
  let level: readonly (readonly Move[])[] = [[]];
  let runs = 0;
  for (let steps = 0; level.length > 0; steps++) {
    const next: (readonly Move[])[] = [];
    for (const moves of level) {
      if (++runs > runsMost) return { tried: steps - 1 };
      const replay = replayOf({ participants, schedule: { ...schedule, moves: [...schedule.moves, ...moves] } });
      if (replay.wrong) return { steps, tried: steps };
      const state = stateText(replay, moves);
      if (seen.has(state)) continue;
      seen.add(state);
      for (const { move, isFault, impossible } of nextMoves(replay))
        if (!isFault && !impossible) next.push([...moves, move]);
    }
    level = next;
  }
  return {};
}

/** A key for deduplicating states: everything that determines the next moves or that a property can read. */
function stateText(replay: ScheduleReplayer, moves: readonly Move[]): string {
  const { now, participants, events, world } = replay;
  const states = participants.nodes.map((node) => [
    world.state(node),
    world.saved(node),
    replay.timersOf(node),
    replay.isUp(node),
  ]);
  const messages = replay.messages.map((message) => canonical(message));
  const isAnyOrdered = replay.messages.some(({ from, to }) => participants.isOrdered(from, to));
  // In order: a property may ask what had returned before another operation began.
  const operations = events.flatMap((event) => {
    if (event.kind === "invoke") return [[event.node, event.operation]];
    return event.kind === "complete" ? [[event.op, event.result]] : [];
  });
  // A script's state follows from the messages that it received, and from when its waits timed out.
  const deliveries = events
    .filter((event) => event.kind === "deliver")
    .filter(({ node }) => Object.hasOwn(participants.clients, node));
  const given = deliveries.map(({ node, from, message }) => [node, from, message]);
  const first = now - moves.length + 1;
  const wakes = moves.flatMap((move, index) =>
    move.kind === "wake" ? [[move.node, deliveries.filter(({ at }) => at < first + index).length]] : [],
  );
  return canonical([states, isAnyOrdered ? messages : messages.toSorted(), operations, given, wakes]);
}
