/** `stepIdsOf` reads the steps of the tour "One evening" as any release has stored them. */

/** Format version 5 stored a step as its index in this list. */
const numberedSteps = ["lost-message", "safe-retry", "silent-server", "backup", "vote", "break-election", "last-seat"];

/** A step that has left the tour counts as the one that took its place, so a finished tour stays finished. */
const successors = new Map([["last-seat", "charged-twice"]]);

/**
 * Converts one stored step, or a list of them, to current ids. For example, `[0, "last-seat"]` gives `["lost-message",
 * "charged-twice"]`. Values that are neither ids nor known indexes are dropped.
 */
export function stepIdsOf(steps: unknown): string[] {
  const ids: unknown[] = [steps].flat().map((step) => (typeof step === "number" ? numberedSteps[step] : step));
  return ids.filter((id) => typeof id === "string").map((id) => successors.get(id) ?? id);
}
