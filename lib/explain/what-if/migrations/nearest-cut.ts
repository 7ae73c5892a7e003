/** The migration of a link that heals a cut after a crash. */
import type { Intervention } from "../intervention";
import type { Possibilities } from "../messages";

/**
 * Points a `heal` to the active cut whose id is nearest to `change.cut`. A cut's id is its index in the run's faults,
 * and a crash removes faults from that list, so a link of release 0.3.0 or earlier may have another id for the cut.
 */
export function withNearestCut(change: Intervention, { cuts }: Possibilities): Intervention {
  if (change.kind !== "heal") return change;
  const distance = (id: number): number => Math.abs(id - change.cut);
  const [cut = change.cut] = cuts.flatMap(({ ids }) => ids).toSorted((a, b) => distance(a) - distance(b));
  return { kind: "heal", cut };
}
