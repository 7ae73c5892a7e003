/**
 * The options of `explore`. Each is defined once, as a function that reads it: its parameter is the
 * option's type and default, and its body refuses what is not allowed, before anything runs.
 */
import type { Script } from "../../model/clients";
import { cardProperties } from "../../options/card-properties";
import { checkClients, checkProperties } from "../../options/common";
import { ownField } from "../../model/data";
import { checkFaultBounds } from "../../options/fault-bounds";
import type { FaultBounds } from "../../options/fault-bounds";
import type { ProtocolOrProtocols, WorldOf } from "../../model/node-states";
import { OptionError } from "../../options/errors";
import { option, readOptions, refuse } from "../../options/table";
import type { ConfigOf, Option, OptionsOf, TableFor } from "../../options/table";
import { checkHandlers, isOneProtocol } from "../../options/protocols";
import { members as namesOf } from "../../protocol";
import type { AnyProtocol, Data, NodeId, Property, World } from "../../protocol";
import { guardNames } from "./guards";
import { scripted } from "./scripted";

/**
 * When a timer may fire.
 *
 * `asynchronous`: at any moment after it was set. No node can distinguish a slow message from a lost one.
 *
 * `synchronous`: messages are fast and timers are slow. A timer fires only when nothing is on its way that could
 * still arrive, and in the order that the timers' own ranges give: a timer of [300, 300] does not fire before one of
 * [100, 100] that was set at the same moment.
 */
export type Time = "asynchronous" | "synchronous";

/**
 * How the network delivers messages that it neither loses nor copies (`faults` says how often it may do that).
 *
 * `unordered`: any message that is on its way may arrive next. `ordered`: those on one link arrive in the order in
 * which they were sent. `persistent`: a message stays after it has arrived and may arrive again, any number of
 * times; sending it twice is sending it once (the set of messages of TLA+ specifications).
 */
export type Network = "unordered" | "ordered" | "persistent";

/** Where to stop before everything is explored. The verdict says so. */
export interface Limits {
  /** Distinct states. Default 20,000,000; `Infinity` for no limit. */
  readonly states?: number;
  /** Steps from an initial state. Default 10,000; `Infinity` for no limit, which is also the default depth first. */
  readonly depth?: number;
  /** Milliseconds of real time. Default: no limit. */
  readonly milliseconds?: number;
  /** The memory limit of the process, in megabytes. Default 3000. The heap may also use at most 75% of V8's limit. */
  readonly megabytes?: number;
}

/** The progress of an exploration. */
export interface Progress {
  readonly distinct: number;
  readonly generated: number;
  /** Distinct states whose steps have not been taken yet. */
  readonly waiting: number;
  readonly depth: number;
  readonly milliseconds: number;
}

/** Rejects null, as `simulate` does for the same options. In the other options, null means the default. */
const seesNull = { seesNull: true };

/** An option that is one of the allowed strings. The first is the default. */
function oneOf<Word extends string>(...allowed: readonly Word[]): Option<Word, Word, false> {
  return option
    .any<Word>()
    .to((word, name) =>
      allowed.includes(word) ? word : refuse(name, JSON.stringify(word), `one of ${allowed.join(", ")}`),
    )
    .or(allowed[0]!);
}

const limit = option
  .any<number>()
  .where((value) => value > 0, "a number above 0")
  .optional();
const limitOptions = { states: limit, depth: limit, milliseconds: limit, megabytes: limit } satisfies TableFor<Limits>;

const forSearch = {
  /**
   * `breadth-first`, the default, finds a shortest counterexample first. `depth-first` reaches the same states and
   * may find a deep counterexample sooner.
   */
  order: oneOf("breadth-first", "depth-first"),
  /** `first violation`, the default, or `everything`: go on until every state is known. */
  until: oneOf("first violation", "everything"),
  /** Where to stop before everything is explored. */
  limits: option.readBy((given: Limits = {}): Limits => {
    readOptions(limitOptions, given, "limits");
    return given;
  }),
  /**
   * Symmetry reduction: groups of names that can be exchanged without changing anything that matters; states that
   * differ by such an exchange count once. `true` takes all nodes. Whether the names really are interchangeable is
   * checked. Keep a set of names as a record (`{ A: true }`): an array has an order. Default: no symmetry.
   */
  symmetry: option.readBy(
    (given: boolean | Groups = false, { nodes }: { readonly nodes?: readonly NodeId[] }): Groups => {
      if (given === false) return [];
      if (given === true && !nodes) {
        throw new RangeError("symmetry is true; for a plain model it must be lists of interchangeable names");
      }
      const groups = given === true ? [nodes!] : given;
      groups.flat().forEach((name, place, all) => {
        if (all.indexOf(name) !== place) throw new RangeError(`symmetry names ${name} twice`);
        if (nodes?.includes(name) !== false) return;
        throw new RangeError(`symmetry names the node ${name}; the nodes are ${nodes.join(", ")}`);
      });
      return groups.filter((group) => group.length > 1);
    },
  ),
  /**
   * What happens when a handler throws or breaks a rule: `throw`, the default, throws its HandlerError, with
   * the run that leads there in the field `run`; `report` puts both into the result's `failure`.
   */
  onFailure: oneOf("throw", "report"),
  /** Stops the exploration, with a partial result, between two of `exploreInSlices`'s slices. */
  signal: option.readBy((given?: AbortSignal): AbortSignal | undefined => given),
  /** Called about four times a second. Default: a line on standard error, after a second, if that is a terminal. */
  onProgress: option.readBy((given?: (progress: Progress) => void): typeof given => given),
};

