/** The types of nodes' states, worked out from the types of their protocols. */
import type { Data } from "./data";

/** Each node's state, or null while it is down. */
export interface NodeStates<State extends Data = Data> {
  readonly [node: string]: State | null;
}

/** Anything with a `start` handler. It distinguishes a single protocol from a record of protocols. */
export type Starts = { start(...args: never): unknown };

/** The field names of all members of a union of states. */
type FieldNames<State> = State extends { readonly [field: string]: Data } ? keyof State : never;
/** The type of a field in those members of a union that have it. */
type FieldOf<State, Name> = State extends unknown ? (Name extends keyof State ? State[Name] : never) : never;
/** `State` with the `Missing` fields added, typed as in the union `AllStates`. */
type WithFields<State, AllStates, Missing extends PropertyKey> = [Missing] extends [never]
  ? State
  : State & { readonly [Name in Missing]: FieldOf<AllStates, Name> };

/**
 * A union of states, such as a coordinator's and a participant's, whose fields can be read without narrowing. A field
 * of another member of the union is undefined at run time.
 */
export type AnyKind<State extends Data, AllStates extends Data = State> = Data extends AllStates
  ? State
  : State extends { readonly [field: string]: Data }
    ? WithFields<State, AllStates, Exclude<FieldNames<AllStates>, keyof State>>
    : State;

/** The state that nodes with this protocol have. */
export type StateOf<Protocols> = Protocols extends { start(...args: never): infer State extends Data }
  ? AnyKind<State>
  : never;

/**
 * Each node's state type, by node name. `Protocols` is one protocol for all nodes, or a record with one per node.
 * `OtherState` is the state of nodes whose names are computed at run time.
 */
export type StatesOf<Protocols, OtherState extends Data = Data> = Protocols extends Starts
  ? NodeStates<StateOf<Protocols>>
  : {
      readonly [Node in keyof Protocols as string extends Node ? never : Node]: StateOf<Protocols[Node]> | null;
    } & NodeStates<AnyKind<OtherState>>;
