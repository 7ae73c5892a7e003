/** IPC messages between the controlling process and the cluster's processes. */
import type { Address, Directory, HostStatus, NodeId } from "distlab";
import type { ClusterProtocol } from "./catalogue";
import type { LoadOptions } from "./operations";
import type { Errand } from "./visitors";

/** A process's job: one server, the clients of a load, or one short-lived client ("visitor"). */
export type Part =
  | { readonly kind: "server"; readonly node: NodeId }
  | { readonly kind: "load"; readonly load: LoadOptions }
  | { readonly kind: "visitor"; readonly node: NodeId; readonly errand: Errand };

/** Which events are traced: see `RealHostOptions`. */
export type TraceLevel = "all" | "history" | "none";

export interface ProcessSpec {
  readonly protocol: string;
  readonly module: ClusterProtocol["module"];
  readonly servers: number;
  readonly part: Part;
  readonly process: string;
  readonly cluster: string;
  readonly folder: string;
  readonly life: number;
  readonly epochMs: number;
  readonly trace: TraceLevel;
  readonly groupCommit: boolean;
}

export type ToProcess =
  | { readonly kind: "open"; readonly spec: ProcessSpec }
  | { readonly kind: "route"; readonly directory: Directory }
  | { readonly kind: "start" }
  | { readonly kind: "cut"; readonly links: readonly (readonly [NodeId, NodeId])[] }
  | { readonly kind: "slow"; readonly node: NodeId; readonly delayMs: number }
  | { readonly kind: "status" }
  /** Blocks the process while a file exists. Replaces SIGSTOP on Windows. */
  | { readonly kind: "stand still"; readonly while: string }
  | { readonly kind: "stop" };

export type FromProcess =
  | { readonly kind: "listens"; readonly address: Address }
  | { readonly kind: "status"; readonly status: HostStatus }
  | { readonly kind: "refused"; readonly why: string }
  | { readonly kind: "stopped" }
  | { readonly kind: "failed"; readonly message: string };