/** Lists of names that can be exchanged. */
export type Groups = readonly (readonly string[])[];

type Scripts = { readonly [client: NodeId]: Script };

/** The parsed options that later options depend on. */
interface Earlier {
  readonly protocol: ProtocolOrProtocols;
  readonly nodes: readonly NodeId[];
  readonly network: Network;
}

const forProtocol = {
  protocol: option.readBy((given?: ProtocolOrProtocols): ProtocolOrProtocols => {
    if (typeof given !== "object" || given === null) {
      throw new RangeError(`protocol is ${String(given)}; it must be a protocol, or a record with one for each node`);
    }
    if (isOneProtocol(given)) checkHandlers("protocol", given);
    return given;
  }, seesNull),
  /** How many nodes, or their names. Default: the protocol's members, or the names that `protocol` has. */
  nodes: option.readBy((given: number | readonly NodeId[] | undefined, { protocol }: Earlier): readonly NodeId[] => {
    const own = isOneProtocol(protocol) ? protocol.members : Object.keys(protocol);
    const names = given === undefined ? own : namesOf(given);
    if (names === undefined) {
      throw new RangeError(
        "nodes is missing, and the protocol does not name its members; it must be a number or a list of names",
      );
    }
    if (names.length === 0) throw new RangeError("nodes is empty; it must have at least one name");
    for (const [place, node] of names.entries()) {
      if (typeof node !== "string" || node === "" || /^\d+$/.test(node)) {
        throw new RangeError(`nodes[${place}] is ${JSON.stringify(node)}; it must be a name that is not a number`);
      }
      if (node === "__proto__") throw new RangeError(`nodes[${place}] is __proto__; use any other name`);
      if (names.indexOf(node) !== place) throw new RangeError(`nodes[${place}] is ${node}, which is there already`);
    }
    return names;
  }),
  /** Default: the contract card's; a partially synchronous protocol is explored in asynchronous time. */
  time: option.readBy((given: Time | undefined, earlier: Earlier): Time => {
    const cards = protocolsOf(earlier).flatMap((protocol) => protocol.contract ?? []);
    const isSynchronous = cards.length > 0 && cards.every((card) => card.time === "synchronous");
    return given === undefined && isSynchronous
      ? "synchronous"
      : oneOf("asynchronous", "synchronous").read(given!, "time", {});
  }),
  /** Default `unordered`. */
  network: oneOf<Network>("unordered", "ordered", "persistent"),
  /** The maximum number of faults of each kind in a run. `simulate` and `checkSeeds` accept the same bounds. */
  faults: option.readBy((given: FaultBounds = {}, { nodes, network }: Earlier): FaultBounds => {
    if (Array.isArray(given)) {
      throw new RangeError(
        "faults is a list of faults at certain times, which only simulate can play; explore needs how many there may be: { crashes: 1 }",
      );
    }
    checkFaultBounds(given, nodes);
    for (const fault of ["drops", "duplicates"] as const) {
      if (network !== "persistent" || (given[fault] ?? 0) === 0) continue;
      throw new RangeError(
        `faults.${fault} is ${given[fault]}; a persistent network neither loses nor duplicates messages: leave it out`,
      );
    }
    return given;
  }),
  /**
   * How many timers may fire in one run. A goal that only this bound prevents does not count as a violation. Default:
   * any number.
   */
  firings: option.times.or(Infinity),
  /**
   * Clients written as scripts, by name, as for `simulate`. All their random choices are explored; they cannot read the
   * time.
   */
  clients: option.readBy((given: Scripts = {}, { nodes }: Earlier): Scripts => {
    checkClients(given, nodes);
    return given;
  }, seesNull),
  /** Guards (`out.guard`) to disable, by name; `save` stands for every save. Default: none. */
  knockedOut: option.readBy((given: readonly string[] = []): ReadonlySet<string> => guardNames("knockedOut", given)),
  /** Default: the safety and the liveness of the protocol's contract card. */
  properties: option.readBy((given: readonly Property[] | undefined, earlier: Earlier): readonly Property[] => {
    if (given !== undefined) return checkKinds(given);
    return checkKinds([...new Set(cardProperties(protocolsOf(earlier), (card) => [...card.safety, ...card.liveness]))]);
  }, seesNull),
  within: option.readBy((given?: (world: World) => boolean): typeof given => checkWithin(given || undefined)),
};

