/**
 * The consequences of a change in a run that counts steps. Such a run stops right after the reader's move, so it is
 * continued without being drawn, and then compared with the original.
 */
import { canonical } from "../model/data";
import type { Prefix } from "../seeds/prefix";
import { ScheduleReplayer } from "../seeds/replayer";
import type { Move } from "../seeds/schedule";
import type { ScheduledRun } from "../seeds/shrunk-run";
import { asTheNetworkWould, playOn } from "./by-hand";
import { differencesBetween } from "./difference";
import type { Difference } from "./messages";

/** Some protocols never stop sending. */
const deliveriesMost = 200;

const keyOf = (move: Move): string =>
  canonical(
    "nth" in move ? [move.kind, move.from, move.to, move.nth] : [move.kind, move.node, "timer" in move && move.timer],
  );

/**
 * The original's moves that the reader has not made, as far as they are still possible. Its faults are among them:
 * without those, any change would seem to prevent its failure.
 */
function otherMoves(original: Prefix, { participants, schedule }: Prefix): readonly Move[] {
  const replay = new ScheduleReplayer(participants, schedule, { trace: false });
  for (const move of schedule.moves) replay.play(move);
  const made = schedule.moves.map(keyOf);
  return original.schedule.moves.filter((move) => {
    const place = made.indexOf(keyOf(move));
    if (place >= 0) made.splice(place, 1);
    return place < 0 && replay.play(move);
  });
}

/** The run after these moves, and after all messages that are then on their way have arrived. */
function settled({ participants, schedule }: Prefix, moves: readonly Move[]): ScheduledRun {
  const prefix = { participants, schedule: { ...schedule, moves: [...schedule.moves, ...moves] } };
  return playOn(prefix, asTheNetworkWould(prefix, deliveriesMost));
}

/**
 * The differences of a run played by hand. The continuation is not drawn, so each links to the first differing step.
 */
export function differencesByHand(original: Prefix, run: ScheduledRun): readonly Difference[] {
  const [planned, chosen] = [original.schedule.moves.map(keyOf), run.schedule.moves.map(keyOf)];
  const parting = chosen.findIndex((key, place) => key !== planned[place]);
  if (parting < 0) return [];
  // The original has no steps left to compare with.
  if (parting === planned.length) return differencesBetween(playOn(original, []), run, { onlyNews: true });
  const after = settled(run, otherMoves(original, run));
  const at = parting + 1;
  const where = { run: "after", event: run.trace.events.findIndex((event) => event.at >= at) } as const;
  const opening = run.property === undefined ? { opening: "if the other steps stay the same, " } : {};
  return differencesBetween(settled(original, []), after, opening).map((one) => ({ ...one, at, where }));
}
