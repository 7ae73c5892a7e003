/** The queue of cell runs, and its reducer. */

/** The setup that the kernel needs before the first of several cells that are queued together. */
export interface Preamble {
  /** The imports that the batch needs from cells that do not run. */
  readonly imports: string;
  /** The names that the kernel must undeclare. */
  readonly namesToForget: readonly string[];
}

export const emptyPreamble: Preamble = { imports: "", namesToForget: [] };

/** One run of one cell, from the queue to its end. */
export interface Job {
  /** The cell's id. */
  readonly id: string;
  /** Whether the run is a redraw: triggered by a changed slider or choice, rather than a Run command. */
  readonly isRedraw: boolean;
  readonly preamble: Preamble;
}

export interface Queue {
  readonly running: Job | null;
  readonly waiting: readonly Job[];
  /** The cells that the reader has asked for and that have ended, since the queue was last empty. */
  readonly finishedIds: readonly string[];
}

export const emptyQueue: Queue = { running: null, waiting: [], finishedIds: [] };

export type QueueEvent =
  | ({ readonly kind: "add"; readonly ids: readonly string[] } & Omit<Job, "id">)
  /** Starts the first waiting job. */
  | { readonly kind: "next" }
  /** An error drops the waiting jobs with the same `isRedraw`. "aborted" and "lost" (no kernel) drop all. */
  | { readonly kind: "end"; readonly outcome: "ok" | "error" | "aborted" | "lost" }
  /** Puts the running job back at the front of the queue, because a control has a newer value. */
  | { readonly kind: "supersede" }
  /** Drops the waiting jobs. The running job continues. */
  | { readonly kind: "cancel" };

function addJobs(waiting: readonly Job[], event: Extract<QueueEvent, { kind: "add" }>): readonly Job[] {
  const { ids, isRedraw, preamble } = event;
  const jobs = [...waiting];
  for (const id of ids) {
    const isFirst = jobs.length === waiting.length;
    const isQueued = jobs.some((job) => job.id === id && job.isRedraw === isRedraw);
    // A cell that is already queued is skipped, except in a redraw, where it must run again after the control's cell.
    if (!isQueued || (isRedraw && !isFirst)) jobs.push({ id, isRedraw, preamble: isFirst ? preamble : emptyPreamble });
  }
  return jobs;
}

export function reduceQueue(queue: Queue, event: QueueEvent): Queue {
  const { running, waiting, finishedIds } = queue;
  if (event.kind === "add") return { ...queue, waiting: addJobs(waiting, event) };
  if (event.kind === "cancel") return { ...queue, waiting: [] };
  if (event.kind === "next") {
    return waiting.length === 0 ? emptyQueue : { running: waiting[0]!, waiting: waiting.slice(1), finishedIds };
  }
  if (running === null) return queue;
  if (event.kind === "supersede") return { running: null, waiting: [running, ...waiting], finishedIds };
  const { outcome } = event;
  return {
    running: null,
    waiting: waiting.filter(
      ({ isRedraw }) => outcome === "ok" || (outcome === "error" && isRedraw !== running.isRedraw),
    ),
    finishedIds: running.isRedraw ? finishedIds : [...finishedIds, running.id],
  };
}

/** Runs that the reader has asked for together, and how many of them have ended. */
export interface Batch {
  readonly ids: readonly string[];
  readonly finishedCount: number;
}

export function batchOf({ running, waiting, finishedIds }: Queue): Batch | null {
  const ids = [...finishedIds, ...[running, ...waiting].flatMap((job) => (job?.isRedraw === false ? [job.id] : []))];
  return ids.length === 0 ? null : { ids, finishedCount: finishedIds.length };
}
