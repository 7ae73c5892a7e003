/**
 * A protocol as the subject of an exploration. Its nodes and network are rows of integers: a column for each node's
 * cell, and one for what is left of the bounds on faults and for the history.
 */
import { nothingHappens, remarksOnProperties, remarksOnProtocols, watchGuards } from "../../options/remarks";
import type { Data, Envelope, NodeId, Operation, World } from "../../protocol";
import { HandlerError } from "../../step";
import type { Input } from "../../step";
import { free, refused } from "./budgets";
import { Catalogue, noEffects } from "./catalogue";
import type { Cells } from "./cells";
import type { Conclusion, Counterexample, CheckedProperty } from "./exploration";
import type { WayOn } from "./graph";
import { remarkOnUnmet } from "./guards";
import { moveWidth, NodeMoves } from "./moves";
import type { Move } from "./moves";
import { settingOf } from "./options";
import type { ExploreOptions, Setting } from "./options";
import { protocolSymmetry } from "./protocol-symmetry";
import { buildCounterexample, describe } from "./protocol-text";
import { States } from "./states";
import { checkedProperty, Subject } from "./subject";
import type { Visitor } from "./subject";
import { Pairs } from "./tables";
import type { Doing } from "./protocol-rows";

const nothingChanges =
  "No handler ever changed its node's state. Assign to the state's fields (state.count += 1), not to a copy of them.";

/** The number of nodes that fit in the bit mask that `asleep` returns. */
const sleepersMax = 30;

export class ProtocolSubject extends Subject {
  readonly setting: Setting;
  readonly states: States;
  readonly properties: readonly CheckedProperty[];
  readonly within: (() => boolean) | undefined;
  readonly canonicalise: (() => void) | undefined;
  readonly text: string;
  readonly world: World;
  readonly catalogue: Catalogue;
  readonly nodes: readonly NodeMoves[];
  /** Pairs of a budget and a history. */
  readonly surroundings = new Pairs();
  /** The column of the surroundings. */
  readonly surroundingsColumn: number;
  /** Whether nodes can crash for good: then what is sent to them is lost. */
  private readonly forgetful: boolean;
  private readonly synchronous: boolean;
  /** The move that led to the current row: its node, and its index (`at` in the pool) or its timer. */
  private readonly doing = { node: 0, move: 0, at: 0, cell: 0, timer: "" };
  /** The outcome of each node's boot, while initial states are generated. */
  private booted: readonly Move[] = [];
  /** For each initial state, the combinations of boots that lead to it, by their index. */
  private readonly beginnings = new Map<number, Map<number, readonly Move[]>>();
  private budget = 0;
  private history = 0;
  /** The loaded row's sleep set: a bit mask of the nodes whose moves are counted but not taken. */
  private sleeping = 0;
  private readonly unmetGuards: () => readonly string[];

  constructor(options: ExploreOptions) {
    super();
    const setting = (this.setting = settingOf(options));
    this.unmetGuards = watchGuards(setting.protocols);
    this.catalogue = new Catalogue(setting);
    this.nodes = setting.nodes.map((_, node) => new NodeMoves(this.catalogue, node));
    this.states = new States(setting.nodes.length + 1);
    this.surroundingsColumn = setting.nodes.length;
    this.synchronous = setting.time === "synchronous";
    this.forgetful =
      setting.network !== "persistent" &&
      setting.nodes.some((_, node) => this.catalogue.budgets.allows("crashes", node));
    const world = (this.world = new RowWorld(this));
    const { properties, within, symmetry } = setting;
    this.properties = properties.map((property) => checkedProperty(property, () => property.holds(world)));
    this.within = within && (() => within(world));
    this.canonicalise = symmetry.length > 0 ? protocolSymmetry(this) : undefined;
    this.text = describe(setting);
  }

  get guards(): readonly string[] {
    return [...this.catalogue.handlers.guards].toSorted();
  }

  override advice(isComplete: boolean): string | undefined {
    return remarkOnUnmet(this.setting.knockedOut, this.guards, isComplete);
  }

  readonly remarks = (isComplete: boolean): readonly string[] => {
    const { protocols, members, properties } = this.setting;
    const { remarks, hasReacted, hasChanged } = this.catalogue.handlers;
    const isChecked = properties.length > 0;
    const found = [
      ...remarksOnProtocols(protocols.slice(0, members.length), isChecked),
      ...remarks,
      ...remarksOnProperties(properties),
    ];
    if (!isComplete) return found;
    if (!hasReacted) found.push(nothingHappens);
    else if (!hasChanged && found.length === 0) found.push(nothingChanges);
    return [...found, ...this.unmetGuards()];
  };

