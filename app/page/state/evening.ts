/** Where the reader is on the route "One evening". The browser remembers it. */
import { signal, type ReadonlySignal } from "@preact/signals";
import { evening } from "../../course/evening";
import { Kept } from "./kept";
import { ownKey } from "./own-key";

interface EveningProgress {
  /** The index of the step that the reader is at; null while the reader is not following the route. */
  readonly current: number | null;
  /** The indexes of the finished steps. */
  readonly done: readonly number[];
}

const stored = new Kept<Partial<EveningProgress>>(ownKey("evening"));

function read(): EveningProgress {
  const { current, done } = stored.value ?? {};
  const steps = [...evening.stops.keys()];
  return {
    current: steps.find((step) => step === current) ?? null,
    done: steps.filter((step) => Array.isArray(done) && done.includes(step)),
  };
}

const progress = signal(read());
stored.onOthers(() => (progress.value = read()));

export const eveningProgress: ReadonlySignal<EveningProgress> = progress;

/** @param step null, or a step beyond the last, leaves the route  @param finished a step that is done now */
export function goToStep(step: number | null, finished?: number): void {
  stored.write({ current: step, done: [...read().done, ...(finished === undefined ? [] : [finished])] });
  progress.value = read();
}

/** Whether the reader follows the route, and it leads through this chapter. */
export const isOnEveningRoute = (chapter: string): boolean =>
  progress.value.current !== null && evening.stops.some((stop) => stop.chapter === chapter);
