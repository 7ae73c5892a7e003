/** What a simulation may be told. Everything is checked by `validate.ts` before anything runs. */
import type { MessageOf, ProtocolOrProtocols, StatesOf } from "../model/node-states";
import type { AnyProtocol, Data, Millis, NodeId, Property, World } from "../protocol";
import type { Script } from "../model/clients";
import type { FaultBounds } from "../options/fault-bounds";
import type { Fault } from "./faults";
import type { LinkOptions } from "./link-options";
import type { Adversary } from "./live-run";

export type { LinkOptions } from "./link-options";

/** How the network behaves. A message from a node to itself arrives at once, unless that link has options of its own. */
export interface NetworkOptions extends LinkOptions {
  /** Options of single links, by `A->B`; they add to those of the network. */
  readonly links?: { readonly [link: string]: LinkOptions };
  /** Whether bytes are counted where no trace is kept and no link has a bandwidth. Default false: it takes time. */
  readonly countBytes?: boolean;
}

/** When a run ends that is not told when. */
export const defaultUntilMs = 10_000;

/** What `simulate` runs: only `protocol` is required. */
export interface SimulateOptions<
  State extends Data = Data,
  Message extends Data = Data,
  Saved extends Data = Data,
  Given = ProtocolOrProtocols<State, Message, Saved>,
> {
  readonly protocol: ProtocolOrProtocols<State, Message, Saved, Given>;
  /** How many nodes, or their names. Default: the protocol's members, or the record's keys. */
  readonly nodes?: number | readonly NodeId[];
  /** Default 1. */
  readonly seed?: number | string;
  /** When the run ends, in virtual time. Default 10,000 ms. */
  readonly untilMs?: Millis;
  /** Ends the run as soon as it holds; looked at after every event. */
  readonly until?: (world: World<Data, MessageOf<Given>, Saved, StatesOf<Given, State>>) => boolean;
  readonly network?: NetworkOptions;
  /**
   * What goes wrong: at which moments; or, as for `explore`, how often, and the seed draws the moments; or whatever an
   * adversary decides while it watches the run, such as `adversary()`.
   */
  readonly faults?: readonly Fault[] | FaultBounds | Adversary;
  /** Clients written as scripts, by name: nodes without a protocol. */
  readonly clients?: { readonly [node: NodeId]: Script };
  /** Looked at after every event; the first `always` that fails ends the run. A `canAlwaysReach` is not judged: see `notJudged`. */
  readonly properties?: readonly Property[];
  /** Whether the trace is kept. Default true. */
  readonly trace?: boolean;
  /** Ends the run after so many events. Default 1,000,000 with a trace, no limit without. */
  readonly maxEvents?: number;
  /** What a handler that throws does: `throw` a SimulationFailure, or `report` it in the run. Default throw. */
  readonly onFailure?: "throw" | "report";
}

/** What was simulated, with the moments of its faults. */
export interface PlannedOptions extends SimulateOptions {
  readonly faults?: readonly Fault[];
}

/** The options as the engine wants them: complete and checked. */
export interface CheckedOptions {
  /** Nodes with a protocol, then scripted clients. */
  readonly nodes: readonly NodeId[];
  readonly protocols: { readonly [node: NodeId]: AnyProtocol };
  readonly clients: { readonly [node: NodeId]: Script };
  readonly seed: number | string;
  readonly untilMs: Millis;
  readonly until: ((world: World) => boolean) | undefined;
  readonly network: NetworkOptions;
  /** Empty where an adversary decides. */
  readonly faults: readonly Fault[];
  readonly adversary: Adversary | undefined;
  readonly properties: readonly Property[];
  readonly trace: boolean;
  readonly maxEvents: number;
  readonly onFailure: "throw" | "report";
}
