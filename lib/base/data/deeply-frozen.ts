/** Recognises values that may be shared without a copy, because nothing in them can change. */

/** A value that is nested deeper is assumed to be cyclic. */
export const maxDepth = 200;

/** Objects that `isDeeplyFrozen` has accepted, so that they are examined only once. */
const deeplyFrozen = new WeakSet<object>();
/** Remembering a value costs more than examining this many items and fields in it again. */
const maxForgottenItems = 16;
/** An object with more fields than this is taken for a table, whose values are remembered like the items of a list. */
const maxRecordFields = 8;

/** Whether nothing in the value can change. `Object.freeze` alone leaves the objects inside it writable. */
export function isDeeplyFrozen(value: object, depth = 0): boolean {
  return Object.isFrozen(value) && (deeplyFrozen.has(value) || examine(value, depth, depth > 0) >= 0);
}

/**
 * Examines the inside of a frozen value. Returns how many items that will take the next time, or -1 if one can change.
 * @param isLasting whether to remember even a small value, such as a log's entry, which the next version of the log
 * will have too. Most other small values are parts of messages, and are seen once
 */
function examine(value: object, depth: number, isLasting: boolean): number {
  if (depth > maxDepth) return -1;
  const isList = Array.isArray(value);
  // Spread, because V8 iterates slowly over a frozen array.
  const items: readonly unknown[] = isList ? [...value] : Object.values(value);
  let count = items.length;
  for (const item of items) {
    if (typeof item !== "object" || item === null || deeplyFrozen.has(item)) continue;
    const countInside = Object.isFrozen(item) ? examine(item, depth + 1, isList || items.length > maxRecordFields) : -1;
    if (countInside < 0) return -1;
    count += countInside;
  }
  if (!isLasting && count <= maxForgottenItems) return count;
  deeplyFrozen.add(value);
  return 0;
}
