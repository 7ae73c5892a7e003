/** Chooses the steps of a storyboard: those that change the subject, then what led to them, as far as a screen has room. */
import type { Data, NodeId } from "../../protocol";
import { kindOf } from "../../step";
import type { LabEvidence, Storyboard, StoryFrame } from "../evidence";
import { endingOf } from "./ending";
import { goesBack } from "./frames";
import type { Frames } from "./frames";
import type { RunStep } from "./steps";
import { gainsOf, occurrences } from "./story";
import type { LabNote, LabStory } from "./story";
import { framesLines } from "./text";

/** How much a step deserves a frame. */
const weights = { last: 100, note: 70, restart: 60, involved: 40, minor: 35, change: 15, other: 5 };
/** What is added if a step's message is a copy or was overtaken, or if its state goes back. */
const unusual = 12;
/** The share of a step's weight that the sender of its message gets. */
const inherited = 0.6;
/** Lines of text for all frames, for those before an ending, and for the steps with notes. */
const room = { frames: 34, beforeEnding: 22, notes: 40 };
/** In a longer run, a step needs a link to the subject. */
const shortRun = 80;

/** A failing run, read for its storyboard. */
export interface StorySource {
  readonly steps: readonly RunStep[];
  readonly story: LabStory;
  readonly frames: Frames;
  readonly clients: ReadonlySet<NodeId>;
  readonly kind: LabEvidence["kind"];
  readonly about: Data | undefined;
}

export function storyboardOf(source: StorySource): Storyboard {
  const { steps, story, frames, kind } = source;
  const notes = new Map(steps.map((step) => [step, notesOf(story, step)]));
  const { weighed, lastProgress } = weigh(source, notes);
  const columns = (story.columns ?? []).map(({ cell: _cell, ...column }) => column);
  const hasEnding = kind === "stall" || kind === "flood";
  const least = steps.at(-1)!.number > shortRun && story.subject !== "" ? weights.change + 1 : 1;
  const candidates = [...weighed]
    .filter(([, weight]) => weight >= least)
    .toSorted(([one, its], [other, others]) => others - its || (other.number - one.number) * (hasEnding ? -1 : 1));
  let chosen: readonly StoryFrame[] = [];
  for (const [step, weight] of candidates.slice(0, kind === "flood" ? 3 : 24)) {
    const more = [...chosen, frames.of(step, notes.get(step)!, "brief")].toSorted((a, b) => a.event - b.event);
    const lines = weight >= weights.note ? room.notes : hasEnding ? room.beforeEnding : room.frames;
    if (framesLines({ frames: more.map(withAnyLines), columns, file: "answer.ts" }).length <= lines) chosen = more;
  }
  const ending = hasEnding && endingOf(steps, lastProgress, story.nodes ?? [], frames);
  return { subject: story.subject, steps: steps.at(-1)!.number, columns, frames: chosen, ...(ending && { ending }) };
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

function weigh(
  source: StorySource,
  notes: ReadonlyMap<RunStep, readonly LabNote[]>,
): { readonly weighed: ReadonlyMap<RunStep, number>; readonly lastProgress: number | undefined } {
  const { steps, clients, kind, story } = source;
  const weighed = new Map<RunStep, number>();
  const counts = new Map<string, number>();
  let lastProgress: number | undefined;
  for (const step of steps) {
    const own = notes.get(step)!;
    const isNoted = own.some(({ isMinor }) => isMinor !== true);
    const base = Math.max(isNoted ? weights.note : own.length > 0 ? weights.minor : 0, plainWeight(source, step));
    const isUnusual = base > weights.other && (step.arrival !== undefined || goesBack(step.before, step.after));
    // A step that only repeats an earlier one says less each time.
    const key = JSON.stringify([
      step.node,
      step.kind,
      own.length === 0 && [step.from, kindOf(step.message)],
      base,
      isUnusual,
      own.map(({ text }) => text),
    ]);
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    const fading = count < 2 || (step.kind === "start" && count < 4) ? 1 : 1.5 / count;
    weighed.set(step, (base + (isUnusual ? unusual : 0)) * fading);
    const isChange = story.notes ? isNoted && count === 0 : base === weights.involved && step.before !== step.after;
    if (isChange) lastProgress = step.number;
  }
  const last = steps.at(-1)!;
  const final = clients.has(last.node) && !last.error ? last.sentIn : last;
  if (final && (kind === "violation" || kind === "error")) weighed.set(final, weights.last);
  for (const step of steps.toReversed()) {
    const { sentIn } = step;
    if (sentIn === undefined || clients.has(sentIn.node)) continue;
    weighed.set(sentIn, Math.max(weighed.get(sentIn)!, weighed.get(step)! * inherited));
  }
  return { weighed, lastProgress };
}

function plainWeight({ story, clients, about }: StorySource, step: RunStep): number {
  if (clients.has(step.node) || step.number === 0 || step.kind === "duplicate") return 0;
  const matters = story.nodes?.includes(step.node) ?? true;
  if (step.kind === "start" || step.effectsKept !== undefined) return matters ? weights.restart : weights.minor;
  if (story.involves ? story.involves(step) : about !== undefined && contains(step, about)) return weights.involved;
  if (step.kind === "crash") return weights.change + 1;
  return step.before === step.after ? weights.other : weights.change;
}

const contains = (step: RunStep, value: Data): boolean =>
  [step, ...step.sent].some(({ message }) => occurrences(message, value) > 0) || gainsOf(step, value).length > 0;
