/** A run up to one of its events, as a schedule that can go on in any way. */
import type { Traced } from "../trace/replay";
import { untimed } from "./participants";
import type { Participants } from "./participants";
import type { Move, Schedule } from "./schedule";
import { ScheduledRun, scheduleOf } from "./shrunk-run";
import { transcribe } from "./transcript";

/** The first moves of a run, and its participants. */
export interface Prefix {
  readonly participants: Participants;
  readonly schedule: Schedule;
}

/** A run up to an event of its trace, with all that belongs to the same step. */
export function prefixOf(run: Traced, event: number): Prefix {
  const { trace, protocols } = run;
  const at = trace.events[event]?.at ?? 0;
  if (run instanceof ScheduledRun) {
    const { participants, schedule } = run;
    const isTimed = trace.time === "ms";
    const moves = isTimed ? schedule.moves.filter(({ atMs = 0 }) => atMs <= at) : schedule.moves.slice(0, at);
    return { participants: untimed(participants), schedule: { ...schedule, moves: moves.map(withoutTime) } };
  }
  const { watched = [], isOrdered = false } = run;
  const participants: Participants = {
    nodes: trace.nodes,
    protocols,
    clients: {},
    seed: 1,
    properties: watched,
    isOrdered: () => isOrdered,
  };
  const events = trace.events.filter((each) => each.at <= at && each.kind !== "violation" && each.kind !== "fail");
  const { start, lines } = transcribe({ ...trace, events }, participants);
  return { participants, schedule: scheduleOf(participants, { start, lines }) };
}

function withoutTime(move: Move): Move {
  const { atMs: _, ...others } = move;
  return others as Move;
}
