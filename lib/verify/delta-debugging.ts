/**
 * Delta debugging: shrinks a failing history, schedule or list of faults by removing the items that are not needed.
 *
 * Source: Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", IEEE TSE 28(2), 2002: ddmin.
 */

/**
 * Returns a small subset of `items` that still fails. Tries to remove large chunks first, the earliest first.
 * @param fails whether a subset still fails; must be true of the whole list
 * @param effort the budget, checked before each attempt; once it is spent, the smallest subset so far is returned
 */
export function minimiseFailing<Item>(
  items: readonly Item[],
  fails: (remaining: readonly Item[]) => boolean,
  effort: { readonly isSpent: boolean } = { isSpent: false },
): readonly Item[] {
  let remaining = items;
  for (let chunkSize = items.length; chunkSize >= 1; chunkSize = chunkSize === 1 ? 0 : Math.ceil(chunkSize / 2)) {
    const itemsAtRoundStart = remaining;
    for (let start = 0; start < itemsAtRoundStart.length; start += chunkSize) {
      if (effort.isSpent) return remaining;
      const removed = new Set(itemsAtRoundStart.slice(start, start + chunkSize));
      const candidate = remaining.filter((item) => !removed.has(item));
      if (fails(candidate)) remaining = candidate;
    }
  }
  return remaining;
}
