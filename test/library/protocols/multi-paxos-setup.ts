/** What multi-paxos.test.ts and multi-paxos.gate.test.ts both use. */
import { raftClient } from "distlab";
import type { AnyProtocol, KeyValueOperation, RaftClientOptions } from "distlab";
import { sameMachine, slotAgreement } from "../../../lib/protocols/paxos/multi-paxos";
import type { MultiPaxos } from "../../../lib/protocols/paxos/multi-paxos";

type Clients = { readonly [client: string]: Omit<RaftClientOptions, "servers"> & Partial<RaftClientOptions> };

export function store(server: MultiPaxos, clients: Clients): { readonly [node: string]: AnyProtocol } {
  const servers = server.members!;
  const nodes: [string, unknown][] = servers.map((name) => [name, server]);
  for (const [name, options] of Object.entries(clients)) nodes.push([name, raftClient({ servers, ...options })]);
  return Object.fromEntries(nodes) as { readonly [node: string]: AnyProtocol };
}

export const put = (key: string, value: number): KeyValueOperation => ({ kind: "put", key, value });
export const safety = [slotAgreement, sameMachine];
