/** The built-in protocols that `distlab cluster` can run as real processes, by their command-line names. */
import {
  bully,
  changRoberts,
  measuredClient,
  measuredRaft,
  nodeNames,
  raft,
  raftClient,
  raftElection,
  raftHandlers,
  raftWith,
  threePhaseCommit,
  twoPhaseCommit,
} from "distlab";
import type { AnyProtocol, KeyValueOperation, NodeId, Property, RaftOptions } from "distlab";

export interface ClusterProtocol {
  readonly name: string;
  readonly defaultNodeCount: number;
  /** Creates the protocol of each node, for a cluster of `count` servers. */
  servers(count: number): { readonly [node: NodeId]: AnyProtocol };
  /**
   * Creates a client that requests these operations, with a pause in the range `pauseMs` between them. Omitted for a
   * protocol that serves no requests.
   */
  client?(
    servers: readonly NodeId[],
    operations: readonly KeyValueOperation[],
    pauseMs: readonly [number, number],
  ): AnyProtocol;
  /** For a user's file: the bundle that each process loads, and the requested number of nodes. */
  readonly module?: { readonly url: string; readonly nodes: number | undefined };
  /** The properties to check on the merged trace, and the nodes whose states they see. */
  readonly propertyCheck?: { readonly properties: readonly Property[]; readonly nodes: readonly NodeId[] };
}

/** Longer timeouts than in a simulation: processes share two cores, and an fsync may take tens of milliseconds. */
const raftOptions = { electionTimeoutMs: [400, 800], heartbeatMs: 100, preVote: true, snapshotAfter: 1000 } as const;

/** A deliberately broken Raft: after any reply, it commits entries that only the leader has saved. */
const earlyCommitRaft = raftWith({
  advanceCommit: (state, out, config) => {
    const { members } = state;
    state.members = [state.self];
    raftHandlers.advanceCommit(state, out, config);
    state.members = members;
  },
});

function keyValueStore(name: string, createProtocol: (options: RaftOptions) => unknown): ClusterProtocol {
  return {
    name,
    defaultNodeCount: 5,
    servers: (count) => assignToNodes(nodeNames(count), createProtocol({ ...raftOptions, members: count })),
    client: (servers, operations, pauseMs) =>
      asAnyProtocol(raftClient({ servers, operations, pauseMs, timeoutMs: 500 })),
  };
}

const asAnyProtocol = (protocol: unknown): AnyProtocol => protocol as AnyProtocol;

function assignToNodes(nodes: readonly NodeId[], protocol: unknown): { readonly [node: NodeId]: AnyProtocol } {
  return Object.fromEntries(nodes.map((node) => [node, asAnyProtocol(protocol)]));
}

/** A catalogue entry for a protocol that serves no client requests, such as an election. */
function withoutClients(
  name: string,
  defaultNodeCount: number,
  createProtocol: (count: number) => unknown,
): ClusterProtocol {
  return { name, defaultNodeCount, servers: (count) => serversOf(createProtocol(count), count) };
}

function serversOf(protocol: unknown, count: number): { readonly [node: NodeId]: AnyProtocol } {
  return assignToNodes(asAnyProtocol(protocol).members ?? nodeNames(count), protocol);
}

export const catalogue: readonly ClusterProtocol[] = [
  keyValueStore("raft", raft),
  {
    name: "raft-paper",
    defaultNodeCount: 5,
    // The server and the client that the library's `measureCluster` runs.
    servers: (count) => assignToNodes(nodeNames(count), measuredRaft(count)),
    client: (servers, operations, pauseMs) => asAnyProtocol(measuredClient(servers, operations, pauseMs)),
  },
  keyValueStore("raft-commits-early", earlyCommitRaft),
  withoutClients("raft-election", 5, (members) => raftElection({ members })),
  withoutClients("bully", 5, (members) => bully({ members })),
  withoutClients("chang-roberts", 5, (members) => changRoberts({ members })),
  withoutClients("two-phase-commit", 3, (participants) => twoPhaseCommit({ participants })),
  withoutClients("three-phase-commit", 3, (participants) => threePhaseCommit({ participants })),
];

/** @throws RangeError if the catalogue has no such protocol */
export function findProtocol(name: string): ClusterProtocol {
  const protocol = catalogue.find((entry) => entry.name === name);
  if (protocol === undefined) {
    throw new RangeError(`protocol is ${name}; it must be one of ${catalogue.map((entry) => entry.name).join(", ")}`);
  }
  return protocol;
}
