/**
 * Compact tables on typed arrays for the model checker. They intern pairs and sequences of integers: equal ones get the
 * same small integer id. The checker stores all its data as such ids, so that a state is a few numbers, and ten million
 * states fit into memory.
 */

const initialCapacity = 64;

function hashPair(left: number, right: number): number {
  let hash = Math.imul(left, 0x9e3779b1) ^ Math.imul(right ^ 0x5bd1e995, 0x85ebca6b);
  hash ^= hash >>> 15;
  hash = Math.imul(hash, 0x2c1b3c6d);
  return hash ^ (hash >>> 13);
}

/** Interns pairs of integers, with ids in the order in which they are first seen: 0, 1, 2, … */
export class Pairs {
  /** How many distinct pairs have been seen. */
  size = 0;
  /** The pairs in a flat array: pair n is at 2n and 2n + 1. */
  private pairs: Int32Array = new Int32Array(2 * initialCapacity);
  /**
   * Open addressing with linear probing. An empty slot is 0. Otherwise, its bits within `mask` hold a pair's id plus
   * one, and the higher bits come from the pair's hash, so that most mismatches are rejected without reading the pair.
   */
  private slots: Int32Array = new Int32Array(2 * initialCapacity);
  /** The number of slots, a power of two, minus one. */
  private mask = 2 * initialCapacity - 1;

  /** The pair's id, which is new if the pair has not been seen before. */
  intern(left: number, right: number): number {
    const idOrSlot = this.find(left, right);
    return idOrSlot < 0 ? this.#add(left, right, ~idOrSlot) : idOrSlot;
  }

  /** The pair's id or, if the pair is absent, the bitwise complement (negative) of the slot that it would take. */
  find(left: number, right: number): number {
    const { pairs, slots, mask } = this;
    const hash = hashPair(left, right);
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const entry = slots[slot]!;
      if (entry === 0) return ~slot;
      if (((entry ^ hash) & ~mask) !== 0) continue;
      const id = (entry & mask) - 1;
      if (pairs[2 * id] === left && pairs[2 * id + 1] === right) return id;
    }
  }

  left(id: number): number {
    return this.pairs[2 * id]!;
  }

  right(id: number): number {
    return this.pairs[2 * id + 1]!;
  }

  #add(left: number, right: number, slot: number): number {
    const id = this.size;
    if (2 * id === this.pairs.length) this.pairs = copyWithCapacity(this.pairs, 2 * this.pairs.length);
    this.pairs[2 * id] = left;
    this.pairs[2 * id + 1] = right;
    this.slots[slot] = (hashPair(left, right) & ~this.mask) | (id + 1);
    this.size = id + 1;
    // The table stays at most half full, so that a look-up rarely needs a second probe.
    if (2 * this.size > this.mask) this.#rehash();
    return id;
  }

  #rehash(): void {
    const mask = 2 * this.mask + 1;
    const slots = new Int32Array(mask + 1);
    const { pairs, size } = this;
    for (let id = 0; id < size; id++) {
      const hash = hashPair(pairs[2 * id]!, pairs[2 * id + 1]!);
      let slot = hash & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = (hash & ~mask) | (id + 1);
    }
    this.slots = slots;
    this.mask = mask;
  }
}

/** A map from pairs of integers to integers. */
export class PairMap {
  readonly #keys = new Pairs();
  readonly #values = new Integers();

  /** The pair's value, or −1. */
  get(left: number, right: number): number {
    const key = this.#keys.find(left, right);
    return key < 0 ? -1 : this.#values.at(key);
  }

  /** Stores `value` for a pair that has none yet. */
  set(left: number, right: number, value: number): void {
    this.#values.put(this.#keys.intern(left, right), value);
  }
}

/** A growing list of 32-bit integers. */
export class Integers {
  size = 0;
  #items: Int32Array;

  constructor(capacity = initialCapacity) {
    this.#items = new Int32Array(capacity);
  }

  /** The integer at `index`, which must be below `size`. */
  at(index: number): number {
    return this.#items[index]!;
  }

  push(item: number): void {
    if (this.size === this.#items.length) this.#items = copyWithCapacity(this.#items, 2 * this.size);
    this.#items[this.size++] = item;
  }

  /** Sets the item at `index`, padding with `filler` if the list must grow. */
  put(index: number, item: number, filler = 0): void {
    while (this.size <= index) this.push(filler);
    this.#items[index] = item;
  }

  pop(): number {
    return this.#items[--this.size]!;
  }

  /** The backing array, for fast loops. Valid until the next `push`. */
  get raw(): Int32Array {
    return this.#items;
  }
}

function copyWithCapacity(items: Int32Array, capacity: number): Int32Array {
  const larger = new Int32Array(capacity);
  larger.set(items);
  return larger;
}

/** Interns sequences of integers. The empty sequence has id 0. */
export class Sequences {
  /** Each sequence as a pair: the id of the sequence without its last item, and that item. */
  readonly #chains = new Pairs();
  /** The items of each sequence, by id. */
  readonly #lists: (readonly number[])[] = [[]];

  intern(items: readonly number[]): number {
    let chain = 0;
    for (const item of items) chain = this.#chains.intern(chain, item) + 1;
    for (let nextId = this.#lists.length; nextId <= chain; nextId++) {
      const prefix = this.#lists[this.#chains.left(nextId - 1)]!;
      this.#lists.push([...prefix, this.#chains.right(nextId - 1)]);
    }
    return chain;
  }

  items(id: number): readonly number[] {
    return this.#lists[id]!;
  }
}
