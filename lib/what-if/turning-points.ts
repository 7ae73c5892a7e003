/**
 * The moments at which a changed run first diverges, one for each node, client and property. A link to a run
 * carries a checksum of them, so their definition is part of the link's format and must not change. The text shown to
 * readers is free to change, and comes from `difference.ts`.
 */
import { canonical } from "../model/data";
import { changes } from "../draw/space/changes";
import type { NodeId, NodeView } from "../protocol";
import type { Traced } from "../trace/replay";

/** A new value of one observed item, for example C's role. */
interface Turn {
  readonly at: number;
  readonly key: string;
  /** A mere consequence: a leader that crashes leads no more. */
  readonly isObvious?: boolean;
}

/** Each observed item's values, in order. */
type Turns = Map<string, Turn[]>;

/** The times of divergence, earliest first. If all outcomes are equal, times and states count, and then messages. */
export function turningPoints(original: Traced, changed: Traced): readonly number[] {
  const outcomes = [outcomesOf(original), outcomesOf(changed)] as const;
  const levels = [
    () => compared(...outcomes),
    () => [...delays(...outcomes), ...compared(statesOf(original), statesOf(changed))],
    () => compared(messagesOf(original), messagesOf(changed)),
  ];
  for (const level of levels) {
    const found = level();
    if (found.length > 0) return found.toSorted((first, second) => first - second);
  }
  return [];
}

function compared(before: Turns, after: Turns): readonly number[] {
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((subject) => {
    const [one = [], other = []] = [before.get(subject), after.get(subject)];
    const index = (one.length > other.length ? one : other).findIndex((_, at) => one[at]?.key !== other[at]?.key);
    const [was, is] = [one[index], other[index]];
    return index < 0 || (is?.isObvious && !was) ? [] : Math.min(was?.at ?? Infinity, is?.at ?? Infinity);
  });
}

/** The same outcomes at times that differ by more than 5%. */
function delays(before: Turns, after: Turns): readonly number[] {
  return [...after].flatMap(([subject, turns]) => {
    const pairs = turns.map((is, index) => [before.get(subject)?.[index], is] as const);
    const [was, is] = pairs.find(([one, other]) => one && Math.abs(one.at - other.at) > 0.05 * one.at) ?? [];
    return was && is && !is.isObvious ? Math.min(was.at, is.at) : [];
  });
}

function add(turns: Turns, subject: string, turn: Turn): void {
  const list = turns.get(subject);
  if (!list) turns.set(subject, [turn]);
  else if (list.at(-1)!.key !== turn.key) list.push(turn);
}

const leading = new Set(["leader", "coordinator", "primary", "master", "sequencer", "holder"]);

/** What happened to every node's role and decision, to every operation of a client, and to the properties. */
function outcomesOf(run: Traced): Turns {
  const turns: Turns = new Map();
  const { events } = run.trace;
  const views = new Map<NodeId, NodeView | undefined>();
  for (const { event, node, view } of changes(run)) {
    const last = views.get(node);
    views.set(node, view);
    // Nearly every event leaves both as they were.
    if (view && last && view.role === last.role && view.decided === last.decided) continue;
    const { at } = events[event]!;
    if (view?.decided !== undefined) add(turns, `decision ${node}`, { at, key: canonical(view.decided) });
    const [role = "", lead] = [view?.role, `lead ${node}`];
    if (leading.has(role)) add(turns, lead, { at, key: role });
    else if (turns.has(lead)) add(turns, lead, { at, key: "", isObvious: !view });
  }
  // The order of invocations may differ, so an operation is identified by its client and its sequence number there.
  const operations = new Map<number, string>();
  const begun = new Map<NodeId, number>();
  for (const one of events) {
    const { at } = one;
    if (one.kind === "invoke") {
      begun.set(one.node, (begun.get(one.node) ?? 0) + 1);
      operations.set(one.op, `operation ${one.node} ${begun.get(one.node)}`);
    }
    if (one.kind === "complete") add(turns, operations.get(one.op)!, { at, key: canonical(one.result) });
    if (one.kind === "fail") add(turns, "handler", { at, key: "fails" });
    if (one.kind === "violation") add(turns, `property ${/^(.+?): /s.exec(one.what)?.[1] ?? ""}`, { at, key: "fails" });
  }
  return turns;
}

/** The values that each field of each node takes. */
function statesOf(run: Traced): Turns {
  const turns: Turns = new Map();
  for (const { event, node, view } of changes(run)) {
    for (const [name, value] of Object.entries(view?.fields ?? {}))
      add(turns, JSON.stringify([node, name]), { at: run.trace.events[event]!.at, key: canonical(value) });
  }
  return turns;
}

/** What arrives on each link. */
function messagesOf({ trace: { events } }: Traced): Turns {
  const turns: Turns = new Map();
  for (const one of events) {
    if (one.kind !== "deliver") continue;
    const link = JSON.stringify([one.from, one.node]);
    add(turns, link, { at: one.at, key: `${turns.get(link)?.length ?? 0} ${canonical(one.message)}` });
  }
  return turns;
}
