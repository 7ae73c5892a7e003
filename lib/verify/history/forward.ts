/**
 * The linearizability search: goes through the calls and returns in the order of time and keeps every configuration
 * that is possible so far. When an operation returns, it must have taken effect: configurations in which it has not are
 * led there by every sequence of operations under way that ends with it ("just in time"). If none is left, there is no
 * order.
 *
 * The number of configurations depends on how many operations are under way at once, not on how long the history is.
 * Source: Wing and Gong, "Testing and verifying concurrent objects", JPDC 17, 1993; Lowe, "Testing for
 * linearizability", CCPE 29(4), 2017, section 5 (just-in-time linearization). Four rules are our own:
 * - An operation that never changes the state takes effect as soon as it can: it cannot block another.
 * - When a write takes effect, each other write under way may have done so just before, unseen. Which of them did is
 *   left open ("optional") until it matters, instead of following every subset of them.
 * - One that never returned takes effect only where it changes the state, and one that does without is preferred.
 * - Unreturned operations that are alike are interchangeable: only how many have been spent is remembered.
 */
import { has, set, unset } from "./bits";
import { Configurations, field } from "./configurations";
import { stepsOfAsking } from "./effort";
import { Multisets } from "./multisets";
import { impossible } from "./states";
import type { StateSpace } from "./states";
import type { Limits, Outcome, Problem, Watch } from "./problem";
import { hidden, orderOf } from "./steps";
import { PendingOperations, mostPending } from "./pending-operations";
import { Witness } from "./witness";

export type { Limits, Outcome, Problem, Watch } from "./problem";

export function searchForward(problem: Problem, limits: Limits, watch?: Watch): Outcome {
  for (;;) {
    const outcome = new Forward(problem, limits).run(watch);
    // An operation that was assumed to be read-only has changed the state, so the search starts again.
    if (outcome.found !== "a mistake") return outcome;
  }
}

class Forward {
  readonly #problem: Problem;
  readonly #limits: Limits;
  readonly #space: StateSpace;
  readonly #returns: Uint8Array;
  readonly #pending: PendingOperations;
  readonly #multisets = new Multisets();
  readonly #witness = new Witness();
  readonly #words: number;
  /** The configuration being built: its bits, and the operations that took effect on the way to it. */
  readonly #bits: Int32Array;
  readonly #steps: number[] = [];
  #now: Configurations;
  #next: Configurations;
  readonly #work: Configurations;
  #explored = 0;
  #returned = 0;
  #exact = true;
  /** Steps not yet charged to the budget, and whether the budget ran out. */
  #unspent: number;
  #gaveUp = false;
  /** The number of model calls when steps were last counted. */
  #asked: number;

  constructor(problem: Problem, limits: Limits) {
    this.#problem = problem;
    this.#limits = limits;
    this.#unspent = problem.codes.length;
    this.#space = problem.space;
    this.#asked = problem.space.asked;
    this.#returns = new Uint8Array(problem.kinds.length);
    for (const code of problem.codes) if (code & 1) this.#returns[code >>> 1] = 1;
    this.#pending = new PendingOperations(
      problem.space,
      problem.kinds.length,
      mostPending(problem.codes, this.#returns),
    );
    this.#words = this.#pending.words;
    this.#bits = new Int32Array(2 * this.#words);
    this.#now = new Configurations(this.#words, this.#pending, this.#multisets);
    this.#next = new Configurations(this.#words, this.#pending, this.#multisets);
    this.#work = new Configurations(this.#words, this.#pending, this.#multisets);
  }

