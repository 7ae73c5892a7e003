/**
 * `withoutNeedlessDelays` removes the delays that a failing simulation does not need, before its run is shrunk: faults
 * such as a pause or a slow link, and bandwidth limits.
 *
 * The shrinker keeps to the simulation's times: on a link of 10 ms, no message arrives after a timeout of 100 ms. One
 * delay on that link, however short, lets it assume any latency there. It could then explain a failure by a late
 * message although the true cause was a lost one.
 */
import { OptionError } from "../../../sim";
import { simulateOnce } from "../../../sim/simulate";
import type { Fault, LinkOptions, PlannedOptions, Run } from "../../../sim";
import { withoutEffect } from "../../../sim/link-options";
import { PredicateError } from "../../../sim/properties";
import { participantsOf } from "../options";
import type { Participants } from "../participants";
import { changesTimes } from "../timing";
import { transcribe } from "../transcript";
import type { ShrinkBudget } from "./oracle";
import { reproduceFailure } from "./trial";
import type { FailingSchedule } from "./trial";

/** A failing schedule, and the system in which it fails. */
interface Reproduction {
  readonly participants: Participants;
  readonly failing: FailingSchedule;
}

type Removal = (options: PlannedOptions) => PlannedOptions;

/** A failing simulation after some removals. */
interface Simplified {
  readonly options: PlannedOptions;
  /** The last run that failed. `options` may also lack faults that begin after its end. */
  readonly run: Run;
  /** Whether the budget has ended before every removal was tried. */
  readonly hasUntriedFaults: boolean;
}

/**
 * The failure of `run` in a system with fewer delays; `original` if the simpler run's schedule does not show it.
 * @param budget is charged one move for each simulated event
 */
export function withoutNeedlessDelays(run: Run, original: Reproduction, budget: ShrinkBudget): Reproduction {
  if (!original.participants.timing || budget.movesMax === 0) return original;
  const { options, run: simpler, hasUntriedFaults } = simplify(run, budget);
  const system = participantsOf(options, "as simulated");
  const participants = { ...system, timing: { ...system.timing!, hasUntriedFaults } };
  if (options === run.options) return { ...original, participants };
  const { start, lines } = transcribe(simpler.trace, participants);
  const failing = reproduceFailure(participants, start, lines);
  return failing?.wrong.name === original.failing.wrong.name ? { participants, failing } : original;
}

/** Tries one removal at a time: each fault's delay, beginning with the last fault, and then each bandwidth limit. */
function simplify(run: Run, budget: ShrinkBudget): Simplified {
  let best: Simplified = { options: run.options, run, hasUntriedFaults: false };
  for (const fault of (run.options.faults ?? []).filter(changesTimes).toReversed()) {
    const remove = withoutDelayOf(fault);
    // A fault that begins after the failure cannot have caused it, and is removed without a simulation.
    const isTooLate = "atMs" in fault && fault.atMs > best.run.endedAtMs;
    best = isTooLate ? { ...best, options: remove(best.options) } : tryRemoval(best, remove, run, budget);
  }
  for (const remove of bandwidthRemovals(best.options)) best = tryRemoval(best, remove, run, budget);
  return best;
}

/** Keeps the removal only if the simulation then still fails as the `original` run did. */
function tryRemoval(best: Simplified, remove: Removal, original: Run, budget: ShrinkBudget): Simplified {
  // A run that no longer fails might go on for ever, so stop it after about twice the original's events.
  const maxEvents = Math.floor(Math.min(2 * original.events + 20, budget.movesMax - budget.played));
  if (best.hasUntriedFaults || maxEvents <= best.run.events) return { ...best, hasUntriedFaults: true };
  const options = remove(best.options);
  const run = trySimulate({ ...options, maxEvents });
  budget.played += run?.events ?? maxEvents;
  return run && failureOf(run) === failureOf(original) ? { ...best, options, run } : best;
}

const failureOf = ({ violation, failure }: Run): string | undefined => violation?.property ?? failure?.reason;

/** Undefined if the remaining faults are invalid, or lead to a state that a property cannot read. */
function trySimulate(options: PlannedOptions): Run | undefined {
  try {
    return simulateOnce(options);
  } catch (error) {
    if (error instanceof OptionError || error instanceof PredicateError) return undefined;
    throw error;
  }
}

function withoutDelayOf(fault: Fault): Removal {
  return (options) => ({
    ...options,
    faults: options.faults!.flatMap((one) => (one === fault ? untimedPartOf(one) : one)),
  });
}

/** What remains of a fault without its delays: a link fault's other options, such as `loss`, and otherwise nothing. */
function untimedPartOf(fault: Fault): readonly Fault[] {
  if (fault.kind !== "link") return [];
  const options = withoutEffect("delays", fault.options);
  return Object.keys(options).length === 0 ? [] : [{ ...fault, options }];
}

function unlimited(link: LinkOptions): LinkOptions {
  const { bandwidthBytesPerMs: _, ...others } = link;
  return others;
}

function* bandwidthRemovals({ network = {} }: PlannedOptions): Iterable<Removal> {
  if (network.bandwidthBytesPerMs !== undefined)
    yield (options) => ({ ...options, network: unlimited(options.network!) });
  for (const [name, link] of Object.entries(network.links ?? {})) {
    if (link.bandwidthBytesPerMs === undefined) continue;
    yield (options) => ({
      ...options,
      network: { ...options.network, links: { ...options.network!.links, [name]: unlimited(link) } },
    });
  }
}
