/** Decides whether a story has settled, so that its ending would stay true however long the run went on. */
import type { Traced } from "../../trace/replay";
import type { NarratedMoment, Narrator } from "./narrator";
import { attempt, StepReader } from "./steps";

/** A run's last moment, without its sentences. */
export function endOf(run: Traced, narrator: Narrator): NarratedMoment {
  return new StepReader(run, narrator, []).end(Infinity);
}

/** Whether a fault begins or ends after a time. A pause until just after the time limit stands for one without end. */
function hasLaterFault(run: Traced, at: number): boolean {
  const { faults = [], untilMs: limit } = Object(run).options ?? {};
  return (faults as readonly Record<string, number>[]).some(({ atMs, restartAtMs, healAtMs, untilMs }) =>
    [atMs, restartAtMs, healAtMs, untilMs === limit + 1 ? 0 : untilMs].some((time = 0) => time > at && time < Infinity),
  );
}

const isIdle = ({ nodes, timers, underway, isPaused }: NarratedMoment): boolean =>
  nodes.every((node) => isPaused(node) || timers(node).length === 0) && underway().every(({ to }) => isPaused(to));

/** What a story still waits for at its last moment; undefined if it has settled. */
export function pendingAt(
  run: Traced,
  narrator: Narrator,
  end: NarratedMoment,
  errors: unknown[] = [],
): string | undefined {
  const isOver = Object(run).why !== "time" && end.event === run.trace.events.length - 1;
  if (isOver || !narrator.pending) return undefined;
  const pending = isIdle(end) ? undefined : attempt(() => narrator.pending!(end), errors);
  return pending || (hasLaterFault(run, end.at) ? "A fault or a repair is still to come." : undefined);
}