const forModel = {
  model: option.of<Model>(),
  properties: option.readBy(
    (given: readonly ModelProperty<Fields>[] = []): typeof given => checkKinds(given),
    seesNull,
  ),
  within: option.readBy((given?: (state: Fields) => boolean): typeof given => checkWithin(given || undefined)),
};

/** The search options, shared by protocols and plain models. */
export interface SearchOptions extends OptionsOf<typeof forSearch> {}

/** The options of `explore` for a protocol. */
export interface ExploreOptions<Given extends ProtocolOrProtocols = ProtocolOrProtocols>
  extends SearchOptions, OptionsOf<Omit<typeof forProtocol, "protocol" | "within">> {
  /** One protocol for all nodes, or one for each: clients, coordinators and traitors are protocols of their own. */
  readonly protocol: Given;
  /** States where this is false are judged, but no steps are taken from them: `world => highestTerm(world) <= 3`. */
  readonly within?: (world: WorldOf<Given>) => boolean;
}

/** The state of a plain model. */
export type Fields = { readonly [field: string]: Data };

/** A step of a plain model: what happens, in words, and the state that it leads to. */
export interface ModelStep<State extends Data> {
  readonly action: string;
  readonly state: State;
}

/** A specification without nodes: initial states and a next-state function. */
export interface Model<State extends Fields = Fields> {
  /** The model's name in reports. Default `model`. */
  readonly name?: string;
  readonly initial: readonly State[];
  /**
   * Every step from `state`, which must stay as it is: build a new one (`{ ...state, x: 1 }`). Must be a pure function.
   * Keep a set, of messages for example, as a record (`{ ...state.sent, [message]: true }`): however large, it is
   * stored as its difference from another. Several small fields take less memory and time than one that holds all.
   */
  next(state: State): Iterable<ModelStep<State>>;
}

/** A claim about a plain model's states; `kind` as in `always`, `sometimes` and `canAlwaysReach`. */
export interface ModelProperty<State> {
  readonly kind: Property["kind"];
  readonly name: string;
  holds(state: State): boolean | string;
}

/** The options of `explore` for a plain model. */
export interface ExploreModelOptions<State extends Fields> extends SearchOptions {
  readonly model: Model<State>;
  /** Default: none; only the states are counted. */
  readonly properties?: readonly ModelProperty<State>[];
  /** States where this is false are judged, but no steps are taken from them. */
  readonly within?: (state: State) => boolean;
}

export const protocolOptions = Object.keys({ ...forProtocol, ...forSearch });

/** The options of a search, checked and complete. */
export type SearchSetting = ConfigOf<typeof forSearch>;

/** The options of a protocol's exploration, checked and complete. */
export interface Setting extends SearchSetting, ConfigOf<typeof forProtocol> {
  /** `nodes` without the clients that are scripts, which come last. */
  readonly members: readonly NodeId[];
  /** Each node's protocol, in the order of `nodes`. */
  readonly protocols: readonly AnyProtocol[];
}

export function settingOf(options: ExploreOptions): Setting {
  const found = readOptions({ ...forProtocol, ...forSearch }, options);
  const scripts = Object.entries(found.clients).map(([client, script]) => scripted(client, script));
  const nodes = [...found.nodes, ...Object.keys(found.clients)];
  return { ...found, members: found.nodes, nodes, protocols: [...protocolsOf(found), ...scripts] };
}

export function modelSettingOf(options: ExploreModelOptions<Fields>): SearchSetting & ConfigOf<typeof forModel> {
  return readOptions({ ...forModel, ...forSearch }, options);
}

function checkWithin<Bound>(given?: Bound): Bound | undefined {
  if (given === undefined || typeof given === "function") return given;
  throw new OptionError("within", given, "a function that returns true for the states to go on from");
}

function protocolsOf({ protocol, nodes }: Earlier): readonly AnyProtocol[] {
  return nodes.map((node) => {
    if (isOneProtocol(protocol)) return protocol;
    const found = ownField(protocol, node);
    if (typeof found !== "object" || found === null || !isOneProtocol(found)) {
      throw new RangeError(`protocol.${node} is ${String(found)}; it must be a protocol, because nodes names ${node}`);
    }
    checkHandlers(`protocol.${node}`, found);
    return found;
  });
}

function checkKinds<List extends readonly { readonly kind: string }[]>(properties: List): List {
  checkProperties(properties);
  if (properties.filter(({ kind }) => kind === "canAlwaysReach").length <= 30) return properties;
  throw new RangeError("properties has more than 30 of the kind canAlwaysReach; the limit is 30");
}
