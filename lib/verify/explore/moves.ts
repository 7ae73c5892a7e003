/**
 * The possible moves of one node, whatever the others do: a message arrives or is lost, a timer fires, the node crashes
 * or starts again. All of it depends on the node's cell alone, so it is worked out once for every distinct cell.
 */
import type { Effect, Input } from "../../step";
import { free, refused } from "./budgets";
import type { Bounded } from "./budgets";
import { noEffects } from "./catalogue";
import type { Catalogue } from "./catalogue";
import { Cells, down, emptyInbox } from "./cells";
import type { Slot } from "./cells";
import type { HandlerCall, Outcome } from "./handlers";
import { Integers, PairMap } from "./tables";

/** The event that changed a node's cell, as shown in a counterexample. */
export type Action =
  | { readonly kind: "deliver"; readonly message: number; readonly stays: boolean; readonly outcome: Outcome }
  | { readonly kind: "timer"; readonly timer: string; readonly outcome: Outcome }
  | { readonly kind: "restart"; readonly outcome: Outcome }
  | { readonly kind: "crash"; readonly savedLost: boolean }
  | { readonly kind: "drop" | "down"; readonly message: number };

export interface Move {
  readonly cell: number;
  /** The number of the bundle of external effects. */
  readonly effects: number;
  readonly cost: number;
  readonly action: Action;
}

/** Whether the move precedes all timers in synchronous time: a delivery, or a loss at a node that is down. */
function isUrgent({ action }: Move): boolean {
  if (action.kind === "down") return true;
  return action.kind === "deliver" && !action.stays && action.outcome.effectsKept === undefined;
}

/**
 * Whether the move is a fault, which a path to a goal must not rely on. A restart is not a fault, and neither is the
 * loss of a message at a node that is down.
 */
function isFault({ action }: Move): boolean {
  if (!("outcome" in action)) return action.kind !== "down";
  return action.outcome.effectsKept !== undefined || (action.kind === "deliver" && action.stays);
}

/** The integers per move in the pool: its cell, its effects, its cost, and 1 if it is a fault. */
export const moveWidth = 4;

/**
 * The order of moves: of two equally short runs to a state, the one that is easier to explain should be found first.
 */
function rank(move: Move): number {
  if (isUrgent(move)) return 0;
  const { action } = move;
  const cut = "outcome" in action && action.outcome.effectsKept !== undefined;
  return cut ? 2 : 1;
}

const crashFaults = ({ savedLost }: Outcome): readonly Bounded[] =>
  savedLost ? ["crashes", "lostSaves"] : ["crashes"];

const choicesOf = ({ action }: Move): string => ("outcome" in action ? action.outcome.choices.join() : "");

/** Whether an effect outlasts a crash of its node. */
const isVisible = ({ kind }: Effect): boolean => kind !== "setTimer" && kind !== "cancelTimer";

export class NodeMoves {
  readonly cells: Cells;
  /** For each cell: how many moves it has, how many of them are urgent, and the moves, each `moveWidth` numbers. */
  readonly pool = new Integers();
  private readonly reactions: Reactions;
  private readonly starts = new Integers();
  private readonly firingStarts = new PairMap();

  constructor(
    private readonly catalogue: Catalogue,
    readonly node: number,
  ) {
    this.cells = new Cells(catalogue);
    this.reactions = new Reactions(catalogue, this.cells, node);
  }

  /** The node's first boot, once for each sequence of choices. */
  boots(): readonly Move[] {
    return this.firstStarts().filter(({ cell }) => !this.cells.isDown(cell));
  }

  /** The ways in which a crash can interrupt one of `boots`. */
  crashesIn(boot: Move): readonly Move[] {
    return this.firstStarts().filter((move) => this.cells.isDown(move.cell) && choicesOf(move) === choicesOf(boot));
  }

  private firstStarts(): readonly Move[] {
    const { values, timers } = this.catalogue;
    const blank = this.cells.slot({ state: down, saved: values.intern(null), timers: timers.none });
    const found: Move[] = [];
    for (const reaction of this.reactions.toStart(blank)) {
      const { outcome } = reaction;
      this.add(reaction, emptyInbox, [], { kind: "restart", outcome }, found);
      if (outcome.effectsKept !== undefined || !outcome.effects.some(isVisible)) continue;
      // No earlier state exists in which the node could crash before its first effect.
      const unborn = { slot: blank, effects: noEffects, outcome: { ...outcome, effectsKept: 0 } };
      this.add(unborn, emptyInbox, [], { kind: "restart", outcome: unborn.outcome }, found);
    }
    return found;
  }

  /** Where in `pool` the cell's moves begin. */
  start(cell: number): number {
    const known = cell < this.starts.size ? this.starts.at(cell) : -1;
    if (known >= 0) return known;
    const start = this.pour(this.moves(cell));
    this.starts.put(cell, start, -1);
    return start;
  }

