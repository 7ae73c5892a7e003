/**
 * The reader's predictions (answers to questions about what a cell will show), and which questions still hide results.
 */
import { signal, type ReadonlySignal } from "@preact/signals";
import * as course from "../../client/course";
import type { Question } from "../../../notebook/prediction";
import { predictionsPath } from "../../../work/record-paths";
import { presenting } from "../navigation/presenting";
import { onChangeOf, tellOtherTabs } from "../saving/other-tabs";

/** The reader's predictions, by question id. */
export const predictionsMade = signal<ReadonlyMap<string, course.Prediction>>(new Map());

export function recordPrediction(prediction: course.Prediction): void {
  predictionsMade.value = new Map(predictionsMade.peek()).set(prediction.id, prediction);
  tellOtherTabs(predictionsPath);
}

/** Loads the predictions. If that fails, the page keeps those that it has. */
export async function loadPredictions(): Promise<void> {
  const before = predictionsMade.peek();
  const loaded = await course.predictions().catch(() => null);
  if (loaded === null) return;
  const present = [...predictionsMade.peek().values()];
  const madeMeanwhile = present.filter(({ id }) => !before.has(id));
  const next = new Map([...loaded, ...madeMeanwhile].map((prediction) => [prediction.id, prediction]));
  // An equal map would render every view of the course again.
  if (JSON.stringify([...next.values()]) !== JSON.stringify(present)) predictionsMade.value = next;
}

/** Loads the predictions again whenever another tab, another browser or a command may have changed them. */
export function followPredictions(): void {
  onChangeOf(predictionsPath, loadPredictions);
  addEventListener("focus", loadPredictions);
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
