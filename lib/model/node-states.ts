/** Which state each node has, as far as its protocol's type tells: a notebook then reads `run.states.till` as it is. */
import type { AnyProtocol, Data, NodeId, NodeStates, Protocol, World } from "../protocol";

/** One protocol for each node, by name. */
export type Nodes = { readonly [node: NodeId]: AnyProtocol };

/** One protocol for all nodes, or one for each. */
export type ProtocolOrProtocols<
  State extends Data = Data,
  Message extends Data = Data,
  Saved extends Data = Data,
  Given = Nodes,
> = Protocol<State, Message, string, Saved> | (Given & Nodes);

type Starts = { start(...args: never): unknown };

type FieldNames<State> = State extends { readonly [field: string]: Data } ? keyof State : never;
type FieldOf<State, Name> = State extends unknown ? (Name extends keyof State ? State[Name] : never) : never;
type WithFields<State, Every, Missing extends PropertyKey> = [Missing] extends [never]
  ? State
  : State & { readonly [Name in Missing]: FieldOf<Every, Name> };

/**
 * A state of one of several kinds, a coordinator's or a participant's. Each field can be read without asking which
 * kind it is, by those who know whose state it is; a field that the other kind has is undefined here.
 */
export type AnyKind<State extends Data, Every extends Data = State> = Data extends Every
  ? State
  : State extends { readonly [field: string]: Data }
    ? WithFields<State, Every, Exclude<FieldNames<Every>, keyof State>>
    : State;

/** The state that nodes with this protocol have. */
export type StateOf<Given> = Given extends { start(...args: never): infer State extends Data } ? AnyKind<State> : never;

/**
 * Each node's state, by the node's name: of nodes that all have the protocol `Given`, or each the one that `Given` has
 * under its name. `Other` is the state of nodes whose names are put together when the program runs.
 */
export type StatesOf<Given, Other extends Data = Data> = Given extends Starts
  ? NodeStates<StateOf<Given>>
  : { readonly [Node in keyof Given as string extends Node ? never : Node]: StateOf<Given[Node]> | null } & NodeStates<
      AnyKind<Other>
    >;

/** What these nodes send to each other. */
export type MessageOf<Given> =
  (Given extends Starts ? Given : Given[keyof Given]) extends Protocol<
    infer _State,
    infer Message,
    infer _Timer,
    infer _Saved
  >
    ? Message
    : Data;

/** What a property of these nodes sees: `(world: WorldOf<typeof shop>) => world.state("till")!.sold <= 5`. */
export type WorldOf<Given> = World<Data, MessageOf<Given>, Data, StatesOf<Given>>;
