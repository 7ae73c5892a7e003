/**
 * The migration of links into runs. A link holds only the changes to a run, and the receiver computes that run again.
 * Release 0.7.0 had fewer and weaker properties, and shrinking up to 0.8.0 kept needless delays, so they found other
 * runs. `earlierRunOf` finds those again, for a link that does not match today's run.
 */
import type { Untyped } from "../../../base/data/data";
import { atEndOf, stepOf } from "../../../base/properties/step-and-end-properties";
import type { Property, World } from "../../../base/protocol";
import type { Traced } from "../../../base/trace/replay";
import type { Trace } from "../../../base/trace/trace";
import { searchAgain } from "../../../verify/search-again";

const addedNames = new Set([
  "a commit needs a yes from every participant",
  "a confirmed payment was made",
  "an event stays in the outbox until its effect is saved",
  "an order stays in the outbox until its parcel is packed",
  "equal logs give equal state machines",
  "no honest replica repeats a request",
  "no node follows a lower one",
  "no node sees a message twice",
  "no two holders write with the same token",
  "of two replicas that differ, one learns from the other",
  "only a proposed value is chosen",
]);

/** Whether release 0.7.0 lacked the property: it is in `addedNames`, or has `step` or `atEnd`. */
const isAdded = (property: Property): boolean =>
  addedNames.has(property.name) || (stepOf(property) ?? atEndOf(property)) !== undefined;

function learnersAgree({ nodes, state }: World<Untyped>): boolean | string {
  const learnt = nodes.flatMap((node) => {
    const chosen = state(node)?.learner?.chosen;
    return chosen ? { node, value: JSON.stringify(chosen.value) } : [];
  });
  const [first] = learnt;
  const other = learnt.find(({ value }) => value !== first!.value);
  return !other || `${first!.node} has learnt ${first!.value}, but ${other.node} has learnt ${other.value}`;
}

/** In 0.7.0, Paxos's property compared only the learners' values, and Raft's ignored the messages in flight. */
function weakened(property: Property): Property {
  if (property.name === "at most one value is chosen") return { ...property, holds: learnersAgree };
  if (property.name !== "at most one leader per term") return property;
  const holds = ({ nodes, state, saved, history }: World) =>
    property.holds({ nodes, state, saved, history, messages: [] });
  return { ...property, holds };
}

const earlierProperties = (properties: readonly Property[]): readonly Property[] =>
  properties.filter((property) => !isAdded(property)).map(weakened);

const earlierRuns = new WeakMap<Trace, Traced | undefined>();

/** The run that an earlier release gave in place of `run`; undefined if there is none. It is searched for once. */
export function earlierRunOf(run: Traced): Traced | undefined {
  if (!earlierRuns.has(run.trace))
    earlierRuns.set(run.trace, searchAgain(run, { properties: earlierProperties, timingMoves: 0 }));
  return earlierRuns.get(run.trace);
}
