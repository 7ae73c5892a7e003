/** The options of a space-time diagram, which the player has too. */
import type { NodeId } from "../../protocol";
import type { Data } from "../../model/data";

/** Options of `spaceTime`. */
export interface SpaceTimeOptions {
  /** Which part of the run: in the trace's unit (milliseconds, or steps of the checker). Default: all of it. */
  readonly window?: { readonly fromMs?: number; readonly toMs?: number };
  /** Which nodes, from left to right. Default: all. */
  readonly nodes?: readonly NodeId[];
  /** The width in pixels, 240 to 2000. Default 780, more for more than 16 nodes. */
  readonly width?: number;
  /** The greatest height in pixels, from 200. Default 1600. */
  readonly heightMax?: number;
  /** The event to show as the current one: an index into `trace.events`. */
  readonly highlight?: number;
  /**
   * How many messages, marks and operations are drawn at most, with a note that says so where there are more. Default
   * 300.
   */
  readonly maxEvents?: number;
  /** Which part is drawn of a run with more than `maxEvents`: its `beginning` (default), or its `end`. */
  readonly part?: "beginning" | "end";
  /** A message's label; an empty string omits it. Default: its kind, with its value if that is one word. */
  readonly label?: (message: Data) => string;
  /**
   * Fields of the nodes' views to write beside their lines whenever they change: `["count", "broker.committed"]`, or
   * true for all. Messages are then labelled with all their values; `[]` does only that. Default: none.
   */
  readonly values?: boolean | readonly string[];
  /**
   * What to leave out: fields of messages, kinds of messages, and timers. Default: `["id"]` with `values`, else
   * nothing.
   */
  readonly hide?: readonly string[];
  /** Whether to cut quiet stretches of time short: `cut` (default) or `keep` the scale even throughout. */
  readonly quiet?: "cut" | "keep";
  /** The title for screen readers. Default: made from the run. */
  readonly title?: string;
}
