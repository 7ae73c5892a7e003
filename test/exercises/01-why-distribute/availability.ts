/**
 * How available is the whole?
 *
 * Each part of a shop has an availability: the share of the time for which it works, from 0 to 1. Parts fail
 * independently of each other. Write three functions that return the share of the time for which the whole shop works:
 *
 * - `series`: all parts are needed. With no parts at all the result is 1.
 * - `parallel`: any one part is enough. With no parts at all the result is 0.
 * - `kOfN`: at least `needed` parts must work. `needed` is a whole number from 0, and may be larger than the number of
 *   parts: then the result is 0.
 *
 * The parts may have different availabilities, and there may be sixty of them. Do not change the list of parts, and do
 * not round.
 *
 * Try it: `npx distlab check 01-why-distribute/availability`, or the Check button on the page.
 */
import type { AvailabilityAnswer } from "distlab";

export const series: AvailabilityAnswer["series"] = (parts) => {
  void parts; // All parts are needed. Replace this line and the next with your code.
  return -1;
};

export const parallel: AvailabilityAnswer["parallel"] = (parts) => {
  void parts; // One working part is enough.
  return -1;
};

export const kOfN: AvailabilityAnswer["kOfN"] = (needed, parts) => {
  void [needed, parts]; // At least `needed` of them must work.
  return -1;
};
