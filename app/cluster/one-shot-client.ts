/** One-shot clients, each in its own process, that read every key or execute one command of `distlab cluster`. */
import type { AnyProtocol, Data, KeyValueOperation, NodeId } from "distlab";
import type { ClusterProtocol } from "./built-in-protocols";

export type ClientTask =
  | { readonly kind: "operations"; readonly operations: readonly KeyValueOperation[] }
  | { readonly kind: "message"; readonly to: NodeId; readonly message: Data };

/** The replies to a one-shot client's message, which the client exposes in its view. */
export type Replies = readonly { readonly from: NodeId; readonly message: Data }[];

const maxReplies = 20;

export function oneShotClient(protocol: ClusterProtocol, servers: readonly NodeId[], task: ClientTask): AnyProtocol {
  if (task.kind === "operations") return protocol.client!(servers, task.operations, [0, 0]);
  return {
    name: "you",
    start(_self, _saved, out) {
      out.send(task.to, task.message);
      return [];
    },
    onMessage(state, message, from) {
      const replies = state as Data[];
      if (replies.length < maxReplies) replies.push({ from, message });
    },
    view: (replies) => ({ role: "client", fields: { replies } }),
  };
}
