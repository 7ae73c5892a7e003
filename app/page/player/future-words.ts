/** The text for a what-if run: its title, and the summary of its result. */
import type { ChangedRun, Difference } from "../../../lib/what-if/messages";

/** A changed run's title. A run played by hand usually gets a count of its choices instead of a question. */
export function titleOf({ story, next, before }: ChangedRun): string {
  if (next && (story.length !== 1 || !before))
    return `Your run, ${story.length} ${story.length === 1 ? "choice" : "choices"}`;
  return `What if ${story.join(", then ")}?`;
}

export function firstOf({ differences: [first], changes, next, before }: ChangedRun): string {
  if (first) return first.text;
  if (next && !before) return "So far, no property fails, and there is no new answer, leader or decision.";
  if (next) return "If the other steps stay the same, the result is the same as before.";
  const same = "The result is the same as before, and every node receives the same messages.";
  return changes.at(-1)?.kind === "without"
    ? `${same} The guard may matter once a fault occurs: try “What if …”.`
    : same;
}

/** The result in the words of the player's `outcome`, if it has one. */
export function outcomeWords({
  outcome,
  next,
}: ChangedRun): { readonly now: string; readonly before: string } | undefined {
  if (outcome === undefined) return undefined;
  const { before, after } = outcome;
  // A run that is played by hand has not ended, so it cannot be compared with the end of the original.
  if (next) return { now: `So far: ${after}.`, before: "" };
  return before === after
    ? { now: `As before: ${after}.`, before: "" }
    : { now: `Now: ${after}.`, before: `Before: ${before}.` };
}

/** The difference that is shown at once. An outcome takes its place, but never hides a failure. */
export function leadingDifference({ outcome, differences: [first] }: ChangedRun): Difference | undefined {
  return outcome === undefined || first?.isFailure ? first : undefined;
}

/** The screen reader announcement for a changed run. */
export function spokenOf(future: ChangedRun): string {
  const { verdict, next, story } = future;
  const broken = next?.standings
    .filter(({ state }) => state === "broken")
    .map(({ property }) => `${property}: broken.`);
  const outcome = outcomeWords(future);
  const result = outcome
    ? [`${outcome.now} ${outcome.before}`.trim(), leadingDifference(future)?.text]
    : [firstOf(future)];
  const sentences = next ? [story.at(-1), verdict?.text, ...broken!] : [titleOf(future), verdict?.text, ...result];
  return sentences.flatMap((sentence) => sentence?.replace(/(?<![.?])$/, ".") ?? []).join(" ");
}
