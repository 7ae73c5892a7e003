/** Describes an entry of .distlab/predictions.json: the reader's answer to a question that is asked before a cell runs. */
import * as is from "./fields";

const answer = is.kind<string | number | boolean | null>(
  "a number, true, false, null, or a string of at most 10,000 characters",
  (value) =>
    typeof value === "string" ? value.length <= 10_000 : value === null || ["number", "boolean"].includes(typeof value),
);

const share = is.kind<number>("a number from 0 to 1", (value) => typeof value === "number" && value >= 0 && value <= 1);

export const prediction = is.record(
  {
    id: is.required(is.text),
    answer: is.required(answer),
    confidence: is.required(share),
    /** When the question was answered; empty if that is not known. A prediction is not changed afterwards. */
    at: is.withDefault(is.text, ""),
  },
  "at",
);

export type Prediction = is.ValueOf<typeof prediction>;
export type NewPrediction = Omit<Prediction, "id" | "at">;
