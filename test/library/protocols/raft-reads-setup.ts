/** What raft-reads.test.ts and raft-reads.gate.test.ts both use. */
import { linearizable, models, raft } from "distlab";
import { raftClient } from "distlab";
import type { AnyProtocol, KeyValueOperation, RaftClientOptions, RaftOptions } from "distlab";

type Clients = { readonly [client: string]: Omit<RaftClientOptions, "servers"> & Partial<RaftClientOptions> };

export function store(options: RaftOptions, clients: Clients): { readonly [node: string]: AnyProtocol } {
  const server = raft(options);
  const servers = server.members!;
  const nodes: [string, unknown][] = servers.map((name) => [name, server]);
  for (const [name, client] of Object.entries(clients)) nodes.push([name, raftClient({ servers, ...client })]);
  return Object.fromEntries(nodes) as { readonly [node: string]: AnyProtocol };
}

export const get: KeyValueOperation = { kind: "get", key: "x" };
export const put = (value: number): KeyValueOperation => ({ kind: "put", key: "x", value });

export const judge = [linearizable(models.keyValue())];
