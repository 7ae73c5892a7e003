/**
 * The reader's predictions (answers to questions about what a cell will show), and which questions still hide results.
 */
import { signal, type ReadonlySignal } from "@preact/signals";
import * as course from "../../client/course";
import type { Question } from "../../../notebook/prediction";
import { presenting } from "../navigation/presenting";

/** The reader's predictions, by question id. */
export const predictionsMade = signal<ReadonlyMap<string, course.Prediction>>(new Map());

export function recordPrediction(prediction: course.Prediction): void {
  predictionsMade.value = new Map(predictionsMade.peek()).set(prediction.id, prediction);
}

/** Loads the predictions. If that fails, the questions can be answered again. */
export async function loadPredictions(): Promise<void> {
  const loaded = await course.predictions().catch(() => []);
  // The reader may have answered meanwhile.
  predictionsMade.value = new Map([
    ...loaded.map((prediction) => [prediction.id, prediction] as const),
    ...predictionsMade.peek(),
  ]);
}

/** The questions that the reader has skipped since the page was loaded. */
const skippedQuestions = signal<ReadonlySet<string>>(new Set());

const outcomesKey = "distlab:outcomes";
const showAllSetting = signal(localStorage.getItem(outcomesKey) === "shown");

/** The setting that shows all results without predictions, for teaching or reference. It is stored in this browser. */
export const areAllOutcomesShown: ReadonlySignal<boolean> = showAllSetting;

export function setAllOutcomesShown(isShown: boolean): void {
  showAllSetting.value = isShown;
  if (isShown) localStorage.setItem(outcomesKey, "shown");
  else localStorage.removeItem(outcomesKey);
}

/** Reveals the cells that the question with this id hides, without an answer. */
export function skipQuestion(question: string): void {
  skippedQuestions.value = new Set(skippedQuestions.peek()).add(question);
}

/** Whether a question still awaits an answer, so that the cells after it stay hidden. */
export function awaitsPrediction({ id, mine: answerInCell }: Question): boolean {
  // In presentation mode, ignore the teacher's own earlier answers.
  if (presenting.value) return !skippedQuestions.value.has(id);
  return (
    !showAllSetting.value && answerInCell === null && !predictionsMade.value.has(id) && !skippedQuestions.value.has(id)
  );
}

/**
 * Whether a text cell that ends with a question hides the cells after it. It does so only in presentation mode, until
 * its cell id is passed to `skipQuestion`.
 */
export const pausesPresentation = ({ id }: { readonly id: string }): boolean =>
  presenting.value && !skippedQuestions.value.has(id);
