/**
 * Answers what a page asks of a run that it shows: what can be done at a moment, and what would have happened then.
 * A kernel finds `answerRequest` in the global scope, whichever copy of the library a cell uses.
 */
import { playerModel, playerModels, playerPlan } from "../draw/player";
import type { PlayerOptions } from "../draw/player";
import { stepsOf } from "../draw/player/build";
import { find } from "../draw/player/find";
import { fingerprint } from "../draw/player/fingerprint";
import { playerName } from "../draw/player/html";
import { outcomeOf } from "../draw/player/meaning";
import { recentRun, rememberRun } from "../draw/player/recent";
import type { ShownRun } from "../draw/player/recent";
import { timeText } from "../draw/words";
import { linesOfRun } from "../lines/run-lines";
import { faultText } from "../sim";
import { prefixOf } from "../seeds/prefix";
import type { Prefix } from "../seeds/prefix";
import { movesAsCode } from "../seeds/replay-cell";
import type { Move } from "../seeds/schedule";
import { ScheduledRun } from "../seeds/shrunk-run";
import type { Traced } from "../trace/replay";
import { canGoWrong, isPlayable, moveLabel, nextStep, playOn } from "./by-hand";
import { eventFrom, hasEnded, isSimulation, possibilitiesAt, withChanges, withOneMore } from "./changes";
import type { Changed } from "./changes";
import { differencesBetween } from "./difference";
import { turningPoints } from "./turning-points";
import type { RunChange } from "./intervention";
import type { ChangedRun, Difference, NextStep, OtherPart, WhatIfAnswer, WhatIfRequest } from "./messages";
import { timeAfter } from "./moment";
import { differencesByHand } from "./played-on";
import { OptionError } from "../options/errors";
import { failureOf } from "./rescue";

/** A run that a cell shows, or a future of it. */
interface Subject extends ShownRun, Changed {
  /** The run that the cell shows, and its player's name. */
  readonly original: Traced;
  readonly originalName: string;
}

/** Answers a page. Never throws: what is wrong is part of the answer. */
export function answerRequest(request: WhatIfRequest): WhatIfAnswer {
  try {
    const subject = subjectOf(request.player, request.changes ?? []);
    return subject ? answerAbout(subject, request) : { kind: "unknown" };
  } catch (error) {
    return { kind: "refused", reason: error instanceof Error ? error.message : String(error) };
  }
}

const nameOf = (original: string, changes: readonly RunChange[]): string =>
  changes.length === 0 ? original : `${original}${fingerprint(JSON.stringify(changes))}`;

/** Looks up a run with these changes, and recomputes it if it is no longer cached. */
function subjectOf(player: string, changes: readonly RunChange[]): Subject | undefined {
  const shown: (ShownRun & Partial<Subject>) | undefined = recentRun(player);
  if (!shown) return undefined;
  const subject: Subject = { original: shown.run, originalName: player, changes: [], story: [], ...shown };
  if (Array.isArray(changes) && changes.length === 0) return subject;
  const known = recentRun(nameOf(player, changes)) as Subject | undefined;
  // The cell may have been run again, with a run that is drawn alike or with another `outcome`.
  return known?.original === subject.original
    ? { ...known, options: subject.options }
    : kept({ ...subject, ...withChanges(subject.original, changes) });
}

function kept(subject: Subject): Subject {
  const { original, originalName, options, changes } = subject;
  rememberRun(nameOf(originalName, changes), subject);
  rememberRun(originalName, { run: original, options });
  return subject;
}

