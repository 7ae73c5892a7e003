/** A hash table from pairs of small integers to integers, which the history checkers use for memoisation. */
import { integers } from "./bits";

/** A hash table with open addressing. A `Map` would need a combined key for each pair. */
export class PairTable {
  /** Two integers per slot; -1 marks an empty slot. */
  #keys = integers(2 * 8).fill(-1);
  #values = integers(8);
  #size = 0;

  /** The value of (`left`, `right`), or `missing`. */
  get(left: number, right: number): number {
    const mask = this.#values.length - 1;
    for (let slot = hashPair(left, right) & mask; ; slot = (slot + 1) & mask) {
      const key = this.#keys[2 * slot]!;
      if (key === left && this.#keys[2 * slot + 1] === right) return this.#values[slot]!;
      if (key === -1) return missing;
    }
  }

  /** Adds a pair, which must not be in the table yet. */
  add(left: number, right: number, value: number): void {
    if (++this.#size * 2 > this.#values.length) this.#grow();
    this.#insert(left, right, value);
  }

  #insert(left: number, right: number, value: number): void {
    const mask = this.#values.length - 1;
    let slot = hashPair(left, right) & mask;
    while (this.#keys[2 * slot] !== -1) slot = (slot + 1) & mask;
    this.#keys[2 * slot] = left;
    this.#keys[2 * slot + 1] = right;
    this.#values[slot] = value;
  }

  #grow(): void {
    const keys = this.#keys;
    const values = this.#values;
    const factor = values.length < 512 ? 8 : 2;
    this.#keys = integers(keys.length * factor).fill(-1);
    this.#values = integers(values.length * factor);
    for (let slot = 0; slot < values.length; slot++) {
      if (keys[2 * slot] !== -1) this.#insert(keys[2 * slot]!, keys[2 * slot + 1]!, values[slot]!);
    }
  }
}

/** The result of `PairTable.get` for an absent pair. */
export const missing = -0x7fffffff;

function hashPair(left: number, right: number): number {
  let hash = Math.imul(left, 0x9e3779b1) ^ Math.imul(right, 0x85ebca6b);
  hash ^= hash >>> 15;
  hash = Math.imul(hash, 0x2c1b3c6d);
  return (hash ^ (hash >>> 13)) >>> 0;
}
