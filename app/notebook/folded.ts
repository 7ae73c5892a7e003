/**
 * Jupyter and VS Code show every committed output at once, so the answer would stand below its question. Outputs
 * between a prediction and the end of its section are therefore committed folded: a click opens them, and so does a
 * run. The course's page holds them back by itself and does not read this. The code that only draws a figure,
 * and a summary's code that answers an exercise, are committed folded too.
 */
import { figureMime } from "./display";
import type { Cell } from "./nbformat";
import type { Json, JsonObject } from "./json";
import { isObject } from "./json";

/** Metadata without Jupyter's marks of what this file folds. */
export function unfolded(all: JsonObject): Record<string, Json> {
  const { collapsed: _collapsed, jupyter, ...metadata } = all;
  if (!isObject(jupyter)) return jupyter === undefined ? metadata : { ...metadata, jupyter };
  const { outputs_hidden: _hidden, ...rest } = jupyter;
  const own = metadata["distlab"];
  if (isObject(own) && ("fold" in own || "answers" in own)) delete (rest as Record<string, Json>)["source_hidden"];
  return Object.keys(rest).length > 0 ? { ...metadata, jupyter: rest } : metadata;
}

const aboutCell = ({ metadata }: Cell): JsonObject => (isObject(metadata["distlab"]) ? metadata["distlab"] : {});

/** Canonical cells, with the outputs folded that answer a question of their section. */
export function foldAnswers(cells: readonly Cell[]): readonly Cell[] {
  let asked = false;
  return cells.map((cell) => {
    const { exercise, prediction } = aboutCell(cell);
    if (exercise !== undefined || /^\s*#{1,3}\s/.test(headOf(cell))) asked = false;
    if (prediction !== undefined) {
      asked = true;
      return cell;
    }
    const outputs = cell["outputs"];
    if (!asked || !Array.isArray(outputs) || outputs.length === 0) return cell;
    const jupyter = isObject(cell.metadata["jupyter"]) ? cell.metadata["jupyter"] : {};
    return { ...cell, metadata: { ...cell.metadata, collapsed: true, jupyter: { ...jupyter, outputs_hidden: true } } };
  });
}

const isFigure = (output: Json): boolean =>
  isObject(output) && isObject(output["data"]) && figureMime in output["data"];

/** A canonical cell, with its code folded if it draws a figure or answers an exercise. */
export function foldCode(cell: Cell): Cell {
  const { fold, answers } = aboutCell(cell);
  const draws = fold !== undefined && Array.isArray(cell["outputs"]) && cell["outputs"].some(isFigure);
  if (!draws && answers === undefined) return cell;
  const jupyter = isObject(cell.metadata["jupyter"]) ? cell.metadata["jupyter"] : {};
  return { ...cell, metadata: { ...cell.metadata, jupyter: { ...jupyter, source_hidden: true } } };
}

/** The beginning of a text cell. */
function headOf({ cell_type: kind, source }: Cell): string {
  return kind === "markdown" && typeof source === "string" ? source : "";
}
