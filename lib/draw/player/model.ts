/**
 * The player's model: a run's steps with their state changes, and the diagram's layout. Plain JSON, and all that the
 * view needs; `version` grows when an older view could not show it.
 */
import type { Scene } from "../machines/model";
import type { NarrationModel } from "../narration/model";
import type { Layout } from "../space/layout";

/** The MIME type of a model. */
export const playerMimeType = "application/vnd.distlab.player+json";

/**
 * The MIME type of the `{ name }` sent with a static diagram. The kernel looks up the run by that name to make a
 * player.
 */
export const runMimeType = "application/vnd.distlab.run+json";
/** The MIME type of a table whose ✓ and ✗ cells have runs that can be played. */
export const tableMimeType = "application/vnd.distlab.table+json";

export const playerVersion = 1;

/** A node's displayed state: complete at the beginning, and as a difference in each step. */
export interface NodeState {
  /** The node's lane: its index in `layout.lanes`. */
  readonly lane: number;
  /** The node's role. Missing if unchanged, and empty if the node has none. */
  readonly role?: string;
  /** The changed fields with their formatted values; null for a removed field. */
  readonly fields: readonly (readonly [name: string, value: string | null])[];
  /** The order of all fields. Missing if unchanged. */
  readonly order?: readonly string[];
  /** Whether the node is running. Missing if unchanged. */
  readonly condition?: "up" | "down" | "paused";
}

/** A line of the player's event log. */
export interface LogLine {
  /** The node's lane, or -1 for no particular node. */
  readonly lane: number;
  readonly text: string;
  /** Whether the line reports a crash, a lost message or a failure, and is shown in red. */
  readonly bad?: boolean;
}

/** One step of the player: an event and its handler's effects. */
export interface Step {
  /** The step's time, in the unit that the model's `time` names. */
  readonly at: number;
  /** The trace index of the step's first event. The step lasts until the next step's event. */
  readonly event: number;
  /** The step's y coordinate in the diagram. */
  readonly y: number;
  /** The step's title: `RequestVote · C → A`. */
  readonly text: string;
  /** Whether the step is a crash, a lost message or a failure, and is shown in red. */
  readonly bad?: boolean;
  readonly changes: readonly NodeState[];
  readonly log: readonly LogLine[];
}

/** A moment that a reader may want to jump to. */
export interface Landmark {
  /** The kind of event. `broken` is a violated property or a handler that failed. */
  readonly kind: "crash" | "pause" | "cut" | "leader" | "decision" | "broken";
  /** The index of the landmark's event in the trace. */
  readonly event: number;
  /** The landmark's label, such as `A crashes`. */
  readonly text: string;
}

/** The verdict on a run that a reader has changed. */
export interface FutureVerdict {
  readonly text: string;
  /** Whether the verdict reports a success. */
  readonly good: boolean;
}

/** Everything that a view needs. In `layout`, the fields `event`, `sent` and `ended` are step indices. */
export interface PlayerModel {
  readonly version: number;
  readonly title: string;
  /** The unit of time: milliseconds, or steps of the model checker. */
  readonly time: "ms" | "steps";
  /** The index of the step that the player opens with. */
  readonly first: number;
  /** Whether all of the run is in view until the reader plays or steps. */
  readonly whole?: boolean;
  /** Whether the run extends before or after the drawn window. The kernel that has the run can draw those parts too. */
  readonly beyond?: { readonly earlier: boolean; readonly later: boolean };
  /** The landmarks of the whole run, in order. */
  readonly landmarks?: readonly Landmark[];
  /** The view that the player opens with. Missing for the space-time diagram. */
  readonly picture?: "machines";
  readonly layout: Layout;
  /** The data of the machines view; missing in models saved by earlier versions. */
  readonly machines?: Scene;
  /** The author's figures, and the index of each step's figure among them. */
  readonly figures?: { readonly svgs: readonly string[]; readonly ofStep: readonly number[] };
  /** The stops and sentences of a narrated run. */
  readonly narration?: NarrationModel;
  /** The nodes' states before the first step. */
  readonly states: readonly NodeState[];
  readonly steps: readonly Step[];
}

/** Returns `value` as a model, or an error message if this version cannot show it. */
export function readModel(value: unknown): PlayerModel | string {
  if (typeof value !== "object" || value === null) return "This is not the recording of a run.";
  const { version, steps, layout, states } = value as Partial<PlayerModel>;
  if (typeof version !== "number" || !Array.isArray(steps) || !Array.isArray(states) || typeof layout !== "object") {
    return "This is not the recording of a run.";
  }
  if (version > playerVersion) return "This run was recorded by a newer version of the course.";
  return steps.length > 0 ? (value as PlayerModel) : "This run has no events.";
}
