/** Collects the console output of a system's nodes. Output is muted during judging, so the run is replayed. */
import { stepsOf } from "../../../draw/player/build";
import { timeText } from "../../../draw/words";
import type { Data } from "../../../base/data/data";
import type { NodeId } from "../../../base/protocol";
import { Misstep } from "../../../base/step/types";
import { snapshots } from "../../../base/trace/replay";
import type { Traced } from "../../../base/trace/replay";
import type { TraceEvent } from "../../../base/trace/trace";
import { nodeStepsIn } from "../realm/system";
import type { NodeStep } from "../realm/system";
import type { ShownRun } from "../result";

/** Only this many of the last steps with output are shown. */
const maxSteps = 200;

/** How far each run has been replayed: the nodes' states, and their steps by event. */
const replays = new WeakMap<Traced, { states: Map<NodeId, Data>; steps: (readonly NodeStep[])[] }>();

/** The steps that the answer's nodes take in the event with this index. A run is replayed only once for them. */
export function nodeStepsAt(run: Traced, event: number): readonly NodeStep[] {
  if (!replays.has(run)) replays.set(run, { states: new Map(), steps: [] });
  const { states, steps } = replays.get(run)!;
  while (steps.length <= event)
    steps.push(nodeStepsIn(() => handleAgain(run, run.trace.events[steps.length]!, states)));
  return steps[event]!;
}

/** The nodes' console output in a run, grouped by step. Each group's `step` is the step's time and title. */
export function printedIn(run: Traced): NonNullable<ShownRun["printed"]> {
  const { events, time } = run.trace;
  const printed = events.map((_, event) => nodeStepsAt(run, event).flatMap((step) => step.printed));
  if (printed.every((lines) => lines.length === 0)) return [];
  const steps = stepsOf(run).steps.map(({ event, text }, index, playerSteps) => ({
    step: `${timeText(time, events[event]!.at)}: ${text}`,
    lines: printed.slice(event, playerSteps[index + 1]?.event).flat(),
  }));
  return steps.filter(({ lines }) => lines.length > 0).slice(-maxSteps);
}

/**
 * Replays an event's handler and updates `states`. A crash in mid-step and the answer's errors are ignored, because the
 * handler's lines ran in either case.
 */
export function handleAgain(run: Traced, event: TraceEvent, states: Map<NodeId, Data>): void {
  const { effectsKept: _, ...uncrashedEvent } = event as TraceEvent & { readonly effectsKept?: number };
  try {
    const singleEventRun = { ...run, trace: { ...run.trace, events: [uncrashedEvent as TraceEvent] } };
    for (const { node, state } of snapshots(singleEventRun, { event: 0, states })) states.set(node, state);
  } catch (error) {
    const { cause } = error as Error;
    if (!(cause instanceof Misstep)) throw error;
  }
}
