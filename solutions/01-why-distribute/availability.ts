/**
 * `series` and `parallel` are special cases of `kOfN`: all parts are needed, or only one. Their short forms are easier
 * to read.
 *
 * `chancesOf` goes through the parts once, and keeps the probability that exactly 0, 1, 2, … of them work. So it need
 * not list all 2ⁿ combinations, and the parts may have different availabilities.
 */
import type { AvailabilityAnswer } from "distlab";

export const series: AvailabilityAnswer["series"] = (parts) => parts.reduce((up, part) => up * part, 1);

// The system fails only while all parts fail. Without any parts, the product is 1 and the result 0.
export const parallel: AvailabilityAnswer["parallel"] = (parts) =>
  1 - parts.reduce((down, part) => down * (1 - part), 1);

export const kOfN: AvailabilityAnswer["kOfN"] = (needed, parts) => {
  const chances = chancesOf(parts);
  // If more parts are needed than there are, nothing is left to add up.
  return chances.slice(needed).reduce((sum, chance) => sum + chance, 0);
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
