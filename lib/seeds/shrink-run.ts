/** `shrinkRun`: from one failing run to a small one, with its explanation. */
import { checkProperties } from "../options/common";
import { checkOneOf, OptionError } from "../options/errors";
import { option, readOptions } from "../options/table";
import type { OptionsOf } from "../options/table";
import type { Property } from "../protocol";
import { simulate } from "../sim";
import type { Run, SimulateOptions } from "../sim";
import type { Traced } from "../trace/replay";
import { participantsOf, safetyOf } from "./options";
import type { CheckSeedsOptions } from "./options";
import { untimed } from "./participants";
import type { Participants } from "./participants";
import { prefixOf } from "./prefix";
import type { Move, Schedule } from "./schedule";
import { Work } from "./shrink/referee";
import { defaultMovesMax, mayOmitSteps, Reduction } from "./shrink/strategy";
import { attempt } from "./shrink/trial";
import { ShrunkFailure } from "./shrunk-failure";
import type { KeptSchedule } from "./shrunk-failure";
import { ScheduledRun, scheduleOf } from "./shrunk-run";
import { eventCount } from "./size";
import { explainStall } from "./stalls/explain";
import { noProgress, shrinkStall, stallAfter } from "./stalls/shrink-stall";
import type { Stall, StallSetting } from "./stalls/shrink-stall";
import { checkStall } from "./stalls/stall";
import type { StallOptions } from "./stalls/stall";
import { transcribe } from "./transcript";
import type { Line, Transcript } from "./transcript";

const propertyList = option.any<readonly Property[]>().by((_name, list) => checkProperties(list));
const shrinkOptions = {
  /**
   * Properties to check after every move. Default: those of the run, or else the safety of the protocol's contract
   * card.
   */
  properties: propertyList.optional(),
  /** Demands progress of a simulation in which no property fails. */
  stall: option
    .any<StallOptions>()
    .by((_name, stall) => checkStall(stall))
    .optional(),
  /** Diagnostic properties. They fail no run, but the report marks the first step that violates one. */
  suspects: propertyList.optional(),
  /** As for `checkSeeds`. */
  time: option.any<CheckSeedsOptions["time"]>().by(checkOneOf, ["asynchronous", "as simulated"]).optional(),
  /** How many moves all tries together may play. Default 300,000; with 0, the run is only explained. */
  movesMax: option.that<number>((moves) => Number.isInteger(moves) && moves >= 0, "a whole number from 0").optional(),
  /** The `schedule` of an earlier failure: it is played in place of the run. */
  schedule: option.any<KeptSchedule>().optional(),
};

/** How a run is judged, and how much work its shrinking may take. */
export interface ShrinkOptions extends OptionsOf<typeof shrinkOptions> {}

/**
 * Makes a failing run small, and explains it. A run fails if a property does, a handler throws, or it stalls.
 * @param original options as for `simulate`, or any run: also a counterexample
 * @returns undefined where the run does not fail, or `schedule` can no longer be played
 * @throws OptionError before anything runs
 */
export function shrinkRun(original: SimulateOptions | Traced, options: ShrinkOptions = {}): ShrunkFailure | undefined {
  readOptions(shrinkOptions, options);
  const { participants, transcript, simulation, run } = sourceOf(original, options);
  const work = new Work(options.movesMax ?? defaultMovesMax);
  const { stall, schedule: kept, suspects = [] } = options;
  const mayOmit = mayOmitSteps(participants, options.time);
  const failing = attempt(run ? participants : untimed(participants), transcript.start, transcript.lines);
  if (failing && (!kept || failing.lines.every((line, place) => line.origin === transcript.lines[place]))) {
    const reduction = new Reduction(participants, failing, work, mayOmit);
    reduction.leaveOut();
    reduction.search();
    const { best, isMinimal } = reduction;
    const isAsKept = kept !== undefined && best === failing;
    const schedule = isAsKept ? keptPart(kept, best.lines.length) : scheduleOf(participants, best);
    const shrunk = new ScheduledRun(participants, schedule, originOf(participants), "states");
    const from = run ? eventCount(run.trace) : failing.lines.length;
    const shrinking = { from: Math.max(from, shrunk.size), to: shrunk.size, tries: work.tries, isMinimal };
    return new ShrunkFailure({ wrong: best.wrong, run: shrunk, schedule, shrinking, suspects });
  }
  if (!stall || !simulation) return undefined;
  const setting = { participants, stall, network: simulation.network ?? {} };
  const found = run
    ? shrinkStall(run, setting, work, !mayOmit)
    : kept?.calm && stallAfter(setting, transcript.start, transcript.lines, kept.calm, work);
  return found && stallFailure(found, setting, { suspects, work, from: run && eventCount(run.trace) });
}

/** The transcript to shrink, and its participants. `run` is set if it comes from a simulation, not a schedule. */
interface Source {
  readonly participants: Participants;
  readonly transcript: Transcript;
  readonly simulation?: SimulateOptions;
  readonly run?: Run;
}

function sourceOf(original: SimulateOptions | Traced, { properties, time, schedule, stall }: ShrinkOptions): Source {
  const isRun = typeof original.trace === "object";
  if (isRun && !("options" in original)) {
    if (stall) throw new OptionError("stall", stall, "left out, unless the run is a simulation");
    const { trace } = original as Traced;
    const prefix = prefixOf(original as Traced, trace.events.length - 1);
    const participants = { ...prefix.participants, ...(properties ? { properties } : {}) };
    return { participants, transcript: transcriptOf(schedule ?? prefix.schedule) };
  }
  const given = (isRun ? (original as Run).options : original) as SimulateOptions;
  const watched = properties ?? given.properties ?? safetyOf(given);
  const simulation: SimulateOptions = { ...given, properties: watched, onFailure: "report", trace: true };
  if (schedule)
    return { participants: participantsOf(simulation, time), transcript: transcriptOf(schedule), simulation };
  const run = simulate(simulation);
  const participants = participantsOf(run.options, time);
  return { participants, transcript: transcribe(run.trace, participants), simulation, run };
}

function transcriptOf({ moves, calm: _calm, ...start }: KeptSchedule): Transcript {
  const lines = moves.map(({ atMs, ...move }): Line => ({
    move: move as Move,
    ...(atMs === undefined ? {} : { atMs }),
  }));
  return { start, lines };
}

function keptPart({ calm: _calm, ...kept }: KeptSchedule, length: number): Schedule {
  return { ...kept, moves: kept.moves.slice(0, length) };
}

const originOf = ({ seed }: Participants): string => `seed ${seed}, shrunk`;

function stallFailure(
  found: Stall,
  setting: StallSetting,
  { suspects, work, from }: { suspects: readonly Property[]; work: Work; from: number | undefined },
): ShrunkFailure {
  const { start, lines, calm } = found;
  const participants = untimed(setting.participants);
  const before = lines.map(({ move, atMs = 0 }) => ({ ...move, atMs }));
  const whole = { ...start, moves: [...before, ...found.moves] };
  const run = new ScheduledRun(participants, whole, originOf(participants), "states");
  const { sentence, lines: ending } = explainStall(participants, whole, found, setting.stall.withinMs);
  const to = eventCount({ ...run.trace, events: run.trace.events.slice(0, run.steps[before.length]?.firstEvent) });
  const shrinking = { from: from ?? to, to, tries: work.tries, isMinimal: calm !== undefined && !work.isSpent };
  const schedule = { ...start, moves: before, ...(calm ? { calm } : {}) };
  return new ShrunkFailure({ wrong: { ...noProgress, sentence }, run, schedule, shrinking, suspects, ending });
}
