/**
 * The linearizability search. It goes through the calls and returns in the order of time, and tracks every possible
 * configuration: a state of the object, with the pending operations that have taken effect. When an operation returns,
 * it must have taken effect, so each configuration in which it has not is extended by every sequence of pending
 * operations that ends with it ("just in time"). If no configuration is left, there is no linearization.
 *
 * The number of configurations depends on how many operations are pending at once, not on how long the history is.
 * Source: Wing and Gong, "Testing and verifying concurrent objects", JPDC 17, 1993; Lowe, "Testing for
 * linearizability", CCPE 29(4), 2017, section 5 (just-in-time linearization). Four rules are our own:
 * - A read-only ("quiet") operation takes effect as soon as it can, since it cannot block another.
 * - When a blind write (which overwrites any state) takes effect, each other pending one may have done so just before,
 * unobserved. Those are marked "optional" and decided only when it matters, instead of trying every subset.
 * - An operation that never returns takes effect ("is spent") only if it changes the state, and configurations that
 * have spent fewer are preferred.
 * - Equal never-returning operations form a group (`alike`), of which only the number spent is stored.
 *
 * A slot is a pending operation's position in the bit sets. A kind is the id of an operation with its result.
 * `target` is the slot of the operation that is returning. In `codes`, the list of events, `2 * n` is the call of
 * operation `n`, and `2 * n + 1` its return.
 */
import { has, set, unset } from "./bits";
import { Configurations, field } from "./configurations";
import { stepsPerModelCall } from "./effort";
import { Multisets } from "./multisets";
import { impossible } from "./states";
import type { StateSpace } from "./states";
import type { Limits, Outcome, Problem, Watch } from "./problem";
import { overwrittenFlag, orderOf } from "./steps";
import { PendingOperations, mostPending } from "./pending-operations";
import { Witness } from "./witness";

export type { Limits, Outcome, Problem, Watch } from "./problem";

/** Searches for a linearization. */
export function searchForward(problem: Problem, limits: Limits, beforeEachEvent?: Watch): Outcome {
  for (;;) {
    const outcome = new ForwardSearch(problem, limits).run(beforeEachEvent);
    // An operation that was assumed to be read-only has changed the state, so the search starts again.
    if (outcome.found !== "a mistake") return outcome;
  }
}

class ForwardSearch {
  readonly #problem: Problem;
  readonly #limits: Limits;
  /** The object's sequential specification, with integer ids for states and kinds. */
  readonly #space: StateSpace;
  /** By operation: 1 if the history has its return. */
  readonly #willReturn: Uint8Array;
  readonly #pending: PendingOperations;
  /** Interns each configuration's `spent`: how many operations of each never-returning group have taken effect. */
  readonly #multisets = new Multisets();
  /** A tree of orders of operations. A configuration's `node` in it gives the order that led there. */
  readonly #witness = new Witness();
  /** The number of 32-bit words in a bit set of slots. */
  readonly #wordCount: number;
  /** The configuration being built: the bit set of its done slots, then that of its optional slots. */
  readonly #bits: Int32Array;
  /** The operations that took effect while that configuration was built, encoded as in `steps.ts`. */
  readonly #steps: number[] = [];
  /** The configurations before the current event, those after it, and those still to be expanded. */
  #current: Configurations;
  #next: Configurations;
  readonly #worklist: Configurations;
  /** The number of configurations created. */
  #exploredCount = 0;
  #returnCount = 0;
  /** False once a configuration has been discarded because of `limits.width`, the cap on their number. */
  #isExact = true;
  /** Steps not yet charged to the budget, and whether the budget ran out. */
  #unchargedSteps: number;
  #gaveUp = false;
  /** The number of model calls when steps were last counted. */
  #countedModelCalls: number;

  constructor(problem: Problem, limits: Limits) {
    this.#problem = problem;
    this.#limits = limits;
    this.#unchargedSteps = problem.codes.length;
    this.#space = problem.space;
    this.#countedModelCalls = problem.space.asked;
    this.#willReturn = new Uint8Array(problem.kinds.length);
    for (const code of problem.codes) if (code & 1) this.#willReturn[code >>> 1] = 1;
    this.#pending = new PendingOperations(
      problem.space,
      problem.kinds.length,
      mostPending(problem.codes, this.#willReturn),
    );
    this.#wordCount = this.#pending.words;
    this.#bits = new Int32Array(2 * this.#wordCount);
    this.#current = new Configurations(this.#wordCount, this.#pending, this.#multisets);
    this.#next = new Configurations(this.#wordCount, this.#pending, this.#multisets);
    this.#worklist = new Configurations(this.#wordCount, this.#pending, this.#multisets);
  }

