/** The choices of a problem whose answer is a number. */

export const numberOfChoices = 6;

/**
 * The first six different candidates. They are sorted, and then begin at the place `turn`, because the mistakes lie on
 * known sides of the right answer, which would otherwise have a known place.
 */
export function numberChoices(candidates: readonly number[], turn: number): readonly number[] {
  const sorted = [...new Set(candidates)].slice(0, numberOfChoices).toSorted((left, right) => left - right);
  return [...sorted.slice(turn), ...sorted.slice(0, turn)];
}
