/**
 * A challenge's storyboard: the path of the disputed value, or else the requests that write and the last steps of a
 * server.
 */
import type { Data, NodeId } from "../../protocol";
import { briefData } from "../../trace/brief";
import type { LabProblem } from "../scene";
import { fieldsOf, gainsOf, occurrences } from "../story/story";
import type { LabNote, LabStep, LabStory } from "../story/story";
import type { Cast } from "./challenge";

export function challengeStory({ about }: LabProblem, steps: readonly LabStep[], { servers, clients }: Cast): LabStory {
  const { value, server } = (about ?? {}) as { readonly value?: Data; readonly server?: NodeId };
  const nodes = server === undefined ? servers : [server];
  const answers = ({ sent }: LabStep): readonly (LabNote & { readonly result: Data })[] =>
    sent.flatMap((one) => {
      const { result = null } = fieldsOf(one.message);
      const text = `answers ${one.to}${result === null ? "" : ` with ${briefData(result, 30)}`}`;
      return clients.includes(one.to) ? { text, sent: one, result } : [];
    });
  if (value === undefined) {
    const latest = steps.filter(({ node }) => nodes.includes(node)).slice(-4);
    return {
      subject: "",
      nodes,
      notes: (step) => answers(step).map((note) => ({ ...note, isMinor: step.before === step.after })),
      involves: (step) => step.kind === "lose" || latest.includes(step),
    };
  }
  // A request's id is a number too, and not the value.
  const carries = ({ message }: { readonly message: Data }): boolean =>
    occurrences({ ...fieldsOf(message), id: null }, value) > 0;
  const text = briefData(value, 30);
  const firstListed = new Set(
    servers.map((name) =>
      steps.find((step) => step.node === name && answers(step).some((note) => carries(note.sent!))),
    ),
  );
  return {
    subject: `the value ${text}`,
    nodes,
    notes: (step) => [
      ...(step.kind === "deliver" && carries(step) && !clients.includes(step.node) ? gainsOf(step, value) : []).map(
        ([field, gain]) => ({
          text: gain > 0 ? `adds ${text} to ${field}` : `drops ${text} from ${field}`,
          field: `state.${field}`,
        }),
      ),
      ...answers(step).filter(({ result }) => result === value || firstListed.has(step)),
    ],
    involves: (step) => carries(step) || step.sent.some((one) => !clients.includes(one.to) && carries(one)),
  };
}
