/** Sets the metadata that collapses a cell's code in Jupyter, for cells that draw a figure or give away an answer. */
import { figureMime } from "./display";
import type { Cell } from "./nbformat";
import type { Json, JsonObject } from "./json";
import { isObject } from "./json";

/** A cell's metadata without Jupyter's flags for collapsed outputs, and without the flag that `foldCode` sets. */
export function withoutFoldFlags(cellMetadata: JsonObject): Record<string, Json> {
  const { collapsed: _collapsed, jupyter, ...metadata } = cellMetadata;
  if (!isObject(jupyter)) return jupyter === undefined ? metadata : { ...metadata, jupyter };
  const { outputs_hidden: _hidden, ...rest } = jupyter;
  const courseMetadata = metadata["distlab"];
  if (isObject(courseMetadata) && ("fold" in courseMetadata || "answers" in courseMetadata))
    delete (rest as Record<string, Json>)["source_hidden"];
  return Object.keys(rest).length > 0 ? { ...metadata, jupyter: rest } : metadata;
}

/** The course's metadata of a cell. `fold` is a label to show instead of its code; `answers` lists exercise ids. */
const courseMetadataOf = ({ metadata }: Cell): JsonObject => (isObject(metadata["distlab"]) ? metadata["distlab"] : {});

const isFigure = (output: Json): boolean =>
  isObject(output) && isObject(output["data"]) && figureMime in output["data"];

/** Collapses a cell's code if it draws a figure and has a `fold` label, or if it answers an exercise. */
export function foldCode(cell: Cell): Cell {
  const { fold, answers } = courseMetadataOf(cell);
  const drawsFigure = fold !== undefined && Array.isArray(cell["outputs"]) && cell["outputs"].some(isFigure);
  if (!drawsFigure && answers === undefined) return cell;
  const jupyter = isObject(cell.metadata["jupyter"]) ? cell.metadata["jupyter"] : {};
  return { ...cell, metadata: { ...cell.metadata, jupyter: { ...jupyter, source_hidden: true } } };
}