  /** Where in `pool` the moves begin in which this timer of the cell fires. */
  firingStart(cell: number, timer: string): number {
    const number = this.reactions.timerNumber(timer);
    const known = this.firingStarts.get(cell, number);
    if (known >= 0) return known;
    const start = this.pour(this.firings(cell, timer));
    this.firingStarts.set(cell, number, start);
    return start;
  }

  private pour(moves: readonly Move[]): number {
    const start = this.pool.size;
    this.pool.push(moves.length);
    this.pool.push(moves.filter(isUrgent).length);
    for (const move of moves) {
      this.pool.push(move.cell);
      this.pool.push(move.effects);
      this.pool.push(move.cost);
      this.pool.push(isFault(move) ? 1 : 0);
    }
    return start;
  }

  /** Every move of a cell, the urgent ones first, always in the same order. In synchronous time without the timers. */
  moves(cell: number): readonly Move[] {
    const found = this.cells.isDown(cell) ? this.movesWhileDown(cell) : this.movesWhileUp(cell);
    const changing = found.filter((move) => move.cell !== cell || move.effects !== noEffects);
    if (changing.every((move, place) => place === 0 || rank(changing[place - 1]!) <= rank(move))) return changing;
    return changing.toSorted((one, other) => rank(one) - rank(other));
  }

  private movesWhileUp(cell: number): Move[] {
    const found: Move[] = [];
    for (const message of this.catalogue.inboxes.next(this.cells.inbox(cell))) this.arrivals(cell, message, found);
    if (this.catalogue.setting.time === "asynchronous") {
      for (const { name } of this.cells.timers(cell)) found.push(...this.firings(cell, name));
    }
    this.crashes(cell, found);
    return found;
  }

  private movesWhileDown(cell: number): Move[] {
    const found: Move[] = [];
    if (!this.catalogue.budgets.allows("restarts", this.node)) return found;
    for (const reaction of this.reactions.toStart(this.cells.slotOf(cell))) {
      const action: Action = { kind: "restart", outcome: reaction.outcome };
      this.add(reaction, this.cells.inbox(cell), ["restarts"], action, found);
    }
    if (this.catalogue.setting.network === "persistent") return found;
    for (const message of this.catalogue.inboxes.next(this.cells.inbox(cell))) {
      found.push(this.loss(cell, message, free, "down"));
    }
    return found;
  }

  private arrivals(cell: number, message: number, found: Move[]): void {
    const { catalogue, cells } = this;
    const reactions = this.reactions.toMessage(cells.slotOf(cell), message);
    const inbox = cells.inbox(cell);
    const persistent = catalogue.setting.network === "persistent";
    const rest = persistent ? inbox : catalogue.inboxes.remove(inbox, message);
    for (const reaction of reactions) {
      this.add(reaction, rest, [], { kind: "deliver", message, stays: false, outcome: reaction.outcome }, found);
    }
    if (persistent) return;
    if (catalogue.budgets.allows("duplicates", this.node)) {
      for (const reaction of reactions) {
        const action: Action = { kind: "deliver", message, stays: true, outcome: reaction.outcome };
        this.add(reaction, inbox, ["duplicates"], action, found);
      }
    }
    const drop = this.cost(["drops"]);
    if (drop !== refused) found.push(this.loss(cell, message, drop, "drop"));
  }

  private loss(cell: number, message: number, cost: number, kind: "drop" | "down"): Move {
    const inbox = this.catalogue.inboxes.remove(this.cells.inbox(cell), message);
    return {
      cell: this.cells.cell(this.cells.slotOf(cell), inbox),
      effects: noEffects,
      cost,
      action: { kind, message },
    };
  }

  /** The moves in which this timer fires. */
  firings(cell: number, timer: string): readonly Move[] {
    const found: Move[] = [];
    if (!this.catalogue.budgets.allows("firings", this.node)) return found;
    for (const reaction of this.reactions.toTimer(this.cells.slotOf(cell), timer)) {
      const action: Action = { kind: "timer", timer, outcome: reaction.outcome };
      this.add(reaction, this.cells.inbox(cell), ["firings"], action, found);
    }
    return found;
  }

  private crashes(cell: number, found: Move[]): void {
    const { values, timers, budgets } = this.catalogue;
    if (!budgets.allows("crashes", this.node)) return;
    const { saved } = this.cells.partsOf(cell);
    const stopped: Slot = { state: down, saved, timers: timers.none };
    found.push(this.crash(stopped, cell, this.cost(["crashes"]), false));
    const nothing = values.intern(null);
    if (!budgets.allows("lostSaves", this.node) || saved === nothing) return;
    found.push(this.crash({ ...stopped, saved: nothing }, cell, this.cost(["crashes", "lostSaves"]), true));
  }

  private crash(stopped: Slot, cell: number, cost: number, savedLost: boolean): Move {
    const after = this.cells.cell(this.cells.slot(stopped), this.cells.inbox(cell));
    return { cell: after, effects: noEffects, cost, action: { kind: "crash", savedLost } };
  }

