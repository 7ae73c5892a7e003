/**
 * Handles the page's what-if requests about a displayed run: which changes are possible at a moment, and the run that
 * results from one. The kernel finds `answerRequest` in the global scope, whichever copy of the library a cell uses.
 */
import { messageOf } from "../../base/text/error-message";
import { playerModel, playerModels, playerPlan } from "../../draw/player";
import type { PlayerOptions } from "../../draw/player";
import { splitAtNames } from "../../draw/narration/model";
import { stepsOf } from "../../draw/player/build";
import { find } from "../../draw/player/find";
import { fingerprint } from "../../draw/player/fingerprint";
import { playerName } from "../../draw/player/html";
import { outcomeOf } from "../../draw/player/annotations";
import { recentRun, rememberRun } from "../../draw/player/recent";
import type { ShownRun } from "../../draw/player/recent";
import { timeText } from "../../draw/words";
import { withOutcome } from "../narrators/failure/shared-narration";
import { linesOfRun } from "../line-coverage/replay-with-counters";
import { faultText } from "../../sim";
import { prefixOf } from "../../verify/seeds/prefix";
import type { Prefix } from "../../verify/seeds/prefix";
import { movesAsCode } from "../../verify/seeds/replay-cell";
import type { Move } from "../../verify/seeds/schedule";
import { ScheduledRun } from "../../verify/seeds/scheduled-run";
import { rerunService } from "../../load/player";
import type { Traced } from "../../base/trace/replay";
import { searchForFailure, isPlayable, moveLabel, nextStep, extendRun } from "./by-hand";
import { eventFrom, hasEnded, isSimulation, possibilitiesAt, checkChanges, applyRunChange } from "./changes";
import { carried } from "./carry-changes-over";
import { changeStory, continuationOf, isEarned, labelsOf } from "./narrated-run";
import type { ChangedStory } from "./narrated-run";
import { differencesBetween } from "./difference";
import { turningPoints } from "./turning-points";
import { ofEarlierRun } from "./intervention";
import type { RunChange } from "./intervention";
import type { ChangedRun, NextStep, OtherPart, Possibilities, WhatIfAnswer, WhatIfRequest } from "./messages";
import type { Run } from "../../sim/run";
import { questionOf, type MomentQuestion, type RunQuestion } from "./parse-request";
import { timeAfter } from "./moment";
import { differencesByHand } from "./played-on";
import { OptionError } from "../../base/options/errors";
import { failureOf } from "./rescue";
import { failureNarrator } from "../narrators/failure/choose-narrator";
import { earlierRunOf } from "./migrations/earlier-runs";

/**
 * The run that a request is about: one that a cell shows, or a changed version of it. It comes with its player's
 * `options`, the reader's `changes`, and a description of each change (`story`).
 */
interface TargetRun extends ShownRun, ChangedStory {
  /** The run that the cell shows, and its player's name. */
  readonly original: Traced;
  readonly originalName: string;
  /** The cell's run, if `original` is instead the one that an earlier release showed. */
  readonly presentRun?: Traced;
}

/** Handles one request from the page. Never throws: an error becomes a `refused` response. */
export function answerRequest(request: WhatIfRequest): WhatIfAnswer {
  try {
    const question = questionOf(request);
    if (question.kind === "service") {
      const run = rerunService(request.player, question.faults);
      return run ? { kind: "service", ...run } : { kind: "unknown" };
    }
    const target = findTargetRun(request.player, request.changes ?? []);
    return target ? answerAboutRun(target, request.event, question) : { kind: "unknown" };
  } catch (error) {
    return { kind: "refused", reason: messageOf(error) };
  }
}

const changedPlayerName = (original: string, changes: readonly RunChange[]): string =>
  changes.length === 0 ? original : `${original}${fingerprint(JSON.stringify(changes))}`;

/**
 * Looks up a run that a cell shows. A run behind a ✗ in a table (`isFailure`) gets its `failureNarrator` only here, on
 * request, so that the notebook's output need not store a narration.
 */