  protected override isSlow(): boolean {
    return this.doings()[0]!.action.kind === "timer";
  }

  run(path: readonly number[], concludeHere: () => Conclusion, wayOn?: WayOn): Counterexample {
    return buildCounterexample(
      this,
      this.follow(path, wayOn, () => this.doings()),
      concludeHere,
      wayOn,
    );
  }

  get runs(): number {
    return this.catalogue.handlers.runs;
  }

  override checkSamples(): void {
    this.catalogue.handlers.checkSamples();
  }

  override checkHiddenState(): void {
    this.catalogue.handlers.checkHiddenState();
  }

  /** All nodes boot, before anything else happens; each combination of their choices is an initial state. */
  begin(visitor: Visitor): void {
    for (const [index, boots] of combinations(this.nodes.map((node) => node.boots())).entries()) {
      const state = this.arriveAfter(boots, this.catalogue.budgets.initial, visitor, false);
      this.beginnings.set(state, (this.beginnings.get(state) ?? new Map()).set(index, boots));
    }
  }

  private arriveAfter(boots: readonly Move[], budget: number, visitor: Visitor, byFault: boolean): number {
    const { catalogue, states } = this;
    this.booted = boots;
    this.budget = budget;
    this.history = catalogue.histories.empty;
    boots.forEach((boot, node) => states.set(node, boot.cell));
    boots.forEach((boot, node) => {
      this.doing.node = node;
      this.spread(boot.effects);
    });
    this.settle();
    const state = visitor.arrive(byFault);
    states.restore();
    this.booted = [];
    return state;
  }

  /**
   * Reaches the states in which nodes from `first` on have crashed within these boots. They count as one step from the
   * initial state, so that a run with such a crash is not shorter than one with a crash just after the boot.
   */
  private crashInBoots(boots: readonly Move[], first: number, budget: number, visitor: Visitor): void {
    for (let node = first; node < boots.length; node++) {
      if (!this.catalogue.budgets.affords(budget, "crashes", node)) continue;
      for (const crash of this.nodes[node]!.crashesIn(boots[node]!)) {
        const left = this.catalogue.budgets.spend(budget, crash.cost);
        if (left === refused || visitor.isOver?.()) continue;
        const crashed = boots.with(node, crash);
        this.arriveAfter(crashed, left, visitor, true);
        this.crashInBoots(crashed, node + 1, left, visitor);
      }
    }
  }

  expand(visitor: Visitor, asleep = 0): boolean {
    const { states, nodes, doing } = this;
    const surroundings = states.get(this.surroundingsColumn);
    this.budget = this.surroundings.left(surroundings);
    this.history = this.surroundings.right(surroundings);
    doing.timer = "";
    let quiet = true;
    let skipped = 0;
    this.sleeping = asleep;
    for (let node = 0; node < nodes.length; node++) {
      doing.node = node;
      doing.cell = states.get(node);
      const start = nodes[node]!.start(doing.cell);
      if (node < sleepersMax && (asleep & (1 << node)) !== 0) skipped += this.affordable(nodes[node]!.pool.raw, start);
      else if (this.take(start, visitor)) quiet = false;
    }
    if (skipped > 0) visitor.skip?.(skipped);
    if (this.synchronous && quiet) this.letTimePass(visitor);
    const isHeldBack = (quiet || !this.synchronous) && this.isHeldBack();
    const beginning = this.beginnings.get(states.loadedState);
    if (beginning)
      for (const boots of beginning.values()) this.crashInBoots(boots, 0, this.catalogue.budgets.initial, visitor);
    return isHeldBack;
  }

  /**
   * The sleep set: a bit for each earlier or sleeping node whose cell this move has left alone. Its moves lead to known
   * states, and each followed by this move ends in the same state as this move followed by it. That need not be so
   * after a fault, a move that a bound counts or one that the history records, nor where all timers depend on each
   * other.
   */
  override asleep(): number {
    if (this.synchronous || this.booted.length > 0) return 0;
    const { node, at } = this.doing;
    const pool = this.nodes[node]!.pool.raw;
    if (pool[at + 2] !== free || pool[at + 3] === 1) return 0;
    if (this.catalogue.bundles[pool[at + 1]!]!.events.length > 0) return 0;
    return (((1 << Math.min(node, sleepersMax)) - 1) | this.sleeping) & ~this.states.changedBits;
  }

  /** How many of the moves at `start` of the pool the budget allows. */
  private affordable(pool: Int32Array, start: number): number {
    if (!this.catalogue.budgets.isCounting) return pool[start]!;
    let count = 0;
    for (let left = pool[start]!, at = start + 2; left > 0; left--, at += moveWidth) {
      if (this.catalogue.budgets.spend(this.budget, pool[at + 2]!) !== refused) count++;
    }
    return count;
  }

