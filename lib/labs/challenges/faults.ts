/** Fault injection for a challenge's servers. The link between a client and its server never fails. */
import { adversary } from "../../adversary";
import type { NodeId } from "../../protocol";
import { crash, cutLinks } from "../../sim";
import type { LiveRun } from "../../sim";
import type { Trial } from "./challenge";

type Faults = NonNullable<Trial["faults"]>;

/** The run as if it had only these nodes. */
function among(run: LiveRun, nodes: readonly NodeId[]): LiveRun {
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
    at: (atMs, ring) => run.at(atMs, ring),
    afterStep: (listener) => run.afterStep((step) => (nodes.includes(step.node) ? listener(step) : undefined)),
    beforeEffect: (listener) =>
      run.beforeEffect((step, effect) => (nodes.includes(step.node) ? listener(step, effect) : undefined)),
  };
}

/** The library's adversary, with or without crashes and pauses. */
export const randomFaults =
  (failures: "none" | "recovery"): Faults =>
  (run, { servers, services }, untilMs) => {
    const card = {
      time: "asynchronous",
      failures,
      links: { loss: true, duplication: true, reordering: true },
    } as const;
    const nodes = [...servers, ...services];
    adversary({ untilMs, card, servers, spared: failures === "none" ? nodes : services })(among(run, nodes));
  };

/** No message between two servers, or a server and a service, arrives until the faults end. */
export const noNetwork: Faults = (run, { servers, services }, healAtMs) => {
  const nodes = [...servers, ...services];
  for (const node of nodes) {
    const others = nodes.filter((other) => other !== node);
    run.inject(cutLinks([node], others, { atMs: 0, healAtMs }));
  }
};

/** A server that saves after it has answered crashes before that save. */
export const crashBeforeLateSaves: Faults = (run, { servers, clients }, calmAtMs) => {
  run.beforeEffect(({ node, effects }, effect) => {
    const hasAnswered = effects.some((done) => done.kind === "send" && clients.includes(done.to));
    const isLate = effect.kind === "save" && hasAnswered && servers.includes(node);
    return isLate && run.nowMs + 1 < calmAtMs ? { restartAfterMs: 1 } : undefined;
  });
};

/** Every server crashes at these fractions of `calmAtMs`, and restarts a moment later. */
export const crashAll =
  (...shares: readonly number[]): Faults =>
  (run, { servers }, calmAtMs) => {
    for (const atMs of shares.map((share) => Math.round(share * calmAtMs))) {
      for (const server of servers) run.inject(crash(server, { atMs, restartAtMs: atMs + 1 }));
    }
  };

/** Each server crashes after every `nth` of its steps, so that over a run each point of its work is hit. */
export const crashEvery =
  (nth: number): Faults =>
  (run, { servers }, calmAtMs) => {
    const steps = new Map<NodeId, number>();
    run.afterStep(({ node }) => {
      steps.set(node, (steps.get(node) ?? servers.indexOf(node)) + 1);
      if (!servers.includes(node) || steps.get(node)! % nth !== 0 || run.soonMs + 1 >= calmAtMs || !run.isUp(node))
        return;
      run.inject(crash(node, { atMs: run.soonMs, restartAtMs: run.soonMs + 1 }));
    });
  };

/** The server that `crashAroundSaves` watches first crashes after at most this many replies. */
const watchedAnswers = 1100;

/**
 * The first server runs until it has saved twice between answers, and after each restart it crashes just before, at and
 * after these numbers of answers. From then on, and for the other servers from the start, crashes come after 1, 2, 3, …
 * answers.
 */
export const crashAroundSaves: Faults = (run, { servers, clients }, calmAtMs) => {
  for (const server of servers) {
    const planned: number[] = [];
    let isWatched = server === servers[0];
    let [answers, counted, life] = [0, 1, isWatched ? watchedAnswers : 1];
    run.afterStep(({ node, effects }) => {
      if (node !== server || !run.isUp(node) || run.soonMs + 1 >= calmAtMs) return;
      answers += effects.filter((effect) => effect.kind === "send" && clients.includes(effect.to)).length;
      if (isWatched && answers > 1 && effects.some(({ kind }) => kind === "save"))
        planned.push(answers - 1, answers, answers + 1);
      if (answers < life && !(isWatched && planned.length >= 6)) return;
      if (planned.length === 0) counted += 1;
      [isWatched, answers, life] = [false, 0, planned.shift() ?? counted];
      run.inject(crash(node, { atMs: run.soonMs, restartAtMs: run.soonMs + 0.5 }));
    });
  }
};

export const together =
  (...all: readonly Faults[]): Faults =>
  (run, cast, calmAtMs) => {
    for (const faults of all) faults(run, cast, calmAtMs);
  };