function shownRunOf(player: string): ShownRun | undefined {
  const shown = recentRun(player);
  if (!shown?.isFailure) return shown;
  const { run } = shown;
  const narrator = failureNarrator(run);
  // Drop the player's `label` option, so that the arrows name the messages as the narrator's sentences do.
  const { label: _, ...unlabelled } = shown.options;
  const { outcome } = unlabelled;
  const told = narrator && outcome ? withOutcome(narrator, outcome) : narrator;
  rememberRun(player, { run, options: told ? { narrator: told, ...unlabelled } : shown.options, isFailure: !told });
  return recentRun(player);
}

/** Looks up a run with these changes, and recomputes it if it is no longer cached. */
function findTargetRun(player: string, changes: readonly RunChange[]): TargetRun | undefined {
  const shownRun: (ShownRun & Partial<TargetRun>) | undefined = shownRunOf(player);
  if (!shownRun) return undefined;
  let target: TargetRun = { original: shownRun.run, originalName: player, changes: [], story: [], ...shownRun };
  checkChanges(changes);
  if (changes.length === 0) return target;
  if (changes[0]!.ofEarlierRun && !target.presentRun) {
    const earlier = earlierRunOf(target.original);
    if (earlier) target = { ...target, original: earlier, presentRun: target.original };
  }
  const cachedRun = recentRun(changedPlayerName(player, changes)) as TargetRun | undefined;
  // Rerunning the cell can give the same player name another run or other options, so check the cached entry.
  return cachedRun?.original === target.original
    ? { ...cachedRun, options: target.options }
    : cacheRun(changes.reduce(withChange, unchanged(target)));
}

function unchanged({ original, originalName, options, presentRun }: TargetRun): TargetRun {
  return { run: original, original, originalName, options, changes: [], story: [], ...(presentRun && { presentRun }) };
}

function withChange(target: TargetRun, change: RunChange): TargetRun {
  return { ...target, ...changeStory(target.original, target.options.narrator, target, change) };
}

function carryOver(target: TargetRun, { player, changes }: NonNullable<WhatIfRequest["carry"]>): WhatIfAnswer {
  checkChanges(changes);
  const { changed, leftOut } = carried(recentRun(player) ?? target, target, changes);
  if (changed.changes.length === 0) return { kind: "carried", leftOut };
  return { kind: "carried", leftOut, run: drawChangedRun(cacheRun({ ...target, ...changed })) };
}

/** Gives the messages in flight the narrator's labels and node names, which the diagram uses too. */
function withLabels(possibilities: Possibilities, { run, options }: TargetRun): Possibilities {
  if (!options.narrator) return possibilities;
  const labels = labelsOf(run, options.narrator);
  const messages = possibilities.messages.map((one) => {
    const name = labels.get(one.id) || one.name;
    return { ...one, name, text: `${name} · ${withNames(`${one.from} → ${one.to}`, options)}` };
  });
  return { ...possibilities, messages };
}

/** If the changed run meets the narrator's `challenge`, adds whether the reader's changes earned that (`isEarned`). */
function withCredit(model: ChangedRun["model"], { original, options, changes }: TargetRun): ChangedRun["model"] {
  const { narration } = model;
  if (!narration?.challenge?.isMet) return model;
  const challenge = { ...narration.challenge, isEarned: isEarned(original, options.narrator!, changes) };
  return { ...model, narration: { ...narration, challenge } };
}

/** Replaces the node ids in a text by the narrator's `names`. */
function withNames(text: string, { narrator }: PlayerOptions): string {
  const names = new Map(Object.entries(narrator?.names ?? {}));
  // A message's label may contain a word that is also a node's id.
  const [label = ""] = /^“.*”/.exec(text) ?? [];
  const parts = splitAtNames(text.slice(label.length), [...names.keys()]);
  return label + parts.map((part) => names.get(part.text) ?? part.text).join("");
}

