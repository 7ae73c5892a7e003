/** The states just before and just after the event that caused a run's violation. */
import { checkGiven } from "../options/errors";
import { ownField, sameData } from "../model/data";
import type { Data, NodeId } from "../protocol";
import { dataText } from "./format-value";
import { eventText } from "./text";
import { snapshots, viewOf } from "./replay";
import type { Traced } from "./replay";
import type { TraceEvent } from "./trace";

/**
 * A displayed field of a node, before and after the event that caused the violation; a dash where the node was down or
 * did not show it.
 */
export interface ChangedRow {
  readonly node: NodeId;
  readonly field: string;
  readonly before: string;
  readonly after: string;
  readonly changed: boolean;
}

/** The result of `aroundViolation`: the violation, its cause, and the nodes' fields before and after. */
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
  checkGiven("run", run, "a run of simulate, or a counterexample of explore");
  const { events } = run.trace;
  const violationIndex = events.findIndex(({ kind }) => kind === "violation" || kind === "fail");
  const violation = events[violationIndex];
  if (violation?.kind !== "violation" && violation?.kind !== "fail") {
    throw new RangeError(`run has no violation among its ${events.length} events; it must be a run that went wrong`);
  }
  const causeIndex = events.slice(0, violationIndex).findLastIndex(isCause);
  const rows = compareNodeFields(run, causeIndex, violationIndex);
  const event = causeIndex < 0 ? undefined : eventText(events[causeIndex]!);
  return { what: violation.what, event, rows, toString: () => formatViolation(violation.what, event, rows) };
}

/** Whether the event is an input or a fault, as opposed to an effect of a handler. */
function isCause({ kind }: TraceEvent): boolean {
  return kind === "start" || kind === "deliver" || kind === "timer" || kind === "crash" || kind === "lose";
}

function compareNodeFields(run: Traced, causeIndex: number, violationIndex: number): readonly ChangedRow[] {
  const before = new Map<NodeId, Data>();
  const after = new Map<NodeId, Data>();
  for (const { event, node, state } of snapshots(run)) {
    if (event >= violationIndex) break;
    if (event < causeIndex) before.set(node, state);
    after.set(node, state);
  }
  return run.trace.nodes.flatMap((node) => {
    const oldFields = fieldsOf(run, node, before.get(node) ?? null);
    const newFields = fieldsOf(run, node, after.get(node) ?? null);
    return [...new Set([...Object.keys(oldFields), ...Object.keys(newFields)])].map((field) =>
      rowOf(node, field, oldFields, newFields),
    );
  });
}

type Fields = { readonly [field: string]: Data };

function fieldsOf(run: Traced, node: NodeId, state: Data): Fields {
  const { role, fields = {}, decided } = viewOf(ownField(run.protocols, node), state);
  return { ...(role === undefined ? {} : { role }), ...fields, ...(decided === undefined ? {} : { decided }) };
}

function rowOf(node: NodeId, field: string, oldFields: Fields, newFields: Fields): ChangedRow {
  const text = (fields: Fields): string => (Object.hasOwn(fields, field) ? dataText(fields[field]!) : "–");
  const changed = !(
    Object.hasOwn(oldFields, field) &&
    Object.hasOwn(newFields, field) &&
    sameData(oldFields[field], newFields[field])
  );
  return { node, field, before: text(oldFields), after: text(newFields), changed };
}

function formatViolation(message: string, event: string | undefined, rows: readonly ChangedRow[]): string {
  const changes = rows.filter((row) => row.changed);
  const lines = changes.map(({ node, field, before, after }) => `  ${node}  ${field}: ${before} → ${after}`);
  return [event ?? "from the beginning", ...lines, message].join("\n");
}
