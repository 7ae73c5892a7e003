/** The functions that files of `labs/challenges/` exported in earlier releases, on top of the judge that all labs share. */
import { challengeRules } from "../labs/challenges/audit";
import { afterTheDeadline } from "../labs/challenges/challenge";
import type { Cast, Challenge, ChallengeScore, Servers, Trial } from "../labs/challenges/challenge";
import { judgeLevel, kindOfFailure, systemsOf } from "../labs/challenges/judge";
import type { ChallengeRun, LevelReport } from "../labs/challenges/judge";
import { castOf, planOf } from "../labs/challenges/play";
import * as judge from "../labs/judge/play";
import { always } from "../protocol";
import type { AnyProtocol, Millis, Property, World } from "../protocol";
import type { Run, SimulateOptions } from "../sim";

export interface Scene {
  readonly challenge: Challenge;
  readonly trial: Trial;
  readonly cast: Cast;
  readonly seed: number;
}

export interface Finding {
  readonly kind: NonNullable<LevelReport["kind"]>;
  readonly sentence: string;
  readonly atMs: Millis;
}

export interface Played {
  readonly run: Run;
  readonly finding: Finding | undefined;
  readonly scores: readonly ChallengeScore[];
}

export interface Audit {
  readonly property: Property;
  readonly isSettled: (world: World) => true | string;
}

export const sceneOf = (challenge: Challenge, trial: Trial, seed: number): Scene => ({
  challenge,
  trial,
  seed,
  cast: castOf(challenge, trial),
});

function setupOf({ challenge, trial, seed }: Scene, protocol: AnyProtocol): judge.Setup {
  const { trials } = planOf(challenge, { title: "", claim: "", trials: [trial] });
  return { systems: systemsOf(() => ({ protocol, withStates: protocol })), trial: trials[0]!, seed, omitted: [] };
}

export function simulationOf(scene: Scene, server: AnyProtocol): SimulateOptions {
  const staged = judge.stage(setupOf(scene, server));
  const untilMs = scene.trial.calmAtMs + judge.deadlineOf(staged.scene);
  return { ...judge.simulationOf(staged, server), untilMs, maxEvents: judge.eventsMaxOf(staged.scene) };
}

export function play(scene: Scene, server: AnyProtocol): Played {
  const { run, finding, scores } = judge.play(setupOf(scene, server));
  return { run, scores, finding: finding && { atMs: run.endedAtMs, ...finding, kind: kindOfFailure(finding) } };
}

export function explain(
  { challenge, trial, seed }: Scene,
  servers: ReturnType<Servers>,
  _played?: Played,
): ChallengeRun | undefined {
  return judgeLevel({ ...challenge, levels: [{ title: "", claim: "", trials: [trial] }] }, 1, () => servers, { seed })
    .run;
}

export function auditOf(challenge: Challenge, cast: Cast): Audit {
  const { safety, liveness } = challengeRules(challenge, cast);
  return {
    property: always(challenge.rule, (world) => safety(world)?.sentence ?? true),
    isSettled: (world) => liveness(world)?.sentence.slice(afterTheDeadline("").length) ?? true,
  };
}
