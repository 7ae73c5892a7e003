/** IPC messages between the controlling process and the cluster's processes. */
import type { Address, Directory, HostStatus, NodeId } from "distlab";
import type { ClusterProtocol } from "./built-in-protocols";
import type { LoadOptions } from "./workload";
import type { ClientTask } from "./one-shot-client";

/** A process's job: one server, the clients of a load, or a one-shot client (`visitor`). */
export type ProcessJob =
  | { readonly kind: "server"; readonly node: NodeId }
  | { readonly kind: "load"; readonly load: LoadOptions }
  | { readonly kind: "visitor"; readonly node: NodeId; readonly task: ClientTask };

/** Which events are traced. "history" records the clients' operations, but not every message. */
export type TraceLevel = "all" | "history" | "none";

/** The configuration that a process receives when it starts. */
export interface ProcessSpec {
  readonly protocolName: string;
  /** For a user's file: the bundle to load the protocol from. */
  readonly module: ClusterProtocol["module"];
  readonly serverCount: number;
  /** The nodes that this process runs. */
  readonly part: ProcessJob;
  /** The process's name. */
  readonly process: string;
  /** The cluster's unique id. */
  readonly cluster: string;
  /** The folder for saved state and traces. */
  readonly folder: string;
  /** The incarnation number: 1 at the first start, and one more after each restart. */
  readonly life: number;
  /** The clock reading at which the cluster started. Times in traces are relative to it. */
  readonly epochMs: number;
  readonly trace: TraceLevel;
  /** Whether pending saves share one fsync. */
  readonly groupCommit: boolean;
}

export type ToProcess =
  /** Creates the process's nodes and opens its socket. The reply is "listens". */
  | { readonly kind: "open"; readonly spec: ProcessSpec }
  /** Tells the process where all nodes can be reached. */
  | { readonly kind: "route"; readonly directory: Directory }
  | { readonly kind: "start" }
  /** Sets the directed links that are blocked. An empty list heals the partition. */
  | { readonly kind: "cut"; readonly links: readonly (readonly [NodeId, NodeId])[] }
  /** Delays the process's messages to `node`. */
  | { readonly kind: "slow"; readonly node: NodeId; readonly delayMs: number }
  | { readonly kind: "status" }
  /** Blocks the process while a file exists. Replaces SIGSTOP on Windows. */
  | { readonly kind: "stand still"; readonly markerPath: string }
  | { readonly kind: "stop" };

export type FromProcess =
  | { readonly kind: "listens"; readonly address: Address }
  | { readonly kind: "status"; readonly status: HostStatus }
  | { readonly kind: "stopped" }
  | { readonly kind: "failed"; readonly message: string };