  /** Adds the move for a reaction. `inbox` is the node's inbox afterwards. */
  private add(
    { slot, effects, outcome }: Reaction,
    inbox: number,
    faults: readonly Bounded[],
    action: Action,
    found: Move[],
  ): void {
    const cost = this.cost(outcome.effectsKept === undefined ? faults : [...faults, ...crashFaults(outcome)]);
    if (cost !== refused) found.push({ cell: this.cells.cell(slot, inbox), effects, cost, action });
  }

  private cost(faults: readonly Bounded[]): number {
    return faults.length === 0 ? free : this.catalogue.budgets.cost(faults, this.node);
  }
}

interface Reaction {
  readonly slot: number;
  /** The number of the bundle of external effects. */
  readonly effects: number;
  readonly outcome: Outcome;
}

/**
 * A node's reactions to an input: its handler's outcomes, and the crashes in the middle of them, as changes of its
 * slot. They do not depend on the inbox, so they are computed once for each slot and input.
 */
class Reactions {
  private readonly numbers = new PairMap();
  private readonly lists: (readonly Reaction[])[] = [];
  private readonly timerNumbers = new Map<string, number>();

  constructor(
    private readonly catalogue: Catalogue,
    private readonly cells: Cells,
    private readonly node: number,
  ) {}

  toMessage(slot: number, message: number): readonly Reaction[] {
    return this.to(slot, 3 * message, () => {
      const { from, message: contents } = this.catalogue.envelope(message, this.node);
      return { kind: "message", from, message: contents };
    });
  }

  /** The timer is cleared before its handler runs. */
  toTimer(slot: number, timer: string): readonly Reaction[] {
    return this.to(slot, 3 * this.timerNumber(timer) + 1, () => ({ kind: "timer", timer }));
  }

  /** A node that is down starts, with what it had saved. */
  toStart(slot: number): readonly Reaction[] {
    return this.to(slot, 2, () => ({
      kind: "start",
      saved: this.catalogue.values.value(this.cells.parts(slot).saved),
    }));
  }

  timerNumber(timer: string): number {
    let number = this.timerNumbers.get(timer);
    if (number === undefined) {
      number = this.timerNumbers.size;
      this.timerNumbers.set(timer, number);
    }
    return number;
  }

  private to(slot: number, inputNumber: number, inputOf: () => Input): readonly Reaction[] {
    const remembered = this.numbers.get(slot, inputNumber);
    if (remembered >= 0) return this.lists[remembered]!;
    const list = this.learn(this.cells.parts(slot), inputOf(), inputNumber);
    this.numbers.set(slot, inputNumber, this.lists.push(list) - 1);
    return list;
  }

  private learn(given: Slot, input: Input, inputNumber: number): readonly Reaction[] {
    const { catalogue, node } = this;
    const state = input.kind === "start" ? catalogue.values.intern(null) : given.state;
    const call: HandlerCall = { node, state, input };
    // The cache key of a start must include the saved data, since the state before a start is always null.
    const number = input.kind === "start" ? 3 * given.saved + 2 : inputNumber;
    const before =
      input.kind === "timer" ? { ...given, timers: catalogue.timers.without(given.timers, input.timer) } : given;
    const crashes = catalogue.budgets.allows("crashes", node);
    return catalogue.handlers.run(call, number).flatMap((outcome) => {
      const whole = this.reaction(call, { ...before, state: outcome.state }, outcome, outcome.effects);
      return crashes ? [whole, ...this.cutShort(call, before, outcome)] : [whole];
    });
  }

  private cutShort(call: HandlerCall, before: Slot, outcome: Outcome): readonly Reaction[] {
    const { values, budgets } = this.catalogue;
    const nothing = values.intern(null);
    return crashPoints(outcome.effects).flatMap((effectsKept) => {
      const kept = outcome.effects.slice(0, effectsKept);
      const crashed = this.reaction(call, { ...before, state: down }, { ...outcome, effectsKept }, kept);
      const parts = this.cells.parts(crashed.slot);
      if (!budgets.allows("lostSaves", this.node) || parts.saved === nothing) return [crashed];
      const slot = this.cells.slot({ ...parts, saved: nothing });
      return [crashed, { ...crashed, slot, outcome: { ...crashed.outcome, savedLost: true } }];
    });
  }

  private reaction(call: HandlerCall, slot: Slot, outcome: Outcome, effects: readonly Effect[]): Reaction {
    const { catalogue, cells } = this;
    const save = effects.findLast((effect) => effect.kind === "save");
    const saved = save?.kind === "save" ? catalogue.values.intern(save.saved) : slot.saved;
    const timers = slot.state === down ? catalogue.timers.none : catalogue.timers.after(slot.timers, effects);
    return {
      slot: cells.slot({ state: slot.state, saved, timers }),
      effects: catalogue.bundle(call, effects),
      outcome,
    };
  }
}

/**
 * After how many effects a crash makes a difference. Timers are lost in any case; a crash before the first effect is
 * a crash before the message came, and one after the last is a crash after the step.
 */
function crashPoints(effects: readonly Effect[]): readonly number[] {
  const felt = effects.flatMap((effect, index) => (isVisible(effect) ? [index + 1] : []));
  return felt.slice(0, -1);
}
