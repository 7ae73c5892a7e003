/**
 * Records the order of operations that led to each state of the linearizability search, so that the linearization (the
 * witness) can be reported. It is a forest in which each node adds one operation to its parent's order.
 *
 * The search stores only its current states. Their paths soon share one ancestor, and unreachable nodes are
 * garbage-collected periodically, so the cost is one node for each operation of the history.
 */
import { integers } from "./bits";

export class Witness {
  /** By node: its parent (-1 for none), and in `#operations` the operation that it adds. */
  #parents: Int32Array = integers(128);
  #operations: Int32Array = integers(128);
  /** The number of nodes. */
  #size = 0;
  #collectionThreshold = 200_000;

  /** Adds a node for `operation` below the node `parent` (-1 for none). Returns the new node's index. */
  add(parent: number, operation: number): number {
    if (this.#size === this.#parents.length) {
      this.#parents = enlarged(this.#parents);
      this.#operations = enlarged(this.#operations);
    }
    this.#parents[this.#size] = parent;
    this.#operations[this.#size] = operation;
    return this.#size++;
  }

  /** Whether there are enough nodes for a garbage collection to be due. */
  get full(): boolean {
    return this.#size > this.#collectionThreshold;
  }

  /** Garbage-collects the nodes that are not on a path to one of `roots`. Returns the new index of each root. */
  collect(roots: readonly number[]): readonly number[] {
    const newIndices = integers(this.#size);
    for (const root of roots) if (root >= 0) newIndices[root] = 1;
    for (let node = this.#size - 1; node >= 0; node--) {
      if (newIndices[node] === 1 && this.#parents[node]! >= 0) newIndices[this.#parents[node]!] = 1;
    }
    let liveCount = 0;
    for (let node = 0; node < this.#size; node++) {
      if (newIndices[node] !== 1) continue;
      const parent = this.#parents[node]!;
      this.#parents[liveCount] = parent < 0 ? -1 : newIndices[parent]!;
      this.#operations[liveCount] = this.#operations[node]!;
      newIndices[node] = liveCount++;
    }
    this.#size = liveCount;
    this.#collectionThreshold = Math.max(200_000, 2 * liveCount);
    return roots.map((root) => (root < 0 ? -1 : newIndices[root]!));
  }

  /** The operations that led to `node`, first to last. */
  path(node: number): readonly number[] {
    const reversed: number[] = [];
    for (let ancestor = node; ancestor >= 0; ancestor = this.#parents[ancestor]!)
      reversed.push(this.#operations[ancestor]!);
    return reversed.toReversed();
  }
}

/** A copy of the array with twice the length. */
export function enlarged(array: Int32Array): Int32Array {
  const larger = integers(array.length * 2);
  larger.set(array);
  return larger;
}
