/**
 * Reads each chapter's "Summary" section, for the page that shows them all. Where solutions are withheld, also removes
 * the cells that give away the answers to exercises.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { formatNotebook, parseNotebook } from "../notebook/nbformat";
import { exercisesAnsweredBy, summaryCellsOf } from "../notebook/summary";
import type { ChapterSummary } from "./contract";
import { isNumberedChapter } from "./notebook-ids";

/** A notebook's text without the cells that answer exercises. Without such cells, the text is returned unchanged. */
export function withoutAnswers(text: string): string {
  if (!text.includes('"answers"')) return text;
  const notebook = parseNotebook(text);
  const cells = notebook.cells.filter((cell) => exercisesAnsweredBy(cell).length === 0);
  return cells.length === notebook.cells.length ? text : formatNotebook({ ...notebook, cells });
}

/** Reads a notebook's text for publishing in a site or a handout. */
export async function readPublished(path: string, withSolutions: boolean): Promise<string> {
  const text = await readFile(path, "utf8");
  return withSolutions ? text : withoutAnswers(text);
}

/** @param root the course's folder */
export async function readSummaries(
  root: string,
  chapters: readonly { readonly id: string; readonly path: string; readonly title: string }[],
  withSolutions: boolean,
): Promise<readonly ChapterSummary[]> {
  const summaries: ChapterSummary[] = [];
  for (const { id, path, title } of chapters.filter((chapter) => isNumberedChapter(chapter.id))) {
    // Skip an unreadable chapter. Its own page reports the error.
    const notebook = await readPublished(join(root, path), withSolutions)
      .then(parseNotebook)
      .catch(() => null);
    const cells = summaryCellsOf(notebook?.cells ?? []);
    if (cells.length > 0) summaries.push({ id, title, cells });
  }
  return summaries;
}