/** Caches the changed run, and then the cell's own run again, since the cache evicts its oldest entries first. */
function cacheRun(target: TargetRun): TargetRun {
  const { original, originalName, options, presentRun, isFailure = false } = target;
  const cached = presentRun ? { ...target, changes: ofEarlierRun(target.changes) } : target;
  rememberRun(changedPlayerName(originalName, cached.changes), cached);
  rememberRun(originalName, { run: presentRun ?? original, options, isFailure });
  return cached;
}

function answerAboutRun(target: TargetRun, event: number, question: RunQuestion): WhatIfAnswer {
  const { run, original, options } = target;
  switch (question.kind) {
    case "carry":
      return carryOver(target, question);
    case "lines":
      return { kind: "lines", ...linesOfRun(run, event) };
    case "find":
      return { kind: "found", ...find(stepsOf(run, options.nodes), question.query) };
    case "show":
      if (target.changes.length > 0) return drawChangedRun(target);
      return partResponse(run, { ...withClosingWords(playerModel(run, options), target), whole: !options.narrator });
    case "part":
      return drawPartAround(target, event, question.isOfOriginal ? original : run);
    case "choices":
    case "outlook":
    case "change":
      if (run.trace.events[event] === undefined)
        throw new OptionError("event", event, `from 0 to ${run.trace.events.length - 1}`);
      return isSimulation(run)
        ? answerInSimulation(target, run, event, question)
        : answerInSteps(target, event, question);
  }
}

/** For a run with `isFailure`, adds the note "In the end, …" with its `outcome`, unless a violation has a `reason`. */
function withClosingWords(model: OtherPart["model"], { run, options, isFailure }: ShownRun): OtherPart["model"] {
  const isExplained = run.trace.events.some((event) => event.kind === "violation" && event.reason !== undefined);
  const outcome = isFailure && !isExplained ? outcomeOf(run, options) : undefined;
  if (outcome === undefined) return model;
  const note = { text: `In the end, ${outcome}.`, bad: true };
  return { ...model, layout: { ...model.layout, notes: [note, ...model.layout.notes] } };
}

function answerInSimulation(target: TargetRun, run: Run, event: number, question: MomentQuestion): WhatIfAnswer {
  if (question.kind === "outlook")
    throw new RangeError("This run is simulated: you can change its faults, but not choose its steps.");
  const at = timeAfter(run.trace, event);
  if (question.kind === "change") {
    const { change, isPreview } = question;
    const changed = withChange(target, { at: change.kind === "wait" ? run.endedAtMs : at, ...change });
    return drawChangedRun(isPreview ? changed : cacheRun(changed));
  }
  const goesOn = run.why === "time" && continuationOf(target.original, target.options.narrator) !== undefined;
  if (!goesOn && hasEnded(run, at))
    throw new RangeError("The run is over at this moment. Go back to an earlier step to change it.");
  return withLabels(possibilitiesAt(run, at), target);
}

/** For a run without time, such as a counterexample, in which the reader chooses each move. */
function answerInSteps(target: TargetRun, event: number, question: MomentQuestion): WhatIfAnswer {
  const { run } = target;
  if (!isPlayable(run)) throw new RangeError("This run is a recording, so you cannot change it.");
  if (question.kind === "choices") return nextStepAfter(run, event);
  const prefix = prefixOf(run, event);
  if (question.kind === "outlook") return { kind: "outlook", ...searchForFailure(prefix) };
  const changed = applyRunChange(target, { at: prefix.schedule.moves.length, ...question.change });
  return drawChangedRun(cacheRun({ ...target, ...changed }));
}

/** The moves that are possible after an event of a run played by hand, and the properties' statuses there. */
function nextStepAfter(run: Traced, event: number): NextStep {
  const prefix = prefixOf(run, event);
  return { kind: "next", step: prefix.schedule.moves.length, ...nextStep(prefix) };
}

/**
 * Plays moves on a run that is stepped by hand, and returns its player at the last step.
 * @param moves are played up to the first impossible one, and the result's `stopped` then gives the reason
 */
