/**
 * A cache of the runs of recently shown players, by player name. A model has only the drawn part of a run; code that
 * continues or changes the run gets it from here.
 */
import type { Traced } from "../../trace/replay";
import type { PlayerOptions } from "./options";

/** A run, and how it was drawn. */
export interface ShownRun {
  readonly run: Traced;
  readonly options: PlayerOptions;
}

/** Enough for every player and every verdict of a chapter. */
const runsMost = 200;
/** The limit on events in the whole cache: one run can have a million events, and a slider shows many. */
const eventsMost = 500_000;

const shown = new Map<string, ShownRun>();

/** Remembers a run under its player's name, and forgets the one that was shown longest ago. */
export function rememberRun(name: string, run: ShownRun): void {
  shown.delete(name);
  shown.set(name, run);
  let events = [...shown.values()].reduce((sum, { run: one }) => sum + one.trace.events.length, 0);
  for (const [oldest, { run: one }] of shown) {
    if (oldest === name || (shown.size <= runsMost && events <= eventsMost)) return;
    shown.delete(oldest);
    events -= one.trace.events.length;
  }
}

/** The run behind a player, if it was shown not long ago. */
export function recentRun(name: string): ShownRun | undefined {
  return shown.get(name);
}
