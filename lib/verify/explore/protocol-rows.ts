/** A protocol's states as rows of integers: what the symmetry and the text of a run read of `ProtocolSubject`. */
import type { World } from "../../protocol";
import type { Catalogue } from "./catalogue";
import type { CheckedProperty } from "./exploration";
import type { NodeMoves, Action } from "./moves";
import type { Setting } from "./options";
import type { States } from "./states";
import type { Pairs } from "./tables";

export interface ProtocolRows {
  readonly setting: Setting;
  readonly states: States;
  readonly properties: readonly CheckedProperty[];
  readonly within: (() => boolean) | undefined;
  readonly text: string;
  readonly world: World;
  readonly catalogue: Catalogue;
  readonly nodes: readonly NodeMoves[];
  readonly surroundings: Pairs;
  readonly surroundingsColumn: number;
}

/** What happened at a node. */
export interface Doing {
  readonly node: number;
  readonly action: Action;
}
