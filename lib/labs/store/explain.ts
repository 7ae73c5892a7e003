/** From a run that went wrong to a report: shrunk where that is possible, and played once more with the real states. */
import type { Property, World } from "../../protocol";
import { shrinkRun } from "../../seeds";
import type { KeptSchedule, ShrinkOptions, ShrunkFailure } from "../../seeds";
import { faultText, simulate } from "../../sim";
import type { Run, SimulateOptions } from "../../sim";
import type { Traced } from "../../trace/replay";
import { linearizable } from "../../verify/history";
import { deadlineMs, hasOneLeader, haveCommitted } from "./calm";
import type { Complaint } from "./director";
import { LedgerProperties } from "./ledger";
import { model, simulationOf } from "./trial";
import type { Cast, Finding } from "./trial";

/** A run that is shown. */
export interface ShownRun {
  /** For `spaceTime` and `player`. */
  readonly traced: Traced;
  readonly sentence: string;
  /** The report, without its first line. */
  readonly lines: readonly string[];
  /** How many events it has. */
  readonly size: number;
  /** The event of the trace at which things first go wrong. */
  readonly wrongAt?: number;
}

type Stall = Extract<Complaint, { kind: "stall" }>;

/** What plays a shrunk failure again, as plain data. */
export interface Replay {
  readonly schedule: KeptSchedule;
  readonly stall?: Stall;
}

/** The run with its faults as plain data, and without its director. */
function repeated(cast: Cast, run: Run, server = cast.system.protocol): SimulateOptions {
  return { ...simulationOf(cast, server), faults: run.options.faults ?? [], untilMs: run.endedAtMs };
}

/** Undefined where the finding is about the whole run, or does not show in a replay. */
export function shrunk(cast: Cast, run: Run, finding: Finding): (Replay & { readonly size: number }) | undefined {
  if (finding.kind === "rule") return undefined;
  const stall = finding.kind === "stall" ? finding : undefined;
  const simulation = {
    ...repeated(cast, run),
    ...(stall && { untilMs: Math.max(run.endedAtMs, stall.sinceMs + deadlineMs) }),
  };
  const readsClock = simulate(simulation).trace.events.some((event) => "clockMs" in event);
  const failure = shrinkRun(simulation, { ...judging(cast, stall), ...(!readsClock && { time: "asynchronous" }) });
  return failure && { schedule: failure.schedule, size: failure.size, ...(stall && { stall }) };
}

/** Undefined where the schedule cannot be played, or no longer fails. */
export function replayed(cast: Cast, { schedule, stall }: Replay): ShrunkFailure | undefined {
  return shrinkRun(simulationOf(cast, cast.system.withStates), { ...judging(cast, stall), schedule, movesMax: 0 });
}

export function shownFailure({ run, sentence, lines, size, wrongEvent }: ShrunkFailure): ShownRun {
  const firstStep = lines.findIndex((line, place) => place > 0 && /^\s*(?:\d+\. |\()/.test(line));
  return { traced: run, sentence, lines: lines.slice(Math.max(1, firstStep)), size, wrongAt: wrongEvent };
}

/** The whole run, told by its faults. */
export function shownWhole(cast: Cast, run: Run, sentence: string): ShownRun {
  const traced = simulate({ ...repeated(cast, run, cast.system.withStates), maxEvents: Math.max(1, run.events) });
  const faults = (run.options.faults ?? [])
    .filter(({ kind }) => kind !== "clock")
    .map((fault) => `    ${faultText(fault)}`);
  const more = faults.length > 12 ? [`  and ${faults.length - 12} more`] : [];
  const heading = `  The run lasts ${Math.round(run.endedAtMs)} ms, ${faults.length === 0 ? "without faults." : "with these faults:"}`;
  return { traced, sentence, lines: [heading, ...faults.slice(0, 12), ...more], size: run.events };
}

function judging({ system, config, conditions, clients }: Cast, stall: Stall | undefined): ShrinkOptions {
  const ledgers = new LedgerProperties(system, config);
  const properties: Property[] = [
    ...(conditions.looksAtView ? ledgers.properties : []),
    ...(Object.keys(clients).length > 0 ? [linearizable(model)] : []),
  ];
  if (stall === undefined) return { properties };
  const topsAtCalm = new WeakMap<World, number>();
  const until = (world: World): true | string => {
    const ledger = ledgers.ledgerOf(world)!;
    if (stall.goal === "leader") return hasOneLeader(ledger, stall.connected);
    if (!topsAtCalm.has(world)) topsAtCalm.set(world, ledger.top);
    return haveCommitted(ledger, stall.connected, topsAtCalm.get(world)!);
  };
  return {
    properties,
    stall: { afterMs: stall.sinceMs, withinMs: deadlineMs, ...(stall.goal !== "answers" && { until }) },
  };
}
