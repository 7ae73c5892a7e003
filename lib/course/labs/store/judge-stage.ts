/** Defines the replicated store's lab for the shared judge, and judges a single stage. */
import { OptionError } from "../../../base/options/errors";
import { readOptions } from "../../../base/options/table";
import type { KeptSchedule } from "../../../verify/seeds";
import type { LabVerdict, StoredFailure } from "../judge/report";
import { judgeStage, plannedSeeds, stageOptions, stageSeeds, trialOf } from "../judge/stage";
import type { StageOptions, StagePlan } from "../judge/stage";
import type { LabSystems } from "../definition";
import { stages } from "./stages";
import { stepTrials } from "./step-scenarios";
import { preparedSystems } from "./system";
import type { StoreSystems } from "./system";
import { judgeTiny, tinyTrial } from "./model-check";
import { labTrial } from "./trial";

export type { StageOptions } from "../judge/stage";

/**
 * The runs of chapter 24's stages, for `grading.lab`, which adds claims, points and hints. A stage's `tiny` holds the
 * bounds for model checking a tiny cluster.
 */
export const storeLab: {
  readonly stages: readonly (StagePlan & { readonly title: string })[];
  /** The scenarios of the steps that lead through stages 1 to 4. They are not graded. */
  readonly stepTrials: typeof stepTrials;
  /** Wraps a factory of servers, so that they are cached and diagrams show their roles and commits. */
  readonly prepare: (systems: StoreSystems) => LabSystems;
} = {
  stages: stages.map(({ title, tiny, trials, ...conditions }, index) => ({
    title,
    trials: trials.map((trial) => labTrial(trial, conditions)),
    seeds: stageSeeds(index + 1),
    ...(tiny && {
      search: (systems: LabSystems, isThorough: boolean) => judgeTiny(systems, tiny, isThorough),
      searchTrial: tinyTrial(tiny),
    }),
  })),
  stepTrials,
  prepare: (systems) => preparedSystems(systems) as LabSystems,
};

/** @throws OptionError if the store has no stage with this number */
export function checkStage(stage: number): void {
  if (Number.isInteger(stage) && stages[stage - 1] !== undefined) return;
  throw new OptionError("stage", stage, `a whole number from 1 to ${stages.length}`);
}

/** The verdict on one stage. */
export interface StageReport extends LabVerdict {
  readonly stage: number;
  readonly title: string;
  /** The broken rule, if the stage failed. */
  readonly rule?: string;
  /** Nothing ran, because the seed that was asked for belongs to another stage. */
  readonly isSkipped?: boolean;
  /** Plain data with which `replayFailure` plays the shrunk run again. */
  readonly kept?: KeptFailure;
}

/** A stored failure for `replayFailure`: a shrunk schedule, and the seed that determines its nodes. */
export interface KeptFailure extends StoredFailure {
  readonly schedule: KeptSchedule;
}

/** The number of the stage that a seed belongs to, or 0. */
export const stageOfSeed = (seed: number): number => storeLab.stages.findIndex((plan) => trialOf(plan, seed)) + 1;

/** The seeds with which a stage is run, in order. */
export const seedsOf = (stage: number, options: StageOptions): readonly number[] =>
  plannedSeeds(storeLab.stages[stage - 1]!, options);

/**
 * Judges only the runs of one stage, for servers that may run in a sandbox. For a store of your own, `judgeStore` is
 * simpler.
 * @param systems makes the servers of a configuration
 * @throws OptionError before anything runs
 */
export function judgeStoreStage(systems: StoreSystems, stage: number, options: StageOptions = {}): StageReport {
  checkStage(stage);
  readOptions(stageOptions, options);
  const seedStage = options.seed === undefined ? 0 : stageOfSeed(options.seed);
  if (seedStage !== 0 && seedStage !== stage) {
    const sentence = `skipped, because seed ${options.seed} is a run of stage ${seedStage}`;
    return { ...reportOf(stage, { passed: true, sentence }), isSkipped: true };
  }
  return reportOf(stage, judgeStage(storeLab.stages[stage - 1]!, storeLab.prepare(systems), options));
}

function reportOf(stage: number, { kept: storedFailure, ...verdict }: LabVerdict): StageReport {
  return {
    stage,
    title: stages[stage - 1]!.title,
    ...verdict,
    ...(verdict.evidence && { rule: verdict.evidence.rule }),
    ...(storedFailure?.schedule &&
      verdict.seed !== undefined && { kept: { ...storedFailure, schedule: storedFailure.schedule } }),
  };
}
