/** One simulated run of a challenge, and what was wrong with it. */
import { nodeNames } from "../../protocol";
import type { AnyProtocol, Millis, Operation, World } from "../../protocol";
import { simulate } from "../../sim";
import type { LiveRun, Run, SimulateOptions } from "../../sim";
import { kindOf } from "../../step";
import { auditOf } from "./audit";
import { afterTheDeadline, serverOf, settleMs } from "./challenge";
import type { Cast, Challenge, ChallengeScore, Trial, Usage } from "./challenge";
import { clientOf } from "./client";

/** All that decides a run, except for the servers' code. */
export interface Scene {
  readonly challenge: Challenge;
  readonly trial: Trial;
  readonly cast: Cast;
  readonly seed: number;
}

export interface Finding {
  /** `wrong`: an answer, or a handler that failed. `stall`: something is still missing at the deadline. */
  readonly kind: "wrong" | "late" | "stall" | "flood" | "over par";
  readonly sentence: string;
  /** When it is plain to see. */
  readonly atMs: Millis;
}

export interface Played {
  readonly run: Run;
  readonly finding: Finding | undefined;
  readonly scores: readonly ChallengeScore[];
}

const firstClients = ["ann", "bob", "cat", "dan", "eve"];

/** Per server. */
const eventsMax = 20_000;

export function sceneOf(challenge: Challenge, trial: Trial, seed: number): Scene {
  const servers = nodeNames(trial.servers);
  const clients = servers.map((server, place) => firstClients[place] ?? `client ${server}`);
  return { challenge, trial, seed, cast: { servers, clients, services: Object.keys(challenge.services ?? {}) } };
}

/** The simulation without its faults. */
export function simulationOf({ challenge, trial, cast, seed }: Scene, server: AnyProtocol): SimulateOptions {
  const { servers, clients } = cast;
  const near = clients.flatMap((client, place) => [`${client}->${servers[place]}`, `${servers[place]}->${client}`]);
  return {
    protocol: {
      ...Object.fromEntries(servers.map((name) => [name, server])),
      ...challenge.services,
      ...Object.fromEntries(clients.map((name, place) => [name, clientOf(challenge, trial, cast, place)])),
    },
    network: {
      latencyMs: trial.latencyMs ?? [1, 15],
      links: Object.fromEntries(near.map((link) => [link, { latencyMs: 1 }])),
    },
    seed,
    untilMs: trial.calmAtMs + settleMs,
    maxEvents: eventsMax * servers.length,
    onFailure: "report",
  };
}

export function play(scene: Scene, server: AnyProtocol): Played {
  const { challenge, trial, cast } = scene;
  const { property, isSettled } = auditOf(challenge, cast);
  const usage: Usage = { operations: 0, messages: 0, characters: 0, longestMessage: 0, saves: 0 };
  let live: LiveRun;
  let settled: true | string = "no request is answered";
  const faults = (run: LiveRun): void => {
    live = run;
    trial.faults?.(run, cast, trial.calmAtMs);
    if (trial.score) countUsage(run, scene, usage);
  };
  const until = (world: World): boolean => live.nowMs > trial.calmAtMs && (settled = isSettled(world)) === true;
  const run = simulate({ ...simulationOf(scene, server), properties: [property], trace: false, faults, until });
  const finding = findingIn(run, scene, settled);
  const scores = finding || !trial.score ? [] : trial.score(usage, run.history);
  const over = scores.filter(({ value, par }) => value > par);
  if (over.length === 0) return { run, finding, scores };
  return { run, scores, finding: { kind: "over par", sentence: over.map(scoreText).join("; "), atMs: run.endedAtMs } };
}

export const scoreText = ({ name, value, unit, par }: ChallengeScore): string =>
  `${name}: ${value}${unit === "ms" ? " ms" : ""} (par ${par})`;

function findingIn(run: Run, scene: Scene, settled: true | string): Finding | undefined {
  const { failure, violation, endedAtMs: atMs, events } = run;
  if (failure) return { kind: "wrong", sentence: failure.message.split("\n")[0]!, atMs };
  if (violation) return { kind: "wrong", sentence: violation.what, atMs };
  if (events >= run.options.maxEvents!) {
    const sentence = `the servers flood the network, or their timers never rest: ${run.counts.sent} messages and ${run.counts.timers} timers in ${Math.round(atMs)} ms`;
    return { kind: "flood", sentence, atMs };
  }
  const late = lateAnswer(run, scene);
  if (late || settled === true) return late;
  return { kind: "stall", sentence: afterTheDeadline(settled), atMs };
}

function lateAnswer({ history, endedAtMs }: Run, { challenge, trial, cast }: Scene): Finding | undefined {
  const { answerWithinMs } = challenge;
  const isLate = ({ invoked, returned = endedAtMs }: Operation): boolean => returned - invoked > answerWithinMs;
  const late = trial.excusesSilence ? undefined : history.find(isLate);
  if (late === undefined) return undefined;
  const sentence = `${serverOf(cast, late.client)} does not answer ${late.client}'s ${kindOf(late.operation)} within ${answerWithinMs} ms`;
  return { kind: "late", sentence, atMs: late.invoked + answerWithinMs };
}

function countUsage(run: LiveRun, { cast, trial }: Scene, usage: Usage): void {
  const clients = new Set(cast.clients);
  run.afterStep(({ node, effects }) => {
    if (run.nowMs > trial.calmAtMs) return;
    for (const effect of effects) {
      if (effect.kind === "invoke") usage.operations += 1;
      if (effect.kind === "save") usage.saves += 1;
      if (effect.kind !== "send" || effect.to === node || clients.has(node) || clients.has(effect.to)) continue;
      const { length } = JSON.stringify(effect.message);
      usage.messages += 1;
      usage.characters += length;
      usage.longestMessage = Math.max(usage.longestMessage, length);
    }
  });
}
