/** What swim.test.ts and swim.gate.test.ts both use. */
import type { SwimOptions, SwimState, World } from "distlab";

/** Small enough to explore: two periods to deny a suspicion, news is told twice. */
export const small: SwimOptions = { members: 2, periodMs: 100, suspicionMs: 200, tellings: 2 };
export const roundsUpTo =
  (last: number) =>
  (world: World): boolean =>
    world.nodes.every((node) => ((world.state(node) as SwimState | null)?.round ?? 0) <= last);
