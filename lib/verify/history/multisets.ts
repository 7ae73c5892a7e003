/** Interned multisets of small integers. The linearizability search counts applied operations with them. */
import { PairTable, missing } from "./pair-table";

/** A table of multisets, each identified by an integer. Equal multisets have the same id; 0 is the empty multiset. */
export class Multisets {
  /** The sorted members of each multiset, by id. */
  readonly #members: (readonly number[])[] = [[]];
  /** Each multiset's id, by its members joined with spaces. */
  readonly #ids = new Map<string, number>([["", 0]]);
  /** The results of `extend`, by multiset id and added member. */
  readonly #extensions = new PairTable();

  /** The id of `set` with one more occurrence of `member`. */
  extend(set: number, member: number): number {
    const cachedId = this.#extensions.get(set, member);
    if (cachedId !== missing) return cachedId;
    const members = [...this.#members[set]!, member].toSorted((a, b) => a - b);
    const key = members.join(" ");
    let id = this.#ids.get(key);
    if (id === undefined) {
      id = this.#members.push(members) - 1;
      this.#ids.set(key, id);
    }
    this.#extensions.add(set, member, id);
    return id;
  }

  /** How often `member` occurs in the multiset with the id `set`. */
  count(set: number, member: number): number {
    if (set === 0) return 0;
    let count = 0;
    for (const element of this.#members[set]!) if (element === member) count++;
    return count;
  }

  /** Whether the multiset `left` is a subset of `right`. */
  within(left: number, right: number): boolean {
    if (left === 0 || left === right) return true;
    const rightMembers = this.#members[right]!;
    let index = 0;
    for (const member of this.#members[left]!) {
      while (index < rightMembers.length && rightMembers[index]! < member) index++;
      if (index === rightMembers.length || rightMembers[index++] !== member) return false;
    }
    return true;
  }
}
