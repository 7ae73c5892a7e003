// The merge base of a learner's chapter copy, as digests of its cells. When the course updates the chapter, the digests
// show which cells the learner has edited or run, without storing its outputs twice.
import { readNotebook } from "../notebook/notebook";
import type { Notebook } from "../notebook/nbformat";
import type { Json } from "../notebook/json";
import { isObject } from "../notebook/json";

/** The digests of one version of a chapter. */
export interface ChapterDigests {
  /** The file's version: its SHA-256, or on a site its URL. */
  readonly file: string;
  /** By cell id, the digest of the cell's kind and source. A code cell adds a slash and the digest of its outputs. */
  readonly cells: { readonly [id: string]: string };
  /** The cells' texts by id, for a merge by lines. Without them, the records of the releases are searched. */
  readonly sources?: { readonly [id: string]: string };
}

/** The merge base that a version of a chapter gives. */
export const digestsOf = (file: string, notebook: Notebook, digestOf: (text: string) => string): ChapterDigests => ({
  file,
  cells: computeCellDigests(notebook, digestOf),
  sources: Object.fromEntries(readNotebook(notebook).cells.map(({ id, source }) => [id, source])),
});

/** A cell's source and output digests. A text cell has no output digest, and an unknown cell has neither. */
export function digestsOfCell(
  { cells }: ChapterDigests,
  id: string,
): { readonly text?: string; readonly output?: string } {
  const [text, output] = cells[id]?.split("/") ?? [];
  return { ...(text === undefined ? {} : { text }), ...(output === undefined ? {} : { output }) };
}

/** Computes the digests of a notebook's cells. `digestOf` makes a short digest of a text. */
export function computeCellDigests(notebook: Notebook, digestOf: (text: string) => string): ChapterDigests["cells"] {
  // Digests are stored for years, so hash the nbformat data rather than the page's internal model.
  const cells = readNotebook(notebook).cells.map(({ id, kind, source }, index) => {
    const text = digestOf(`${kind}\n${source}`);
    return [
      id,
      kind === "code" ? `${text}/${digestOf(canonicalJson(notebook.cells[index]?.["outputs"]))}` : text,
    ] as const;
  });
  return Object.fromEntries(cells);
}

/** Canonical JSON: keys are sorted, and `execution_count`, which changes with every run, is left out. */
function canonicalJson(value: Json | undefined): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join()}]`;
  if (!isObject(value)) return JSON.stringify(value ?? null);
  const fields = Object.keys(value).filter((field) => field !== "execution_count");
  return `{${fields
    .toSorted()
    .map((field) => `${JSON.stringify(field)}:${canonicalJson(value[field])}`)
    .join()}}`;
}

/**
 * The ids of a copy's cells that differ from its merge base: `edited` cells were changed, added, deleted or moved,
 * and `ran` cells differ only in their outputs.
 */
export function changedCellsSince(
  base: ChapterDigests,
  copy: ChapterDigests,
): { readonly edited: readonly string[]; readonly ran: readonly string[] } {
  const ids = [...new Set([...Object.keys(base.cells), ...Object.keys(copy.cells)])];
  const edited = ids.filter((id) => digestsOfCell(base, id).text !== digestsOfCell(copy, id).text);
  const ran = ids.filter(
    (id) => !edited.includes(id) && digestsOfCell(base, id).output !== digestsOfCell(copy, id).output,
  );
  const common = ids.filter((id) => id in base.cells && id in copy.cells);
  const moved = Object.keys(copy.cells)
    .filter((id) => id in base.cells)
    .filter((id, index) => id !== common[index]);
  return { edited: [...new Set([...edited, ...moved])], ran };
}

/** Whether a copy still has the texts and outputs of its merge base, and so holds nothing of the learner's. */
export function isUntouchedCopy(base: ChapterDigests, copy: ChapterDigests): boolean {
  const { edited, ran } = changedCellsSince(base, copy);
  return edited.length === 0 && ran.length === 0;
}
