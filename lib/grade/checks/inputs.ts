/** Parts of generated inputs: the values, numbers and names that the author of a check does not think of. */
import type { Data } from "../../model/data";
import type { NodeId } from "../../protocol";
import type { Random } from "../../sim";

const values: readonly Data[] = [1, 0, false, "", "x", "0", 10, -1, true, null, [], { n: 0 }];

/**
 * A random value that a client may store. Many of these values are falsy, or look like another one. Null is among them.
 */
export function anyValue(random: Random): Data {
  return random.pick(values);
}

/**
 * A whole number from 0: half of them have one digit, the others two, three or as many as a time in milliseconds.
 * @param most the largest one. Default: none
 */
export function anyCount(random: Random, most: number = 1_760_000_000_000): number {
  const largest = random.pick([5, 10, 13, 120, 1_000, 1_760_000_000_000]);
  return random.index(Math.min(largest, most + 1));
}

const names: readonly NodeId[] = ["A", "B", "C", "A1", "A10", "a", "node-2", "node-10"];

/** The list from which a generator picks plain or odd names. Shrinking moves towards the first item. */
export const kindsOfNames = ["plain", "odd", "odd"] as const;

/**
 * These odd names, or as many plain ones: A, B, C and so on. A failure is shown with the odd names only if it needs
 * them.
 * @param odd at most 26
 */
export function plainNamesOr(random: Random, odd: readonly NodeId[]): readonly NodeId[] {
  return random.pick(kindsOfNames) === "odd" ? odd : odd.map((_, at) => String.fromCodePoint(65 + at));
}

/** Names of nodes, each a different one. Some begin alike, and some sort in another order than their numbers. */
export function anyNames(random: Random, count: number): readonly NodeId[] {
  if (count > names.length) throw new RangeError(`count is ${count}; it must be at most ${names.length}`);
  return plainNamesOr(random, (random.chance(0.3) ? names : random.shuffled(names)).slice(0, count));
}
