/**
 * The operations that are pending (called, but not returned) at the current event of the linearizability search. Each
 * one that will return has a slot: a reusable position in the search's bit sets. Those that never return are grouped by
 * kind, an id shared by equal operations with equal results.
 */
import { integers } from "./bits";
import type { Masks } from "./configurations";
import type { StateSpace } from "./states";

/** A group of interchangeable operations that never return. */
export interface UnreturnedGroup {
  readonly kind: number;
  readonly operations: number[];
  /** The slot of an operation that must take effect before the group's operations can, or -1. */
  waitsFor: number;
}

export class PendingOperations implements Masks {
  /** The slots in use, in the order of the calls. */
  readonly slots: number[] = [];
  /** By slot: the operation, its kind, and the slot of one that the same client did just before, or -1. */
  readonly operation: number[] = [];
  readonly kind: number[] = [];
  readonly waitsFor: number[] = [];
  /** The groups of operations that never return. */
  readonly alike: UnreturnedGroup[] = [];
  /** A bit set of the slots with read-only operations. */
  readonly quiet: Int32Array;
  /** A bit set of the slots with blind writes, which overwrite any state. */
  readonly blind: Int32Array;
  /** The number of 32-bit words in a bit set of all slots. */
  readonly words: number;
  /** The object's specification, which says whether a kind is read-only or a blind write. */
  readonly #space: StateSpace;
  readonly #slotByOperation: Int32Array;
  readonly #freeSlots: number[] = [];
  readonly #groupIndexByKind = new Map<number, number>();
  readonly #freeGroupIndices: number[] = [];
  /** The numbers of slots and of groups whose `waitsFor` is set. */
  #waitingSlotCount = 0;
  #waitingGroupCount = 0;

  /** @param maxPending the maximum number of concurrent operations that return */
  constructor(space: StateSpace, operationCount: number, maxPending: number) {
    this.#space = space;
    this.#slotByOperation = integers(operationCount).fill(-1);
    this.words = Math.max(1, Math.ceil(maxPending / 32));
    this.quiet = integers(this.words);
    this.blind = integers(this.words);
  }

  /** The slot of a pending operation, or -1. */
  slotOf(operation: number): number {
    return operation < 0 ? -1 : this.#slotByOperation[operation]!;
  }

  /** Whether the slot's operation is read-only. */
  isQuiet(slot: number): boolean {
    return (this.quiet[slot >>> 5]! & (1 << (slot & 31))) !== 0;
  }

  isBlind(slot: number): boolean {
    return (this.blind[slot >>> 5]! & (1 << (slot & 31))) !== 0;
  }

  /** Whether some operation cannot take effect before the one in this slot. */
  isAwaited(slot: number): boolean {
    if (slot < 0) return false;
    if (this.#waitingSlotCount > 0 && this.slots.some((other) => this.waitsFor[other] === slot)) return true;
    return this.#waitingGroupCount > 0 && this.alike.some((group) => group.waitsFor === slot);
  }

  /** Whether the operation in any slot has to wait for another. */
  get someWait(): boolean {
    return this.#waitingSlotCount > 0;
  }

  /** Registers the call of an operation that will return. Returns its slot. */
  enter(operation: number, kind: number, waitsFor: number): number {
    const slot = this.#freeSlots.pop() ?? this.operation.length;
    this.#slotByOperation[operation] = slot;
    this.operation[slot] = operation;
    this.kind[slot] = kind;
    this.waitsFor[slot] = waitsFor;
    if (waitsFor >= 0) this.#waitingSlotCount++;
    this.slots.push(slot);
    if (this.#space.isQuiet(kind)) this.quiet[slot >>> 5]! |= 1 << (slot & 31);
    else if (this.#space.isBlind(kind)) this.blind[slot >>> 5]! |= 1 << (slot & 31);
    return slot;
  }

  /** Registers the call of an operation that never returns. A read-only one is ignored. */
  enterUnreturned(operation: number, kind: number, waitsFor: number): void {
    if (this.#space.isQuiet(kind)) return;
    const existingIndex = waitsFor < 0 ? this.#groupIndexByKind.get(kind) : undefined;
    if (existingIndex !== undefined) {
      this.alike[existingIndex]!.operations.push(operation);
      return;
    }
    const groupIndex = this.#freeGroupIndices.pop() ?? this.alike.length;
    this.alike[groupIndex] = { kind, operations: [operation], waitsFor };
    if (waitsFor < 0) this.#groupIndexByKind.set(kind, groupIndex);
    else this.#waitingGroupCount++;
  }

  /** Frees the slot of an operation that has returned. Returns the slots that waited for it. */
  leave(slot: number): readonly number[] {
    const { slots } = this;
    for (let index = slots.indexOf(slot) + 1; index < slots.length; index++) slots[index - 1] = slots[index]!;
    slots.pop();
    this.#slotByOperation[this.operation[slot]!] = -1;
    this.quiet[slot >>> 5]! &= ~(1 << (slot & 31));
    this.blind[slot >>> 5]! &= ~(1 << (slot & 31));
    if (this.waitsFor[slot]! >= 0) this.#waitingSlotCount--;
    this.#freeSlots.push(slot);
    if (this.#waitingSlotCount === 0) return noSlots;
    const unblockedSlots = this.slots.filter((other) => this.waitsFor[other] === slot);
    for (const other of unblockedSlots) this.waitsFor[other] = -1;
    this.#waitingSlotCount -= unblockedSlots.length;
    return unblockedSlots;
  }

  /**
   * Unblocks the never-returning groups that waited for the slot, and merges each into the existing group of its kind.
   * @param isSpent whether any of a group's operations has taken effect; such a group is not merged
   */
  release(slot: number, isSpent: (groupIndex: number) => boolean): void {
    if (this.#waitingGroupCount === 0) return;
    for (const [groupIndex, group] of this.alike.entries()) {
      if (group.waitsFor !== slot) continue;
      group.waitsFor = -1;
      this.#waitingGroupCount--;
      const existingIndex = this.#groupIndexByKind.get(group.kind);
      if (existingIndex === undefined) this.#groupIndexByKind.set(group.kind, groupIndex);
      else if (!isSpent(groupIndex)) {
        this.alike[existingIndex]!.operations.push(...group.operations.splice(0));
        this.#freeGroupIndices.push(groupIndex);
      }
    }
  }
}

const noSlots: readonly number[] = [];

/**
 * The maximum number of operations pending at once, counting only those that return.
 * @param codes the events: `2 * n` for the call of operation `n`, `2 * n + 1` for its return
 */
export function mostPending(codes: Int32Array, willReturn: Uint8Array): number {
  let pending = 0;
  let maxPending = 0;
  for (const code of codes) {
    if (code & 1) pending--;
    else if (willReturn[code >>> 1] === 1) maxPending = Math.max(maxPending, ++pending);
  }
  return maxPending;
}
