/**
 * Shared helpers for defining protocols: options, dispatch of messages to rules, and the `…With` functions.
 */
import { replaceRules } from "../options/errors";
import type { Contract, Data, NodeId } from "../protocol";
import type { Table, OptionsOf, ConfigOf } from "../options/table";
import { readOptions } from "../options/table";

export { Option, option, readOptions, refuse } from "../options/table";
export type { ConfigOf, Members, OptionsOf, Range } from "../options/table";

/** A function that makes a protocol. Its options may be left out if each of them may. */
export type Maker<Options, Made> = {} extends Options ? (options?: Options) => Made : (options: Options) => Made;

/** A protocol's `…With`: it takes rules that replace the protocol's own, and then the options. */
export type With<Rules, Options, Made> = (replaced: Partial<Rules>) => Maker<Options, Made>;

/** Makes a protocol's `…With`. `build` gets the checked options and the rules in force. */
export function protocolWith<Options extends Table, Rules extends object, Made>(
  table: Options,
  rules: Rules,
  build: (options: ConfigOf<Options>, rules: Rules) => Made,
): (replaced: Partial<Rules>) => (options?: OptionsOf<Options>) => Made {
  return (replaced) => {
    const inForce = replaceRules(rules, replaced);
    return (options) => build(readOptions(table, options ?? {}), inForce);
  };
}

/** The handler for one kind of message. */
export type Handler<State, Message, Out, Config> = (
  state: State,
  message: Message,
  from: NodeId,
  out: Out,
  config: Config,
) => void;

/** One rule for each kind of message, named after it: `requestVote` for a `RequestVote`. */
export type HandlersOf<State, Message extends { readonly kind: string }, Out, Config> = {
  readonly [One in Message as Uncapitalize<One["kind"]>]: Handler<State, One, Out, Config>;
};

/** An `onMessage` that gives each message to the rule named after its kind, and ignores a message without one. */
export function byKind<State extends Data, Message extends { readonly kind: string }, Out, Config>(
  rules: Partial<HandlersOf<Later<State>, Later<Message>, Later<Out>, Config>>,
  config: Config,
): (state: State, message: Message, from: NodeId, out: Out) => void {
  const named = Object.entries(rules) as [string, Handler<State, Message, Out, Config>][];
  const byName = new Map(named.map(([name, rule]) => [name[0]!.toUpperCase() + name.slice(1), rule]));
  return (state, message, from, out) => {
    const rule = byName.get(message.kind);
    // A rule that was replaced by nothing must not be taken for a message without a rule.
    if (rule !== undefined || byName.has(message.kind)) return rule!.call(rules, state, message, from, out, config);
  };
}

/** Blocks type inference like `NoInfer`, which the TypeScript version for cells lacks. */
type Later<Type> = [Type][Type extends unknown ? 0 : never];

/** The usual assumptions: no bound on time, nodes that crash and come back, links that lose, repeat and reorder. */
export const crashRecovery: Pick<Contract, "time" | "failures" | "links"> = {
  time: "asynchronous",
  failures: "recovery",
  links: { loss: true, duplication: true, reordering: true },
};
