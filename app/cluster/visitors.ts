/** Short-lived clients ("visitors"), each in its own process, that read every key or execute one typed command. */
import type { AnyProtocol, Data, KeyValueOperation, NodeId } from "distlab";
import type { ClusterProtocol } from "./catalogue";

export type Errand =
  | { readonly kind: "operations"; readonly operations: readonly KeyValueOperation[] }
  | { readonly kind: "message"; readonly to: NodeId; readonly message: Data };

/** The replies to a visitor's message, which it exposes in its view. */
export type Replies = readonly { readonly from: NodeId; readonly message: Data }[];

const repliesMax = 20;

export function visitorFor(entry: ClusterProtocol, servers: readonly NodeId[], errand: Errand): AnyProtocol {
  if (errand.kind === "operations") return entry.client!(servers, errand.operations, [0, 0]);
  return {
    name: "you",
    start(_self, _saved, out) {
      out.send(errand.to, errand.message);
      return [];
    },
    onMessage(state, message, from) {
      const replies = state as Data[];
      if (replies.length < repliesMax) replies.push({ from, message });
    },
    view: (replies) => ({ role: "client", fields: { replies } }),
  };
}
