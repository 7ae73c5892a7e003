/** The judge of every lab: it plays a stage's seeds up to the first failure, shrinks that run, and reports it. */
import { checkBoolean, checkCount, OptionError } from "../../options/errors";
import { option } from "../../options/table";
import type { OptionsOf } from "../../options/table";
import { simulate } from "../../sim";
import type { Run } from "../../sim";
import { counted } from "../../verify/explore/limits";
import type { LabScore, LabSystem, LabSystems, LabTrial } from "../scene";
import { eventsMaxOf, play, scoreText, stage as staged } from "./play";
import type { Played } from "./play";
import { briefFailure, shownFailure, shownPass } from "./report";
import type { LabVerdict, StoredFailure } from "./report";
import { repeated, replaySchedule, similarFailures, withFewerFaults, withFewerSteps, withLessWork } from "./shrink";

export const stageOptions = {
  /** Whether to try about fifteen times as many runs. Default false. */
  thorough: option.any<boolean>().by(checkBoolean).optional(),
  /** Skips this many runs of each kind. Values that are 1,000 or more apart share no run. Default 0. */
  seedFrom: option.any<number>().by(checkCount, 0).optional(),
  /** Whether a failing run is shrunk and shown. Default true. */
  shrink: option.any<boolean>().by(checkBoolean).optional(),
  /** Runs only this seed, from an earlier report. */
  seed: option.any<number>().by(checkCount, 0).optional(),
  /** Called after every run. */
  onProgress: option.any<(done: number, total: number) => void>().optional(),
};

/** How a stage is judged. */
export interface StageOptions extends OptionsOf<typeof stageOptions> {}

/** The runs of a stage. */
export interface StagePlan {
  readonly trials: readonly LabTrial[];
  /** A seed identifies its trial: the nth run of a trial has the seed n × `step` + `first` + the trial's index. */
  readonly seeds: { readonly step: number; readonly first: number };
  /** An exhaustive search before the seeds. It returns a failure, or a text that describes its coverage. */
  readonly search?: (systems: LabSystems, isThorough: boolean) => LabVerdict | string;
}

/** Seed 7403 is the seventh run of stage 4's trial 3. */
export const stageSeeds = (stage: number): StagePlan["seeds"] => ({ step: 1000, first: 100 * stage });

export const trialOf = ({ trials, seeds }: StagePlan, seed: number): LabTrial | undefined =>
  trials[(seed % seeds.step) - seeds.first];

/** The seeds of a check, in order. The thorough check begins with those of the quick one. */
export function plannedSeeds(
  { trials, seeds }: StagePlan,
  { thorough, seedFrom = 0 }: StageOptions,
): readonly number[] {
  const between = (from: number, to: number, place: number): readonly number[] =>
    Array.from({ length: to - from }, (_, run) => (seedFrom + from + run + 1) * seeds.step + seeds.first + place);
  const quick = trials.flatMap(({ runs }, place) => between(0, runs[0], place));
  return thorough === true ? [...quick, ...trials.flatMap(({ runs }, place) => between(...runs, place))] : quick;
}

/** Makes each configuration's servers once. */
export function cached(make: LabSystems): LabSystems {
  const made = new Map<string, LabSystem>();
  return (config) => {
    const key = JSON.stringify(config);
    if (!made.has(key)) made.set(key, make(config));
    return made.get(key)!;
  };
}

