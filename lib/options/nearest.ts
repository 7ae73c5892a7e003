/** Finds the closest match for a "Did you mean …?" suggestion. */

/** The edit distance: characters to insert, delete, replace or swap (optimal string alignment). */
function distance(from: string, to: string): number {
  const rows = [Array.from({ length: to.length + 1 }, (_, column) => column)];
  for (let row = 1; row <= from.length; row += 1) {
    const current = [row];
    const above = rows[row - 1]!;
    for (let column = 1; column <= to.length; column += 1) {
      const same = from[row - 1] === to[column - 1];
      let best = Math.min(above[column]! + 1, current[column - 1]! + 1, above[column - 1]! + (same ? 0 : 1));
      const swapped = row > 1 && column > 1 && from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1];
      if (swapped) best = Math.min(best, rows[row - 2]![column - 2]! + 1);
      current.push(best);
    }
    rows.push(current);
  }
  return rows[from.length]![to.length]!;
}

/**
 * The word that was probably meant, or undefined if none is close. A substring counts as close, but one of two
 * characters only as a prefix.
 */
export function nearest(typed: string, words: readonly string[]): string | undefined {
  const lower = typed.toLowerCase();
  const containing = words.filter((word) => {
    const place = word.toLowerCase().indexOf(lower);
    return lower.length >= 3 ? place >= 0 : lower.length === 2 && place === 0;
  });
  if (containing.length === 1) return containing[0];
  let best: string | undefined;
  let bestDistance = Math.max(1, Math.floor(lower.length / 3)) + 1;
  for (const word of words) {
    const steps = distance(lower, word.toLowerCase());
    if (steps < bestDistance) [best, bestDistance] = [word, steps];
  }
  return best;
}
