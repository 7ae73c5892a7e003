/**
 * Backward compatibility: the legacy exports of `labs/challenges/`, as adapters for the shared judge in `labs/judge/`.
 * The judge simulates a learner's system and checks the run.
 */
import { challengeRules } from "../labs/challenges/audit";
import { afterTheDeadline } from "../labs/challenges/challenge";
import type { ChallengeNodes, Challenge, ChallengeScore, Servers, Trial } from "../labs/challenges/challenge";
import { judgeLevel, kindOfFailure, systemsOf } from "../labs/challenges/judge";
import type { ChallengeRun, LevelReport } from "../labs/challenges/judge";
import { challengeNodesOf, planOf } from "../labs/challenges/play";
import * as judge from "../labs/judge/play";
import { always } from "../protocol";
import type { AnyProtocol, Millis, Property, World } from "../protocol";
import type { Run, SimulateOptions } from "../sim";

/** The inputs of one run: a challenge, one of its test scenarios (`trial`), the nodes (`cast`) and a seed. */
export interface Scene {
  readonly challenge: Challenge;
  readonly trial: Trial;
  readonly cast: ChallengeNodes;
  readonly seed: number;
}

/** A failure that the judge found. `sentence` is its message. */
export interface Finding {
  readonly kind: NonNullable<LevelReport["kind"]>;
  readonly sentence: string;
  readonly atMs: Millis;
}

/** The result of `play`: the run, its failure if any, and its scores. */
export interface Played {
  readonly run: Run;
  readonly finding: Finding | undefined;
  readonly scores: readonly ChallengeScore[];
}

/** A challenge's checks: `property` for safety, and `isSettled` for liveness, which returns true or the problem. */
export interface Audit {
  readonly property: Property;
  readonly isSettled: (world: World) => true | string;
}

export const sceneOf = (challenge: Challenge, trial: Trial, seed: number): Scene => ({
  challenge,
  trial,
  seed,
  cast: challengeNodesOf(challenge, trial),
});

/** Converts to the shared judge's input. The protocol also serves as `withStates`, the variant used for drawing. */
function setupOf({ challenge, trial, seed }: Scene, protocol: AnyProtocol): judge.Setup {
  const { trials } = planOf(challenge, { title: "", claim: "", trials: [trial] });
  return { systems: systemsOf(() => ({ protocol, withStates: protocol })), trial: trials[0]!, seed, omitted: [] };
}

/**
 * The `simulate` options for one run, which lasts until the faults end (`calmAtMs`) plus the time allowed to recover.
 */
export function simulationOf(scene: Scene, server: AnyProtocol): SimulateOptions {
  const staged = judge.prepareRun(setupOf(scene, server));
  const untilMs = scene.trial.calmAtMs + judge.deadlineOf(staged.scene);
  return { ...judge.simulationOf(staged, server), untilMs, maxEvents: judge.eventsMaxOf(staged.scene) };
}

/** Simulates one run with this server, and checks the run. */
export function play(scene: Scene, server: AnyProtocol): Played {
  const { run, finding, scores } = judge.play(setupOf(scene, server));
  return { run, scores, finding: finding && { atMs: run.endedAtMs, ...finding, kind: kindOfFailure(finding) } };
}

/** Judges the scenario again with the same seed, and returns the run to show to the learner. */
export function explain(
  { challenge, trial, seed }: Scene,
  servers: ReturnType<Servers>,
  _played?: Played,
): ChallengeRun | undefined {
  return judgeLevel({ ...challenge, levels: [{ title: "", claim: "", trials: [trial] }] }, 1, () => servers, { seed })
    .run;
}

export function auditOf(challenge: Challenge, cast: ChallengeNodes): Audit {
  const { safety, liveness } = challengeRules(challenge, cast);
  return {
    property: always(challenge.rule, (world) => safety(world)?.sentence ?? true),
    isSettled: (world) => liveness(world)?.sentence.slice(afterTheDeadline("").length) ?? true,
  };
}
