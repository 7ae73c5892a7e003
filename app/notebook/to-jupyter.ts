/**
 * Adds to a notebook's file what only other viewers need, where the page would fold or do something by itself: an
 * opening line, collapsed headings, links to exercises, labels and imports, pictures that need no trust, and the flag
 * that keeps code off a still page. `from-jupyter.ts` removes it all when the file is read, so the rest of the program
 * never sees it. See docs/decisions/jupyter.md.
 */
import { deeperSectionsOf } from "./going-deeper-sections";
import { isFoldedCode, leftOffStillPages } from "./folding";
import { courseMetadataOf, isObject, type Json, type JsonObject } from "./json";
import { spoilerWarning } from "./summary-section";
import { svgAsImage } from "./svg-as-image";

/** A cell of nbformat whose texts are single strings. */
interface FileCell extends JsonObject {
  readonly metadata: JsonObject;
  readonly source: Json;
}

/**
 * Sections have headings of levels 1 to 3. A collapsed heading hides the cells up to the next of its level or above.
 */
const sectionLevel = 3;
const collapsed = { "jp-MarkdownHeadingCollapsed": true };

const openingWords = "> On GitHub and in VS Code, results are uncovered before you can predict them";
const openingLine =
  `${openingWords}, and set-up code may be left out. ` +
  "Jupyter's exports lack folded code, even if you have edited it. " +
  "`npm start` opens [the course](README.md) with its controls and moving pictures.\n\n";
const adviceOnControls =
  "<details><summary>If you run the cells and get no controls</summary>\n\n" +
  "Edit the first argument of `slider` or `choice`. To answer a prediction, add `mine: 1` (the number of your answer) " +
  "and `confidence: 70` (in per cent) to its code.\n</details>\n\n";

/** @param isCourse whether the notebook is one of the course's; any other keeps its outputs, and shows all its code */
export function toJupyterForm(cells: readonly FileCell[], isCourse: boolean): JsonObject[] {
  const ids = new Set(cells.map((cell) => cell["id"]));
  /** Creates a Markdown cell with the id `kind-neighbourId`. Returns an empty list if that id is taken. */
  const generate = (kind: string, neighbour: JsonObject, source: string, metadata: JsonObject = {}): JsonObject[] => {
    const id = `${kind}-${String(neighbour["id"])}`.slice(0, 64);
    if (neighbour["id"] === undefined || ids.has(id)) return [];
    ids.add(id);
    return [{ cell_type: "markdown", id, metadata: { distlab: { generated: source }, ...metadata }, source }];
  };
  const deeperSections = new Map(deeperSectionsOf(cells).map((section) => [section.cells[0], section]));
  const title = cells.find((cell) => cell["cell_type"] === "markdown" && /^# /m.test(String(cell.source)));
  let level = sectionLevel;
  return cells.flatMap((cell) => {
    const source = String(cell.source);
    if (cell["cell_type"] === "markdown" && /^#{1,3}\s/m.test(source)) level = sectionLevel;
    const deeper = deeperSections.get(cell);
    if (isCourse && cell === title && deeper === undefined) return [withOpening(cell, cells)];
    if (deeper !== undefined) {
      // Jupyter shows all the text of a collapsed heading's cell, so the heading moves to a cell of its own.
      const text = `${"#".repeat(deeper.level)} ${deeper.title}\n\n*${deeper.label}:* ${deeper.question}`;
      const [heading] = generate("deeper", cell, text, collapsed);
      return heading === undefined ? [cell] : [heading, { ...cell, source: source.replace(/^.*/, "<!-- $& -->") }];
    }
    if (cell["cell_type"] !== "code") return [cell];
    const code = withFirstLines(isCourse ? forStillPages(cell) : cell);
    const { exercise, prediction } = courseMetadataOf(cell);
    if (typeof exercise === "string") {
      const path = `exercises/${exercise}.ts`;
      const link = `Write your answer in [${path}](../${path}), save it, and run the next cell.`;
      return [...generate("file-of", cell, link), code];
    }
    if (prediction === undefined) return [code];
    // A section's second prediction is hidden under the first one's heading.
    level = Math.min(level + 1, 6);
    const heading = `${"#".repeat(level)} The result (predict first)`;
    // On a still page, this heading would hide nothing.
    return [code, ...generate("result-of", cell, heading, { ...collapsed, ...(isCourse && leftOffStillPages) })];
  });
}

/** Puts text before a cell's own, and records it, so that reading can take it off again. */
const withAdded = (cell: FileCell, added: string): JsonObject =>
  added === ""
    ? cell
    : {
        ...cell,
        metadata: { ...cell.metadata, distlab: { ...courseMetadataOf(cell), added } },
        source: added + String(cell.source),
      };

/** The line is part of the title's cell, so that no cell's position depends on it. */
function withOpening(title: FileCell, cells: readonly FileCell[]): JsonObject {
  const hasControls = cells.some(
    (cell) => cell["cell_type"] === "code" && /\b(?:slider|choice|predict)\(/.test(String(cell.source)),
  );
  // The line has become part of the text if the reader has typed above it.
  if (String(title.source).includes(openingWords)) return title;
  return withAdded(title, openingLine + (hasControls ? adviceOnControls : ""));
}

/** Code that the reader has opened loses the flag only when the course writes the file again: Jupyter keeps it. */
function forStillPages(cell: FileCell): FileCell {
  const { outputs, metadata } = cell;
  const isCollapsed = isObject(metadata["jupyter"]) && metadata["jupyter"]["source_hidden"] === true;
  return {
    ...cell,
    metadata: isCollapsed && isFoldedCode(cell) ? { ...leftOffStillPages, ...metadata } : metadata,
    ...(Array.isArray(outputs) && { outputs: outputs.map(withImage) }),
  };
}

/** Adds a comment that labels folded code, since a collapsed cell shows its first line, and the cell's `imports`. */
function withFirstLines(cell: FileCell): JsonObject {
  const { fold, prediction, imports } = courseMetadataOf(cell);
  const source = String(cell.source);
  const label =
    spoilerWarning(cell) ?? fold ?? (prediction === undefined ? null : "A prediction: run this cell to answer");
  // A name that the reader has imported since must not be imported twice.
  const ownImports = new Set(source.match(/^import\b[^;]*?\bfrom\b/gm)?.flatMap((clause) => clause.split(/\W+/)));
  const names = [imports ?? []].flat().filter((name) => !ownImports.has(String(name)));
  const comment = typeof label === "string" ? `// ${label.replaceAll(/\s+/g, " ")}\n` : "";
  // The label has become part of the code if the reader has typed above it.
  const added =
    (source.includes(`\n${comment}`) ? "" : comment) +
    (names.length > 0 ? `import { ${names.join(", ")} } from "distlab";\n` : "");
  return withAdded(cell, added);
}

const withImage = (output: Json): Json =>
  isObject(output) && isObject(output["data"]) ? { ...output, data: svgAsImage(output["data"]) } : output;
