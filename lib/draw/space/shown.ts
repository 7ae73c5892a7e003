/** The plan of a space-time diagram, before and after its scale and lanes are computed. */
import type { NodeId } from "../../protocol";
import type { Lane, PlacedWall } from "./layout";
import type { Scale } from "./scale";
import type { Message, Story } from "./story";

/** Validated options with all defaults filled in. */
export interface Plan {
  readonly story: Story;
  /** Another run that is drawn to the same scale. */
  readonly beside?: Story;
  readonly from: number;
  readonly to: number;
  readonly nodes: readonly NodeId[];
  readonly width: number;
  readonly heightMax: number;
  readonly cutQuiet: boolean;
  readonly label: (message: Message) => string;
  readonly title: string | undefined;
  readonly highlight: number | undefined;
  readonly notes: readonly string[];
}

/** A plan with its computed scale, lanes and partition walls. */
export interface Shown extends Plan {
  readonly scale: Scale;
  readonly lanes: readonly Lane[];
  readonly laneOf: ReadonlyMap<NodeId, number>;
  readonly walls: readonly PlacedWall[];
}
