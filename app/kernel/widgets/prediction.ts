/**
 * A prediction as a widget. The answer goes into the learner's records, as it does in the page, and not into the
 * notebook.
 */
import { percentsFor } from "../../course/calibration";
import type { Prediction } from "../../course/contract";
import { findPlaces } from "../../course/places";
import type { Question } from "../../notebook/prediction";
import { DiskStore } from "../../work/disk/disk-store";
import { Records } from "../../work/records";
import { displayOutput, reference, type Fields, type Models } from "./models";

const markdown = (text: string): Fields => ({ outputs: [displayOutput({ "text/markdown": text })] });

/** @returns the widget's id */
export function predictionWidget(models: Models, cell: string, { id, question, choices }: Question): string {
  const heading = models.open(cell, "Output", markdown(`**Predict.** ${question}`));
  const box = models.open(cell, "VBox", { children: [reference(heading)] });
  const show = (...ids: string[]): void => models.update(box, { children: [heading, ...ids].map(reference) });
  const say = (text: string): void => show(models.open(cell, "Output", markdown(text)));
  let warning = "";
  const records = new Records(new DiskStore(findPlaces()), () => (warning = " This answer could not be saved."));
  const confirm = ({ answer, confidence }: Prediction): void =>
    say(`You predicted: **${answer}**, ${Math.round(confidence * 100)}% sure.${warning}`);
  const fail = (error: unknown): void => say(`Your predictions could not be read or saved: ${String(error)}`);
  const input = (
    name: string,
    description: string,
    labels: readonly string[],
    choose: (index: number) => void,
  ): string => {
    const state = { description, _options_labels: labels, index: null, icons: [], tooltips: [], button_style: "" };
    return models.open(cell, name, { ...state, ...models.wide(cell, "auto") }, ({ index }) => {
      if (typeof index === "number" && index in labels) choose(index);
    });
  };

  let answer = "";
  const percents = percentsFor(choices.length);
  const labels = percents.map((percent, index) => (index === 0 ? `${percent}% (a guess)` : `${percent}%`));
  const howSure = input("ToggleButtons", "How sure are you?", labels, (index) => {
    records.predict(id, { answer, confidence: percents[index]! / 100 }).then(confirm, fail);
  });
  const answers = input("RadioButtons", "", choices, (index) => {
    answer = choices[index]!;
    show(answers, howSure);
  });
  records.predictions().then((all) => {
    const made = all.find((one) => one.id === id);
    return made === undefined ? show(answers) : confirm(made);
  }, fail);
  return box;
}
