/** Judges one stage: every run of a tiny cluster, then the steered situations, then random faults. */
import { checkBoolean, checkCount, OptionError, optionNames, refuseUnknown } from "../../options/errors";
import { shrinkRun } from "../../seeds";
import { counted, grouped } from "../../verify/explore/limits";
import { replayed, shownFailure, shownWhole, shrunk } from "./explain";
import type { Replay, ShownRun } from "./explain";
import { noSnapshots } from "./ledger";
import { stages } from "./stages";
import type { Stage } from "./stages";
import { preparedSystems } from "./system";
import type { StoreSystems } from "./system";
import { searchTiny } from "./tiny";
import { castOf, play } from "./trial";
import type { Cast, Finding, Played, Trial } from "./trial";

/** How a stage is judged. */
export interface StageOptions {
  /** Whether to try about fifteen times as many runs. Default false. */
  readonly thorough?: boolean;
  /** Chooses other runs: a whole number from 0. Default 0. */
  readonly seedFrom?: number;
  /** Whether a failing run is made small. Default true. */
  readonly shrink?: boolean;
  /** Runs only this seed, from an earlier report. */
  readonly seed?: number;
  /** Called after every run. */
  readonly onProgress?: (done: number, total: number) => void;
}

export const stageOptions = { thorough: true, seedFrom: true, shrink: true, seed: true, onProgress: true } as const;

/** @throws OptionError */
export function checkStage(stage: number): void {
  if (Number.isInteger(stage) && stages[stage - 1] !== undefined) return;
  throw new OptionError("stage", stage, `a whole number from 1 to ${stages.length}`);
}

function checkOptions(options: StageOptions): void {
  refuseUnknown("", options, optionNames<StageOptions>(stageOptions));
  const { thorough = false, shrink = true, seedFrom = 0, seed = 0 } = options;
  checkBoolean("thorough", thorough);
  checkBoolean("shrink", shrink);
  checkCount("seedFrom", seedFrom, 0);
  checkCount("seed", seed, 0);
}

/** The verdict on one stage. */
export interface StageReport {
  readonly stage: number;
  readonly title: string;
  readonly passed: boolean;
  /** What was tried, or what is wrong. */
  readonly sentence: string;
  /** Of a failure: the rule that is broken, and the kind of run that showed it. */
  readonly rule?: string;
  readonly situation?: string;
  readonly seed?: number;
  readonly run?: ShownRun;
  /** Plain data with which `replayStoreFailure` plays the shrunk run again. */
  readonly kept?: KeptFailure;
}

/** A shrunk run, and the seed that says who takes part in it. */
export interface KeptFailure extends Replay {
  readonly seed: number;
}

/** A seed says what it runs: 7403 is the seventh run of stage 4's trial 3. */
const seedOf = (round: number, stage: number, place: number): number => round * 1000 + stage * 100 + place;

function trialOf(seed: number): { readonly number: number; readonly stage: Stage; readonly trial: Trial } | undefined {
  const number = Math.floor(seed / 100) % 10;
  const stage = stages[number - 1];
  const trial = stage?.trials[seed % 100];
  return stage && trial && { number, stage, trial };
}

/** One run that has been played. */
export interface Attempt extends Played {
  readonly cast: Cast;
  readonly trial: Trial;
}

export function attempt(systems: StoreSystems, seed: number): Attempt {
  const { stage, trial } = trialOf(seed)!;
  const cast = castOf(systems, stage, trial, seed);
  return { ...play(cast, trial.script), cast, trial };
}

/** The seeds of a check, in order. The thorough check begins with those of the quick one. */
export function seedsOf(stage: number, { thorough = false, seedFrom = 0 }: StageOptions): readonly number[] {
  const between = (from: (trial: Trial) => number, to: (trial: Trial) => number): number[] =>
    stages[stage - 1]!.trials.flatMap((trial, place) =>
      Array.from({ length: to(trial) - from(trial) }, (_, run) =>
        seedOf(seedFrom + from(trial) + run + 1, stage, place),
      ),
    );
  const quick = between(
    () => 0,
    ({ runs }) => runs[0],
  );
  return thorough
    ? [
        ...quick,
        ...between(
          ({ runs }) => runs[0],
          ({ runs }) => runs[1],
        ),
      ]
    : quick;
}

/**
 * Judges only the runs of one stage, of servers that may live elsewhere: this is what an exercise calls. For a store of
 * your own, `judgeStore` is simpler.
 * @param given makes the servers of a configuration
 * @throws OptionError before anything runs
 */
export function judgeStoreStage(given: StoreSystems, stage: number, options: StageOptions = {}): StageReport {
  checkStage(stage);
  checkOptions(options);
  const systems = preparedSystems(given);
  const heading = { stage, title: stages[stage - 1]!.title };
  if (options.seed !== undefined) return { ...heading, ...oneSeed(systems, stage, options.seed, options) };
  const searched = search(systems, stages[stage - 1]!, options);
  if (typeof searched !== "string") return { ...heading, ...searched };
  const seeds = seedsOf(stage, options);
  const reached = new Set<Trial>();
  for (const [done, seed] of seeds.entries()) {
    const tried = attempt(systems, seed);
    if (tried.finding) return { ...heading, ...failureOf(systems, tried, options.shrink === false ? 0 : 2) };
    if (tried.hasReached) reached.add(tried.trial);
    options.onProgress?.(done + 1, seeds.length);
  }
  const missed = stages[stage - 1]!.trials.filter((trial) => !reached.has(trial)).map(({ title }) => `"${title}"`);
  const runs = `${counted(seeds.length, "simulated run")} of ${counted(reached.size + missed.length, "kind")}`;
  const remark = missed.length === 0 ? "" : `; this store never got into the situation ${missed.join(" or ")}`;
  return { ...heading, passed: true, sentence: `no mistake found in ${runs}${searched}${remark}` };
}

