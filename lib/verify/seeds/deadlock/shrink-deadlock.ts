/**
 * Finds the deadlock of a simulation, and shrinks it. Leaving a move out of such a run leaves its message or timer
 * pending, so each candidate is first played to its end.
 */
import { simulateOnce } from "../../../sim/simulate";
import type { SimulateOptions } from "../../../sim";
import { participantsOf } from "../options";
import type { CheckSeedsOptions } from "../options";
import type { Participants, ReplayFailure } from "../participants";
import type { ScheduleReplayer } from "../replayer";
import type { Move, Schedule } from "../schedule";
import { ShrinkBudget } from "../shrink/oracle";
import { Shrinker } from "../shrink/shrinker";
import { defaultMovesMax } from "../shrink/strategy";
import type { SmallestFailure } from "../shrink/strategy";
import { ShrinkTrial, weightOf } from "../shrink/trial";
import type { FailingSchedule } from "../shrink/trial";
import { eventCount } from "../size";
import { transcribe } from "../transcript";
import type { Transcript } from "../transcript";
import { deadlockOf, timeoutsOf } from "./deadlock";
import { declaredBoundsOf } from "./declared-bounds";
import type { DeclaredBounds } from "./declared-bounds";

interface Deadlock {
  readonly participants: Participants;
  readonly bounds: DeclaredBounds;
  readonly failing: FailingSchedule;
  /** The number of events in the simulation. */
  readonly size: number;
}

const movesOf = ({ start, lines }: Transcript): Schedule => ({ ...start, moves: lines.map(({ move }) => move) });

/** Simulates again with a trace, and returns the run as a schedule if it refutes a goal. */
export function findDeadlock(
  simulation: SimulateOptions,
  time: CheckSeedsOptions["time"] = "asynchronous",
): Deadlock | undefined {
  const { trace, options, protocols } = simulateOnce({ ...simulation, trace: true });
  const participants = participantsOf(options, time);
  const bounds = declaredBoundsOf(simulation, Object.values(protocols));
  const transcript = transcribe(trace, participants, { withLossesAtDownNodes: true });
  // `explore` has no clock faults, so a run that may depend on one is outside the bounds.
  if (readsClocks(transcript) && options.faults?.some(({ kind }) => kind === "clock")) return undefined;
  const wrong = deadlockOf(participants, movesOf(transcript), bounds);
  return wrong && { participants, bounds, failing: { ...transcript, wrong }, size: eventCount(trace) };
}

const readsClocks = ({ start, lines }: Transcript): boolean =>
  [...Object.values(start.boots ?? {}), ...lines.map(({ move }) => move)].some((step) => "clockMs" in step);

/** Shrinks the deadlock of each simulation, and returns the smallest. */
export function shrinkSmallestDeadlock(
  simulations: readonly SimulateOptions[],
  time: CheckSeedsOptions["time"],
  maxMoves: number,
): SmallestFailure | undefined {
  const budget = new ShrinkBudget(Math.min(maxMoves, defaultMovesMax));
  const candidates = simulations.flatMap((simulation, place) => {
    const deadlock = findDeadlock(simulation, time);
    if (!deadlock) return [];
    // Moves that read a clock must keep their order and their times.
    const isPinned = readsClocks(deadlock.failing);
    const failing = isPinned ? deadlock.failing : shrink(deadlock, budget);
    const effort = { from: deadlock.size, tries: budget.tries, isMinimal: !isPinned && !budget.isSpent };
    return { place, participants: deadlock.participants, failing, effort };
  });
  return candidates.toSorted((left, right) => weightOf(left.failing.lines) - weightOf(right.failing.lines))[0];
}

/** A run of at most this many moves also gets the costlier removal of pairs. */
const maxMovesForPairs = 20;

function shrink({ participants, bounds, failing }: Deadlock, budget: ShrinkBudget): FailingSchedule {
  const { start, wrong } = failing;
  let bestWeight = weightOf(failing.lines);
  // Plays a candidate to its end without further faults, and returns its deadlock if it is smaller than the best.
  const wrongOf = (trial: ShrinkTrial): ReplayFailure | undefined => {
    while (trial.played.length < bestWeight) {
      const move = nextMove(trial.replay);
      if (!move || !trial.follow({ move })) break;
    }
    const weight = weightOf(trial.played);
    if (weight >= bestWeight || trial.replay.readsClock || !trial.replay.isInTime) return undefined;
    const failure = deadlockOf(participants, movesOf({ start, lines: trial.lines() }), bounds);
    if (failure?.name === wrong.name) bestWeight = weight;
    return failure;
  };
  // A first trial links each message to the step that sent it, which the shrinker needs.
  const original = new ShrinkTrial(participants, start);
  for (const line of failing.lines) original.follow(line);
  const linked = { start, wrong, lines: original.lines() };
  return new Shrinker(participants, linked, budget, { wrongOf }).shrink(maxMovesForPairs);
}

/** The oldest message that can arrive, or else the shortest timer. */
function nextMove(replay: ScheduleReplayer): Move | undefined {
  const message = replay.inFlight.pending.find(({ to }) => replay.isUp(to));
  if (message) return { kind: "deliver", from: message.from, to: message.to, nth: message.nth };
  return timeoutsOf(replay).toSorted((left, right) => left.range[1] - right.range[1])[0]?.move;
}
