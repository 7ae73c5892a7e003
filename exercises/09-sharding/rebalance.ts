/**
 * Rebalance the slots.
 *
 * A shop has divided its keys into a fixed number of slots. The list `owners` says for each slot which machine has it.
 * Then machines were added, removed, or both. `machines` lists the names of the current machines, at least one. A name
 * is a letter, or a letter and a number, such as "A10". Return the new owner of each slot, so that
 *
 * - every slot is on one of `machines`;
 * - any two machines differ by at most one slot;
 * - as few slots as possible move, since each one means gigabytes to copy;
 * - the same lists always give the same result, and neither of them is changed.
 *
 * There may be fewer slots than machines, or none.
 *
 * Try it: `npx distlab check 09-sharding/rebalance`, or the Check button on the page.
 */
import type { Rebalance } from "distlab";

export const rebalance: Rebalance["rebalance"] = (owners, machines) => {
  void [owners, machines]; // Your answer goes here, instead of this line and the next.
  return [];
};
