/** Undoes `to-jupyter.ts` when a notebook is read. Whatever the reader has edited there stays. */
import { courseMetadataOf, isObject, type Json, type JsonObject } from "./json";

const textOf = (value: Json | undefined): string => [value].flat().join("");

/** The cells as the course's programs see them. Anything that is not a cell is passed on. */
export const fromJupyterForm = <Cell extends Json>(cells: readonly Cell[]): Cell[] =>
  cells.flatMap((cell) => {
    if (!isObject(cell)) return [cell];
    // `generated` is the text with which a cell was made.
    if (courseMetadataOf(cell)["generated"] === textOf(cell["source"])) return [];
    const { outputs } = cell;
    const restored = withOwnSource(cell);
    return [(Array.isArray(outputs) ? { ...restored, outputs: outputs.map(withSvg) } : restored) as Cell];
  });

function withOwnSource(cell: JsonObject): JsonObject {
  const { added, ...distlab } = courseMetadataOf(cell);
  const source = textOf(cell["source"]);
  if ("deeper" in distlab) return { ...cell, source: source.replace(/^<!-- (##.*) -->/, "$1") };
  if (typeof added !== "string") return cell;
  const metadata = { ...(cell["metadata"] as JsonObject), distlab };
  return { ...cell, metadata, source: source.startsWith(added) ? source.slice(added.length) : source };
}

function withSvg(output: Json): Json {
  if (!isObject(output) || !isObject(output["data"])) return output;
  const { "text/html": html, ...data } = output["data"];
  const encoded = /^<img data-distlab-svg alt='[^']*' src='data:image\/svg\+xml,([^']*)'>$/.exec(textOf(html))?.[1];
  if (encoded === undefined) return output;
  const svg = encoded.replaceAll("\n", "").replaceAll(/%[0-7][0-9A-F]/g, decodeURIComponent);
  return { ...output, data: { ...data, "image/svg+xml": svg } };
}
