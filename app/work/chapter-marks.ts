// What a chapter was like when a learner's copy of it was made, as digests of its cells: enough to tell, when the
// chapter changes, which cells the learner has edited or run, without keeping the whole chapter twice.
import { readNotebook } from "../notebook/notebook";
import type { Notebook } from "../notebook/nbformat";
import type { Json } from "../notebook/json";
import { isObject } from "../notebook/json";

export interface ChapterBase {
  /** Names the file's content: its SHA-256, or on a site its address. */
  readonly file: string;
  /** For each cell's id the digest of its kind and text; for code also, after a slash, of what it showed. */
  readonly cells: { readonly [id: string]: string };
}

/** The two digests of a cell; the second is undefined for text, both are for a cell that is not there. */
export function marksOf({ cells }: ChapterBase, id: string): { readonly text?: string; readonly output?: string } {
  const [text, output] = cells[id]?.split("/") ?? [];
  return { ...(text === undefined ? {} : { text }), ...(output === undefined ? {} : { output }) };
}

/** @param digestOf makes a short digest of a text */
export function cellMarks(saved: Notebook, digestOf: (text: string) => string): ChapterBase["cells"] {
  // The digests are kept for years, so they are made of what nbformat says, not of how the page holds it.
  const cells = readNotebook(saved).cells.map(({ id, kind, source }, index) => {
    const text = digestOf(`${kind}\n${source}`);
    return [id, kind === "code" ? `${text}/${digestOf(sorted(saved.cells[index]?.["outputs"]))}` : text] as const;
  });
  return Object.fromEntries(cells);
}

/**
 * JSON with sorted keys, without the number of the run: that changes whenever the same is shown again.
 */
function sorted(value: Json | undefined): string {
  if (Array.isArray(value)) return `[${value.map(sorted).join()}]`;
  if (!isObject(value)) return JSON.stringify(value ?? null);
  const fields = Object.keys(value).filter((field) => field !== "execution_count");
  return `{${fields
    .toSorted()
    .map((field) => `${JSON.stringify(field)}:${sorted(value[field])}`)
    .join()}}`;
}

/** Which of a copy's cells differ from the chapter that it began as. Cells that are gone count as edited. */
export function changesSince(
  base: ChapterBase,
  copy: ChapterBase,
): { readonly edited: readonly string[]; readonly ran: readonly string[] } {
  const ids = [...new Set([...Object.keys(base.cells), ...Object.keys(copy.cells)])];
  const edited = ids.filter((id) => marksOf(base, id).text !== marksOf(copy, id).text);
  const ran = ids.filter((id) => !edited.includes(id) && marksOf(base, id).output !== marksOf(copy, id).output);
  return { edited, ran };
}
