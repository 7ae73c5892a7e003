/** Converts a challenge's test scenarios (trials) into what the labs' judge simulates: nodes, faults and rules. */
import { nodeNames } from "../../../base/protocol";
import type { Operation } from "../../../base/protocol";
import type { LiveRun, Run } from "../../../sim";
import { kindOf } from "../../../base/step";
import type { StagePlan } from "../judge/stage";
import type { LabDraw, LabProblem, LabScene } from "../definition";
import { challengeRules } from "./audit";
import { serverOf, settleMs } from "./challenge";
import type { ChallengeNodes, Challenge, Level, ChallengeTrial, Usage } from "./challenge";
import { clientOf } from "./client";
import { challengeStory } from "./annotations";

const clientNames = ["ann", "bob", "cat", "dan", "eve"];

const seedStep = 10;

/** The name of the rule that a late reply breaks. */
export const lateRule = "every request is answered in time";

/** The trials of one stage (level), each with its numbers of seeds (`runs`). A seed's last digit selects the trial. */
export const planOf = (challenge: Challenge, { trials }: Level): StagePlan => ({
  seeds: { step: seedStep, first: 0 },
  trials: trials.map((trial) => ({
    title: trial.title,
    runs: trial.runs,
    scene: (inputs) => scenarioOf(challenge, withOutageOf(inputs.seed, trial), inputs),
  })),
});

/** The trial with this run's `calmAtMs`. The seeds 10 to 19 are first runs, which have the whole outage. */
function withOutageOf(seed: number, trial: ChallengeTrial): ChallengeTrial {
  const { calmAtMs, shorterByMs = 0, runs } = trial;
  const earlierRuns = Math.max(0, Math.floor(seed / seedStep) - 1) % runs[1];
  return { ...trial, calmAtMs: calmAtMs - earlierRuns * shorterByMs };
}

export function challengeNodesOf({ services = {} }: Challenge, trial: ChallengeTrial): ChallengeNodes {
  const servers = nodeNames(trial.servers);
  const clients = servers.map((server, index) => clientNames[index] ?? `client ${server}`);
  return { servers, clients, services: Object.keys(services) };
}

/**
 * Builds one run's nodes, faults and rules. Faults end at `calmAtMs`, and the servers then have `settleMs` to make
 * progress. `shrinkable` filters out the requests that shrinking has removed. Unless the trial allows unanswered
 * requests (`excusesSilence`), the finished run is checked for late replies.
 */
function scenarioOf(challenge: Challenge, trial: ChallengeTrial, { shrinkable }: LabDraw): LabScene {
  const { calmAtMs, score } = trial;
  const { services = {} } = challenge;
  const nodes = challengeNodesOf(challenge, trial);
  const { servers, clients } = nodes;
  const clientLinks = clients.flatMap((client, index) => [
    `${client}->${servers[index]}`,
    `${servers[index]}->${client}`,
  ]);
  const workloadIds = new Set(
    shrinkable(Array.from({ length: trial.requests * servers.length }, (_, index) => index + 1)),
  );
  const usage: Usage = { operations: 0, messages: 0, characters: 0, longestMessage: 0, saves: 0 };
  const faults = (run: LiveRun): void => {
    trial.faults?.(run, nodes, calmAtMs);
    if (score) countUsage(run, nodes, trial, usage);
  };
  return {
    config: { servers },
    services,
    clients: Object.fromEntries(
      clients.map((name, index) => [name, clientOf(challenge, trial, nodes, index, workloadIds)]),
    ),
    network: {
      latencyMs: trial.latencyMs ?? [1, 15],
      links: Object.fromEntries(clientLinks.map((link) => [link, { latencyMs: 1 }])),
    },
    ...((trial.faults ?? score) && { faults }),
    calmAtMs,
    minMs: calmAtMs,
    deadlineMs: settleMs,
    // The rules judge only replies, and clients keep asking until the goal holds.
    afterGoalMs: 0,
    limits: { perSecond: Infinity, ...(trial.isBurst === true && { events: 200_000 }) },
    ...challengeRules(challenge, nodes, calmAtMs),
    ...(trial.excusesSilence !== true && { wholeRun: (run) => findLateReply(run, challenge, nodes) }),
    ...(score && { scores: ({ history }) => score(usage, history) }),
    story: (problem, steps) => challengeStory(problem, steps, nodes),
  };
}

function findLateReply(
  { history, endedAtMs }: Run,
  { answerWithinMs }: Challenge,
  nodes: ChallengeNodes,
): LabProblem | undefined {
  const isLate = ({ invoked, returned = endedAtMs }: Operation): boolean => returned - invoked > answerWithinMs;
  const lateOperation = history.find(isLate);
  if (lateOperation === undefined) return undefined;
  const server = serverOf(nodes, lateOperation.client);
  const sentence = `${server} does not answer ${lateOperation.client}'s ${kindOf(lateOperation.operation)} within ${answerWithinMs} ms`;
  return { rule: lateRule, sentence, about: { server }, atMs: lateOperation.invoked + answerWithinMs };
}

/** Adds the run's requests, saves and messages to `usage`, up to the time at which faults end. */
function countUsage(run: LiveRun, nodes: ChallengeNodes, trial: ChallengeTrial, usage: Usage): void {
  const clients = new Set(nodes.clients);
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
