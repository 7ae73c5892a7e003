/**
 * The plan of a space-time diagram: the input of its layout, before and after the time scale and the lanes (the nodes'
 * columns) are computed.
 */
import type { NodeId } from "../../base/protocol";
import type { Lane, PlacedWall } from "./layout";
import type { Scale } from "./scale";
import type { Message, SpaceTimeStory } from "./items";

/** Validated options with all defaults filled in. */
export interface Plan {
  /** The run's drawable items: messages, lifelines, event marks, partitions and operations. */
  readonly story: SpaceTimeStory;
  /** Another run that is drawn to the same scale. */
  readonly beside?: SpaceTimeStory;
  /** The start of the drawn time window; `to` is its end. */
  readonly from: number;
  readonly to: number;
  readonly nodes: readonly NodeId[];
  readonly width: number;
  readonly heightMax: number;
  /** Whether to compress idle periods on the time axis. */
  readonly cutQuiet: boolean;
  readonly label: (message: Message) => string;
  readonly title: string | undefined;
  /** The trace index of the event to show as the current one. */
  readonly highlight: number | undefined;
  /** Remarks to print under the diagram, for example on omitted parts. */
  readonly notes: readonly string[];
  /** The one of `notes` that says which part of the run is not drawn. */
  readonly omission?: string | undefined;
  /** The names of the properties that the run was checked against. */
  readonly properties?: readonly string[];
}

/** A plan with its computed time scale, lanes and walls (the barriers drawn for partitions). */
export interface ScaledPlan extends Plan {
  readonly scale: Scale;
  readonly lanes: readonly Lane[];
  /** Each drawn node's index in `lanes`. */
  readonly laneOf: ReadonlyMap<NodeId, number>;
  readonly walls: readonly PlacedWall[];
}
