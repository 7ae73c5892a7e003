/**
 * Many clients with one write each, whose requests a script lets through at once, to create a long log or a long
 * backlog.
 */
import type { AnyProtocol, NodeId } from "../../protocol";
import type { StoreCommand } from "./types";

export const backlogNames = (count: number): readonly NodeId[] =>
  Array.from({ length: count }, (_, place) => `u${place + 1}`);

/** No client reads the key z, so these writes need not be in the history that is checked for linearizability. */
export function backlogCommand(client: NodeId): StoreCommand | undefined {
  return /^u\d+$/.test(client) ? { client, seq: 1, operation: { kind: "put", key: "z", value: client } } : undefined;
}

/** To a store, it is a client that has asked every server, and whose further retries are lost. */
export function backlogClient(servers: readonly NodeId[]): AnyProtocol {
  return {
    name: "client",
    start(self, _saved, out) {
      for (const server of servers) out.send(server, { kind: "Request", command: backlogCommand(self)! });
      return {};
    },
    onMessage() {},
    view: () => ({ role: "client", fields: {} }),
  };
}
