/**
 * Chooses the steps of a storyboard: those that change the subject, then what led to them, as far as a screen has room.
 */
import type { Data, NodeId } from "../../protocol";
import { kindOf } from "../../step";
import type { LabEvidence, Storyboard, StoryFrame } from "../evidence";
import { withCuts } from "./cuts";
import type { CutsAt } from "./cuts";
import { endingOf, originsOfRepeats, repeatsOf } from "./ending";
import { goesBack } from "./frames";
import type { Frames } from "./frames";
import type { RunStep } from "./steps";
import { gainsOf, occurrences } from "./story";
import type { LabNote, LabStory } from "./story";
import { framesLines } from "./text";

/** The priorities with which steps are chosen as frames. */
const weights = {
  last: 100,
  progress: 90,
  note: 70,
  restart: 60,
  involved: 40,
  minor: 35,
  linked: 20,
  change: 15,
  other: 5,
};
/** The extra weight of a step whose message is duplicated or reordered, or in whose state a value decreases. */
const unusual = 12;
/** The share of a step's weight that the sender of its message gets. */
const inherited = 0.5;
/** Lines of text for all frames, and for those before an ending. */
const room = { frames: 34, beforeEnding: { min: 12, max: 24 } };
const framesMax = 16;
/** In a run with more steps than this, only steps related to the subject are shown. */
const shortRun = 80;

/** A failing run, read for its storyboard. */
export interface StorySource {
  readonly steps: readonly RunStep[];
  readonly story: LabStory;
  readonly frames: Frames;
  readonly cutsAt: CutsAt;
  readonly clients: ReadonlySet<NodeId>;
  readonly kind: LabEvidence["kind"];
  readonly about: Data | undefined;
  /** The number of steps in the shrunk schedule, if there is one. In a stall, a healthy network follows them. */
  readonly needed: number | undefined;
}

export function storyboardOf(source: StorySource): Storyboard {
  const { steps, story, frames, cutsAt, kind, needed } = source;
  const notes = new Map(steps.map((step) => [step, notesOf(story, step)]));
  const lastProgress = lastProgressOf(source, notes);
  const hasEnding = kind === "stall" || kind === "flood";
  const repeats = hasEnding ? repeatsOf(steps, lastProgress, story.nodes ?? []) : [];
  const total = steps.at(-1)!.number;
  const isInShortPart = ({ number }: RunStep): boolean => (needed ?? total) <= shortRun && number <= (needed ?? total);
  const least = kind === "flood" ? weights.minor : story.subject === "" ? weights.change : weights.linked;
  const weighed = new Map(weigh(source, notes, originsOfRepeats(steps, repeats)));
  const cited = hasEnding && steps.findLast(({ number }) => number > 0 && number === lastProgress);
  if (cited) weighed.set(cited, weights.progress);
  const candidates = [...weighed]
    .filter(
      ([step, weight]) =>
        weight >=
        (isInShortPart(step) ? 1 : hasEnding && step.number > (lastProgress ?? total) ? weights.involved : least),
    )
    .toSorted(([one, its], [other, others]) => others - its || (other.number - one.number) * (hasEnding ? -1 : 1))
    .slice(0, framesMax)
    .map(([step, weight]) => ({ weight, frame: frames.of(step, notes.get(step)!, "brief") }));
  const columns = (story.columns ?? []).map(({ cell: _cell, ...column }) => column);
  const end = hasEnding && endingOf(steps, repeats, story.nodes ?? [], frames);
  const exchanges = repeats.filter(({ last }) => last.sentIn?.isAtServer === true).length;
  const chosen = fitted(candidates, columns, cutsAt, end ? roomBefore(end.repeats, exchanges) : room.frames);
  const ending = end && {
    ...end,
    repeats: withCuts(end.repeats, cutsAt, chosen.map(cutsAt).at(-1)),
    ...(lastProgress !== undefined && { lastProgress }),
    ...(needed !== undefined && needed > 0 && { lastFaulty: needed }),
  };
  return { subject: story.subject, steps: total, columns, frames: chosen, ...(ending && { ending }) };
}

/**
 * Every candidate first gets a short frame, and then those of highest weight get a full one, within the limit of lines.
 */
function fitted(
  candidates: readonly { readonly frame: StoryFrame; readonly weight: number }[],
  columns: Storyboard["columns"],
  cutsAt: CutsAt,
  lines: number,
): readonly StoryFrame[] {
  let chosen: readonly StoryFrame[] = [];
  const offer = (frame: StoryFrame): void => {
    const more = [...chosen.filter(({ event }) => event !== frame.event), frame].toSorted(
      (one, other) => one.event - other.event,
    );
    if (lineCount(withCuts(more, cutsAt), columns) <= lines) chosen = more;
  };
  for (const { frame, weight } of candidates) offer(weight >= weights.last ? frame : shortened(frame));
  for (const { frame } of candidates) offer(frame);
  return withCuts(chosen, cutsAt);
}

const lineCount = (frames: readonly StoryFrame[], columns: Storyboard["columns"]): number =>
  framesLines({ frames: frames.map(withAnyLines), columns, file: "store.ts" }).length;

