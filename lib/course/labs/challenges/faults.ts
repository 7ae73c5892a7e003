/**
 * Fault injection for a challenge's servers. The link between a client and its server never fails.
 * `run.soonMs` is the earliest time for a new fault, just after now.
 */
import { adversary } from "../../../sim/adversary";
import type { NodeId } from "../../../base/protocol";
import { crash, cutLinks } from "../../../sim";
import type { LiveRun } from "../../../sim";
import type { ChallengeTrial } from "./challenge";

type FaultInjector = NonNullable<ChallengeTrial["faults"]>;

/** A view of the run that has only these nodes, so that the adversary leaves the other nodes alone. */
function restrictToNodes(run: LiveRun, nodes: readonly NodeId[]): LiveRun {
  return {
    seed: run.seed,
    untilMs: run.untilMs,
    nodes,
    protocols: Object.fromEntries(nodes.map((node) => [node, run.protocols[node]!])),
    history: run.history,
    get nowMs() {
      return run.nowMs;
    },
    get soonMs() {
      return run.soonMs;
    },
    isUp: (node) => run.isUp(node),
    view: (node) => run.view(node),
    inject: (fault) => run.inject(fault),
    end: (fault) => run.end(fault),
    at: (atMs, callback) => run.at(atMs, callback),
    afterStep: (listener) => run.afterStep((step) => (nodes.includes(step.node) ? listener(step) : undefined)),
    beforeEffect: (listener) =>
      run.beforeEffect((step, effect) => (nodes.includes(step.node) ? listener(step, effect) : undefined)),
  };
}

/** Random network faults from `adversary`; with `"recovery"`, also crashes and pauses of servers. */
export const randomFaults =
  (failures: "none" | "recovery"): FaultInjector =>
  (run, { servers, services }, untilMs) => {
    // The fault model that the adversary follows. `spared` nodes never crash.
    const contract = {
      time: "asynchronous",
      failures,
      links: { loss: true, duplication: true, reordering: true },
    } as const;
    const nodes = [...servers, ...services];
    adversary({ untilMs, contract, servers, spared: failures === "none" ? nodes : services })(
      restrictToNodes(run, nodes),
    );
  };

/** No message between two servers, or a server and a service, arrives until the faults end. */
export const noNetwork: FaultInjector = (run, { servers, services }, healAtMs) => {
  const nodes = [...servers, ...services];
  for (const node of nodes) {
    const others = nodes.filter((other) => other !== node);
    run.inject(cutLinks([node], others, { atMs: 0, healAtMs }));
  }
};

/** A server that saves after it has answered crashes before that save. */
export const crashBeforeLateSaves: FaultInjector = (run, { servers, clients }, faultsEndMs) => {
  run.beforeEffect(({ node, effects }, effect) => {
    const hasAnswered = effects.some(
      (earlierEffect) => earlierEffect.kind === "send" && clients.includes(earlierEffect.to),
    );
    const isLate = effect.kind === "save" && hasAnswered && servers.includes(node);
    return isLate && run.nowMs + 1 < faultsEndMs ? { restartAfterMs: 1 } : undefined;
  });
};

/** Every server crashes at these fractions of the period with faults, and restarts 1 ms later. */
export const crashAll =
  (...fractions: readonly number[]): FaultInjector =>
  (run, { servers }, faultsEndMs) => {
    for (const atMs of fractions.map((fraction) => Math.round(fraction * faultsEndMs))) {
      for (const server of servers) run.inject(crash(server, { atMs, restartAtMs: atMs + 1 }));
    }
  };

/** Each server crashes after every `nth` of its steps, so that over a run each point of its work is hit. */
export const crashEvery =
  (nth: number): FaultInjector =>
  (run, { servers }, faultsEndMs) => {
    // Each server's count of steps starts at its index, so the servers crash at different points of their work.
    const steps = new Map<NodeId, number>();
    run.afterStep(({ node }) => {
      steps.set(node, (steps.get(node) ?? servers.indexOf(node)) + 1);
      if (!servers.includes(node) || steps.get(node)! % nth !== 0 || run.soonMs + 1 >= faultsEndMs || !run.isUp(node))
        return;
      run.inject(crash(node, { atMs: run.soonMs, restartAtMs: run.soonMs + 1 }));
    });
  };

/** `crashAroundSaves` observes the first server for at most this many replies before crashing it. */
const maxObservedReplies = 1100;

/**
 * Targets servers that save only every so many replies. It observes after how many replies the first server makes two
 * saves, and on later restarts crashes that server just before, at and just after these counts. After that, and for the
 * other servers from the start, a crash comes after 1, 2, 3, … replies.
 */
export const crashAroundSaves: FaultInjector = (run, { servers, clients }, faultsEndMs) => {
  for (const server of servers) {
    // The server crashes once it has sent `replyLimit` replies since its start. Each observed save plans three limits:
    // a save at reply 100 plans 99, 100 and 101. `risingLimit` is used when no planned limit is left.
    const plannedLimits: number[] = [];
    let isObserving = server === servers[0];
    let replyCount = 0;
    let risingLimit = 1;
    let replyLimit = isObserving ? maxObservedReplies : 1;
    run.afterStep(({ node, effects }) => {
      if (node !== server || !run.isUp(node) || run.soonMs + 1 >= faultsEndMs) return;
      replyCount += effects.filter((effect) => effect.kind === "send" && clients.includes(effect.to)).length;
      if (isObserving && replyCount > 1 && effects.some(({ kind }) => kind === "save"))
        plannedLimits.push(replyCount - 1, replyCount, replyCount + 1);
      if (replyCount < replyLimit && !(isObserving && plannedLimits.length >= 6)) return;
      if (plannedLimits.length === 0) risingLimit += 1;
      [isObserving, replyCount, replyLimit] = [false, 0, plannedLimits.shift() ?? risingLimit];
      run.inject(crash(node, { atMs: run.soonMs, restartAtMs: run.soonMs + 0.5 }));
    });
  }
};

export const combineFaults =
  (...injectors: readonly FaultInjector[]): FaultInjector =>
  (run, nodes, faultsEndMs) => {
    for (const faults of injectors) faults(run, nodes, faultsEndMs);
  };
