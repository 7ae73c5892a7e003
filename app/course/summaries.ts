/**
 * Reads each chapter's "Summary" section, for the page that shows them all. Where solutions are withheld, also removes
 * the cells that give away the answers to exercises.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { openConflictsIn } from "../notebook/merge";
import { readNotebook } from "../notebook/notebook";
import { formatNotebook, parseNotebook } from "../notebook/nbformat";
import { exercisesAnsweredBy, summaryCellsOf } from "../notebook/summary-section";
import type { ChapterSummary } from "./api-types";
import { isNumberedChapter } from "./notebook-ids";

/** A notebook's text without the cells that answer exercises. Without such cells, the text is returned unchanged. */
export function withoutAnswers(text: string): string {
  if (!text.includes('"answers"')) return text;
  const notebook = parseNotebook(text);
  const cells = notebook.cells.filter((cell) => exercisesAnsweredBy(cell).length === 0);
  return cells.length === notebook.cells.length ? text : formatNotebook({ ...notebook, cells });
}

/** A notebook's text with only the teacher's version of each cell that an update has left in two. */
function withoutOpenConflicts(text: string): string {
  if (!text.includes('"otherVersionOf"')) return text;
  const notebook = parseNotebook(text);
  const extraIds = new Set<unknown>(openConflictsIn(readNotebook(notebook).cells).map(({ id }) => id));
  return formatNotebook({ ...notebook, cells: notebook.cells.filter((cell) => !extraIds.has(cell["id"])) });
}

/** Reads a notebook's text for publishing in a site or a handout. */
export async function readPublished(path: string, withSolutions: boolean): Promise<string> {
  const text = withoutOpenConflicts(await readFile(path, "utf8"));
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