  /** Takes the moves at `start` of the pool; returns whether an urgent one changed anything. */
  private take(start: number, visitor: Visitor): boolean {
    const { states, nodes, doing } = this;
    const pool = nodes[doing.node]!.pool.raw;
    const count = pool[start]!;
    const urgent = pool[start + 1]!;
    const before = states.loadedState;
    let changed = false;
    for (let move = 0, at = start + 2; move < count; move++, at += moveWidth) {
      doing.move = move;
      doing.at = at;
      if (!this.apply(pool[at]!, pool[at + 1]!, pool[at + 2]!)) continue;
      const after = visitor.arrive(pool[at + 3] === 1);
      states.restore();
      if (move < urgent && after !== before) changed = true;
    }
    return changed;
  }

  /** Applies a move to the current row. Returns false if the budget does not allow it. */
  private apply(cell: number, effects: number, cost: number): boolean {
    const { states, doing } = this;
    if (cost === free) {
      states.set(doing.node, cell);
      if (effects !== noEffects) {
        const history = this.history;
        this.spread(effects);
        if (this.history !== history) this.settle();
        this.history = history;
      }
      return true;
    }
    const budget = this.budget;
    const left = this.catalogue.budgets.spend(budget, cost);
    if (left === refused) return false;
    const history = this.history;
    this.budget = left;
    states.set(doing.node, cell);
    this.spread(effects);
    this.forget();
    this.settle();
    this.budget = budget;
    this.history = history;
    return true;
  }

  /** Applies external effects: adds messages to inboxes and events to the history. */
  private spread(effects: number): void {
    if (effects === noEffects) return;
    const { states, nodes, catalogue } = this;
    const { sends, events } = catalogue.bundles[effects]!;
    for (let index = 0; index < sends.length; index += 2) {
      const to = sends[index]!;
      const cell = states.get(to);
      if (this.forgetful && this.isGone(to, cell)) continue;
      states.set(to, nodes[to]!.cells.receive(cell, sends[index + 1]!));
    }
    for (const event of events) {
      this.history = catalogue.histories.extend(this.history, event);
      if (this.history < 0) throw this.strayCompletion();
    }
  }

  /** Empties the inboxes of nodes that will never restart. */
  private forget(): void {
    if (!this.forgetful) return;
    for (let node = 0; node < this.nodes.length; node++) {
      const cell = this.states.get(node);
      if (this.isGone(node, cell)) this.states.set(node, this.nodes[node]!.cells.purge(cell));
    }
  }

  /** Whether the node is down and will not start again. */
  private isGone(node: number, cell: number): boolean {
    return this.nodes[node]!.cells.isDown(cell) && !this.catalogue.budgets.affords(this.budget, "restarts", node);
  }

  private settle(): void {
    this.states.set(this.surroundingsColumn, this.surroundings.intern(this.budget, this.history));
  }

  /**
   * No message can arrive, so time passes until a timer fires: any timer whose minimum remaining time exceeds no
   * other's maximum. All other timers advance by the same amount.
   */
  private letTimePass(visitor: Visitor): void {
    const { states, nodes, doing } = this;
    const cells = nodes.map((_, node) => states.get(node));
    const mostMs = Math.min(...cells.map((cell, node) => soonest(nodes[node]!.cells.timers(cell))));
    for (let node = 0; node < nodes.length; node++) {
      for (const { name, minMs } of nodes[node]!.cells.timers(cells[node]!)) {
        if (minMs > mostMs) continue;
        const aged = nodes.map((other, place) => other.cells.aged(cells[place]!, minMs, mostMs));
        doing.node = node;
        doing.cell = aged[node]!;
        doing.timer = name;
        this.fire(nodes[node]!.firingStart(doing.cell, name), aged, visitor);
      }
    }
  }

  private fire(start: number, aged: readonly number[], visitor: Visitor): void {
    const { states, nodes, doing } = this;
    const { pool } = nodes[doing.node]!;
    const count = pool.at(start);
    for (let move = 0, at = start + 2; move < count; move++, at += moveWidth) {
      doing.move = move;
      aged.forEach((cell, node) => states.set(node, cell));
      if (this.apply(pool.at(at), pool.at(at + 1), pool.at(at + 2))) visitor.arrive(pool.at(at + 3) === 1);
      states.restore();
    }
  }

