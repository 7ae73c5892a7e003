/** What a reader can do to a run at one moment: plain data, as a page sends it. */
import type { Millis, NodeId } from "../protocol";
import type { Move } from "../seeds/schedule";

/** Something that befalls a node. Without `forMs`, a crash lasts until a `restart` and a pause until a `resume`. */
export type NodeIntervention =
  | { readonly kind: "crash" | "restart" | "pause" | "resume"; readonly node: NodeId; readonly forMs?: Millis }
  /** The node's clock jumps, back where `byMs` is negative. */
  | { readonly kind: "clock"; readonly node: NodeId; readonly byMs: Millis };

/** Something that befalls the links between nodes. */
export type LinkIntervention =
  /** Nothing gets from the first nodes to the second; with `bothWays`, nor back. */
  | {
      readonly kind: "cut";
      readonly from: readonly NodeId[];
      readonly to: readonly NodeId[];
      readonly bothWays?: boolean;
      /** Default: until a `heal`. */
      readonly forMs?: Millis;
    }
  /** `cut` is the id of the `cut` event in the trace. A cut in both directions is repaired in both. */
  | { readonly kind: "heal"; readonly cut: number };

/** Something that befalls a message on its way: `message` is its id in the trace. */
export type MessageIntervention =
  | { readonly kind: "drop" | "duplicate"; readonly message: number }
  | { readonly kind: "delay"; readonly message: number; readonly byMs: Millis };

/** From now on the load or the latency is `factor` times what the run began with. */
export type ScaleIntervention = { readonly kind: "load" | "latency"; readonly factor: number };

/** One change to a run. */
export type Intervention = NodeIntervention | LinkIntervention | MessageIntervention | ScaleIntervention;

/** In a run that is played by hand: what comes next, or what a network without faults would do for a while. */
export type HandMove = { readonly kind: "play"; readonly move: Move } | { readonly kind: "onward" };

/** In a simulation: no node has this `out.guard`, from the beginning. Its moment is the first at which that shows. */
export type GuardRemoval = { readonly kind: "without"; readonly guard: string };

/** A change with its moment: milliseconds in a simulation, the number of steps that stay in a run that counts steps. */
export type RunChange = { readonly at: number } & (Intervention | HandMove | GuardRemoval);
