/**
 * Finds the consequences of a move that the reader chose by hand. The run stops right after that move, so it is
 * continued internally with the original's remaining moves, and then compared with the original. A move is one choice
 * of what happens next, such as a delivery or a crash; a `Prefix` is a run's nodes and its moves so far.
 */
import { canonical } from "../model/data";
import type { Prefix } from "../seeds/prefix";
import { ScheduleReplayer } from "../seeds/replayer";
import type { Move } from "../seeds/schedule";
import type { ScheduledRun } from "../seeds/shrunk-run";
import { inOrderDeliveries, extendRun } from "./by-hand";
import { differencesBetween } from "./difference";
import type { Difference } from "./messages";

/** The limit on deliveries when a run is continued, since some protocols never stop sending. */
const maxDeliveries = 200;

/** Identifies a move across runs. A message is identified by its link and its number (`nth`) on that link. */
const keyOf = (move: Move): string =>
  canonical(
    "nth" in move ? [move.kind, move.from, move.to, move.nth] : [move.kind, move.node, "timer" in move && move.timer],
  );

/**
 * The original run's moves that the reader has not made and that are still possible. They include its faults, without
 * which any change would seem to prevent the original failure.
 */
function remainingMoves(original: Prefix, { participants, schedule }: Prefix): readonly Move[] {
  const replay = new ScheduleReplayer(participants, schedule, { trace: false });
  for (const move of schedule.moves) replay.play(move);
  const playedKeys = schedule.moves.map(keyOf);
  return original.schedule.moves.filter((move) => {
    const index = playedKeys.indexOf(keyOf(move));
    if (index >= 0) playedKeys.splice(index, 1);
    return index < 0 && replay.play(move);
  });
}

/** The run after these moves, and after all messages that are then on their way have arrived. */
function playAndDrain({ participants, schedule }: Prefix, moves: readonly Move[]): ScheduledRun {
  const prefix = { participants, schedule: { ...schedule, moves: [...schedule.moves, ...moves] } };
  return extendRun(prefix, inOrderDeliveries(prefix, maxDeliveries));
}

/**
 * Compares a run played by hand with the original. The reader does not see the run's continuation, so each difference
 * links to the first differing step.
 */
export function differencesByHand(original: Prefix, run: ScheduledRun): readonly Difference[] {
  const [originalKeys, chosenKeys] = [original.schedule.moves.map(keyOf), run.schedule.moves.map(keyOf)];
  const divergenceIndex = chosenKeys.findIndex((key, index) => key !== originalKeys[index]);
  if (divergenceIndex < 0) return [];
  // The original has no steps left to compare with, so leave out differences in states and delays (`onlyNews`).
  if (divergenceIndex === originalKeys.length)
    return differencesBetween(extendRun(original, []), run, { onlyNews: true });
  const continuedRun = playAndDrain(run, remainingMoves(original, run));
  const at = divergenceIndex + 1;
  const where = { run: "after", event: run.trace.events.findIndex((event) => event.at >= at) } as const;
  // `opening` prefixes the description. `property` is set if the run has already failed.
  const opening = run.property === undefined ? { opening: "if the other steps stay the same, " } : {};
  return differencesBetween(playAndDrain(original, []), continuedRun, opening).map((difference) => ({
    ...difference,
    at,
    where,
  }));
}
