/** Infers each node's state type from its protocol, so that a notebook can read `run.states.till` without a cast. */
import type { AnyProtocol, Data, NodeId, Protocol, World } from "../protocol";
import type { Starts, StatesOf } from "./state-types";

export type { StateOf, StatesOf } from "./state-types";

/** One protocol for each node, by name. */
export type Nodes = { readonly [node: NodeId]: AnyProtocol };

/** One protocol for all nodes, or one for each. */
export type ProtocolOrProtocols<
  State extends Data = Data,
  Message extends Data = Data,
  Saved extends Data = Data,
  Given = Nodes,
> = Protocol<State, Message, string, Saved> | (Given & Nodes);

/** The message type of these protocols. */
export type MessageOf<Given> =
  (Given extends Starts ? Given : Given[keyof Given]) extends Protocol<
    infer _State,
    infer Message,
    infer _Timer,
    infer _Saved
  >
    ? Message
    : Data;

/** The `World` type for these protocols: `(world: WorldOf<typeof shop>) => world.state("till")!.sold <= 5`. */
export type WorldOf<Given> = World<Data, MessageOf<Given>, Data, StatesOf<Given>>;
