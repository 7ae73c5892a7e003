/** The part of `ProtocolSubject` that symmetry reduction and run formatting use: states as rows of integers. */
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

/** An action, with the index of its node. */
export interface Doing {
  readonly node: number;
  readonly action: Action;
}
