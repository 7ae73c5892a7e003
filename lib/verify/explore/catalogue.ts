/**
 * The tables that the nodes of one exploration share. They intern (assign numbers to) values, messages, inboxes,
 * timers, budgets, histories and bundles of effects, and memoise handler calls.
 */
import { canonical } from "../../model/data";
import type { Data, Envelope, NodeId, Operation } from "../../protocol";
import type { Effect } from "../../step";
import { Budgets } from "./budgets";
import { Inboxes, Timers } from "./cells";
import { Handlers } from "./handlers";
import type { HandlerCall } from "./handlers";
import type { Setting } from "./options";
import { PairMap, Pairs } from "./tables";
import { Values } from "./values";

/** A step's external effects: sends and history events. */
export interface Bundle {
  /** Receiver indices and message numbers, alternating. */
  readonly sends: readonly number[];
  /** Numbers of events of the history. */
  readonly events: readonly number[];
}

/** The number of the empty bundle. */
export const noEffects = 0;

export class Catalogue {
  readonly values = new Values();
  readonly timers: Timers;
  readonly inboxes: Inboxes;
  readonly budgets: Budgets;
  readonly histories: Histories;
  readonly handlers: Handlers;
  readonly bundles: Bundle[] = [{ sends: [], events: [] }];
  private readonly bundleNumbers = new Map<string, number>([["|", noEffects]]);
  /** A message is its sender and its contents; its receiver is the node in whose inbox it is. */
  private readonly messages = new Pairs();
  private readonly places: ReadonlyMap<NodeId, number>;

  constructor(readonly setting: Setting) {
    const { nodes, time, network, faults, firings } = setting;
    this.timers = new Timers(this.values, time);
    this.inboxes = new Inboxes(network, (message) => this.messages.left(message));
    this.budgets = new Budgets({ ...faults, firings }, nodes, setting.members.length);
    this.histories = new Histories(nodes);
    const orderMatters = nodes.some((_, node) => this.budgets.allows("crashes", node));
    this.handlers = new Handlers(this.values, setting, orderMatters);
    this.places = new Map(nodes.map((node, place) => [node, place]));
  }

  message(from: number, contents: number): number {
    return this.messages.intern(from, contents);
  }

  sender(message: number): number {
    return this.messages.left(message);
  }

  contents(message: number): number {
    return this.messages.right(message);
  }

  envelope(message: number, to: number): Envelope {
    const { nodes } = this.setting;
    return { from: nodes[this.sender(message)]!, to: nodes[to]!, message: this.values.value(this.contents(message)) };
  }

  /** Interns the external effects as a bundle. `call` is for the error if an effect is invalid. */
  bundle(call: HandlerCall, effects: readonly Effect[]): number {
    const sends: number[] = [];
    const events: number[] = [];
    for (const effect of effects) {
      const { node } = call;
      if (effect.kind === "send") {
        sends.push(this.receiver(call, effect.to), this.message(node, this.values.intern(effect.message)));
      } else if (effect.kind === "invoke" || effect.kind === "complete") {
        const data = effect.kind === "invoke" ? effect.operation : effect.result;
        events.push(this.histories.event({ kind: effect.kind, node, data }));
      }
    }
    const key = `${sends.join()}|${events.join()}`;
    if (!this.bundleNumbers.has(key)) this.bundleNumbers.set(key, this.bundles.push({ sends, events }) - 1);
    return this.bundleNumbers.get(key)!;
  }

  /** A node's index, by its name. */
  place(node: NodeId): number {
    return this.places.get(node)!;
  }

  private receiver(call: HandlerCall, to: NodeId): number {
    const place = this.places.get(to);
    if (place !== undefined) return place;
    const names = this.setting.nodes.join(", ");
    throw this.handlers.error(call, `called send(${to}): there is no node of that name; the nodes are ${names}`);
  }
}

