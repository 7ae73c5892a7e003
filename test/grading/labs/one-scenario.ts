/** Changes a store, and judges it with the runs of one scenario. */
import { readMutant } from "../../../app/course/mutants/read";
import { judgeStage } from "../../../lib/course/labs/judge/stage";
import { plans, serversOf } from "./store-steps";
import { id, root } from "./stores";

export type Change = readonly [from: string, to: string];
export const mutant = (name: string): string => readMutant(root, id, name).source;
export const changed = (source: string, ...changes: readonly Change[]): string =>
  changes.reduce((text, [from, to]) => text.replace(from, to), source);

/** Judges a store with the quick runs of one scenario. */
export function judged(source: string, stage: number, scenario: RegExp, shrink = false) {
  const { seeds, trials } = plans[stage - 1]!;
  const only = trials.map((trial) => (scenario.test(trial.title) ? trial : { ...trial, runs: [0, 0] as const }));
  return judgeStage({ seeds, trials: only }, serversOf(source), { shrink });
}
