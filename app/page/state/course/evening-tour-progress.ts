/**
 * The reader's progress on "One evening", a short guided route through the course. It is stored with the rest of their
 * progress, and first in localStorage, because the click that changes it also leaves the page.
 */
import { signal, type ReadonlySignal } from "@preact/signals";
import type { TourProgress } from "../../../course/api-types";
import { stepOf, tourPassages } from "../../../course/tour-passages";
import { stepIdsOf } from "../../../work/migrations/tour-steps";
import { StoredValue } from "../storage/stored-value";
import { namespacedKey } from "../storage/namespaced-key";

interface EveningProgress<Step> {
  /** The step that the reader is at; null while the reader is not following the route. */
  readonly current: Step | null;
  /** The finished steps. */
  readonly done: readonly Step[];
}

/** Steps are stored by their ids, so that the route can change. */
const storedProgress = new StoredValue<Partial<EveningProgress<unknown>>>(namespacedKey("evening"));

const storedStepTime = new StoredValue<string>(namespacedKey("evening-at"));

/** When the reader last went to a step (ISO 8601); empty if that is not known. */
const lastEveningStepAt = (): string => storedStepTime.value ?? "";

/** The progress, with each step as its index in today's route. */
function readProgress(): EveningProgress<number> {
  const indexesOf = (steps: unknown): number[] =>
    tourPassages.flatMap(({ id }, index) => (stepIdsOf(steps).includes(id) ? [index] : []));
  const { current, done } = storedProgress.value ?? {};
  return { current: indexesOf(current)[0] ?? null, done: indexesOf(done) };
}

const progress = signal(readProgress());
storedProgress.onOtherTabWrite(() => (progress.value = readProgress()));

export const eveningProgress: ReadonlySignal<EveningProgress<number>> = progress;

/** This browser's progress, with each step as its id. */
export function ownTourProgress(): TourProgress {
  const { current, done } = progress.value;
  const idOf = (step: number): string => tourPassages[step]!.id;
  return { current: current === null ? null : idOf(current), done: done.map(idOf), at: lastEveningStepAt() };
}

/** The index of the step at which the tour goes on; -1 if it is finished. */
export const nextEveningStep = (): number => stepOf(ownTourProgress());

function writeProgress(current: string | undefined, finished: readonly string[]): void {
  const done = new Set([...stepIdsOf(storedProgress.value?.done), ...finished]);
  storedProgress.write({ current: current ?? null, done: [...done] });
  progress.value = readProgress();
}

/**
 * @param step the index of the new current step; null, or an index beyond the last, leaves the route
 * @param finishedStep the index of a step to mark as done
 */
export function goToStep(step: number | null, finishedStep?: number): void {
  storedStepTime.write(new Date().toISOString());
  writeProgress(tourPassages[step ?? -1]?.id, stepIdsOf(tourPassages[finishedStep ?? -1]?.id));
}

/** Takes in the progress that is stored with the reader's work. Its current step counts if it is the newer one. */
export function adoptEveningProgress(saved: TourProgress): void {
  const isNewer = storedProgress.value === null || saved.at > lastEveningStepAt();
  if (isNewer) storedStepTime.write(saved.at);
  writeProgress(stepIdsOf(isNewer ? saved.current : storedProgress.value?.current)[0], stepIdsOf(saved.done));
}

/** This browser's progress, if it has something that `saved` lacks. Otherwise null. */
export function unsavedEveningProgress(saved: TourProgress | null): TourProgress | null {
  const own = ownTourProgress();
  const hasMoreSteps = own.done.some((id) => saved?.done.includes(id) !== true);
  return hasMoreSteps || own.at > (saved?.at ?? "") ? own : null;
}

/** The progress as it is stored; null if the reader has not begun the route. */
export const exportEveningProgress = (): object | null => storedProgress.value;

/** Adds another browser's finished steps. Its current step is taken unless the reader is at an unfinished one here. */
export function importEveningProgress({ current, done }: { readonly [field: string]: unknown }): void {
  const ownStep = stepIdsOf(storedProgress.value?.current).find((id) => !stepIdsOf(done).includes(id));
  writeProgress(ownStep ?? stepIdsOf(current)[0], stepIdsOf(done));
}