/** An operation begins or returns. */
interface OperationEvent {
  readonly kind: "invoke" | "complete";
  /** The client's index among the nodes. */
  readonly node: number;
  /** The operation, or the result. */
  readonly data: Data;
}

interface Entry extends Operation {
  readonly node: number;
}

interface History {
  readonly entries: readonly Entry[];
  readonly time: number;
}

/**
 * The operations of clients so far, as part of the state. Only one thing about time matters to a consistency checker:
 * which operation had returned before which was invoked. So time here counts the alternations between invoking and
 * returning: all invocations without a return between them happen at one even time, all returns without an invocation
 * between them at one odd time. Histories that no checker could distinguish are then equal.
 */
class Histories {
  private readonly histories: History[] = [];
  private readonly numbers = new Map<string, number>();
  private readonly events: OperationEvent[] = [];
  private readonly eventNumbers = new Map<string, number>();
  private readonly after = new PairMap();
  readonly empty: number;

  constructor(private readonly nodes: readonly NodeId[]) {
    this.empty = this.intern({ entries: [], time: 0 });
  }

  operations(history: number): readonly Operation[] {
    return this.histories[history]!.entries;
  }

  /** The number of an event. */
  event(event: OperationEvent): number {
    const key = `${event.kind} ${event.node} ${canonical(event.data)}`;
    let number = this.eventNumbers.get(key);
    if (number === undefined) {
      number = this.events.push(event) - 1;
      this.eventNumbers.set(key, number);
    }
    return number;
  }

  /** The history after an event, or −1 if a client completes an operation without having begun one. */
  extend(history: number, event: number): number {
    const remembered = this.after.get(history, event);
    if (remembered >= 0) return remembered;
    const { kind, node, data } = this.events[event]!;
    const extended =
      kind === "invoke"
        ? this.invoke(this.histories[history]!, node, data)
        : complete(this.histories[history]!, node, data);
    if (!extended) return -1;
    const number = this.intern(extended);
    this.after.set(history, event, number);
    return number;
  }

  private invoke(history: History, node: number, operation: Data): History {
    const time = history.time + (history.time % 2);
    const entry: Entry = { client: this.nodes[node]!, node, operation, invoked: time };
    // Operations invoked at one time are sorted by client; those of one client keep their order.
    const place = history.entries.findIndex((other) => other.invoked === time && other.node > node);
    const entries = history.entries.toSpliced(place < 0 ? history.entries.length : place, 0, entry);
    return { entries, time };
  }

  /** The history with everything renamed: `nodeOf` gives a client's new index. */
  renamed(history: number, nodeOf: (node: number) => number, rename: (data: Data) => Data): number {
    const { entries, time } = this.histories[history]!;
    const renamed = entries.map((entry) => {
      const node = nodeOf(entry.node);
      const { result, ...rest } = entry;
      const copy: Entry = { ...rest, node, client: this.nodes[node]!, operation: rename(entry.operation) };
      return result === undefined ? copy : { ...copy, result: rename(result) };
    });
    renamed.sort((one, other) => one.invoked - other.invoked || one.node - other.node);
    return this.intern({ entries: renamed, time });
  }

  private intern(history: History): number {
    const key = JSON.stringify([
      history.time,
      history.entries.map((entry) => [
        entry.node,
        canonical(entry.operation),
        entry.invoked,
        entry.returned ?? -1,
        entry.result === undefined ? "" : canonical(entry.result),
      ]),
    ]);
    let number = this.numbers.get(key);
    if (number === undefined) {
      number = this.histories.push(history) - 1;
      this.numbers.set(key, number);
    }
    return number;
  }
}

/** The operation that the client began last returns. */
function complete(history: History, node: number, result: Data): History | undefined {
  const place = history.entries.findLastIndex((entry) => entry.node === node && entry.returned === undefined);
  if (place < 0) return undefined;
  const time = history.time + (1 - (history.time % 2));
  return { entries: history.entries.with(place, { ...history.entries[place]!, result, returned: time }), time };
}