function answerAbout(subject: Subject, request: WhatIfRequest): WhatIfAnswer {
  const { event, change, tentative, lines, outlook, part, show, query } = request;
  const { run, original, options } = subject;
  if (lines) return { kind: "lines", ...linesOfRun(run, event) };
  if (query !== undefined) return { kind: "found", ...find(stepsOf(run, options.nodes), query) };
  if (show)
    return subject.changes.length > 0 ? futureOf(subject) : partOf(run, { ...playerModel(run, options), whole: true });
  if (part) return partAround(subject, event, part === "before" ? original : run);
  if (run.trace.events[event] === undefined)
    throw new OptionError("event", event, `from 0 to ${run.trace.events.length - 1}`);
  if (isSimulation(run)) {
    if (outlook) throw new RangeError("This run is simulated: you can change its faults, but not choose its steps.");
    const at = timeAfter(run.trace, event);
    if (!change && hasEnded(run, at))
      throw new RangeError("The run is over at this moment. Go back to an earlier step to change it.");
    if (!change) return possibilitiesAt(run, at);
    const changed = { ...subject, ...withOneMore(subject, { at, ...change }) };
    return futureOf(tentative ? changed : kept(changed));
  }
  if (!isPlayable(run)) throw new RangeError("This run is a recording, so you cannot change it.");
  const prefix = prefixOf(run, event);
  if (outlook) return { kind: "outlook", ...canGoWrong(prefix) };
  if (!change) return nextAfter(run, event);
  return futureOf(kept({ ...subject, ...withOneMore(subject, { at: prefix.schedule.moves.length, ...change }) }));
}

function nextAfter(run: Traced, event: number): NextStep {
  const prefix = prefixOf(run, event);
  return { kind: "next", step: prefix.schedule.moves.length, ...nextStep(prefix) };
}

/**
 * A run that its reader plays by hand, as a player at its last step.
 * @param moves are played as far as they are possible; `stopped` says why the next is not
 */
export function shownByHand(run: ScheduledRun, moves: readonly Move[] = []): ChangedRun {
  const originalName = playerName(playerModel(run));
  let subject: Subject = { run, options: {}, original: run, originalName, changes: [], story: [] };
  for (const [at, move] of moves.entries()) {
    try {
      subject = { ...subject, ...withOneMore(subject, { at, kind: "play", move }) };
    } catch (error) {
      const why = (error as Error).message.replace(/^schedule\.moves.*?\}; /, "");
      return { ...futureOf(kept(subject)), stopped: `Move ${at + 1} of your answer is not possible: ${why}` };
    }
  }
  return futureOf(kept(subject));
}

/** The number of events in a drawn part. More would be slow to draw and to read. */
const partMost = 160;

function partOf(run: Traced, model: OtherPart["model"]): OtherPart {
  return { kind: "part", model, events: run.trace.events.length };
}

/** @param within the run whose event it is: the subject's own, or the original */
function partAround({ run, original, options }: Subject, event: number, within: Traced): OtherPart {
  const { begin: _, part: __, window: ___, ...others } = options;
  const drawn: PlayerOptions = { ...others, highlight: event, maxEvents: 2 * partMost, ...windowAround(within, event) };
  if (run === original) return partOf(run, playerModel(run, drawn));
  const [model, other] = playerModels(within, within === run ? original : run, drawn);
  return { ...partOf(within, model), ...(other.steps.length > 0 ? { other } : {}) };
}

/** The part of a long run in which an event is in view, with something before and after it. */
function windowAround({ trace: { events } }: Traced, event: number): Pick<PlayerOptions, "window"> {
  if (events.length <= partMost) return {};
  const { at } = events[event]!;
  // What follows matters more than what came before.
  const first = Math.max(0, Math.min(event - partMost / 4, events.length - partMost));
  // Very many events may have one time.
  const fromMs = Math.min(events[first]!.at, events.findLast((one) => one.at < at)?.at ?? at);
  const toMs = Math.max(events[first + partMost - 1]!.at, events.find((one) => one.at > at)?.at ?? at);
  return { window: { fromMs, toMs: toMs > fromMs ? toMs : fromMs + 1 } };
}

