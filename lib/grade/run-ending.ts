/** What the events of a failing run do not show: the states at its end, and how a run that is stuck goes on. */
import type { Data, NodeId } from "../protocol";
import { ScheduledRun } from "../seeds";
import type { Move } from "../seeds";
import { nextMoves } from "../seeds/next-moves";
import { prefixOf } from "../seeds/prefix";
import { ScheduleReplayer } from "../seeds/replayer";
import type { Traced } from "../trace/replay";
import { dataText } from "../trace/text";
import type { Outcome } from "./exercise";

/** More than this hides the run. */
const stateMost = 320;
const statesMost = 1000;
const movesAddedMost = 16;

type States = { readonly [node: NodeId]: unknown };

/** The states at the end of a run, as far as they are short. Of a long one, the fields that its protocol draws. */
export function statesNote({ protocols }: Traced, states: States): Pick<Outcome, "note"> {
  const texts = Object.entries(protocols).flatMap(([node, protocol]) => {
    const state = (states[node] ?? null) as Data;
    if (state === null) return [`${node} is down`];
    const whole = dataText(state);
    const text = whole.length <= stateMost ? whole : dataText((protocol.view?.(state as never).fields ?? {}) as Data);
    return text === "{}" || text.length > stateMost ? [] : [`${node} has ${text}`];
  });
  const note = `At the end of the run below, ${texts.join("; ")}.`;
  return texts.length === 0 || note.length > statesMost ? {} : { note };
}

/** Plays a run again, whatever goes wrong in it. */
function replayed(traced: Traced) {
  const { participants: watched, schedule } = prefixOf(traced, traced.trace.events.length - 1);
  const participants = { ...watched, properties: [] };
  const replay = new ScheduleReplayer(participants, schedule, { trace: false });
  return schedule.moves.every((move) => replay.play(move)) ? { replay, schedule } : undefined;
}

const statesIn = ({ world }: ScheduleReplayer): States =>
  Object.fromEntries(world.nodes.map((node) => [node, world.state(node)]));

/** The same for a run by an exact schedule, or from the checker. */
export function endingOf(traced: Traced): Pick<Outcome, "note"> {
  const { replay } = replayed(traced) ?? {};
  return replay === undefined || replay.isOver ? {} : statesNote(traced, statesIn(replay));
}

/**
 * A run is stuck long before that can be seen. This lets it go on without faults: messages arrive in their order, and
 * when none is left, the timer fires that is due first.
 * @param mayRestart whether a node that is down starts again
 * @returns the longer run, and after how many of its moves it was stuck
 */
export function goneOn(traced: Traced, mayRestart: boolean): { run: ScheduledRun; stuckAfter: number } | undefined {
  const { replay, schedule } = replayed(traced) ?? {};
  if (replay === undefined || schedule === undefined) return undefined;
  const moves = [...schedule.moves];
  const times = new Map<number, number>();
  let nowMs = 0;
  const dueMs = (move: Move): number => {
    const timer = move.kind === "timer" ? replay.timerOf(move.node, move.timer) : undefined;
    return timer === undefined ? -1 : (times.get(timer.since) ?? 0) + timer.range[1];
  };
  for (let added = 0; added < movesAddedMost; added++) {
    const [next] = nextMoves(replay)
      .filter(({ move, isFault, impossible }) => !isFault && !impossible && (mayRestart || move.kind !== "restart"))
      .map(({ move }) => move)
      .toSorted((one, other) => dueMs(one) - dueMs(other));
    if (next === undefined) break;
    nowMs = Math.max(nowMs, dueMs(next));
    replay.play(next);
    times.set(moves.push(next), nowMs);
  }
  if (moves.length === schedule.moves.length) return undefined;
  const run = new ScheduledRun(replay.participants, { ...schedule, moves }, "a run that is stuck");
  return { run, stuckAfter: schedule.moves.length };
}
