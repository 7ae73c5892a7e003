/**
 * The moments at which a changed run first diverges, one for each node, client and property. A link to a run
 * carries a checksum of them, so their definition is part of the link's format and must not change. The text shown to
 * readers is free to change, and comes from `difference.ts`.
 */
import { canonical } from "../../base/data/data";
import { changes } from "../../draw/space/changes";
import { leaderRoles } from "../../draw/space/items";
import type { NodeId, NodeView } from "../../base/protocol";
import type { Traced } from "../../base/trace/replay";

/** A new value of one observed item, for example C's role. */
interface Transition {
  readonly at: number;
  /** The value in a form that can be compared. */
  readonly key: string;
  /** Set if the new value follows trivially from a fault, as when a crashed leader stops leading. */
  readonly isTrivial?: boolean;
}

/** Each observed item's values, in order. */
type Timelines = Map<string, Transition[]>;

/** The times of divergence, earliest first. Outcomes are compared first, then timing and states, then messages. */
export function turningPoints(original: Traced, changed: Traced): readonly number[] {
  const outcomes = [outcomesOf(original), outcomesOf(changed)] as const;
  const comparisons = [
    () => valueDivergences(...outcomes),
    () => [...timingDivergences(...outcomes), ...valueDivergences(statesOf(original), statesOf(changed))],
    () => valueDivergences(messagesOf(original), messagesOf(changed)),
  ];
  for (const compare of comparisons) {
    const times = compare();
    if (times.length > 0) return times.toSorted((first, second) => first - second);
  }
  return [];
}

/** For each item whose sequence of values differs between the runs, the time of the first difference. */
function valueDivergences(before: Timelines, after: Timelines): readonly number[] {
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((subject) => {
    const oldTimeline = before.get(subject) ?? [];
    const newTimeline = after.get(subject) ?? [];
    const index = (oldTimeline.length > newTimeline.length ? oldTimeline : newTimeline).findIndex(
      (_, position) => oldTimeline[position]?.key !== newTimeline[position]?.key,
    );
    const original = oldTimeline[index];
    const changed = newTimeline[index];
    return index < 0 || (changed?.isTrivial && !original)
      ? []
      : Math.min(original?.at ?? Infinity, changed?.at ?? Infinity);
  });
}

/** For each item, the first time at which its timing in the two runs differs by more than 5%. */
function timingDivergences(before: Timelines, after: Timelines): readonly number[] {
  return [...after].flatMap(([subject, transitions]) => {
    const pairs = transitions.map((changed, index) => [before.get(subject)?.[index], changed] as const);
    const [original, changed] = pairs.find(([a, b]) => a && Math.abs(a.at - b.at) > 0.05 * a.at) ?? [];
    return original && changed && !changed.isTrivial ? Math.min(original.at, changed.at) : [];
  });
}

function addTransition(timelines: Timelines, subject: string, transition: Transition): void {
  const list = timelines.get(subject);
  if (!list) timelines.set(subject, [transition]);
  else if (list.at(-1)!.key !== transition.key) list.push(transition);
}

/** The timelines of each node's leadership and decision, each client operation, and each failure. */
function outcomesOf(run: Traced): Timelines {
  const timelines: Timelines = new Map();
  const { events } = run.trace;
  const views = new Map<NodeId, NodeView | undefined>();
  // `changes` lists each change of a node's view: its role, decision and displayed fields.
  for (const { event, node, view } of changes(run)) {
    const previousView = views.get(node);
    views.set(node, view);
    // Most events change neither the role nor the decision.
    if (view && previousView && view.role === previousView.role && view.decided === previousView.decided) continue;
    const { at } = events[event]!;
    if (view?.decided !== undefined) addTransition(timelines, `decision ${node}`, { at, key: canonical(view.decided) });
    const role = view?.role ?? "";
    const leadershipKey = `lead ${node}`;
    if (leaderRoles.has(role)) addTransition(timelines, leadershipKey, { at, key: role });
    else if (timelines.has(leadershipKey)) addTransition(timelines, leadershipKey, { at, key: "", isTrivial: !view });
  }
  // The order of invocations may differ, so an operation is identified by its client and its sequence number there.
  const operations = new Map<number, string>();
  const operationCounts = new Map<NodeId, number>();
  for (const traceEvent of events) {
    const { at } = traceEvent;
    if (traceEvent.kind === "invoke") {
      operationCounts.set(traceEvent.node, (operationCounts.get(traceEvent.node) ?? 0) + 1);
      operations.set(traceEvent.op, `operation ${traceEvent.node} ${operationCounts.get(traceEvent.node)}`);
    }
    if (traceEvent.kind === "complete")
      addTransition(timelines, operations.get(traceEvent.op)!, { at, key: canonical(traceEvent.result) });
    if (traceEvent.kind === "fail") addTransition(timelines, "handler", { at, key: "fails" });
    if (traceEvent.kind === "violation")
      addTransition(timelines, `property ${traceEvent.property ?? ""}`, { at, key: "fails" });
  }
  return timelines;
}

/** The values that each field of each node takes. */
function statesOf(run: Traced): Timelines {
  const timelines: Timelines = new Map();
  for (const { event, node, view } of changes(run)) {
    for (const [name, value] of Object.entries(view?.fields ?? {}))
      addTransition(timelines, JSON.stringify([node, name]), {
        at: run.trace.events[event]!.at,
        key: canonical(value),
      });
  }
  return timelines;
}

/** The timeline of the messages delivered on each link. */
function messagesOf({ trace: { events } }: Traced): Timelines {
  const timelines: Timelines = new Map();
  for (const traceEvent of events) {
    if (traceEvent.kind !== "deliver") continue;
    const link = JSON.stringify([traceEvent.from, traceEvent.node]);
    addTransition(timelines, link, {
      at: traceEvent.at,
      key: `${timelines.get(link)?.length ?? 0} ${canonical(traceEvent.message)}`,
    });
  }
  return timelines;
}
