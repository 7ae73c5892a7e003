/** The predictions that this reader has made, from the server, for every place that shows one. */
import { signal, type ReadonlySignal } from "@preact/signals";
import * as course from "../client/course";
import type { Question } from "../../notebook/prediction";
import { presenting } from "./presenting";

export const predictionsMade = signal<ReadonlyMap<string, course.Prediction>>(new Map());

export function notePrediction(prediction: course.Prediction): void {
  predictionsMade.value = new Map(predictionsMade.peek()).set(prediction.id, prediction);
}

/** Loads the predictions. If that fails, the questions can be answered again. */
export async function loadPredictions(): Promise<void> {
  const made = await course.predictions().catch(() => []);
  // The reader may have answered meanwhile.
  predictionsMade.value = new Map([...made.map((one) => [one.id, one] as const), ...predictionsMade.peek()]);
}

/** The questions that the reader has skipped since the page was loaded. */
const passedOver = signal<ReadonlySet<string>>(new Set());

const outcomesKey = "distlab:outcomes";
const allShown = signal(localStorage.getItem(outcomesKey) === "shown");

/** The setting that shows all results without predictions, for teaching or reference. It is stored in this browser. */
export const outcomesShown: ReadonlySignal<boolean> = allShown;

export function showOutcomes(shown: boolean): void {
  allShown.value = shown;
  if (shown) localStorage.setItem(outcomesKey, "shown");
  else localStorage.removeItem(outcomesKey);
}

export function passOver(question: string): void {
  passedOver.value = new Set(passedOver.peek()).add(question);
}

/** Whether what comes after the question is to be held back. */
export function isOpen({ id, mine }: Question): boolean {
  // In presentation mode, ignore the teacher's own earlier answers.
  if (presenting.value) return !passedOver.value.has(id);
  return !allShown.value && mine === null && !predictionsMade.value.has(id) && !passedOver.value.has(id);
}

/** In presentation mode, a text cell that ends with a question also hides what follows. It is skipped by cell id. */
export const pauses = ({ id }: { readonly id: string }): boolean => presenting.value && !passedOver.value.has(id);
