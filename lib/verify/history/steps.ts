/** Decodes the steps that the linearizability search (`forward.ts`) recorded into an order of operations. */
import type { UnreturnedGroup } from "./pending-operations";
import type { Problem } from "./problem";

/** A flag added to a write's number: the write took effect just before the latest write, which overwrote it unread. */
export const overwrittenFlag = 0x4000_0000;

/**
 * The operations in the order in which they took effect.
 * @param steps each is an operation's number, possibly with the flag above, or `-1 - i` for the next operation of group
 * `i`. Flagged writes are inserted before the write that overwrote them, in the order of their calls
 * @param groups the groups of interchangeable operations that never return
 */
export function orderOf(
  steps: readonly number[],
  problem: Problem,
  groups: readonly UnreturnedGroup[],
): readonly number[] {
  const order: number[] = [];
  const usedCounts = groups.map(() => 0);
  const overwrittenBy = new Map<number, number[]>();
  let lastWrite = -1;
  for (const step of steps) {
    if (step >= overwrittenFlag) overwrittenBy.get(lastWrite)!.push(step - overwrittenFlag);
    else {
      const operation = step >= 0 ? step : groups[-1 - step]!.operations[usedCounts[-1 - step]!++]!;
      order.push(operation);
      if (!problem.space.isBlind(problem.kinds[operation]!)) continue;
      lastWrite = operation;
      overwrittenBy.set(operation, []);
    }
  }
  if (!steps.some((step) => step >= overwrittenFlag)) return order;
  const callOrder = new Map<number, number>();
  for (const code of problem.codes) if ((code & 1) === 0) callOrder.set(code >>> 1, callOrder.size);
  const byCall = (a: number, b: number): number => callOrder.get(a)! - callOrder.get(b)!;
  return order.flatMap((operation) => [...(overwrittenBy.get(operation) ?? []).toSorted(byCall), operation]);
}
