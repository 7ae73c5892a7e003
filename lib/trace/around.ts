/** The states just before and just after the event that caused a run's violation. */
import { ownField, sameData } from "../model/data";
import type { Data, NodeId } from "../protocol";
import { dataText } from "./brief";
import { eventText } from "./text";
import { snapshots, viewOf } from "./replay";
import type { Traced } from "./replay";
import type { TraceEvent } from "./trace";

/** A field of a node's view, before and after; a dash where the node was down or did not show it. */
export interface ChangedRow {
  readonly node: NodeId;
  readonly field: string;
  readonly before: string;
  readonly after: string;
  readonly changed: boolean;
}

/** A part of a trace around one event. */
export interface Around {
  /** The violation's message. */
  readonly what: string;
  /** A description of the event that caused the violation; undefined if no event precedes it. */
  readonly event: string | undefined;
  /** Every field of every node: `table(around.rows)` shows them. */
  readonly rows: readonly ChangedRow[];
  toString(): string;
}

/**
 * The event at which a run went wrong, with the states before and after it. For runs of `simulate`, `explore` and
 * `checkSeeds` alike.
 * @throws RangeError where nothing went wrong in the run
 */
export function aroundViolation(run: Traced): Around {
  const { events } = run.trace;
  const end = events.findIndex(({ kind }) => kind === "violation" || kind === "fail");
  const wrong = events[end];
  if (wrong?.kind !== "violation" && wrong?.kind !== "fail") {
    throw new RangeError(`run has no violation among its ${events.length} events; it must be a run that went wrong`);
  }
  const cause = events.slice(0, end).findLastIndex(isCause);
  const rows = changedRows(run, cause, end);
  const event = cause < 0 ? undefined : eventText(events[cause]!);
  return { what: wrong.what, event, rows, toString: () => textOf(wrong.what, event, rows) };
}

/** Whether the event is an input or a fault, as opposed to an effect of a handler. */
function isCause({ kind }: TraceEvent): boolean {
  return kind === "start" || kind === "deliver" || kind === "timer" || kind === "crash" || kind === "lose";
}

function changedRows(run: Traced, cause: number, end: number): readonly ChangedRow[] {
  const before = new Map<NodeId, Data>();
  const after = new Map<NodeId, Data>();
  for (const { event, node, state } of snapshots(run)) {
    if (event >= end) break;
    if (event < cause) before.set(node, state);
    after.set(node, state);
  }
  return run.trace.nodes.flatMap((node) => {
    const old = fieldsOf(run, node, before.get(node) ?? null);
    const now = fieldsOf(run, node, after.get(node) ?? null);
    return [...new Set([...Object.keys(old), ...Object.keys(now)])].map((field) => rowOf(node, field, old, now));
  });
}

type Fields = { readonly [field: string]: Data };

function fieldsOf(run: Traced, node: NodeId, state: Data): Fields {
  const { role, fields = {}, decided } = viewOf(ownField(run.protocols, node), state);
  return { ...(role === undefined ? {} : { role }), ...fields, ...(decided === undefined ? {} : { decided }) };
}

function rowOf(node: NodeId, field: string, old: Fields, now: Fields): ChangedRow {
  const text = (fields: Fields): string => (Object.hasOwn(fields, field) ? dataText(fields[field]!) : "–");
  const changed = !(Object.hasOwn(old, field) && Object.hasOwn(now, field) && sameData(old[field], now[field]));
  return { node, field, before: text(old), after: text(now), changed };
}

function textOf(what: string, event: string | undefined, rows: readonly ChangedRow[]): string {
  const changed = rows.filter((row) => row.changed);
  const lines = changed.map(({ node, field, before, after }) => `  ${node}  ${field}: ${before} → ${after}`);
  return [event ?? "from the beginning", ...lines, what].join("\n");
}
