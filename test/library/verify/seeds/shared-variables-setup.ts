/** What shared-variables.test.ts and shared-variables.gate.test.ts both use. */
import { checkSeeds } from "distlab";
import type { SimulateOptions } from "distlab";

/** The doubts of a replay, where each call of `run` builds the protocols anew. */
export function replayDoubts(seed: number, run: () => SimulateOptions): readonly string[] {
  const options = { run, properties: [], check: () => true as const };
  const { doubts } = checkSeeds({ ...options, seeds: [seed], shrink: false, reload: () => options });
  return doubts.map(({ text }) => text).filter((text) => text.includes("behaves differently"));
}
