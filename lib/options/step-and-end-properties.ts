/** How searches, simulations and replays alike judge a property's `step` and `atEnd`. */
import { equalData } from "../model/equal-data";
import type { Data, NodeId, Property, World } from "../protocol";

/** Judges one step of a node by the values that were read before and after it. */
export function judgeChange(
  step: NonNullable<Property["step"]>,
  before: Data | undefined,
  after: Data | undefined,
  node: NodeId,
): boolean | string {
  return before === undefined || after === undefined || equalData(before, after) || step.allows(before, after, node);
}

/** The property's predicate on a state. Where it has no verdict, it passes, and adds a remark. */
export function predicateOf(property: Property, remarks: Set<string>): Property["holds"] {
  const { name, step, atEnd } = property;
  if (step) return () => true;
  if (!atEnd) return (world) => property.holds(world);
  return (world: World) => {
    const verdict = atEnd(world);
    if (typeof verdict !== "object") return verdict;
    remarks.add(`The property "${name}" is undecided: ${verdict.undecided}.`);
    return true;
  };
}