  /** Whether a timer is set that only the bound on firings keeps from firing. */
  private isHeldBack(): boolean {
    if (this.setting.firings === Infinity) return false;
    return this.nodes.some(
      (node, place) =>
        !this.catalogue.budgets.affords(this.budget, "firings", place) &&
        node.cells.timers(this.states.get(place)).length > 0,
    );
  }

  /** The actions that led to the current row, during `arrive`: one move, or all boots for an initial state. */
  private doings(): readonly Doing[] {
    if (this.booted.length > 0) return this.booted.map(({ action }, node) => ({ node, action }));
    const { node, move, cell, timer } = this.doing;
    const moves = timer === "" ? this.nodes[node]!.moves(cell) : this.nodes[node]!.firings(cell, timer);
    return [{ node, action: moves[move]!.action }];
  }

  private strayCompletion(): HandlerError {
    const { setting } = this;
    const { node } = this.doing;
    const reason = "called complete, but it has no open operation";
    return new HandlerError(setting.protocols[node]!.name, setting.nodes[node]!, this.inputOfDoing(), reason);
  }

  private inputOfDoing(): Input {
    const { action } = this.doings()[0]!;
    if (action.kind === "timer") return { kind: "timer", timer: action.timer };
    if (action.kind !== "deliver") return { kind: "start", saved: null };
    const { from, message } = this.catalogue.envelope(action.message, this.doing.node);
    return { kind: "message", from, message };
  }
}

/** The current row, as properties see it. */
class RowWorld implements World {
  /** Nodes with a protocol: a client that is a script has no state to look at. */
  readonly nodes: readonly NodeId[];
  private readonly places: ReadonlyMap<NodeId, number>;
  /** A cache of each node's in-flight messages, by inbox number. */
  private readonly envelopes: (readonly Envelope[])[][];
  private readonly cells: readonly Cells[];
  private readonly row: Int32Array;
  private readonly shown: readonly Cells["shown"][];
  private likely = 0;

  constructor(private readonly subject: ProtocolSubject) {
    const { members, nodes } = subject.setting;
    this.nodes = members;
    this.places = new Map(members.map((node, place) => [node, place]));
    this.envelopes = nodes.map(() => []);
    this.cells = subject.nodes.map(({ cells }) => cells);
    this.shown = this.cells.map(({ shown }) => shown);
    this.row = subject.states.current;
  }

  /** A node's index. Properties usually visit nodes in order, so the next one is tried before the lookup. */
  private place(node: NodeId): number {
    const place = this.nodes[this.likely] === node ? this.likely : this.placeOf(node);
    this.likely = place + 1 === this.nodes.length ? 0 : place + 1;
    return place;
  }

  /** A node's index; −1 for a scripted client. */
  private placeOf(node: NodeId): number {
    const place = this.places.get(node);
    if (place !== undefined) return place;
    if (this.subject.setting.nodes.includes(node)) return -1;
    throw new RangeError(`node is ${node}; the nodes are ${this.nodes.join(", ")}`);
  }

  state(node: NodeId): Data {
    const place = this.place(node);
    if (place < 0) return null;
    const cell = this.row[place]!;
    return this.shown[place]![cell] ?? this.cells[place]!.state(cell);
  }

  saved(node: NodeId): Data {
    const place = this.place(node);
    if (place < 0) return null;
    return this.subject.catalogue.values.value(this.cells[place]!.partsOf(this.row[place]!).saved);
  }

  get messages(): readonly Envelope[] {
    const found: Envelope[] = [];
    for (let place = 0; place < this.envelopes.length; place++) {
      const inbox = this.cells[place]!.inbox(this.row[place]!);
      const known = (this.envelopes[place]![inbox] ??= this.envelopesOf(place, inbox));
      for (const envelope of known) found.push(envelope);
    }
    return found;
  }

  private envelopesOf(place: number, inbox: number): readonly Envelope[] {
    const { catalogue } = this.subject;
    return catalogue.inboxes.contents(inbox).map((message) => catalogue.envelope(message, place));
  }

  get history(): readonly Operation[] {
    const { subject } = this;
    const surroundings = subject.states.get(subject.surroundingsColumn);
    return subject.catalogue.histories.operations(subject.surroundings.right(surroundings));
  }
}

function soonest(timers: readonly { readonly maxMs: number }[]): number {
  return timers.reduce((most, { maxMs }) => Math.min(most, maxMs), Infinity);
}

/** The Cartesian product of the lists, the first list varying most slowly. */
function combinations<Item>(lists: readonly (readonly Item[])[]): readonly (readonly Item[])[] {
  return lists.reduce<readonly (readonly Item[])[]>(
    (found, list) => found.flatMap((start) => list.map((item) => [...start, item])),
    [[]],
  );
}
