/** The types of nodes' states, worked out from the types of their protocols. */
import type { Data } from "./data";

/** Each node's state, or null while it is down. */
export interface NodeStates<State extends Data = Data> {
  readonly [node: string]: State | null;
}

export type Starts = { start(...args: never): unknown };

type FieldNames<State> = State extends { readonly [field: string]: Data } ? keyof State : never;
type FieldOf<State, Name> = State extends unknown ? (Name extends keyof State ? State[Name] : never) : never;
type WithFields<State, Every, Missing extends PropertyKey> = [Missing] extends [never]
  ? State
  : State & { readonly [Name in Missing]: FieldOf<Every, Name> };

/**
 * A union of states, such as a coordinator's and a participant's, whose fields can be read without narrowing. A field
 * of another member of the union is undefined at run time.
 */
export type AnyKind<State extends Data, Every extends Data = State> = Data extends Every
  ? State
  : State extends { readonly [field: string]: Data }
    ? WithFields<State, Every, Exclude<FieldNames<Every>, keyof State>>
    : State;

/** The state that nodes with this protocol have. */
export type StateOf<Given> = Given extends { start(...args: never): infer State extends Data } ? AnyKind<State> : never;

/**
 * Each node's state type, by node name. `Given` is one protocol for all nodes, or a record with one per node. `Other`
 * is the state of nodes whose names are computed at run time.
 */
export type StatesOf<Given, Other extends Data = Data> = Given extends Starts
  ? NodeStates<StateOf<Given>>
  : { readonly [Node in keyof Given as string extends Node ? never : Node]: StateOf<Given[Node]> | null } & NodeStates<
      AnyKind<Other>
    >;
