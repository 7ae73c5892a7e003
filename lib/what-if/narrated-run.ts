/** A reader's changes to a narrated run: it goes on until its story has settled, and messages have the narrator's names. */
import type { Narrator } from "../draw/narration/narrator";
import { endOf, pendingAt } from "../draw/narration/is-outcome-final";
import { attempt } from "../draw/narration/steps";
import type { Millis } from "../protocol";
import type { Traced } from "../trace/replay";
import { applyRunChange, isSimulation } from "./changes";
import type { Changed } from "./changes";
import type { RunChange } from "./intervention";
import { lengthened } from "./simulation";
import { isFailureNarrator } from "../narrators/failure/choose-narrator";

export interface ChangedStory extends Changed {
  /** The run as long as the changes alone make it. Further changes, and the checksums of links, start from it. */
  readonly beforeSettling?: Traced;
}

/** By how many times its `continuesMs` an unsettled run is lengthened, in turn. The last is the bound. */
const extensions = [0.5, 1, 2, 3];

/** How long a narrated run goes on after a change, at least. A run behind a ✗ keeps its length. */
export function continuationOf(original: Traced, narrator: Narrator | undefined): Millis | undefined {
  if (!narrator || isFailureNarrator(narrator) || !isSimulation(original)) return undefined;
  return narrator.continuesMs ?? original.options.untilMs;
}

function settled(run: Traced, narrator: Narrator, continuesMs: Millis): Traced {
  if (!isSimulation(run) || run.why !== "time" || !narrator.pending) return run;
  let longer = run;
  for (const factor of extensions) {
    if (pendingAt(longer, narrator, endOf(longer, narrator)) === undefined) break;
    longer = lengthened(run, Math.ceil(run.endedAtMs + factor * continuesMs));
  }
  return longer;
}

/** What the narrator calls each message of a run, by its id. */
export function labelsOf(run: Traced, narrator: Narrator): ReadonlyMap<number, string> {
  const { sent, label } = endOf(run, narrator);
  return new Map(sent().map((message) => [message.id, label(message)]));
}

/** Makes one further change to a run, as the page does. */
export function changeStory(
  original: Traced,
  narrator: Narrator | undefined,
  before: ChangedStory,
  change: RunChange,
): ChangedStory {
  const continuesMs = continuationOf(original, narrator);
  const changed = applyRunChange({ ...before, run: before.beforeSettling ?? before.run }, change, continuesMs);
  if (!narrator) return changed;
  const { run, story } = changed;
  const label = "message" in change && labelsOf(run, narrator).get(change.message);
  return {
    ...changed,
    story: label
      ? story.with(
          story.length - 1,
          story.at(-1)!.replace(/^“.*”/, () => `“${label}”`),
        )
      : story,
    run: continuesMs === undefined ? run : settled(run, narrator, continuesMs),
    beforeSettling: run,
  };
}

/** Whether the result of the thing to try is the reader's doing, by one of the actions that the task names. */
export function isEarned(original: Traced, narrator: Narrator, changes: readonly RunChange[]): boolean {
  const { challenge } = narrator;
  const hasActed = changes.some(({ kind }) => challenge?.actions?.some((action) => action === kind) ?? true);
  const wasMet = attempt(() => challenge?.isMet(endOf(original, narrator)), []);
  return hasActed && !wasMet;
}
