/**
 * The player's model: a run's steps with their state changes, and the diagram's layout. Plain JSON, and all that the
 * view needs; `version` grows when an older view could not show it.
 */
import type { Scene } from "../machines/scene";
import type { Layout } from "../space/layout";

/** The MIME type of a model. */
export const playerMimeType = "application/vnd.distlab.player+json";

/**
 * The MIME type of `{ name }` beside a still diagram: by that name a kernel knows its run, and can make a player of it.
 */
export const runMimeType = "application/vnd.distlab.run+json";
/** The MIME type of a table whose verdicts have runs. */
export const tableMimeType = "application/vnd.distlab.table+json";

export const playerVersion = 1;

/** A node's displayed state: complete at the beginning, and as a difference in each step. */
export interface NodeState {
  /** Index of the lane. */
  readonly lane: number;
  /** Missing where it did not change; empty where there is none any more. */
  readonly role?: string;
  /** The changed fields with their formatted values; null for a removed field. */
  readonly fields: readonly (readonly [name: string, value: string | null])[];
  /** The order of all fields, where it changed. */
  readonly order?: readonly string[];
  /** Missing where it did not change. */
  readonly condition?: "up" | "down" | "paused";
}

/** A line of the player's event log. */
export interface LogLine {
  /** The node's lane, or -1 for no particular node. */
  readonly lane: number;
  readonly text: string;
  readonly bad?: boolean;
}

/** One step of the player: an event and its handler's effects. */
export interface Step {
  readonly at: number;
  /** Index of its event in the trace; the events up to the next step's are part of it. */
  readonly event: number;
  /** The step's y coordinate in the diagram. */
  readonly y: number;
  /** The step's title: `RequestVote · C → A`. */
  readonly text: string;
  readonly bad?: boolean;
  readonly changes: readonly NodeState[];
  readonly log: readonly LogLine[];
}

/** A moment that a reader may want to jump to. */
export interface Landmark {
  readonly kind: "crash" | "pause" | "cut" | "leader" | "decision" | "broken";
  /** Index of its event in the trace. */
  readonly event: number;
  /** `A crashes`. */
  readonly text: string;
}

/** The verdict on a run that a reader has changed. */
export interface FutureVerdict {
  readonly text: string;
  readonly good: boolean;
}

/** Everything that a view needs. In `layout`, the fields `event`, `sent` and `ended` are step indices. */
export interface PlayerModel {
  readonly version: number;
  readonly title: string;
  readonly time: "ms" | "steps";
  /** Which step is shown at first. */
  readonly first: number;
  /** Whether all of the run is in view until the reader plays or steps. */
  readonly whole?: boolean;
  /** Whether the run extends before or after the drawn window. The kernel that has the run can draw those parts too. */
  readonly beyond?: { readonly earlier: boolean; readonly later: boolean };
  /** The landmarks of the whole run, in order. */
  readonly landmarks?: readonly Landmark[];
  /** The picture that it opens with, where that is not the diagram. */
  readonly picture?: "machines";
  readonly layout: Layout;
  /** The data of the machines view; missing in models saved by earlier versions. */
  readonly machines?: Scene;
  /** The author's figures, and the index of each step's figure among them. */
  readonly figures?: { readonly svgs: readonly string[]; readonly ofStep: readonly number[] };
  /** The nodes' states before the first step. */
  readonly states: readonly NodeState[];
  readonly steps: readonly Step[];
}

/** The model if `value` is one that this version can show, or a sentence that says why it is not. */
export function readModel(value: unknown): PlayerModel | string {
  if (typeof value !== "object" || value === null) return "This is not the recording of a run.";
  const { version, steps, layout, states } = value as Partial<PlayerModel>;
  if (typeof version !== "number" || !Array.isArray(steps) || !Array.isArray(states) || typeof layout !== "object") {
    return "This is not the recording of a run.";
  }
  if (version > playerVersion) return "This run was recorded by a newer version of the course.";
  return steps.length > 0 ? (value as PlayerModel) : "This run has no events.";
}