  run(watch?: Watch): Outcome {
    const { codes, space, starts } = this.#problem;
    // `mistakes` counts the operations wrongly assumed to be read-only; `starts` are the initial states.
    const { mistakes } = space;
    this.#current.clear();
    for (const state of starts) this.#current.offer(state, 0, this.#bits);
    for (let eventIndex = 0; eventIndex < codes.length; eventIndex++) {
      const code = codes[eventIndex]!;
      watch?.(eventIndex, () => this.#currentStates());
      if (this.#shouldGiveUp(1)) return this.#finish("gave up", -1);
      if ((code & 1) === 0) this.#onCall(code >>> 1);
      const isPossible = (code & 1) === 0 || this.#onReturn(code >>> 1);
      if (space.mistakes > mistakes) return this.#finish("a mistake", -1);
      if (isPossible) continue;
      return this.#finish(this.#gaveUp ? "gave up" : "no order", eventIndex);
    }
    return this.#finish("an order", -1);
  }

  /** Counts steps, and says whether to give up. They are charged in batches, since reading the clock is slow. */
  #shouldGiveUp(steps: number): boolean {
    const { asked: modelCalls } = this.#space;
    this.#unchargedSteps += steps + stepsPerModelCall * (modelCalls - this.#countedModelCalls);
    this.#countedModelCalls = modelCalls;
    if (this.#unchargedSteps < 256) return false;
    this.#chargeBudget();
    return (this.#gaveUp = this.#limits.effort.isSpent);
  }

  #chargeBudget(): void {
    this.#limits.effort.spend(this.#unchargedSteps);
    this.#unchargedSteps = 0;
  }

  /** Builds the result. `stuckAt` is the index of the return at which the search ended, or -1. */
  #finish(found: Outcome["found"], stuckAt: number): Outcome {
    this.#chargeBudget();
    // Computed lazily: most callers only ask whether an order exists.
    const order = (): readonly number[] =>
      found === "an order"
        ? orderOf(this.#witness.path(this.#witnessNodes()[0] ?? -1), this.#problem, this.#pending.alike)
        : [];
    return { found, exact: this.#isExact, order, stuckAt, returned: this.#returnCount, explored: this.#exploredCount };
  }

  #currentStates(): readonly number[] {
    const states = new Set<number>();
    const { rows, stride, count } = this.#current;
    for (let row = 0; row < count; row++) if (!this.#current.isDropped(row)) states.add(rows[row * stride]!);
    return [...states];
  }

  #witnessNodes(): readonly number[] {
    const nodes: number[] = [];
    const { rows, stride, count } = this.#current;
    for (let row = 0; row < count; row++)
      if (!this.#current.isDropped(row)) nodes.push(rows[row * stride + field.node]!);
    return nodes;
  }

  #onCall(operation: number): void {
    const pending = this.#pending;
    const kind = this.#problem.kinds[operation]!;
    // `after` gives the same client's previous operation, if that returned exactly at this call, or else -1.
    const waitsFor = pending.slotOf(this.#problem.after[operation]!);
    if (this.#willReturn[operation] === 0) return pending.enterUnreturned(operation, kind, waitsFor);
    const slot = pending.enter(operation, kind, waitsFor);
    if (pending.isQuiet(slot)) this.#applyReadOnlyEverywhere(slot);
  }

  /** Lets an operation that never changes the state take effect in every configuration where it can. */
  #applyReadOnlyEverywhere(slot: number): void {
    const { rows, stride, count } = this.#current;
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
  #onReturn(operation: number): boolean {
    const slot = this.#pending.slotOf(operation);
    if (!this.#clearIfDoneEverywhere(slot) && !this.#advanceUntilDone(slot)) return false;
    this.#returnCount++;
    for (const unblockedSlot of this.#pending.leave(slot))
      if (this.#pending.isQuiet(unblockedSlot)) this.#applyReadOnlyEverywhere(unblockedSlot);
    this.#pending.release(slot, (groupIndex) => this.#isSpent(groupIndex));
    if (this.#witness.full) this.#collectGarbage();
    return true;
  }

  /** Whether an operation of this never-returning group has taken effect in any configuration. */
  #isSpent(groupIndex: number): boolean {
    const { rows, stride, count } = this.#current;
    for (let row = 0; row < count; row++) {
      if (this.#current.isDropped(row)) continue;
      if (this.#multisets.count(rows[row * stride + field.spent]!, groupIndex) > 0) return true;
    }
    return false;
  }

  /** The fast path: if the operation has taken effect in every configuration, clears its bit and returns true. */
  #clearIfDoneEverywhere(slot: number): boolean {
    const { rows, stride, count } = this.#current;
    for (let row = 0; row < count; row++) {
      if (rows[row * stride]! >= 0 && !has(rows, row * stride + field.done, slot)) return false;
    }
    for (let row = 0; row < count; row++) unset(rows, row * stride + field.done, slot);
    return true;
  }

  /** Extends every configuration until the operation in `slot` has taken effect. Returns false if none remains. */
  #advanceUntilDone(slot: number): boolean {
    this.#worklist.clear();
    this.#next.clear();
    const { rows, stride, count } = this.#current;
    for (let row = 0; row < count; row++) {
      const start = row * stride;
      if (rows[start]! < 0) continue;
      this.#loadConfiguration(rows, start);
      this.#storeConfiguration(rows[start]!, rows[start + field.spent]!, rows[start + field.node]!, slot);
    }
    const maxWorklistSize = 4 * this.#limits.width;
    const stepsPerExpansion = this.#pending.slots.length + this.#pending.alike.length;
    for (let row = 0; row < this.#worklist.count; row++) {
      if (this.#shouldGiveUp(stepsPerExpansion)) return false;
      if (this.#worklist.alive > maxWorklistSize) {
        this.#isExact = false;
        break;
      }
      if (!this.#worklist.isDropped(row)) this.#expand(row, slot);
    }
    if (this.#next.alive > this.#limits.width) this.#trimToBeamWidth();
    const previous = this.#current;
    this.#current = this.#next;
    this.#next = previous;
    return this.#current.alive > 0;
  }

  #loadConfiguration(rows: Int32Array, start: number): void {
    for (let word = 0; word < this.#bits.length; word++) this.#bits[word] = rows[start + field.done + word]!;
    // Popping costs less than setting the length.
    while (this.#steps.length > 0) this.#steps.pop();
  }

  #isDone(slot: number): boolean {
    return has(this.#bits, 0, slot);
  }

  #isOptional(slot: number): boolean {
    return has(this.#bits, this.#wordCount, slot);
  }

  /** Adds the new configuration to `#next` if `target` may have taken effect, and to `#worklist` if it may not. */
  #storeConfiguration(state: number, spent: number, node: number, target: number): void {
    const isDone = this.#isDone(target);
    const isOptional = this.#isOptional(target);
    unset(this.#bits, 0, target);
    unset(this.#bits, this.#wordCount, target);
    if (!isDone) {
      const savedBits = isOptional && this.#pending.isAwaited(target) ? this.#bits.slice() : undefined;
      if (savedBits) this.#revokeOptional();
      this.#add(this.#worklist, state, spent, node);
      if (savedBits) this.#bits.set(savedBits);
    }
    if (isOptional) this.#steps.push(overwrittenFlag + this.#pending.operation[target]!);
    if (isDone || isOptional) this.#add(this.#next, state, spent, node);
  }

  /** Clears the `optional` bit of each operation whose predecessor is now known not to have taken effect. */
  #revokeOptional(): void {
    const { slots, waitsFor } = this.#pending;
    for (const slot of slots) {
      const predecessor = waitsFor[slot]!;
      if (predecessor >= 0 && !this.#isDone(predecessor) && !this.#isOptional(predecessor))
        unset(this.#bits, this.#wordCount, slot);
    }
  }

  /** Adds the configuration being built, unless an existing one allows all that it does, and records its order. */
  #add(configurations: Configurations, state: number, spent: number, node: number): void {
    const row = configurations.offer(state, spent, this.#bits);
    if (row < 0) return;
    this.#exploredCount++;
    let last = node;
    for (const step of this.#steps) last = this.#witness.add(last, step);
    configurations.rows[row * configurations.stride + field.node] = last;
  }

  /** Tries every operation that may take effect next, in a configuration where `target` has not yet done so. */
  #expand(row: number, target: number): void {
    const { slots, kind, alike } = this.#pending;
    for (const slot of slots) this.#step(row, kind[slot]!, slot, -1, target);
    for (let groupIndex = 0; groupIndex < alike.length; groupIndex++) {
      const spent = this.#worklist.rows[row * this.#worklist.stride + field.spent]!;
      if (this.#multisets.count(spent, groupIndex) === alike[groupIndex]!.operations.length) continue;
      this.#step(row, alike[groupIndex]!.kind, -1, groupIndex, target);
    }
  }

  /** Applies the operation in `slot` or, if that is -1, a never-returning operation from `alike[groupIndex]`. */
  #step(row: number, kind: number, slot: number, groupIndex: number, target: number): void {
    const state = this.#worklist.rows[row * this.#worklist.stride]!;
    const next = this.#space.next(state, kind);
    if (next === impossible) return;
    if (next >= 0) this.#stepTo(next, row, slot, groupIndex, target);
    else
      for (const nextState of this.#space.severalStates(next)) this.#stepTo(nextState, row, slot, groupIndex, target);
  }

  /** Continues `#step` for one resulting state of the object. */
  #stepTo(state: number, row: number, slot: number, groupIndex: number, target: number): void {
    const { rows, stride } = this.#worklist;
    const start = row * stride;
    // An operation that never returned need not take effect at all: it does so only to change something.
    if (slot < 0 && rows[start] === state) return;
    this.#loadConfiguration(rows, start);
    if (slot >= 0 && this.#isDone(slot)) return;
    const pending = this.#pending;
    if (!this.#requirePredecessor(slot >= 0 ? pending.waitsFor[slot]! : pending.alike[groupIndex]!.waitsFor)) return;
    let spent = rows[start + field.spent]!;
    if (slot >= 0) {
      set(this.#bits, 0, slot);
      unset(this.#bits, this.#wordCount, slot);
    } else spent = this.#multisets.extend(spent, groupIndex);
    this.#steps.push(slot >= 0 ? pending.operation[slot]! : -1 - groupIndex);
    const overwrites = slot >= 0 ? pending.isBlind(slot) : this.#space.isBlind(pending.alike[groupIndex]!.kind);
    if (overwrites) this.#markOtherWritesOptional(slot);
    const hasAppliedRead = this.#applyReadOnly(state);
    if (overwrites && !hasAppliedRead && slot !== target && !this.#isWriteObservable(state, slot)) return;
    this.#storeConfiguration(state, spent, rows[start + field.node]!, target);
  }

  /** Whether the client's previous operation, in `slot`, has taken effect. If it was optional, marks it as done. */
  #requirePredecessor(slot: number): boolean {
    if (slot < 0 || this.#isDone(slot)) return true;
    if (!this.#isOptional(slot)) return false;
    if (!this.#requirePredecessor(this.#pending.waitsFor[slot]!)) return false;
    set(this.#bits, 0, slot);
    unset(this.#bits, this.#wordCount, slot);
    this.#steps.push(overwrittenFlag + this.#pending.operation[slot]!);
    return true;
  }

  /** After a blind write, marks the other pending ones optional: they may have taken effect just before it. */
  #markOtherWritesOptional(writeSlot: number): void {
    const { slots, waitsFor } = this.#pending;
    for (const slot of slots) {
      if (!this.#pending.isBlind(slot) || this.#isDone(slot)) continue;
      const predecessor = waitsFor[slot]!;
      const isPossible =
        predecessor < 0 || (predecessor !== writeSlot && (this.#isDone(predecessor) || this.#isOptional(predecessor)));
      if (isPossible) set(this.#bits, this.#wordCount, slot);
      else unset(this.#bits, this.#wordCount, slot);
    }
  }

  /** Applies every read-only operation that is possible now. Returns whether there was any. */
  #applyReadOnly(state: number): boolean {
    const { slots, waitsFor, kind, operation } = this.#pending;
    const previousStepCount = this.#steps.length;
    let shouldRepeat = true;
    while (shouldRepeat) {
      shouldRepeat = false;
      for (const slot of slots) {
        if (!this.#pending.isQuiet(slot) || this.#isDone(slot)) continue;
        if (this.#space.next(state, kind[slot]!) !== state) continue;
        if (waitsFor[slot]! >= 0 && !this.#isDone(waitsFor[slot]!)) continue;
        set(this.#bits, 0, slot);
        this.#steps.push(operation[slot]!);
        shouldRepeat = this.#pending.someWait;
      }
    }
    return this.#steps.length > previousStepCount;
  }

  /** Whether a non-write, or an operation waiting for this write, can come next. Only then is the write observable. */
  #isWriteObservable(state: number, writeSlot: number): boolean {
    if (this.#pending.isAwaited(writeSlot)) return true;
    const { slots, kind, alike } = this.#pending;
    for (const slot of slots) {
      if (this.#pending.isBlind(slot) || this.#isDone(slot)) continue;
      if (this.#space.next(state, kind[slot]!) !== impossible) return true;
    }
    for (const group of alike) {
      if (!this.#space.isBlind(group.kind) && this.#space.next(state, group.kind) !== impossible) return true;
    }
    return false;
  }

  /** Keeps those configurations that were found first: in them, the fewest operations have taken effect. */
  #trimToBeamWidth(): void {
    this.#isExact = false;
    let liveCount = 0;
    for (let row = 0; row < this.#next.count; row++) {
      if (!this.#next.isDropped(row) && ++liveCount > this.#limits.width) this.#next.drop(row);
    }
  }

  /** Garbage-collects the witness, the tree that records the order of operations behind each configuration. */
  #collectGarbage(): void {
    const newIndices = this.#witness.collect(this.#witnessNodes());
    let next = 0;
    for (let row = 0; row < this.#current.count; row++) {
      if (!this.#current.isDropped(row))
        this.#current.rows[row * this.#current.stride + field.node] = newIndices[next++]!;
    }
  }
}
