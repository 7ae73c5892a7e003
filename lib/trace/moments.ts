/** A run at one of its moments: the states of all nodes, and what has happened so far. */
import { OptionError } from "../options/errors";
import type { Data, NodeId, Operation } from "../protocol";
import { historyOf } from "./history";
import type { Traced } from "./replay";
import { snapshots, stepAgain } from "./replay";
import type { TraceEvent } from "./trace";

type ByNode = { readonly [node: NodeId]: Data };

/** A run just after one of its events. Write `RunMoment<typeof run>` to get the types of its states. */
export interface RunMoment<Run = Traced> {
  /** In milliseconds, or in steps of the checker. */
  readonly at: number;
  /** The event's index in the trace. */
  readonly event: number;
  /** The nodes that have a state. */
  readonly nodes: readonly NodeId[];
  /** A node that is down has its last state before the crash, and one that has not started yet has its first state. */
  readonly states: Run extends { readonly states: infer States extends object }
    ? { readonly [Node in keyof States]: NonNullable<States[Node]> }
    : ByNode;
  /** What is on each node's disk; null if it has not saved yet. */
  readonly saved: Run extends { readonly saved: infer Saved } ? Saved : ByNode;
  readonly isDown: (node: NodeId) => boolean;
  /** The trace so far. */
  readonly events: readonly TraceEvent[];
  /** The operations of clients so far. */
  readonly history: readonly Operation[];
}

/** A time, an end of the run, an event by its index, or the first moment at which a condition holds. */
export type When<Run = Traced> =
  | number
  | "start"
  | "end"
  | { readonly event: number }
  | ((moment: RunMoment<Run>) => unknown);

/** Replays a run once. @returns a function that gives the moment after any event, by its index */
export function momentsOf<Run extends Traced>(run: Run): (event: number) => RunMoment<Run> {
  if (!Array.isArray(run?.trace?.events) || run.trace.events.length === 0)
    throw new OptionError("run", run, "a run with a trace, such as the result of simulate({ … })");
  const { trace } = run;
  const changes = snapshots(run).filter(({ event }) => trace.events[event]!.kind !== "crash");
  const changeAt = new Map(changes.map((change) => [change.event, change]));
  const first = new Map(changes.toReversed().map(({ node, state }) => [node, state]));
  // A node that crashes at 0 ms never starts. It gets the state with which it would have started.
  for (const event of trace.events)
    if (event.kind === "crash" && !first.has(event.node) && Object.hasOwn(run.protocols, event.node))
      first.set(event.node, stepAgain(run, null, { kind: "start", at: 0, node: event.node, saved: null }).state);
  const nodes = trace.nodes.filter((node) => first.has(node));
  const start = () => ({
    next: 0,
    states: new Map<NodeId, Data>(nodes.map((node) => [node, first.get(node)!])),
    saved: new Map<NodeId, Data>(nodes.map((node) => [node, null])),
    down: new Set<NodeId>(),
  });
  let now = start();
  return (index) => {
    if (index + 1 < now.next) now = start();
    for (; now.next <= index; now.next++) {
      const [event, change] = [trace.events[now.next]!, changeAt.get(now.next)];
      if (change) now.states.set(change.node, change.state);
      if (event.kind === "save" || event.kind === "start") now.saved.set(event.node, event.saved);
      if (event.kind === "start") now.down.delete(event.node);
      if (event.kind === "crash") now.down.add(event.node);
    }
    const down = new Set(now.down);
    const moment: RunMoment = {
      at: trace.events[index]!.at,
      event: index,
      nodes,
      states: Object.fromEntries(now.states),
      saved: Object.fromEntries(now.saved),
      isDown: (node) => down.has(node),
      get events() {
        return trace.events.slice(0, index + 1);
      },
      get history() {
        return historyOf({ ...trace, events: moment.events });
      },
    };
    return moment as RunMoment<Run>;
  };
}

/** The last event of the step that an event belongs to: a handler's sends and saves follow it in the trace. */
export function endOfStep({ trace: { events } }: Traced, event: number): number {
  let last = event;
  while (
    ["send", "save", "complete"].includes(events[last + 1]?.kind ?? "") &&
    events[last + 1]!.at === events[event]!.at
  )
    last++;
  return last;
}

/** Finds moments in order, searching for each condition from the previous moment. Undefined if it never holds. */
export function findMoments<Run extends Traced>(
  run: Run,
  wanted: readonly When<Run>[],
): readonly (RunMoment<Run> | undefined)[] {
  const momentAt = momentsOf(run);
  const { events } = run.trace;
  const find = (when: When<Run>, from: number): RunMoment<Run> | undefined => {
    if (when === "start" || when === "end") return momentAt(when === "start" ? 0 : events.length - 1);
    if (typeof when === "number" && when >= 0) {
      const moment = momentAt(
        Math.max(
          0,
          events.findLastIndex(({ at }) => at <= when),
        ),
      );
      return when === Infinity ? moment : Object.assign(moment, { at: when });
    }
    if (typeof when === "object" && Number.isInteger(when?.event) && when.event in events) return momentAt(when.event);
    if (typeof when !== "function")
      throw new OptionError("at", when, `a time, "start", "end", { event: 0 to ${events.length - 1} } or a function`);
    for (let event = from; event < events.length; event++)
      if (when(momentAt(event))) return momentAt(endOfStep(run, event));
    return undefined;
  };
  let from = 0;
  return wanted.map((when) => {
    const moment = find(when, from);
    from = moment?.event ?? from;
    return moment;
  });
}
