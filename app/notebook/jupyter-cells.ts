/**
 * Text cells that a notebook's file has for Jupyter: a collapsed heading after each prediction, which hides the rest of
 * its section, and a link to each exercise's file. They are added when a file is written and dropped when it is read,
 * so the page, merges and the text form never see them.
 */
import { isObject, type Json, type JsonObject } from "./json";

const sourceOf = (cell: JsonObject): string => [cell["source"]].flat().join("");

function courseMetadata({ metadata }: JsonObject): JsonObject {
  return isObject(metadata) && isObject(metadata["distlab"]) ? metadata["distlab"] : {};
}

/** Whether a cell was generated here. Once a reader has edited it, it is the reader's own. */
export const isJupyterCell = (cell: Json): boolean =>
  isObject(cell) && courseMetadata(cell)["generated"] === sourceOf(cell);

/**
 * Sections have headings of levels 1 to 3. A collapsed heading hides the cells up to the next of its level or above.
 */
const sectionLevel = 3;

export function withJupyterCells(all: readonly JsonObject[]): JsonObject[] {
  const cells = all.filter((cell) => !isJupyterCell(cell));
  const ids = new Set(cells.map((cell) => cell["id"]));
  const generate = (kind: string, beside: string, source: string, more: JsonObject = {}): JsonObject[] => {
    const id = `${kind}-${beside}`.slice(0, 64);
    if (ids.has(id)) return [];
    ids.add(id);
    return [{ cell_type: "markdown", id, metadata: { distlab: { generated: source }, ...more }, source: [source] }];
  };
  let level = sectionLevel;
  return cells.flatMap((cell) => {
    const { id, cell_type: kind } = cell;
    if (kind === "markdown" && /^#{1,3}\s/m.test(sourceOf(cell))) level = sectionLevel;
    if (kind !== "code" || typeof id !== "string") return [cell];
    const { exercise, prediction } = courseMetadata(cell);
    if (typeof exercise === "string") {
      const path = `exercises/${exercise}.ts`;
      const link = `Write your answer in [${path}](../${path}), save it, and run the next cell.`;
      return [...generate("file-of", id, link), cell];
    }
    if (prediction === undefined) return [cell];
    // A section's second prediction is hidden under the first one's heading.
    level = Math.min(level + 1, 6);
    const heading = `${"#".repeat(level)} The result (predict first)`;
    return [cell, ...generate("result-of", id, heading, { "jp-MarkdownHeadingCollapsed": true })];
  });
}
