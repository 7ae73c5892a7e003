/**
 * `offerRuns` lets the page play the runs behind a table's cells. The table's output has only a name for each run. At a
 * click, the page sends that name to the kernel, which finds the run in the cache of recent.ts.
 */
import type { TraceEvent } from "../../base/trace/trace";
import { fingerprint } from "./fingerprint";
import { rememberRun } from "./recent";
import type { ShownRun } from "./recent";

interface Place {
  readonly row: number;
  readonly column: number;
}

/** A cell's place in its table, and the name by which the page asks the kernel for its run. */
export interface PlayableRun extends Place {
  readonly name: string;
}

type FieldOf<Event> = Event extends unknown ? keyof Event : never;

/**
 * The fields of an event on which a run's name depends. Stored tables have these names, so the list must not change:
 * a field that events gain stays out of it.
 */
const namingFields: ReadonlySet<string> = new Set<FieldOf<TraceEvent>>([
  "at",
  "choices",
  "clockMs",
  "effectsKept",
  "fate",
  "from",
  "groups",
  "id",
  "kind",
  "links",
  "message",
  "node",
  "op",
  "operation",
  "result",
  "saved",
  "timer",
  "to",
  "what",
  "why",
]);

const namingPartOf = (event: TraceEvent): object =>
  Object.fromEntries(Object.entries(event).filter(([field]) => namingFields.has(field)));

/** Caches the run of each cell that has one. Call it whenever the table is shown, since the cache drops old runs. */
export function offerRuns(
  cells: readonly (Place & { readonly shown: ShownRun | undefined })[],
): readonly PlayableRun[] {
  return cells.flatMap(({ row, column, shown }) => {
    if (shown === undefined) return [];
    const name = fingerprint(JSON.stringify([row, column, shown.run.trace.events.map(namingPartOf)]));
    rememberRun(name, shown);
    return { row, column, name };
  });
}
