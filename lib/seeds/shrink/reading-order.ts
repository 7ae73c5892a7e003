/** Reorders a run's moves for readability, so that causes are close to their effects. */
import { nodeOf } from "../schedule";
import type { Line } from "../transcript";
import type { Referee } from "./referee";
import type { Failing } from "./trial";

/** A longer run is left as it is: each move costs a try. */
const movesMax = 100;

/** Makes each move as late as it can be, just before the first one that follows from it, if the run then still fails. */
export function inReadingOrder(referee: Referee, failing: Failing): Failing {
  if (failing.lines.length > movesMax) return failing;
  let best = failing;
  for (const { origin } of failing.lines.toReversed()) {
    const { lines } = best;
    const from = lines.findIndex((line) => line.origin === origin);
    const line = lines[from];
    const next = line ? lines.findIndex((other, place) => place > from && follows(other, line)) : -1;
    if (!line || next <= from + 1 || referee.work.isSpent) continue;
    const moved = referee.try(lines.toSpliced(next, 0, line).toSpliced(from, 1), Infinity, "skip");
    if (moved?.lines.length === lines.length) best = moved;
  }
  return best;
}

function follows(later: Line, earlier: Line): boolean {
  return later.sentBy === earlier.origin || nodeOf(later.move) === nodeOf(earlier.move);
}
