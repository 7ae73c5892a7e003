/** Recognises values that may be shared without a copy, because nothing in them can change. */

/** A value that is nested deeper is assumed to be cyclic. */
export const maxDepth = 200;

/** The objects that `isDeeplyFrozen` has accepted, so that each is examined only once. */
const deeplyFrozen = new WeakSet<object>();

/** Whether nothing in the value can change. `Object.freeze` alone leaves the objects inside it writable. */
export function isDeeplyFrozen(value: object, depth = 0): boolean {
  if (!Object.isFrozen(value)) return false;
  if (deeplyFrozen.has(value)) return true;
  if (depth > maxDepth) return false;
  for (const item of Array.isArray(value) ? (value as unknown[]) : Object.values(value)) {
    if (typeof item === "object" && item !== null && !isDeeplyFrozen(item, depth + 1)) return false;
  }
  deeplyFrozen.add(value);
  return true;
}
