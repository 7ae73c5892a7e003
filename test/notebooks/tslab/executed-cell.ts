/** What a cell that nbclient has executed shows: its printed text, and the kinds of its outputs. */
import type { ExecutedCell } from "../../programs/jupyter/support";

export const text = ({ outputs }: ExecutedCell): string =>
  outputs.map((output) => (output.output_type === "stream" ? output.text : "")).join("");
export const kinds = ({ outputs }: ExecutedCell): string[] => outputs.map((output) => output.output_type);
