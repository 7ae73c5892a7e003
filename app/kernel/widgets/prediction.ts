/**
 * A Jupyter widget for a prediction, the multiple-choice question that a chapter asks before a run. The answer is saved
 * with the learner's progress, as on the course's page, and not in the notebook.
 */
import { confidencePercentsFor } from "../../course/confidence-calibration";
import type { Prediction } from "../../course/api-types";
import { findCourseFolders } from "../../course/folders";
import { currentChoiceText, type PredictionSolution, type Question } from "../../notebook/prediction";
import { DiskStore } from "../../work/disk/disk-store";
import { ProgressRecords } from "../../work/progress-records";
import { displayOutput, modelReference, type Fields, type WidgetModels } from "./models";

const markdownOutputState = (text: string): Fields => ({ outputs: [displayOutput({ "text/markdown": text })] });

/** The reader's answer, whether it was right, and why, in Markdown. */
function formatVerdict({ answer, confidence }: Prediction, solution: PredictionSolution | null): string {
  const choice = currentChoiceText(String(answer), solution);
  const said = `You predicted: **${choice}**, ${Math.round(confidence * 100)}% sure.`;
  return solution === null ? said : `${said} ${verdictOn(choice, solution)}`;
}

/** Whether a choice is right, why, and where the chapter goes on, in Markdown. */
export function verdictOn(choice: string, { right, why }: PredictionSolution): string {
  const verdict = choice === right ? "**That is right.**" : `The answer is: **${right}**.`;
  return `${verdict}\n\n${why}\n\n*The chapter goes on under the next heading. If its cells are hidden, open them now.*`;
}

/**
 * @param solution the right answer and its explanation, if they are known
 * @returns the widget's id
 */
export function predictionWidget(
  models: WidgetModels,
  cellId: string,
  { id, question, choices }: Question,
  solution: PredictionSolution | null,
): string {
  const heading = models.open(cellId, "Output", markdownOutputState(`**Predict.** ${question}`));
  const box = models.open(cellId, "VBox", { children: [modelReference(heading)] });
  const showChildren = (...ids: string[]): void =>
    models.update(box, { children: [heading, ...ids].map(modelReference) });
  const showMessage = (text: string): void => showChildren(models.open(cellId, "Output", markdownOutputState(text)));
  const warnings = new Set<string>();
  const records = new ProgressRecords(
    new DiskStore({ ...findCourseFolders(), warn: (message) => warnings.add(message) }),
    () => warnings.add("This answer could not be saved."),
  );
  const showPrediction = (prediction: Prediction): void =>
    showMessage([formatVerdict(prediction, solution), ...warnings].join("\n\n"));
  const showError = (error: unknown): void =>
    showMessage(`Your predictions could not be read or saved: ${String(error)}`);
  const createInput = (
    name: string,
    description: string,
    labels: readonly string[],
    onChoose: (index: number) => void,
  ): string => {
    const state = { description, _options_labels: labels, index: null, icons: [], tooltips: [], button_style: "" };
    return models.open(cellId, name, { ...state, ...models.createWideLayout(cellId, "auto") }, ({ index }) => {
      if (typeof index === "number" && index in labels) onChoose(index);
    });
  };

  let answer = "";
  const percents = confidencePercentsFor(choices.length);
  const labels = percents.map((percent, index) => (index === 0 ? `${percent}% (a guess)` : `${percent}%`));
  const confidenceInput = createInput("ToggleButtons", "How sure are you?", labels, (index) => {
    records.predict(id, { answer, confidence: percents[index]! / 100 }).then(showPrediction, showError);
  });
  const answerInput = createInput("RadioButtons", "", choices, (index) => {
    answer = choices[index]!;
    showChildren(answerInput, confidenceInput);
  });
  records.predictions().then((predictions) => {
    const savedPrediction = predictions.find((prediction) => prediction.id === id);
    return savedPrediction === undefined ? showChildren(answerInput) : showPrediction(savedPrediction);
  }, showError);
  return box;
}
