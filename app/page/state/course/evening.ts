/** The reader's progress on "One evening", a short guided route through the course. It is stored in localStorage. */
import { signal, type ReadonlySignal } from "@preact/signals";
import { eveningTour } from "../../../course/evening-tour";
import { StoredValue } from "../storage/stored-value";
import { namespacedKey } from "../storage/namespaced-key";

interface EveningProgress {
  /** The index of the step that the reader is at; null while the reader is not following the route. */
  readonly current: number | null;
  /** The indexes of the finished steps. */
  readonly done: readonly number[];
}

const storedProgress = new StoredValue<Partial<EveningProgress>>(namespacedKey("evening"));

function readProgress(): EveningProgress {
  const { current, done } = storedProgress.value ?? {};
  const steps = [...eveningTour.stops.keys()];
  return {
    current: steps.find((step) => step === current) ?? null,
    done: steps.filter((step) => Array.isArray(done) && done.includes(step)),
  };
}

const progress = signal(readProgress());
storedProgress.onOtherTabWrite(() => (progress.value = readProgress()));

export const eveningProgress: ReadonlySignal<EveningProgress> = progress;

/**
 * @param step the index of the new current step; null, or an index beyond the last, leaves the route
 * @param finishedStep the index of a step to mark as done
 */
export function goToStep(step: number | null, finishedStep?: number): void {
  storedProgress.write({
    current: step,
    done: [...readProgress().done, ...(finishedStep === undefined ? [] : [finishedStep])],
  });
  progress.value = readProgress();
}

/** Whether the reader follows the route, and it leads through this chapter. */
export const isOnEveningRoute = (chapter: string): boolean =>
  progress.value.current !== null && eveningTour.stops.some((stop) => stop.chapter === chapter);