type Verdict = Omit<StageReport, "stage" | "title">;

/** A failure, or the words for what was tried. */
function search(systems: StoreSystems, { tiny }: Stage, { thorough = false }: StageOptions): Verdict | string {
  if (tiny === undefined) return "";
  const searched = searchTiny(systems, tiny, tiny.states[thorough ? 1 : 0]);
  if (searched === undefined) return "; the exhaustive search was skipped, because this store reads its clock";
  const { exploration, properties } = searched;
  const run = exploration.counterexample ?? exploration.failure?.run;
  const situation = "every run of a tiny cluster";
  const failure = run && shrinkRun(run, { properties, movesMax: 0 });
  if (failure) {
    return { passed: false, rule: ruleOf(failure), sentence: failure.sentence, situation, run: shownFailure(failure) };
  }
  const sentence = exploration.failure?.error.message ?? run?.sentence;
  if (sentence !== undefined) return { passed: false, rule: run?.property ?? "no handler fails", sentence, situation };
  const which = exploration.complete ? "every run" : `every run of up to ${exploration.depth} steps`;
  return `, or in ${which} of a tiny cluster (${grouped(exploration.distinct)} states)`;
}

function oneSeed(systems: StoreSystems, stage: number, seed: number, { shrink = true }: StageOptions): Verdict {
  if (trialOf(seed)?.number !== stage) return { passed: true, sentence: `seed ${seed} is no run of this stage` };
  const tried = attempt(systems, seed);
  if (tried.finding) return failureOf(systems, tried, shrink ? 1 : 0);
  const sentence = `no mistake found in the run with seed ${seed}`;
  return {
    passed: true,
    sentence,
    seed,
    situation: tried.trial.title,
    run: shownWhole(tried.cast, tried.run, sentence),
  };
}

/** How many later seeds of a failing trial are tried for a failure that is easier to read. */
const neighbours = { safety: 80, stall: 10, rule: 0 };

/** Shrinking removes events, but neither servers nor the commands that it takes to reach a snapshot. */
function effortOf({ cast: { config }, run }: Attempt): number {
  const toSnapshot = config.snapshotEvery === noSnapshots ? 0 : config.snapshotEvery;
  return config.servers.length * 10_000 + toSnapshot * 200 + run.events;
}

/** @param shrinks how many failing runs are shrunk, of which the smallest is shown */
function failureOf(systems: StoreSystems, first: Attempt, shrinks: number): Verdict {
  const { rule, sentence } = wordsOf(first.finding!);
  const plain = { passed: false, rule, sentence, situation: first.trial.title, seed: first.cast.seed };
  if (shrinks === 0) return plain;
  const failing = [first];
  const { kind } = first.finding!;
  const more = shrinks > 1 ? neighbours[kind] : 0;
  for (let later = 1; later <= more && failing.length < 8; later++) {
    const other = attempt(systems, first.cast.seed + later * 1000);
    if (other.finding?.kind === kind) failing.push(other);
  }
  const [smallest] = failing
    .toSorted((one, other) => effortOf(one) - effortOf(other))
    .slice(0, shrinks)
    .flatMap(({ cast, run, finding }) =>
      [shrunk(cast, run, finding!)].flatMap((replay) => (replay ? { cast, ...replay } : [])),
    )
    .toSorted((one, other) => one.size - other.size);
  const verdict = smallest && replayedVerdict(smallest.cast, smallest);
  return verdict ? { ...plain, ...verdict } : { ...plain, run: shownWhole(first.cast, first.run, sentence) };
}

function replayedVerdict(cast: Cast, { schedule, stall }: Replay): Verdict | undefined {
  const kept = { seed: cast.seed, schedule, ...(stall && { stall }) };
  const failure = replayed(cast, kept);
  if (failure === undefined) return undefined;
  return {
    passed: false,
    rule: ruleOf(failure),
    sentence: failure.sentence,
    seed: cast.seed,
    run: shownFailure(failure),
    kept,
  };
}

/** Plays the `kept` run of an earlier report. Undefined where it cannot be played any more, or no longer fails. */
export function replayStoreFailure(systems: StoreSystems, kept: KeptFailure): StageReport | undefined {
  const found = trialOf(kept.seed);
  if (found === undefined) return undefined;
  const { number, stage, trial } = found;
  const verdict = replayedVerdict(castOf(preparedSystems(systems), stage, trial, kept.seed), kept);
  return verdict && { stage: number, title: stage.title, situation: trial.title, ...verdict };
}

const progress = "the store makes progress within the deadline";

function wordsOf(finding: Finding): { readonly rule: string; readonly sentence: string } {
  return { rule: finding.kind === "stall" ? progress : finding.rule, sentence: finding.sentence };
}

function ruleOf({ kind, property }: { readonly kind: string; readonly property: string }): string {
  if (kind === "violation") return property.startsWith("linearizable") ? "the answers are linearizable" : property;
  return kind === "stall" ? progress : "no handler fails";
}
