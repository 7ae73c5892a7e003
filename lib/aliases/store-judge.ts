/** The functions that files of `labs/store/` exported in earlier releases, on top of the judge that all labs share. */
import * as judge from "../labs/judge/play";
import { shownPass } from "../labs/judge/report";
import type { LabRun } from "../labs/judge/report";
import { repeated, rulesOf, withFewerSteps } from "../labs/judge/shrink";
import type { LabStall, LabSystems } from "../labs/scene";
import { leaderGap } from "../labs/store/calm";
import { stageOfSeed } from "../labs/store/judge-stage";
import { Ledger, rules } from "../labs/store/ledger";
import type { Breach } from "../labs/store/ledger";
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

export interface Cast extends judge.Staged {
  readonly config: StoreConfig;
  readonly clients: { readonly [client: NodeId]: AnyProtocol };
  readonly conditions: Conditions;
  readonly storeTrial: Trial;
}

export type Finding = Omit<judge.Finding, "kind"> & Partial<LabStall> & { readonly kind: "safety" | "stall" | "rule" };

export interface Played {
  readonly run: Run;
  readonly finding: Finding | undefined;
  readonly hasReached: boolean;
}

export interface Attempt extends Played {
  readonly cast: Cast;
  readonly trial: Trial;
}

export interface Replay {
  readonly schedule: KeptSchedule;
  readonly stall?: LabStall;
}

export function castOf(systems: StoreSystems, conditions: Conditions, trial: Trial, seed: number): Cast {
  const staged = judge.stage({ systems: systems as LabSystems, trial: labTrial(trial, conditions), seed, omitted: [] });
  const { config, clients } = staged.scene;
  return {
    ...staged,
    config: config as StoreConfig,
    clients: clients as Cast["clients"],
    conditions,
    storeTrial: trial,
  };
}

export function play(cast: Cast, script: Trial["script"]): Played {
  const { run, finding, hasReached } = judge.play({
    ...cast,
    trial: labTrial({ ...cast.storeTrial, script }, cast.conditions),
  });
  const kind = finding?.stall ? "stall" : finding?.shownBy || finding?.kind === "error" ? "safety" : "rule";
  return { run, hasReached, finding: finding && { ...finding, ...finding.stall, kind } };
}

export function attempt(systems: StoreSystems, seed: number): Attempt {
  const stage = stages[stageOfSeed(seed) - 1]!;
  const trial = stage.trials[seed % 100]!;
  const cast = castOf(systems, stage, trial, seed);
  return { ...play(cast, trial.script), cast, trial };
}

const playedOf = (cast: Cast, run: Run, finding?: judge.Finding): judge.Played => ({
  ...cast,
  run,
  finding,
  scores: [],
  hasReached: true,
});

export function shrunk(cast: Cast, run: Run, finding: Finding): (Replay & { readonly size: number }) | undefined {
  const { stall } = finding;
  const schedule = withFewerSteps(playedOf(cast, run, { ...finding, kind: run.failure ? "error" : "violation" }));
  return schedule && { schedule, size: schedule.moves.length, ...(stall && { stall }) };
}

export function replayed(cast: Cast, { schedule, stall }: Replay): ShrunkFailure | undefined {
  return shrinkRun(judge.simulationOf(cast, cast.system.withStates), {
    ...rulesOf(cast, stall),
    schedule,
    movesMax: 0,
  });
}

export function shownFailure({ run, sentence, lines, size, wrongEvent }: ShrunkFailure): LabRun {
  return { traced: run, sentence, lines: lines.slice(1), size, wrongAt: wrongEvent };
}

export function shownWhole(cast: Cast, run: Run, sentence: string): LabRun {
  const again = { ...repeated(playedOf(cast, run), cast.system.withStates), maxEvents: Math.max(1, run.events) };
  return { ...shownPass(cast, simulate(again)).run!, sentence };
}

export const hasOneLeader = (ledger: Ledger, connected: readonly NodeId[]): true | string =>
  leaderGap(ledger, connected) ?? true;

export function haveCommitted(ledger: Ledger, connected: readonly NodeId[], position: number): true | string {
  const behind = connected.find((server) => ledger.topOf(server) < position);
  return behind === undefined || `${behind} has committed only ${ledger.topOf(behind)} of ${ledger.top} positions`;
}

export class LedgerProperties {
  readonly properties: readonly Property[];
  private readonly runs = new WeakMap<World, { ledger: Ledger; breach?: Breach | undefined }>();

  /** @param remembers false where the worlds do not follow one another, as in an exhaustive search */
  constructor(system: StoreSystem, config: StoreConfig, remembers = true) {
    this.properties = Object.values(rules).map((rule, place) =>
      always(rule, (world) => {
        // Properties are asked in order, so the first one observes for all.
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
