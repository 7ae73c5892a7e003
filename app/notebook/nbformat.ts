// Parses, validates and writes notebook files (nbformat 4). In memory a text is one string. On disk it is a list of
// lines and the keys are sorted, exactly as Jupyter writes them, so that saving with either program gives the same
// file.
import { messageOf } from "../../lib/base/text/error-message";
import { isObject } from "./json";
import type { Json, JsonObject } from "./json";
import { fromJupyterForm, isCourseNotebook } from "./from-jupyter";
import { toJupyterForm } from "./to-jupyter";

export interface Notebook extends JsonObject {
  readonly nbformat: number;
  readonly nbformat_minor: number;
  readonly metadata: JsonObject;
  readonly cells: readonly Cell[];
}

/** `source` is one string in memory and a list of lines on the disk. */
export interface Cell extends JsonObject {
  readonly cell_type: string;
  readonly metadata: JsonObject;
  readonly source: string | readonly string[];
}

const isText = (value: unknown): value is string | readonly string[] =>
  typeof value === "string" || (Array.isArray(value) && value.every((line) => typeof line === "string"));

/** The nesting limit for a notebook's JSON. Outputs of Jupyter's own widgets stay below 30. */
const maxDepth = 500;

/** Whether arrays and objects are nested more than `limit` levels deep. */
function exceedsDepth(value: unknown, limit: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  return limit === 0 || Object.values(value).some((item) => exceedsDepth(item, limit - 1));
}

/** Why `value` is not a valid notebook, as the end of a sentence; null if it is valid. */
export function findNotebookProblem(value: unknown): string | null {
  if (!isObject(value)) return "it is not an object";
  if (exceedsDepth(value, maxDepth)) return `its lists and objects are nested more than ${maxDepth} deep`;
  if (value["nbformat"] !== 4) return `its nbformat is ${JSON.stringify(value["nbformat"] ?? null)}, and 4 is expected`;
  if (typeof value["nbformat_minor"] !== "number") return "nbformat_minor is missing";
  if (!isObject(value["metadata"])) return "its metadata is missing";
  const cells = value["cells"];
  if (!Array.isArray(cells)) return "it has no list of cells";
  const seenIds = new Set<string>();
  for (const [index, cell] of cells.entries()) {
    const problem = findCellProblem(cell, seenIds);
    if (problem !== null) return `cell ${index + 1} ${problem}`;
  }
  return null;
}

const cellTypes = ["code", "markdown", "raw"];

function findCellProblem(cell: unknown, seenIds: Set<string>): string | null {
  if (!isObject(cell)) return "is not an object";
  if (!cellTypes.includes(String(cell["cell_type"]))) return "has an unknown cell_type";
  if (!isText(cell["source"])) return "has no source";
  if (!isObject(cell["metadata"])) return "has no metadata";
  if (cell["cell_type"] === "code") {
    const outputs = cell["outputs"];
    if (!Array.isArray(outputs) || !outputs.every((output) => isObject(output) && "output_type" in output)) {
      return "has no list of outputs";
    }
  }
  const id = cell["id"];
  if (id === undefined) return null;
  if (typeof id !== "string" || !/^[a-zA-Z0-9_-]{1,64}$/.test(id)) return "has an id that nbformat forbids";
  if (seenIds.has(id)) return `has the id "${id}", which an earlier cell has too`;
  seenIds.add(id);
  return null;
}

const joinLines = (value: Json): Json => (isText(value) && typeof value !== "string" ? value.join("") : value);

// The line ends of Python's splitlines, because nbformat splits with it.
const separators = ["\n", "\v", "\f", "\u001c", "\u001d", "\u001e", "\u0085", "\u2028", "\u2029"].join("");
const lineEndPattern = new RegExp(`(?<=\r\n|[${separators}]|\r(?!\n))`);
const onlyLineFeedsPattern = new RegExp(`^[^\r${separators.slice(1)}]*$`);