export function shownByHand(run: ScheduledRun, moves: readonly Move[] = []): ChangedRun {
  const originalName = playerName(playerModel(run));
  let target: TargetRun = { run, options: {}, original: run, originalName, changes: [], story: [] };
  for (const [at, move] of moves.entries()) {
    try {
      target = { ...target, ...applyRunChange(target, { at, kind: "play", move }) };
    } catch (error) {
      const reason = (error as Error).message.replace(/^schedule\.moves.*?\}; /, "");
      return {
        ...drawChangedRun(cacheRun(target)),
        stopped: `Move ${at + 1} of your answer is not possible: ${reason}`,
      };
    }
  }
  return drawChangedRun(cacheRun(target));
}

/** The number of events in a drawn part. More would be slow to draw and to read. */
const maxPartEvents = 160;

function partResponse(run: Traced, model: OtherPart["model"]): OtherPart {
  return { kind: "part", model, events: run.trace.events.length };
}

/**
 * Draws the part of a run around an event.
 * @param eventRun the run that `event` indexes: the changed run or the original
 */
function drawPartAround({ run, original, options }: TargetRun, event: number, eventRun: Traced): OtherPart {
  const { begin: _, part: __, window: ___, ...otherOptions } = options;
  const drawOptions: PlayerOptions = {
    ...otherOptions,
    highlight: event,
    maxEvents: 2 * maxPartEvents,
    ...windowAround(eventRun, event),
  };
  if (run === original) return partResponse(run, playerModel(run, drawOptions));
  const [model, other] = playerModels(eventRun, eventRun === run ? original : run, drawOptions);
  return { ...partResponse(eventRun, model), ...(other.steps.length > 0 ? { other } : {}) };
}

/** The time window of a long run that shows an event with some context before and after it. */
function windowAround({ trace: { events } }: Traced, event: number): Pick<PlayerOptions, "window"> {
  if (events.length <= maxPartEvents) return {};
  const { at } = events[event]!;
  // Put the event a quarter of the way in, since its consequences matter more than its past.
  const first = Math.max(0, Math.min(event - maxPartEvents / 4, events.length - maxPartEvents));
  // Many events may share one time, so extend the window at least to the previous and the next distinct time.
  const fromMs = Math.min(events[first]!.at, events.findLast((other) => other.at < at)?.at ?? at);
  const toMs = Math.max(events[first + maxPartEvents - 1]!.at, events.find((other) => other.at > at)?.at ?? at);
  return { window: { fromMs, toMs: toMs > fromMs ? toMs : fromMs + 1 } };
}

/** Draws a changed run as the original was drawn, and the original to the same scale. */
function drawChangedRun(target: TargetRun): ChangedRun {
  const { run, original, originalName, options, changes, story } = target;
  const { events, time } = run.trace;
  const isByHand = run instanceof ScheduledRun;
  const event = Math.min(isByHand ? Infinity : eventFrom(run, changes.at(-1)!.at), events.length - 1);
  const { begin: _, title: __, ...otherOptions } = options;
  const [model, before] = playerModels(run, original, {
    ...otherOptions,
    highlight: event,
    ...windowFor(target, event),
  });
  const divergesAt = Math.min(...changes.map(({ at }) => at), isByHand ? events.at(-1)!.at : Infinity);
  // If the original has no steps after the change, there is nothing to compare with.
  const isCompared = !isByHand || original.trace.events.at(-1)!.at > divergesAt;
  const verdict = changes.length > 0 ? options.verdict?.(run, changes) : undefined;
  const originalPrefix = (): Prefix => prefixOf(original, original.trace.events.length - 1);
  const isReplaced = verdict?.good === false && !failureOf(run);
  const differences = isByHand
    ? differencesByHand(originalPrefix(), run, isReplaced)
    : differencesBetween(original, run, { isReplaced });
  return {
    kind: "changed",
    player: changedPlayerName(originalName, changes),
    original: originalName,
    model: withCredit(model, target),
    ...(isCompared && before.steps.length > 0 ? { before } : {}),
    events: { before: original.trace.events.length, after: events.length },
    changes,
    story: story.map((text) => withNames(text, options)),
    partsAt: divergesAt,
    when: timeText(time, isByHand ? run.schedule.moves.length : changes.at(-1)!.at),
    differences,
    turningPoints: !isByHand
      ? turningPoints(original, run)
      : isCompared
        ? manualTurningPoints(target, originalPrefix(), divergesAt)
        : [],
    ...outcomesOf(target),
    ...(verdict ? { verdict: { text: verdict.text, good: verdict.good } } : {}),
    ...(isByHand ? { next: nextStepAfter(run, events.length - 1) } : {}),
    code: wholeCodeOf(target),
    ...checksumPartsOf(target),
  };
}

