/**
 * A list that only grows, as frozen plain data. It is a shallow tree, so that a longer list shares nearly everything
 * with the shorter one, and appending to it or copying it takes about the same time at any length.
 */
import { frozenCopy } from "../model/data";
import type { Data } from "../protocol";

/** The first level has the latest entries. Each further level has full lists of the level before it. */
export type Journal = readonly (readonly Data[])[];

const width = 16;

/** Returns a new object each time, since journals are looked up by identity. */
export const emptyJournal = (): Journal => frozenCopy([[]]);

export function appended(journal: Journal, entry: Data): Journal {
  const levels = [...journal];
  let carried = entry;
  for (let level = 0; ; level++) {
    const items = levels[level] ?? [];
    levels[level] = items.length < width ? [...items, carried] : [carried];
    if (items.length < width) return frozenCopy(levels, "the result");
    carried = items;
  }
}

/** The journal's entries, oldest first. */
export function entriesOf(journal: Journal): readonly Data[] {
  const below = (items: readonly Data[], level: number): readonly Data[] =>
    level === 0 ? items : items.flatMap((item) => below(item as readonly Data[], level - 1));
  return journal.map(below).toReversed().flat();
}
