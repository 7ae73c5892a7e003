/**
 * Shrinks a failure of `check`, which needs a complete simulation, by removing faults instead of moves. The network's
 * random losses and duplicates first become explicit faults, one per message.
 */
import { drop, duplicate, OptionError, simulate } from "../sim";
import type { Fault, PlannedOptions, Run, SimulateOptions } from "../sim";
import type { TraceEvent } from "../trace/trace";
import { fewest } from "../verify/fewest";

/** A schedule with more faults is not shrunk, because every attempt is a whole simulation. */
const faultsMax = 400;

/** A failing run from which no fault can be left out. `isWrong` judges a run with its trace. */
export function fewestFaults(options: SimulateOptions, isWrong: (run: Run) => boolean): Run {
  let best = simulate(options);
  const fails = (given: PlannedOptions): boolean => {
    const run = trySimulate(given);
    if (!run || !isWrong(run)) return false;
    best = run;
    return true;
  };
  const exact = withoutChance(best);
  if ((exact.faults ?? []).length <= faultsMax) fails(exact);
  if (faultsOf(best).length > faultsMax) return best;
  for (let count = Infinity; faultsOf(best).length < count;) {
    count = faultsOf(best).length;
    // Remove the latest faults first, since that leaves the earlier part of the run unchanged.
    const latestFirst = [...faultsOf(best).entries()].toReversed();
    fewest(latestFirst, (rest) => fails({ ...best.options, faults: rest.map(([, fault]) => fault).toReversed() }));
  }
  return best;
}

/** Undefined where faults contradict each other: a restart without its crash. */
function trySimulate(options: PlannedOptions): Run | undefined {
  try {
    return simulate(options);
  } catch (error) {
    if (error instanceof OptionError) return undefined;
    throw error;
  }
}

function faultsOf(run: Run): readonly Fault[] {
  return run.options.faults ?? [];
}

/** The same simulation, with random losses and duplicates replaced by explicit faults where possible. */
function withoutChance({ options, trace }: Run): PlannedOptions {
  const { loss: _loss, duplication: _duplication, links = {}, ...network } = options.network ?? {};
  const plainLinks = Object.entries(links).map(([name, { loss: _ownLoss, duplication: _own, ...link }]) => [
    name,
    link,
  ]);
  return {
    ...options,
    network: { ...network, links: Object.fromEntries(plainLinks) },
    faults: [...(options.faults ?? []).flatMap(withoutLinkChance), ...messageFaults(trace.events)],
  };
}

function withoutLinkChance(fault: Fault): readonly Fault[] {
  if (fault.kind !== "link") return [fault];
  const { loss: _loss, duplication: _duplication, ...options } = fault.options;
  return Object.keys(options).length === 0 ? [] : [{ ...fault, options }];
}

function messageFaults(events: readonly TraceEvent[]): readonly Fault[] {
  const nths = new Map<number, number>();
  const sent = new Map<string, number>();
  const arrivals = new Map<number, number[]>();
  for (const event of events) {
    if (event.kind === "send") {
      const link = JSON.stringify([event.node, event.to]);
      sent.set(link, (sent.get(link) ?? 0) + 1);
      nths.set(event.id, sent.get(link)!);
    } else if (event.kind === "deliver") arrivals.set(event.id, [...(arrivals.get(event.id) ?? []), event.at]);
  }
  return events.flatMap((event): Fault[] => {
    if (event.kind === "lose" && event.why === "loss") {
      return [drop({ from: event.from, to: event.to, nth: nths.get(event.id)! })];
    }
    const [first, second] = event.kind === "duplicate" ? (arrivals.get(event.id) ?? []) : [];
    if (event.kind !== "duplicate" || first === undefined || second === undefined) return [];
    return [duplicate({ from: event.from, to: event.to, nth: nths.get(event.id)!, afterMs: second - first })];
  });
}