/** Draws a changed run as the original was drawn, and the original to the same scale. */
function futureOf(subject: Subject): ChangedRun {
  const { run, original, originalName, options, changes, story } = subject;
  const { events, time } = run.trace;
  const byHand = run instanceof ScheduledRun;
  const event = Math.min(byHand ? Infinity : eventFrom(run, changes.at(-1)!.at), events.length - 1);
  const { begin: _, title: __, ...others } = options;
  const [model, before] = playerModels(run, original, { ...others, highlight: event, ...windowFor(subject, event) });
  const partsAt = Math.min(...changes.map(({ at }) => at), byHand ? events.at(-1)!.at : Infinity);
  // If the original has no steps after the change, there is nothing to compare with.
  const isCompared = !byHand || original.trace.events.at(-1)!.at > partsAt;
  const verdict = changes.length > 0 ? options.verdict?.(run, changes) : undefined;
  const was = (): Prefix => prefixOf(original, original.trace.events.length - 1);
  const differences = byHand ? differencesByHand(was(), run) : differencesBetween(original, run);
  return {
    kind: "changed",
    player: nameOf(originalName, changes),
    original: originalName,
    model,
    ...(isCompared && before.steps.length > 0 ? { before } : {}),
    events: { before: original.trace.events.length, after: events.length },
    changes,
    story,
    partsAt,
    when: timeText(time, byHand ? run.schedule.moves.length : changes.at(-1)!.at),
    differences: verdict?.good === false && !failureOf(run) ? differences.map(withoutRelief) : differences,
    turningPoints: !byHand ? turningPoints(original, run) : isCompared ? otherStep(subject, was(), partsAt) : [],
    ...outcomesOf(subject),
    ...(verdict ? { verdict: { text: verdict.text, good: verdict.good } } : {}),
    ...(byHand ? { next: nextAfter(run, events.length - 1) } : {}),
    code: codeOf(run) + guardsOf(changes),
  };
}

function outcomesOf({ run, original, options }: Subject): Pick<ChangedRun, "outcome"> {
  const before = outcomeOf(original, options);
  if (before === undefined) return {};
  try {
    return { outcome: { before, after: outcomeOf(run, options)! } };
  } catch {
    // The author did not expect this state. The differences still describe the change.
    return {};
  }
}

/** Below a verdict that the run fails in another way, a property that holds must not read like a rescue. */
function withoutRelief(difference: Difference): Difference {
  const text = difference.text.replace(/^.*? no longer fails/, "This failure replaces the original one");
  return { ...difference, text };
}

/** The part that the cell shows, if the change is well within it; else the part around the change. */
function windowFor({ run, options }: Subject, event: number): Pick<PlayerOptions, "window"> {
  const { at } = run.trace.events[event]!;
  const { from, to } = playerPlan(run, { ...options, highlight: event });
  const isCutShort = to < Math.min(options.window?.toMs ?? Infinity, run.trace.events.at(-1)!.at);
  if (from <= at && at <= (isCutShort ? (from + 3 * to) / 4 : to)) return {};
  return { window: {}, ...windowAround(run, event) };
}

/** The turning point of a run that is played by hand: its first chosen step, if it differs. Links depend on it. */
function otherStep({ story: [changed] }: Subject, was: Prefix, partsAt: number): readonly number[] {
  if (changed === undefined || was.schedule.moves[partsAt] === undefined) return [];
  return moveLabel(playOn(was, []), partsAt) === changed ? [] : [partsAt + 1];
}

function guardsOf(changes: readonly RunChange[]): string {
  const names = changes.flatMap((change) => (change.kind === "without" ? JSON.stringify(change.guard) : []));
  return names.length === 0 ? "" : `,\nprotocol: withoutGuards(protocol, [${names.join(", ")}])`;
}

function codeOf(run: Traced): string {
  if (run instanceof ScheduledRun) {
    const lines = movesAsCode(run.schedule.moves, run.headlines).map((line) => `  ${line}\n`);
    return `moves: [\n${lines.join("")}]`;
  }
  const faults = isSimulation(run) ? (run.options.faults ?? []) : [];
  return `faults: [\n${faults.map((fault) => `  ${faultText(fault)},\n`).join("")}]`;
}

/** The global key under which a kernel finds `answerRequest`. */
const whatIfHook = Symbol.for("distlab.whatIf");

(globalThis as { [whatIfHook]?: typeof answerRequest })[whatIfHook] = answerRequest;
