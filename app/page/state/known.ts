/**
 * Hydration data: the state that a chapter was prerendered with (see ../prerender/main.tsx). It is embedded in the
 * page, so the script need not request it again.
 */
import type { KnownChapter } from "../../course/contract";
import { gradedExercises, knownStates } from "./grading";
import { knownFiles } from "./exercise";
import { predictionsMade } from "./predictions";
import { know } from "./course";

/** Reads the hydration data. Returns null if the page was not prerendered. */
export function readKnown(): KnownChapter | null {
  const text = document.querySelector("#known")?.textContent ?? "";
  return text === "" ? null : (JSON.parse(text) as KnownChapter);
}

export function learn({ map, predictions, exercises }: KnownChapter): void {
  know({ map, isCourse: true });
  predictionsMade.value = new Map(predictions.map((prediction) => [prediction.id, prediction]));
  for (const { file, state } of exercises) {
    knownFiles.set(file.id, file);
    if (state !== null) knownStates.set(file.id, state);
  }
  gradedExercises.value = new Set(knownStates.keys());
}
