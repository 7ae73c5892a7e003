/** Selects the cells that a link needs to reproduce the sender's result, and rebuilds the notebook from them. */
import { nothingRun, planOf, snapshots, type CellCode } from "../../notebook/needs/needs";
import { asOutputs, movedControls } from "./control";
import type { Sent, SentCell } from "./link";
import { type Notebook } from "../../notebook/notebook";
import { change, indexOf, insertAt } from "./operations";
import { codeOf } from "./cell-code";
import { isObject } from "../../notebook/json";

const noNotebook: Notebook = { cells: [], metadata: {}, formatMinor: 5 };

/** A course cell's current source, followed by the earlier sources in its metadata, which old links refer to. */
export function textsOf(course: Notebook | null, id: string): readonly string[] {
  const cell = course?.cells.find((one) => one.id === id && one.kind === "code");
  if (cell === undefined) return [];
  const { distlab } = cell.metadata;
  const earlier = isObject(distlab) && Array.isArray(distlab["earlier"]) ? distlab["earlier"] : [];
  return [cell.source, ...earlier.filter((text) => typeof text === "string")];
}

/** A notebook with the cells of a link, and the id of the one that is shown. */
export interface Received {
  readonly notebook: Notebook;
  readonly id: string;
}

/** @param course the chapter as the course has it */
export function receivedIn(course: Notebook | null, { cells, isAlone }: Sent): Received {
  const idOf = ({ cell, original }: SentCell, at: number): string => (original === "" ? `from-a-link-${at}` : cell);
  let notebook = isAlone === true || course === null ? noNotebook : course;
  // From the end: each cell that the course does not have goes directly below the one that it names.
  for (const [at, sent] of [...cells.entries()].toReversed()) {
    const { cell, original, source, controls } = sent;
    const code = { source, outputs: asOutputs(controls), executionCount: null };
    const own = { id: idOf(sent, at), kind: "code", metadata: {}, ...code } as const;
    if (original === "") notebook = insertAt(notebook, indexOf(notebook, cell) + 1, [own]);
    // The saved result of the course's own cell can be seen at once.
    else if (source !== original || controls.length > 0) notebook = change(notebook, cell, code);
  }
  return { notebook, id: idOf(cells.at(-1)!, cells.length - 1) };
}

/** A cell and its dependencies, preceded by a cell with the imports that they need. */
export function cellsAlone(notebook: Notebook, id: string): readonly SentCell[] {
  const { imports, cells } = planOf(codeOf(notebook), nothingRun, [id]);
  const needed = notebook.cells.filter((cell) => cells.includes(cell.id));
  const code = needed.map((cell) => ({ source: cell.source, controls: movedControls(cell.outputs) }));
  const all = imports === "" ? code : [{ source: imports, controls: [] }, ...code];
  return all.map((one) => ({ cell: "", original: "", ...one }));
}

/** The needed cells that differ from the course's, and the cell itself. */
function cellsAmong(course: Notebook, notebook: Notebook, id: string): readonly SentCell[] {
  const { cells } = planOf(codeOf(notebook), nothingRun, [id]);
  let above = "";
  return notebook.cells.flatMap((cell) => {
    if (indexOf(course, cell.id) >= 0) above = cell.id;
    const [original = ""] = textsOf(course, cell.id);
    const sent = { cell: above, original, source: cell.source, controls: movedControls(cell.outputs) };
    const differs = sent.source !== original || sent.controls.length > 0;
    return cell.id === id || (differs && cells.includes(cell.id)) ? [sent] : [];
  });
}

const seenBy = (cells: readonly CellCode[], id: string): string | undefined => snapshots(cells).get(id)?.fingerprint;

/** A fingerprint of all code that the result of a link depends on, in a version of its chapter. */
export function fingerprintIn(course: Notebook | null, sent: Sent): string | undefined {
  const { notebook, id } = receivedIn(course, sent);
  return seenBy(codeOf(notebook), id);
}

/**
 * The payload of a link to a cell. It is self-contained if applying the changed cells to the course's chapter would
 * give another result, because cells were moved or deleted.
 * @param course null for a notebook that is not part of the course
 */
export function cellsToSend(course: Notebook | null, notebook: Notebook, id: string): Sent {
  const among = course === null ? null : { cells: cellsAmong(course, notebook, id) };
  if (among !== null && fingerprintIn(course, among) === seenBy(codeOf(notebook), id)) return among;
  const cell = among?.cells.at(-1)?.cell ?? "";
  return { cells: cellsAlone(notebook, id).map((one) => ({ ...one, cell })), isAlone: true };
}

/** Patterns of code that depends on something a link cannot include, each with a description. */
const uncarried: readonly (readonly [RegExp, string])[] = [
  [/(?<![\w.])(?:capstone|check|replay)\s*\(\s*["'`]/, "your answer to an exercise"],
  [
    /\b(?:from|require\s*\(|import\s*\()\s*["'](?:\.|(?:node:)?(?:fs|child_process|net)\b)/,
    "files or programs on your computer",
  ],
  [/\bMath\.random\b/, "the numbers that Math.random has drawn"],
  [/\b(?:Date|performance)\.now\b|\bnew Date\(\)/, "the time of day"],
];

/** Describes the cell's dependencies that a link cannot include. */
export function notCarried(notebook: Notebook, id: string): readonly string[] {
  const code = cellsAlone(notebook, id)
    .map(({ source }) => source)
    .join("\n");
  return uncarried.flatMap(([word, what]) => (word.test(code) ? [what] : []));
}
