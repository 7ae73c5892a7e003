/**
 * A cell's outputs as plain text for a terminal: streams, the text of values and drawings, and errors without colours.
 */
import { stripVTControlCharacters } from "node:util";
import { multilineText } from "./canonical";
import type { Json, JsonObject } from "./json";
import { isObject } from "./json";

/** The text of one output; for a bundle without text, its types in brackets. */
export function outputText(output: JsonObject): string {
  switch (output["output_type"]) {
    case "stream":
      return multilineText(output["text"]);
    case "error":
      return `${multilineText(output["ename"])}: ${multilineText(output["evalue"])}`;
    default: {
      const data = isObject(output["data"]) ? output["data"] : {};
      return data["text/plain"] === undefined ? `[${Object.keys(data).join(", ")}]` : multilineText(data["text/plain"]);
    }
  }
}

/** The text of all outputs of a cell, one below the other. */
export function cellOutputText(outputs: Json | undefined): string {
  const outputList: readonly Json[] = Array.isArray(outputs) ? outputs : [];
  const parts = outputList
    .filter(isObject)
    .map((output) => stripVTControlCharacters(outputText(output)).replace(/\s+$/, ""));
  return parts.filter((part) => part !== "").join("\n");
}