function linesOf(text: string): readonly string[] {
  // Splitting with the regular expression takes seconds for a notebook of 50 MB.
  if (!onlyLineFeedsPattern.test(text)) return text.split(lineEndPattern);
  const lines = text.split("\n");
  const last = lines.pop()!;
  const completeLines = lines.map((line) => `${line}\n`);
  return last === "" ? completeLines : [...completeLines, last];
}

const splitLines = (value: Json): Json => (typeof value === "string" ? linesOf(value) : value);

const isJsonMime = (mime: string): boolean =>
  mime === "application/json" || (mime.startsWith("application/") && mime.endsWith("+json"));
/** Whether Jupyter stores data of this type as a list of lines. */
const isSplitMime = (mime: string): boolean =>
  mime.startsWith("text/") || mime === "application/javascript" || mime === "image/svg+xml";

type TextTransform = (value: Json) => Json;

function mapBundle(bundle: Json | undefined, transform: TextTransform, appliesTo: (mime: string) => boolean): Json {
  if (!isObject(bundle)) return {};
  return Object.fromEntries(
    Object.entries(bundle).map(([mime, data]) => [mime, appliesTo(mime) ? transform(data) : data]),
  );
}

function mapOutput(output: Json, transform: TextTransform, appliesTo: (mime: string) => boolean): Json {
  if (!isObject(output)) return output;
  if (output["output_type"] === "stream") return { ...output, text: transform(output["text"] ?? "") };
  if (output["data"] === undefined) return output;
  return { ...output, data: mapBundle(output["data"], transform, appliesTo) };
}

function mapCell(cell: Cell, transform: TextTransform, appliesTo: (mime: string) => boolean): Cell {
  const { trusted: _, ...metadata } = cell.metadata;
  const changed: Record<string, Json> = { ...cell, metadata, source: transform(cell.source) };
  const attachments = cell["attachments"];
  if (isObject(attachments)) {
    changed["attachments"] = Object.fromEntries(
      Object.entries(attachments).map(([name, bundle]) => [name, mapBundle(bundle, transform, appliesTo)]),
    );
  }
  const outputs = cell["outputs"];
  if (Array.isArray(outputs)) {
    changed["outputs"] = outputs.map((output: Json) => mapOutput(output, transform, appliesTo));
  }
  return changed as Cell;
}

/**
 * Transforms every text of a notebook: sources, streams, and the data whose MIME type satisfies `appliesTo`. Also drops
 * the metadata that Jupyter never saves.
 */
function mapNotebook(notebook: Notebook, transform: TextTransform, appliesTo: (mime: string) => boolean): Notebook {
  const { orig_nbformat: _1, orig_nbformat_minor: _2, signature: _3, ...metadata } = notebook.metadata;
  return { ...notebook, metadata, cells: notebook.cells.map((cell) => mapCell(cell, transform, appliesTo)) };
}

/**
 * Repairs, deterministically, the defects that Jupyter's nbformat tolerates: duplicate ids, forbidden characters in
 * ids, missing outputs. A value that is not a notebook is returned unchanged.
 */
function repairNotebook(value: unknown): unknown {
  if (!isObject(value) || !Array.isArray(value["cells"])) return value;
  const usedIds = new Set<string>();
  const cells = value["cells"].map((cell: Json) => (isObject(cell) ? repairCell(cell, usedIds) : cell));
  return { nbformat_minor: 5, ...value, metadata: value["metadata"] ?? {}, cells };
}

function repairCell(cell: JsonObject, usedIds: Set<string>): JsonObject {
  const { cell_type: kind = "raw", outputs } = cell;
  const common = {
    ...cell,
    cell_type: cellTypes.includes(String(kind)) ? kind : "raw",
    metadata: cell["metadata"] ?? {},
    source: cell["source"] ?? "",
    ...("id" in cell ? { id: repairId(String(cell["id"] ?? ""), usedIds) } : {}),
  };
  if (kind !== "code") return common;
  const outputList = Array.isArray(outputs) ? outputs : [];
  return {
    ...common,
    execution_count: cell["execution_count"] ?? null,
    outputs: outputList.filter((output: Json) => isObject(output) && "output_type" in output),
  };
}

