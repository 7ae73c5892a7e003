/** Each node's view after each event of a run: its handlers are replayed, since a trace has no states. */
import { ownField } from "../../model/data";
import type { Data, NodeId, NodeView } from "../../protocol";
import type { Traced } from "../../trace/replay";
import { snapshots, viewOf } from "../../trace/replay";
import type { TraceEvent } from "../../trace/trace";

/** A node's view after an event; undefined while it is down. */
export interface Change {
  readonly event: number;
  readonly node: NodeId;
  readonly view: NodeView | undefined;
}

/** Every change of a node's view, in order. */
export function changes(run: Traced): readonly Change[] {
  return replayed(run).changes;
}

/** The view changes, by event index. */
export function changesByEvent(run: Traced): ReadonlyMap<number, Change> {
  const found = replayed(run);
  found.byEvent ??= new Map(found.changes.map((change) => [change.event, change]));
  return found.byEvent;
}

/**
 * Replays a run that begins as another does: what both have in common is not replayed again.
 * @param same how many events are the same
 */
export function replayFrom(original: Traced, run: Traced, same: number): void {
  if (known.has(run) || hasFailed(original) || hasFailed(run)) return;
  const before = replayed(original);
  const checkpoint = before.checkpoints.findLast(({ event }) => event <= same);
  if (!checkpoint) return;
  const end = before.changes.findIndex(({ event }) => event >= checkpoint.event);
  const common = end < 0 ? before.changes : before.changes.slice(0, end);
  const checkpoints = before.checkpoints.filter(({ event }) => event <= checkpoint.event);
  known.set(run, replay(run, { changes: common, checkpoints }, checkpoint));
}

/** The nodes' states before an event. */
interface Checkpoint {
  readonly event: number;
  readonly states: ReadonlyMap<NodeId, Data>;
}

interface Replayed {
  readonly changes: readonly Change[];
  readonly checkpoints: readonly Checkpoint[];
  byEvent?: ReadonlyMap<number, Change>;
}

/** A run is drawn more than once (a picture, a text, a player), and replaying it is most of the work. */
const known = new WeakMap<Traced, Replayed>();

/** The number of events between checkpoints. States are too large to store after each event. */
const eventsApart = 500;

function replayed(run: Traced): Replayed {
  const before = known.get(run);
  if (before) return before;
  const found = replay(withoutFailedHandlers(run), { changes: [], checkpoints: [] });
  known.set(run, found);
  return found;
}

function replay(run: Traced, before: Replayed, from?: Checkpoint): Replayed {
  const found = [...before.changes];
  const checkpoints = [...before.checkpoints];
  const states = new Map(from?.states);
  let next = (from?.event ?? 0) + eventsApart;
  for (const { event, node, state } of snapshots(run, from)) {
    for (; event >= next; next += eventsApart) checkpoints.push({ event: next, states: new Map(states) });
    states.set(node, state);
    found.push({ event, node, view: state === null ? undefined : viewOf(ownField(run.protocols, node), state) });
  }
  return { changes: found, checkpoints };
}

/** A handler that threw would throw again when it is replayed: it is passed over, as one that left no state. */
function withoutFailedHandlers(run: Traced): Traced {
  if (!hasFailed(run)) return run;
  const events = [...run.trace.events];
  for (const [index, event] of events.entries()) {
    if (event.kind !== "fail") continue;
    const handler = events.findLastIndex(
      (earlier, at) => at < index && isHandled(earlier) && (event.node === undefined || earlier.node === event.node),
    );
    const handled = events[handler];
    if (handled && isHandled(handled)) events[handler] = { ...handled, effectsKept: 0 };
  }
  return { ...run, trace: { ...run.trace, events } };
}

function isHandled(event: TraceEvent): event is Extract<TraceEvent, { kind: "start" | "timer" | "deliver" }> {
  return event.kind === "start" || event.kind === "timer" || event.kind === "deliver";
}

function hasFailed({ trace }: Traced): boolean {
  return trace.events.some((event) => event.kind === "fail");
}