  run(watch?: Watch): Outcome {
    const { codes, space, starts } = this.#problem;
    const { mistakes } = space;
    this.#now.clear();
    for (const state of starts) this.#now.offer(state, 0, this.#bits);
    for (let place = 0; place < codes.length; place++) {
      const code = codes[place]!;
      watch?.(place, () => this.#states());
      if (this.#givesUp(1)) return this.#outcome("gave up", -1);
      if ((code & 1) === 0) this.#call(code >>> 1);
      const possible = (code & 1) === 0 || this.#return(code >>> 1);
      if (space.mistakes > mistakes) return this.#outcome("a mistake", -1);
      if (possible) continue;
      return this.#outcome(this.#gaveUp ? "gave up" : "no order", place);
    }
    return this.#outcome("an order", -1);
  }

  /** Counts steps, and says whether to give up. They are charged in batches, since reading the clock is slow. */
  #givesUp(steps: number): boolean {
    const { asked } = this.#space;
    this.#unspent += steps + stepsOfAsking * (asked - this.#asked);
    this.#asked = asked;
    if (this.#unspent < 256) return false;
    this.#spend();
    return (this.#gaveUp = this.#limits.effort.isSpent);
  }

  #spend(): void {
    this.#limits.effort.spend(this.#unspent);
    this.#unspent = 0;
  }

  #outcome(found: Outcome["found"], stuckAt: number): Outcome {
    this.#spend();
    // Computed lazily: most callers only ask whether an order exists.
    const order = (): readonly number[] =>
      found === "an order"
        ? orderOf(this.#witness.path(this.#nodes()[0] ?? -1), this.#problem, this.#pending.alike)
        : [];
    return { found, exact: this.#exact, order, stuckAt, returned: this.#returned, explored: this.#explored };
  }

  #states(): readonly number[] {
    const states = new Set<number>();
    const { rows, stride, count } = this.#now;
    for (let row = 0; row < count; row++) if (!this.#now.isDropped(row)) states.add(rows[row * stride]!);
    return [...states];
  }

  #nodes(): readonly number[] {
    const nodes: number[] = [];
    const { rows, stride, count } = this.#now;
    for (let row = 0; row < count; row++) if (!this.#now.isDropped(row)) nodes.push(rows[row * stride + field.node]!);
    return nodes;
  }

  #call(operation: number): void {
    const pending = this.#pending;
    const kind = this.#problem.kinds[operation]!;
    const waitsFor = pending.slotOf(this.#problem.after[operation]!);
    if (this.#returns[operation] === 0) return pending.enterUnreturned(operation, kind, waitsFor);
    const slot = pending.enter(operation, kind, waitsFor);
    if (pending.isQuiet(slot)) this.#settleSlot(slot);
  }

  /** Lets an operation that never changes the state take effect in every configuration where it can. */
  #settleSlot(slot: number): void {
    const { rows, stride, count } = this.#now;
    const kind = this.#pending.kind[slot]!;
    const waitsFor = this.#pending.waitsFor[slot]!;
    for (let row = 0; row < count; row++) {
      const start = row * stride;
      if (rows[start]! < 0 || this.#space.next(rows[start]!, kind) !== rows[start]) continue;
      if (has(rows, start + field.done, slot) || (waitsFor >= 0 && !has(rows, start + field.done, waitsFor))) continue;
      set(rows, start + field.done, slot);
      rows[start + field.node] = this.#witness.add(rows[start + field.node]!, this.#pending.operation[slot]!);
    }
  }

  /** Advances every configuration until the operation has taken effect. Returns false if none remains. */
  #return(operation: number): boolean {
    const slot = this.#pending.slotOf(operation);
    if (!this.#allHave(slot) && !this.#settle(slot)) return false;
    this.#returned++;
    for (const freed of this.#pending.leave(slot)) if (this.#pending.isQuiet(freed)) this.#settleSlot(freed);
    this.#pending.release(slot, (place) => this.#isSpent(place));
    if (this.#witness.full) this.#collect();
    return true;
  }

  #isSpent(place: number): boolean {
    const { rows, stride, count } = this.#now;
    for (let row = 0; row < count; row++) {
      if (this.#now.isDropped(row)) continue;
      if (this.#multisets.count(rows[row * stride + field.spent]!, place) > 0) return true;
    }
    return false;
  }

  /** The usual case: the operation has taken effect in all configurations, and only its slot is to be cleared. */
  #allHave(slot: number): boolean {
    const { rows, stride, count } = this.#now;
    for (let row = 0; row < count; row++) {
      if (rows[row * stride]! >= 0 && !has(rows, row * stride + field.done, slot)) return false;
    }
    for (let row = 0; row < count; row++) unset(rows, row * stride + field.done, slot);
    return true;
  }

  #settle(slot: number): boolean {
    this.#work.clear();
    this.#next.clear();
    const { rows, stride, count } = this.#now;
    for (let row = 0; row < count; row++) {
      const start = row * stride;
      if (rows[start]! < 0) continue;
      this.#load(rows, start);
      this.#place(rows[start]!, rows[start + field.spent]!, rows[start + field.node]!, slot);
    }
    const most = 4 * this.#limits.width;
    const triedNext = this.#pending.slots.length + this.#pending.alike.length;
    for (let row = 0; row < this.#work.count; row++) {
      if (this.#givesUp(triedNext)) return false;
      if (this.#work.alive > most) {
        this.#exact = false;
        break;
      }
      if (!this.#work.isDropped(row)) this.#expand(row, slot);
    }
    if (this.#next.alive > this.#limits.width) this.#narrow();
    const before = this.#now;
    this.#now = this.#next;
    this.#next = before;
    return this.#now.alive > 0;
  }

  #load(rows: Int32Array, start: number): void {
    for (let word = 0; word < this.#bits.length; word++) this.#bits[word] = rows[start + field.done + word]!;
    // Popping costs less than setting the length.
    while (this.#steps.length > 0) this.#steps.pop();
  }

  #isDone(slot: number): boolean {
    return has(this.#bits, 0, slot);
  }

  #isOptional(slot: number): boolean {
    return has(this.#bits, this.#words, slot);
  }

  /** Adds the configuration being built to `#next` if `target` may have taken effect, and to `#work` if it may not. */
  #place(state: number, spent: number, node: number, target: number): void {
    const isDone = this.#isDone(target);
    const isOptional = this.#isOptional(target);
    unset(this.#bits, 0, target);
    unset(this.#bits, this.#words, target);
    if (!isDone) {
      const restored = isOptional && this.#pending.isAwaited(target) ? this.#bits.slice() : undefined;
      if (restored) this.#revoke();
      this.#add(this.#work, state, spent, node);
      if (restored) this.#bits.set(restored);
    }
    if (isOptional) this.#steps.push(hidden + this.#pending.operation[target]!);
    if (isDone || isOptional) this.#add(this.#next, state, spent, node);
  }

  /** An operation cannot have taken effect if its predecessor is now known not to have. */
  #revoke(): void {
    const { slots, waitsFor } = this.#pending;
    for (const slot of slots) {
      const before = waitsFor[slot]!;
      if (before >= 0 && !this.#isDone(before) && !this.#isOptional(before)) unset(this.#bits, this.#words, slot);
    }
  }

  #add(configurations: Configurations, state: number, spent: number, node: number): void {
    const row = configurations.offer(state, spent, this.#bits);
    if (row < 0) return;
    this.#explored++;
    let last = node;
    for (const step of this.#steps) last = this.#witness.add(last, step);
    configurations.rows[row * configurations.stride + field.node] = last;
  }

  /** Everything that may take effect next in a configuration where `target` has not. */
  #expand(row: number, target: number): void {
    const { slots, kind, alike } = this.#pending;
    for (const slot of slots) this.#step(row, kind[slot]!, slot, -1, target);
    for (let place = 0; place < alike.length; place++) {
      const spent = this.#work.rows[row * this.#work.stride + field.spent]!;
      if (this.#multisets.count(spent, place) === alike[place]!.operations.length) continue;
      this.#step(row, alike[place]!.kind, -1, place, target);
    }
  }

  /** Applies the operation in `slot`, or one of the unreturned operations in `alike[place]`. */
  #step(row: number, kind: number, slot: number, place: number, target: number): void {
    const state = this.#work.rows[row * this.#work.stride]!;
    const next = this.#space.next(state, kind);
    if (next === impossible) return;
    if (next >= 0) this.#stepTo(next, row, slot, place, target);
    else for (const each of this.#space.severalStates(next)) this.#stepTo(each, row, slot, place, target);
  }

  #stepTo(state: number, row: number, slot: number, place: number, target: number): void {
    const { rows, stride } = this.#work;
    const start = row * stride;
    // An operation that never returned need not take effect at all: it does so only to change something.
    if (slot < 0 && rows[start] === state) return;
    this.#load(rows, start);
    if (slot >= 0 && this.#isDone(slot)) return;
    const pending = this.#pending;
    if (!this.#takeBefore(slot >= 0 ? pending.waitsFor[slot]! : pending.alike[place]!.waitsFor)) return;
    let spent = rows[start + field.spent]!;
    if (slot >= 0) {
      set(this.#bits, 0, slot);
      unset(this.#bits, this.#words, slot);
    } else spent = this.#multisets.extend(spent, place);
    this.#steps.push(slot >= 0 ? pending.operation[slot]! : -1 - place);
    const overwrites = slot >= 0 ? pending.isBlind(slot) : this.#space.isBlind(pending.alike[place]!.kind);
    if (overwrites) this.#overwrite(slot);
    const settled = this.#settleUnchanging(state);
    if (overwrites && !settled && slot !== target && !this.#enables(state, slot)) return;
    this.#place(state, spent, rows[start + field.node]!, target);
  }

  /** The client's previous operation must have taken effect. If that was left open, it is now decided. */
  #takeBefore(slot: number): boolean {
    if (slot < 0 || this.#isDone(slot)) return true;
    if (!this.#isOptional(slot)) return false;
    if (!this.#takeBefore(this.#pending.waitsFor[slot]!)) return false;
    set(this.#bits, 0, slot);
    unset(this.#bits, this.#words, slot);
    this.#steps.push(hidden + this.#pending.operation[slot]!);
    return true;
  }

  /** A write takes effect: each other one under way may have done so just before, unseen. */
  #overwrite(by: number): void {
    const { slots, waitsFor } = this.#pending;
    for (const slot of slots) {
      if (!this.#pending.isBlind(slot) || this.#isDone(slot)) continue;
      const before = waitsFor[slot]!;
      const possible = before < 0 || (before !== by && (this.#isDone(before) || this.#isOptional(before)));
      if (possible) set(this.#bits, this.#words, slot);
      else unset(this.#bits, this.#words, slot);
    }
  }

  /** Applies every read-only operation that is possible now. Returns whether there was any. */
  #settleUnchanging(state: number): boolean {
    const { slots, waitsFor, kind, operation } = this.#pending;
    const before = this.#steps.length;
    let again = true;
    while (again) {
      again = false;
      for (const slot of slots) {
        if (!this.#pending.isQuiet(slot) || this.#isDone(slot)) continue;
        if (this.#space.next(state, kind[slot]!) !== state) continue;
        if (waitsFor[slot]! >= 0 && !this.#isDone(waitsFor[slot]!)) continue;
        set(this.#bits, 0, slot);
        this.#steps.push(operation[slot]!);
        again = this.#pending.someWait;
      }
    }
    return this.#steps.length > before;
  }

  /** Whether a non-write, or an operation waiting for this write, can come next. Only then is the write observable. */
  #enables(state: number, by: number): boolean {
    if (this.#pending.isAwaited(by)) return true;
    const { slots, kind, alike } = this.#pending;
    for (const slot of slots) {
      if (this.#pending.isBlind(slot) || this.#isDone(slot)) continue;
      if (this.#space.next(state, kind[slot]!) !== impossible) return true;
    }
    for (const each of alike) {
      if (!this.#space.isBlind(each.kind) && this.#space.next(state, each.kind) !== impossible) return true;
    }
    return false;
  }

  /** Keeps those configurations that were found first: in them, the fewest operations have taken effect. */
  #narrow(): void {
    this.#exact = false;
    let kept = 0;
    for (let row = 0; row < this.#next.count; row++) {
      if (!this.#next.isDropped(row) && ++kept > this.#limits.width) this.#next.drop(row);
    }
  }

  #collect(): void {
    const moved = this.#witness.collect(this.#nodes());
    let next = 0;
    for (let row = 0; row < this.#now.count; row++) {
      if (!this.#now.isDropped(row)) this.#now.rows[row * this.#now.stride + field.node] = moved[next++]!;
    }
  }
}