/** Makes a cell's id valid and unique, and adds it to `usedIds`. */
function repairId(id: string, usedIds: Set<string>): string {
  const baseId = id.replaceAll(/[^a-zA-Z0-9_-]/g, "-").slice(0, 64) || "cell";
  // An id has at most 64 characters, so cutting it to 58 leaves room for the suffix.
  let candidate = baseId;
  for (let number = 2; usedIds.has(candidate); number += 1) candidate = `${baseId.slice(0, 58)}-${number}`;
  usedIds.add(candidate);
  return candidate;
}

export class NotANotebook extends Error {
  /** @param problem why not, as the end of a sentence */
  constructor(
    readonly problem: string,
    options?: ErrorOptions,
  ) {
    super(`This is not a notebook: ${problem}.`, options);
  }
}

export const conflictText = (line: number): string =>
  `A merge left two conflicting versions in this notebook (line ${line}).`;

export const conflictAdvice = (path: string): string =>
  `Choose one of them: git checkout --ours ${path}, or git checkout --theirs ${path}.`;

/** A notebook's file has git's conflict markers, the first of them in `line`. */
export class MergeConflict extends Error {
  constructor(
    readonly line: number,
    options?: ErrorOptions,
  ) {
    super(`${conflictText(line)} ${conflictAdvice("FILE")}`, options);
  }
}

/**
 * Parses a notebook's file, and repairs the defects that Jupyter tolerates.
 * @throws NotANotebook or MergeConflict
 */
export function parseNotebook(text: string): Notebook {
  let value: unknown;
  try {
    value = repairNotebook(JSON.parse(text.replace(/^\ufeff/, "")));
  } catch (error) {
    const conflict = text.split("\n").findIndex((line) => /^<{7}(?: |$)/.test(line));
    if (conflict >= 0) throw new MergeConflict(conflict + 1, { cause: error });
    throw new NotANotebook(messageOf(error), { cause: error });
  }
  return checkNotebook(value);
}

/**
 * Validates a notebook whose texts are strings or lists of lines.
 * @throws NotANotebook
 */
export function checkNotebook(value: unknown): Notebook {
  const problem = findNotebookProblem(value);
  if (problem !== null) throw new NotANotebook(problem);
  return inMemoryForm(value as Notebook);
}

/** Joins each text's lines, and removes what is only for Jupyter. `formatNotebook` adds that again. */
function inMemoryForm(notebook: Notebook): Notebook {
  const joined = mapNotebook(notebook, joinLines, (mime) => !isJsonMime(mime));
  return { ...joined, cells: fromJupyterForm(joined.cells, isCourseNotebook(joined)) };
}

/** The text of a notebook's file: lists of lines, sorted keys, one space of indent, a newline at the end. */
export function formatNotebook(notebook: Notebook): string {
  const cells = toJupyterForm(inMemoryForm(notebook).cells, isCourseNotebook(notebook)) as Cell[];
  return `${stringify(mapNotebook({ ...notebook, cells }, splitLines, isSplitMime), "\n")}\n`;
}

/** JSON with sorted keys. JSON.stringify cannot sort keys that look like numbers: engines always list those first. */
function stringify(value: Json, newline: string): string {
  const inner = `${newline} `;
  if (Array.isArray(value)) {
    if (value.length === 0) return "[]";
    return `[${value.map((item: Json) => inner + stringify(item, inner)).join(",")}${newline}]`;
  }
  if (!isObject(value)) return JSON.stringify(value);
  const entries = Object.entries(value).filter(([, item]) => item !== undefined);
  if (entries.length === 0) return "{}";
  entries.sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${entries.map(([key, item]) => `${inner}${JSON.stringify(key)}: ${stringify(item, inner)}`).join(",")}${newline}}`;
}
