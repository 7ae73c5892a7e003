/**
 * How available is the whole?
 *
 * Each part of a shop has an availability: the share of the time for which it works, from 0 to 1. Parts fail
 * independently of each other. Write three functions that return the share of the time for which the whole shop works:
 *
 * - `series`: all parts are needed. With no parts at all the result is 1.
 * - `parallel`: any one part is enough. With no parts at all the result is 0.
 * - `kOfN`: at least `needed` parts must work. `needed` is a whole number from 0, and may be larger than the number of
 *   parts: then the result is 0. Use the helper `chancesOf`, which is already written.
 *
 * Two parts with the availabilities a and b give a × b in series, and 1 − (1 − a) × (1 − b) in parallel. Here `parts`
 * is a list of up to sixty availabilities, such as [0.99, 0.9, 0.5]. Go through it with `for (const part of parts)`. Do
 * not change it, and do not round.
 *
 * Try it: `npx distlab check 01-why-distribute/availability`, or the Check button on the page.
 */
import type { AvailabilityAnswer } from "distlab";

export const series: AvailabilityAnswer["series"] = (parts) => {
  // All parts are needed. Replace the next two lines with your code.
  void parts; // This only stops the compiler from warning about an unused parameter.
  return -1;
};

export const parallel: AvailabilityAnswer["parallel"] = (parts) => {
  void parts; // One working part is enough.
  return -1;
};

export const kOfN: AvailabilityAnswer["kOfN"] = (needed, parts) => {
  const chances = chancesOf(parts); // `chances[up] ?? 0` is the probability that exactly `up` parts work.
  void [needed, chances]; // At least `needed` of them must work.
  return -1;
};

/**
 * The probabilities that exactly 0, 1, 2, … of the parts work. For example, `chancesOf([0.9, 0.9])` is
 * [0.01, 0.18, 0.81]: none works, exactly one works, both work.
 */
function chancesOf(parts: readonly number[]): number[] {
  let chances = [1];
  for (const part of parts) {
    const next: number[] = [];
    for (let up = 0; up <= chances.length; up++) {
      // Either `up` earlier parts work and this one fails, or `up - 1` of them work and this one works too.
      next.push((chances[up] ?? 0) * (1 - part) + (chances[up - 1] ?? 0) * part);
    }
    chances = next;
  }
  return chances;
}
