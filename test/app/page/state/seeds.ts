/** How fast-check tries a property of the page: with a fixed seed, or in the soak run for twenty seconds. */
import { firstSeed, isSoak } from "../../../soak/search";

export const seeds = isSoak
  ? { seed: firstSeed, numRuns: Infinity, interruptAfterTimeLimit: 20_000 }
  : { seed: 1, numRuns: 100 };
