/** Code that only draws a figure, and a summary's code that answers an exercise, are committed folded for Jupyter. */
import { figureMime } from "./display";
import type { Cell } from "./nbformat";
import type { Json, JsonObject } from "./json";
import { isObject } from "./json";

/** Metadata without Jupyter's marks for folded outputs, and for the code that this file folds. */
export function unfolded(all: JsonObject): Record<string, Json> {
  const { collapsed: _collapsed, jupyter, ...metadata } = all;
  if (!isObject(jupyter)) return jupyter === undefined ? metadata : { ...metadata, jupyter };
  const { outputs_hidden: _hidden, ...rest } = jupyter;
  const own = metadata["distlab"];
  if (isObject(own) && ("fold" in own || "answers" in own)) delete (rest as Record<string, Json>)["source_hidden"];
  return Object.keys(rest).length > 0 ? { ...metadata, jupyter: rest } : metadata;
}

const aboutCell = ({ metadata }: Cell): JsonObject => (isObject(metadata["distlab"]) ? metadata["distlab"] : {});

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
