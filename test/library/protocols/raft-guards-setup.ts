/** What raft-guards.test.ts and raft-guards.gate.test.ts both use. */
import { electionSafety, raft, raftClient } from "distlab";
import type { AnyProtocol, ChangeMembers, KeyValueOperation, RaftClientOptions, RaftOptions } from "distlab";
import { leaderCompleteness, logMatching, stateMachineSafety } from "../../../lib/protocols/raft/properties";
import { withoutGuards } from "../../../lib/verify/explore/guards";

type Work = KeyValueOperation | ChangeMembers;
export type Clients = {
  readonly [name: string]: Partial<RaftClientOptions> & { readonly operations: readonly Work[] };
};
type Nodes = { readonly [node: string]: AnyProtocol };

export const safety = [electionSafety, logMatching, leaderCompleteness, stateMachineSafety];
export const get: KeyValueOperation = { kind: "get", key: "x" };
export const put: KeyValueOperation = { kind: "put", key: "x", value: 1 };

/** Servers, with these guards out of force, and their clients. */
export function store(options: RaftOptions, clients: Clients, guards: readonly string[] = []): Nodes {
  const server = raft(options);
  const servers = server.members!;
  const weak = withoutGuards(server as unknown as AnyProtocol, new Set(guards));
  const nodes: [string, unknown][] = servers.map((name) => [name, weak]);
  for (const [name, client] of Object.entries(clients)) nodes.push([name, raftClient({ servers, ...client })]);
  return Object.fromEntries(nodes) as Nodes;
}
