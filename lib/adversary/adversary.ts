/**
 * The adversary: it injects the faults that the protocol's contract card allows, and then lets the run recover.
 * Each seed switches on only some kinds of fault, because different mistakes show under different faults, and all at
 * once would let nothing happen (swarm testing: Groce and others 2012).
 */
import type { Adversary, LiveRun } from "../sim";
import { Attacks } from "./attacks";
import { degradeLinks, driftClocks } from "./network";
import { checkOptions, limitsOf, ownCard } from "./options";
import type { AdversaryOptions } from "./options";
import { chainOutages, churn } from "./outages";
import { attackAfterSteps, attackWithinSteps } from "./reactions";

/**
 * Faults for `simulate`, drawn from the run's seed: messages that are lost, copied or very late; crashes, pauses and
 * partitions in quick succession, aimed at the leader and at nodes that have just saved or answered; crashes in the
 * middle of a step. Afterwards `run.options.faults` lists them as plain data.
 * @throws OptionError where an option is not allowed
 * @example
 * const run = simulate({ protocol: raft({ members: 3 }), untilMs: 6000, faults: adversary({ untilMs: 3000 }) });
 * run.nodes.filter((node) => roleOf(run, node) === "leader").length; // → 1
 */
export function adversary(options: AdversaryOptions = {}): Adversary {
  checkOptions(options);
  const attack = (run: LiveRun): void => {
    const attacks = new Attacks(run, limitsOf(options, run));
    if (attacks.isCalm) return;
    const { random, limits } = attacks;
    const { servers, clients, victims } = limits;
    degradeLinks(attacks);
    driftClocks(attacks);
    // A restart wipes out what a bad network has done to a node's memory, so some seeds have only the network.
    if (random.chance(0.15)) return;
    const reacts = random.chance(0.4);
    if (reacts) attackAfterSteps(attacks);
    if (random.chance(0.35)) attackWithinSteps(attacks);
    if (!reacts || random.chance(0.5)) chainOutages(attacks);
    if (random.chance(0.15)) churn(attacks, servers, random.pick([1 / 15, 1 / 4]));
    const restarting = clients.filter((client) => victims.includes(client));
    if (random.chance(0.3)) churn(attacks, restarting, 1 / 2);
  };
  const keepsOrder = (protocols: LiveRun["protocols"]): boolean =>
    (options.card?.links?.reordering ?? ownCard(options, protocols)?.links.reordering) === false;
  return Object.assign(attack, { keepsOrder });
}
