/** Time-driven faults: outages that follow each other, and nodes that restart again and again. */
import type { Millis, NodeId } from "../protocol";
import type { Attacks } from "./attacks";

/** Begins an outage that is meant for this server, and returns how long it lasts. */
type Outage = (attacks: Attacks, server: NodeId, forMs: Millis) => Millis;

const bounce: Outage = (attacks, server) => {
  const forMs = attacks.moment();
  attacks.crash(server, forMs);
  return forMs;
};

const stayDown: Outage = (attacks, server, forMs) => {
  attacks.crash(server, forMs);
  return forMs;
};

/** All servers crash at once, so only their disks survive. */
const powerFailure: Outage = (attacks) => {
  for (const server of attacks.limits.servers) attacks.crash(server, attacks.moment());
  return attacks.moment();
};

const freeze: Outage = (attacks, server, forMs) => {
  attacks.pause(server, forMs);
  return forMs;
};

const isolate: Outage = (attacks, server, forMs) => {
  attacks.isolate([server], forMs);
  return forMs;
};

const othersThan = ({ limits, random }: Attacks, server: NodeId): readonly NodeId[] =>
  random.shuffled(limits.servers.filter((other) => other !== server));

/** Partitions the server, with some of the others, from the rest. */
const split: Outage = (attacks, server, forMs) => {
  const others = othersThan(attacks, server);
  attacks.isolate([server, ...others.slice(0, attacks.random.index(others.length))], forMs);
  return forMs;
};

const oneWay: Outage = (attacks, server, forMs) => {
  const others = othersThan(attacks, server);
  if (attacks.random.chance(0.5)) attacks.separate([server], others, forMs, false);
  else attacks.separate(others, [server], forMs, false);
  return forMs;
};

/** Cuts the link between two servers. Both still reach all others. */
const oneLink: Outage = (attacks, server, forMs) => {
  attacks.separate([server], othersThan(attacks, server).slice(0, 1), forMs);
  return forMs;
};

/** One outage after the other, mostly of the leader. A run has its own pace, and only some of the rarer kinds. */
export function chainOutages(attacks: Attacks): void {
  const { run, limits, random } = attacks;
  const rarer = [stayDown, powerFailure, freeze, split, oneWay, oneLink].filter(() => random.chance(0.3));
  const kinds = [bounce, bounce, isolate, isolate, ...rarer];
  const gap = random.pick([1 / 40, 1 / 10, 1 / 5]);
  const next = (): void => {
    if (attacks.isCalm) return;
    const server = (random.chance(0.75) ? attacks.leader() : undefined) ?? random.pick(limits.servers);
    const lastsMs = random.pick(kinds)(attacks, server, attacks.duration(1 / 25, 1 / 4));
    // Some outages overlap.
    run.at(run.nowMs + (random.chance(0.85) ? lastsMs : 0) + attacks.duration(gap / 8, gap), next);
  };
  run.at(run.nowMs + attacks.duration(1 / 300, 1 / 5), next);
}

/** Each of these nodes restarts again and again, at most `gap` of the whole time apart: it loses what it has not saved. */
export function churn(attacks: Attacks, nodes: readonly NodeId[], gap: number): void {
  const { run, limits, random } = attacks;
  if (!limits.restarts) return;
  const plan = (node: NodeId): void =>
    run.at(run.nowMs + random.between(0.1, 1) * gap * limits.spanMs, () => {
      attacks.crash(node, attacks.moment());
      if (!attacks.isCalm) plan(node);
    });
  nodes.forEach(plan);
}