/** A frame without the message's fields, and with only the first two actions and the notes. */
function shortened({ message: _message, actions, ...frame }: StoryFrame): StoryFrame {
  const main = actions.filter(({ kind }) => kind === "note" || kind === "crash" || kind === "error");
  return { ...frame, actions: actions.filter((action, place) => place < 2 || main.includes(action)), isShort: true };
}

/**
 * Repeating steps that are mostly messages between servers belong on the first screen, with the two lines that introduce
 * them. Timers and polling say less than the steps before them.
 */
function roomBefore(repeats: readonly StoryFrame[], exchanges: number): number {
  const { min, max } = room.beforeEnding;
  if (2 * exchanges <= repeats.length) return max;
  return Math.max(min, Math.min(max, room.frames - 2 - lineCount(repeats, [])));
}

const notesOf = (story: LabStory, step: RunStep): readonly LabNote[] =>
  (story.notes?.(step) ?? []).map((note) => (typeof note === "string" ? { text: note } : note));

/** The line numbers are found later, but need room too. */
const withAnyLines = (frame: StoryFrame): StoryFrame => ({
  ...frame,
  actions: frame.actions.map((action) =>
    action.origin ? { ...action, line: 100, ...(action.kind !== "note" && { calledFrom: 100 }) } : action,
  ),
});

type Notes = ReadonlyMap<RunStep, readonly LabNote[]>;

/**
 * The last step with a note that its node has not had before; without notes, the last change that involves the subject.
 */
function lastProgressOf(source: StorySource, notes: Notes): number | undefined {
  const seen = new Set<string>();
  const isProgress = (step: RunStep): boolean => {
    if (!source.story.notes) return step.before !== step.after && plainWeight(source, step) === weights.involved;
    const { size } = seen;
    for (const { text, isMinor = false } of notes.get(step)!) if (!isMinor) seen.add(`${step.node} ${text}`);
    return seen.size > size;
  };
  return source.steps
    .map((step) => (isProgress(step) ? step.number : undefined))
    .findLast((number) => number !== undefined);
}

/** Computes each step's weight. @param clues the steps that set up the repeats at the run's end */
function weigh(source: StorySource, notes: Notes, clues: ReadonlySet<RunStep>): ReadonlyMap<RunStep, number> {
  const { steps, clients, kind } = source;
  const weighed = new Map<RunStep, number>();
  const counts = new Map<string, number>();
  for (const step of steps) {
    const own = notes.get(step)!;
    const isNoted = own.some(({ isMinor }) => isMinor !== true);
    const base = Math.max(isNoted ? weights.note : own.length > 0 ? weights.minor : 0, plainWeight(source, step));
    const isUnusual = base > weights.other && (step.arrival !== undefined || goesBack(step.before, step.after));
    // A step that only repeats an earlier one gets less weight each time.
    const input = [step.node, clients.has(step.from ?? "") || step.from, kindOf(step.message)];
    const isNotedCopy = isNoted && step.arrival === "again";
    const key = JSON.stringify([
      step.kind,
      base,
      isUnusual,
      isNotedCopy,
      isNoted ? own.map(({ text }) => text) : input,
    ]);
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    const fading = count < 2 || (step.kind === "start" && count < 4) ? 1 : 1.2 / count;
    weighed.set(step, Math.max((base + (isUnusual ? unusual : 0)) * fading, clues.has(step) ? weights.restart : 0));
  }
  const last = steps.findLast((step) => step.kind !== "lose" && step.kind !== "duplicate")!;
  const final = clients.has(last.node) && !last.error ? last.sentIn : last;
  if (final && (kind === "violation" || kind === "error")) weighed.set(final, weights.last);
  // A step depends on the step that sent its message, and on the last change of its node.
  const owed = new Map<NodeId, number>();
  for (const step of steps.toReversed()) {
    const { sentIn, node } = step;
    const isChange = step.isAtServer && step.number > 0 && step.before !== step.after;
    if (isChange) weighed.set(step, Math.max(weighed.get(step)!, owed.get(node) ?? 0));
    const share = weighed.get(step)! * inherited;
    if (step.kind !== "lose") owed.set(node, Math.max(share * 0.8, isChange ? 0 : (owed.get(node) ?? 0)));
    if (sentIn && !clients.has(sentIn.node)) weighed.set(sentIn, Math.max(weighed.get(sentIn)!, share));
  }
  return weighed;
}

function plainWeight({ story, clients, about, steps }: StorySource, step: RunStep): number {
  if (clients.has(step.node) || step.number === 0 || step.kind === "duplicate") return 0;
  const matters = story.nodes?.includes(step.node) ?? true;
  if (step.kind === "start" || step.effectsKept !== undefined) return matters ? weights.restart : weights.minor;
  if (story.involves ? story.involves(step) : about !== undefined && contains(step, about)) return weights.involved;
  // A crash needs no frame if the node restarts, since the restart has one.
  if (step.kind === "crash") return steps.at(-1)!.state(step.node) === null ? weights.minor : 0;
  return step.before === step.after ? weights.other : weights.change;
}

const contains = (step: RunStep, value: Data): boolean =>
  [step, ...step.sent].some(({ message }) => occurrences(message, value) > 0) || gainsOf(step, value).length > 0;