const wholeCodeOf = (target: TargetRun): string =>
  codeOf(target.run) + limitCodeOf(target) + guardRemovalCodeOf(target.changes);

/** The inputs of a link's checksum, if `changeStory` has lengthened the run to let it settle. Otherwise empty. */
function checksumPartsOf(target: TargetRun): Pick<ChangedRun, "beforeSettling"> {
  const { beforeSettling: run, original } = target;
  if (!run || run === target.run || !isSimulation(run)) return {};
  return { beforeSettling: { code: wholeCodeOf({ ...target, run }), turningPoints: turningPoints(original, run) } };
}

/** The sentences that the player's `outcome` option gives for the original and the changed run. */
function outcomesOf({ run, original, options }: TargetRun): Pick<ChangedRun, "outcome"> {
  const before = outcomeOf(original, options);
  if (before === undefined) return {};
  try {
    return { outcome: { before, after: outcomeOf(run, options)! } };
  } catch {
    // The cell's `outcome` function may throw on an unforeseen state. The differences still describe the change.
    return {};
  }
}

/** Keeps the cell's time window if the change is well within it, and otherwise chooses one around the change. */
function windowFor({ run, options }: TargetRun, event: number): Pick<PlayerOptions, "window"> {
  const { at } = run.trace.events[event]!;
  const wholeStory = { window: { fromMs: Math.min(at, options.window?.fromMs ?? 0) } };
  if (options.narrator)
    return run.trace.events.at(-1)!.at <= playerPlan(run, { ...options, ...wholeStory }).to
      ? wholeStory
      : { window: { fromMs: at } };
  const { from, to } = playerPlan(run, { ...options, highlight: event });
  const isCutShort = to < Math.min(options.window?.toMs ?? Infinity, run.trace.events.at(-1)!.at);
  // If the drawing is cut short, the change must lie in its first three quarters, to leave room for what follows.
  if (from <= at && at <= (isCutShort ? (from + 3 * to) / 4 : to)) return {};
  return { window: {}, ...windowAround(run, event) };
}

/**
 * The point of divergence of a run played by hand: its first chosen step, if that differs from the original's. The
 * checksums of shared links depend on this result.
 */
function manualTurningPoints(
  { story: [firstChangeText] }: TargetRun,
  originalPrefix: Prefix,
  divergesAt: number,
): readonly number[] {
  if (firstChangeText === undefined || originalPrefix.schedule.moves[divergesAt] === undefined) return [];
  return moveLabel(extendRun(originalPrefix, []), divergesAt) === firstChangeText ? [] : [divergesAt + 1];
}

function limitCodeOf({ run, original }: TargetRun): string {
  const isLonger = isSimulation(run) && isSimulation(original) && run.options.untilMs !== original.options.untilMs;
  return isLonger ? `,\nuntilMs: ${run.options.untilMs}` : "";
}

function guardRemovalCodeOf(changes: readonly RunChange[]): string {
  const names = changes.flatMap((change) => (change.kind === "without" ? JSON.stringify(change.guard) : []));
  return names.length === 0 ? "" : `,\nprotocol: withoutGuards(protocol, [${names.join(", ")}])`;
}

/** Source code that reproduces a run: its `moves` if it was played by hand, and otherwise its `faults`. */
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
