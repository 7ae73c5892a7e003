/**
 * Backward compatibility: the legacy exports of `labs/store/`, as adapters for the shared judge in `labs/judge/`. The
 * judge simulates a learner's replicated store and checks the run. A trial is one test scenario, and a `Ledger` records
 * what the servers have committed.
 */
import * as judge from "../labs/judge/play";
import { passWithRun } from "../labs/judge/report";
import type { LabRun } from "../labs/judge/report";
import { replayOptionsOf, rulesOf, scheduleSimulationOf, withFewerSteps } from "../labs/judge/shrink";
import type { LabStall, LabSystems } from "../labs/definition";
import { leadershipProblem } from "../labs/store/liveness";
import { stageOfSeed } from "../labs/store/judge-stage";
import { Ledger, rules } from "../labs/store/invariant-monitor";
import type { Breach } from "../labs/store/invariant-monitor";
import { stages } from "../labs/store/stages";
import type { StoreSystem, StoreSystems } from "../labs/store/system";
import { labTrial } from "../labs/store/trial";
import type { Conditions, Trial } from "../labs/store/trial";
import type { StoreConfig } from "../labs/store/types";
import { always } from "../protocol";
import type { AnyProtocol, NodeId, Property, World } from "../protocol";
import { shrinkRun } from "../seeds";
import type { KeptSchedule, ShrunkFailure } from "../seeds";
import { simulate } from "../sim";
import type { Run } from "../sim";

/** The set-up of one run: the learner's system, its configuration, the clients and the scenario. */
export interface Cast extends judge.PreparedRun {
  readonly config: StoreConfig;
  readonly clients: { readonly [client: NodeId]: AnyProtocol };
  readonly conditions: Conditions;
  readonly storeTrial: Trial;
}

/** A failure that the judge found: a safety violation, a lack of progress (`stall`) or another broken rule. */
export type Finding = Omit<judge.Finding, "kind"> & Partial<LabStall> & { readonly kind: "safety" | "stall" | "rule" };

/** The result of `play`: the run, and its failure if any. */
export interface Played {
  readonly run: Run;
  readonly finding: Finding | undefined;
  /** Whether the run reached the situation that the scenario's script aims for. */
  readonly hasReached: boolean;
}

/** The result of a run, together with its set-up. */
export interface Attempt extends Played {
  readonly cast: Cast;
  readonly trial: Trial;
}

/** The saved steps that reproduce a failure. */
export interface Replay {
  readonly schedule: KeptSchedule;
  /** Set if the failure is a lack of progress. */
  readonly stall?: LabStall;
}

/** Prepares one run of a test scenario with this seed. */
export function castOf(systems: StoreSystems, conditions: Conditions, trial: Trial, seed: number): Cast {
  const staged = judge.prepareRun({
    systems: systems as LabSystems,
    trial: labTrial(trial, conditions),
    seed,
    omitted: [],
  });
  const { config, clients } = staged.scene;
  return {
    ...staged,
    config: config as StoreConfig,
    clients: clients as Cast["clients"],
    conditions,
    storeTrial: trial,
  };
}

/** Simulates one run with this fault script, and checks the run. */
export function play(cast: Cast, script: Trial["script"]): Played {
  const { run, finding, reachedSituation } = judge.play({
    ...cast,
    trial: labTrial({ ...cast.storeTrial, script }, cast.conditions),
  });
  const kind = finding?.stall ? "stall" : finding?.shownBy || finding?.kind === "error" ? "safety" : "rule";
  return { run, hasReached: reachedSituation, finding: finding && { ...finding, ...finding.stall, kind } };
}

/** Runs the scenario that the seed encodes: the seed's last two digits are the trial's index within its stage. */
export function attempt(systems: StoreSystems, seed: number): Attempt {
  const stage = stages[stageOfSeed(seed) - 1]!;
  const trial = stage.trials[seed % 100]!;
  const cast = castOf(systems, stage, trial, seed);
  return { ...play(cast, trial.script), cast, trial };
}

/** Wraps a run and its failure as a result of the shared judge. */
const playedOf = (cast: Cast, run: Run, finding?: judge.Finding): judge.JudgedRun => ({
  ...cast,
  run,
  finding,
  scores: [],
  reachedSituation: true,
});

/** Shrinks a failing run to a shorter schedule of `size` steps; undefined if no schedule was found. */
export function shrunk(cast: Cast, run: Run, finding: Finding): (Replay & { readonly size: number }) | undefined {
  const { stall } = finding;
  const schedule = withFewerSteps(playedOf(cast, run, { ...finding, kind: run.failure ? "error" : "violation" }));
  return schedule && { schedule, size: schedule.moves.length, ...(stall && { stall }) };
}

/** Replays a saved schedule, without shrinking it further. */
export function replayed(cast: Cast, { schedule, stall }: Replay): ShrunkFailure | undefined {
  return shrinkRun(scheduleSimulationOf(cast), {
    ...rulesOf(cast, stall),
    schedule,
    movesMax: 0,
  });
}

/** Converts a shrunk failure into the run to show to the learner. */
export function shownFailure({ run, sentence, lines, size, wrongEvent }: ShrunkFailure): LabRun {
  return { traced: run, sentence, lines: lines.slice(1), size, wrongAt: wrongEvent };
}

/** Simulates a run again to show it in full, with `sentence` as its message. */
export function shownWhole(cast: Cast, run: Run, sentence: string): LabRun {
  const again = { ...replayOptionsOf(playedOf(cast, run), cast.system.withStates), maxEvents: Math.max(1, run.events) };
  return { ...passWithRun(cast, simulate(again)).run!, sentence };
}

/** True if the connected servers have one leader; otherwise a message that says what is wrong. */
export const hasOneLeader = (ledger: Ledger, connected: readonly NodeId[]): true | string =>
  leadershipProblem(ledger, connected) ?? true;

/** True if all connected servers have committed up to `position`; otherwise a message about one that has not. */
export function haveCommitted(ledger: Ledger, connected: readonly NodeId[], position: number): true | string {
  const behind = connected.find((server) => ledger.topOf(server) < position);
  return behind === undefined || `${behind} has committed only ${ledger.topOf(behind)} of ${ledger.top} positions`;
}

/** The store's safety rules as `always` properties, which share one ledger per run. */
export class LedgerProperties {
  readonly properties: readonly Property[];
  /** Each run's ledger and the rule violation (`breach`) that its last update found, by the run's `World`. */
  private readonly runs = new WeakMap<World, { ledger: Ledger; breach?: Breach | undefined }>();

  /**
   * @param remembers whether a ledger is reused between checks. Pass false if the checked states are not successive
   * states of one run, as in an exhaustive search.
   */
  constructor(system: StoreSystem, config: StoreConfig, remembers = true) {
    this.properties = Object.values(rules).map((rule, place) =>
      always(rule, (world) => {
        // Properties are evaluated in order, so only the first updates the ledger; the others read its result.
        if (place === 0) {
          const ledger = (remembers ? this.runs.get(world)?.ledger : undefined) ?? new Ledger(system, config);
          this.runs.set(world, { ledger, breach: ledger.observe(world) });
        }
        const breach = this.runs.get(world)?.breach;
        return breach?.rule === rule ? breach.sentence : true;
      }),
    );
  }

  ledgerOf(world: World): Ledger | undefined {
    return this.runs.get(world)?.ledger;
  }
}

/** The names of the options of `judgeStoreStage`. */
export const stageOptions = { thorough: true, seedFrom: true, shrink: true, seed: true, onProgress: true } as const;