/** @throws OptionError where `seed` does not belong to this stage */
export function judgeStage(plan: StagePlan, given: LabSystems, options: StageOptions): LabVerdict {
  const systems = cached(given);
  if (options.seed !== undefined) return judgeSeed(plan, systems, options.seed, options.shrink !== false);
  const searched = plan.search?.(systems, options.thorough === true) ?? "";
  if (typeof searched !== "string") return searched;
  const seeds = plannedSeeds(plan, options);
  const reached = new Set<LabTrial>();
  const decided: LabTrial[] = [];
  const undecided = new Map<LabTrial, Played>();
  let scores: readonly LabScore[] = [];
  for (const [done, seed] of seeds.entries()) {
    const played = play({ systems, trial: trialOf(plan, seed)!, seed, omitted: [] });
    if (played.finding?.kind === "undecided") undecided.set(played.trial, played);
    else if (played.finding) return failureOf(played, options.shrink !== false, plan.seeds.step);
    else decided.push(played.trial);
    if (played.hasReached) reached.add(played.trial);
    if (played.scores.length > 0) ({ scores } = played);
    options.onProgress?.(done + 1, seeds.length);
  }
  for (const [trial, played] of undecided) if (!decided.includes(trial)) return failureOf(played, false);
  const kinds = [...new Set(decided)];
  const missed = kinds.filter((trial) => !reached.has(trial)).map(({ title }) => `"${title}"`);
  const sentence = [
    `no mistake found in ${counted(decided.length, "simulated run")} of ${counted(kinds.length, "kind")}${searched}`,
    ...(undecided.size === 0 ? [] : [`${counted(seeds.length - decided.length, "more run")} could not be decided`]),
    ...(missed.length === 0 ? [] : [`these servers never got into the situation ${missed.join(" or ")}`]),
    ...scores.map(scoreText),
  ].join("; ");
  return { passed: true, sentence, scores };
}

function judgeSeed(plan: StagePlan, systems: LabSystems, seed: number, shrink: boolean): LabVerdict {
  const trial = trialOf(plan, seed);
  if (!trial)
    throw new OptionError("seed", seed, `a seed of this stage, such as ${plan.seeds.step + plan.seeds.first}`);
  const played = play({ systems, trial, seed, omitted: [] });
  return played.finding
    ? failureOf(played, shrink)
    : { ...shownPass(played, withStates(played)), scores: played.scores };
}

/** Plays the `kept` run of an earlier verdict. Undefined where it cannot be played any more, or no longer fails. */
export function replayFailure(plan: StagePlan, given: LabSystems, kept: StoredFailure): LabVerdict | undefined {
  const { seed, omitted = [], schedule, stall } = kept;
  const trial = trialOf(plan, seed);
  if (trial === undefined) return undefined;
  const setup = { systems: cached(given), trial, seed, omitted };
  if (schedule === undefined) {
    const played = play(setup);
    return played.finding && failureOf(played, true);
  }
  const scene = staged(setup);
  const replayed = replaySchedule(scene, schedule, stall);
  return replayed && { ...shownFailure(scene, replayed, true), kept };
}

/** A schedule of at most this many moves is short enough, and no second failure is shrunk. */
const shortMax = 20;

/** @param seedStep the distance between the trial's seeds; if given, another failing seed may be shown instead */
function failureOf(first: Played, shrink: boolean, seedStep?: number): LabVerdict {
  const { kind } = first.finding!;
  if (!shrink || kind === "over par" || kind === "undecided")
    return { ...briefFailure(first, first.finding!), scores: first.scores };
  const [one = first, other] = seedStep === undefined ? [] : similarFailures(first, seedStep);
  let best = shrunk(one);
  const moves = best.schedule?.moves.length ?? 0;
  const second = other && moves > shortMax ? shrunk(other) : undefined;
  if (second?.schedule && second.schedule.moves.length < moves) best = second;
  const { played, schedule, isReduced } = best;
  const { seed, omitted } = played;
  const { stall } = played.finding!;
  const replayed = schedule && replaySchedule(played, schedule, stall);
  if (replayed)
    return { ...shownFailure(played, replayed, true), kept: { seed, omitted, schedule, ...(stall && { stall }) } };
  return {
    ...shownFailure(played, { traced: withStates(played), finding: played.finding! }, isReduced),
    kept: { seed },
  };
}

function shrunk(found: Played): { played: Played; schedule: StoredFailure["schedule"]; isReduced: boolean } {
  const played = withFewerFaults(withLessWork(found));
  return { played, schedule: withFewerSteps(played), isReduced: played !== found };
}

/** A run that reached its event limit is shown only up to this many events. */
const floodEventsShown = 1000;

function withStates(played: Played): Run {
  const { run, scene, system } = played;
  const maxEvents = run.events >= eventsMaxOf(scene) ? floodEventsShown : Math.max(1, run.events);
  return simulate({ ...repeated(played, system.withStates), maxEvents });
}
