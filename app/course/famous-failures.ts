/**
 * Parses the "Famous failures" gallery, a notebook of real incidents, each of which also gets its own page. A failure
 * is three cells. For the id "lock", `lock` has the heading and the story, `lock-run` simulates it, and `lock-question`
 * has two collapsed answers: what happens next, and what prevents it.
 */
import { joinMultiline, type Cell } from "../notebook/notebook";
import { parseFailurePageName, failurePageName, galleryId } from "./notebook-ids";

export interface FamousFailure {
  readonly id: string;
  readonly title: string;
  /** Markdown paragraphs: the real incident, and then the situation in the simulated run. */
  readonly story: readonly string[];
  /** The id of the cell that shows the run. */
  readonly cell: string;
  /** The run up to the moment before it goes wrong, as SVG. */
  readonly picture: string;
  /** The first answer, as Markdown: what goes wrong next. */
  readonly outcome: string;
  /** The second answer, as Markdown paragraphs: a change that prevents the failure, then further remarks. */
  readonly prevention: readonly string[];
}

const paragraphsOf = (text = ""): readonly string[] =>
  text.split(/\n{2,}/).filter((paragraph) => paragraph.trim() !== "");

export function failuresIn(cells: readonly Cell[]): readonly FamousFailure[] {
  const sourceOf = (id: string): string | undefined => cells.find((cell) => cell.id === id)?.source;
  return cells.flatMap(({ id, source }) => {
    const [, title, story] = /^### (.+)\n([^]*)/.exec(source) ?? [];
    const cell = `${id}-run`;
    if (title === undefined || sourceOf(cell) === undefined || parseFailurePageName(failurePageName(id)) === null)
      return [];
    const answers = (sourceOf(`${id}-question`) ?? "").matchAll(/<\/summary>([^]*?)<\/details>/g);
    const [outcome = "", prevention] = [...answers].map(([, text]) => text!.trim());
    const outputs = cells.find((candidate) => candidate.id === cell)!.outputs;
    const pictures = outputs.map((output) => ("data" in output ? joinMultiline(output.data["image/svg+xml"]) : ""));
    const picture = pictures.findLast(Boolean) ?? "";
    return [
      {
        id,
        title,
        story: paragraphsOf(story?.trim()),
        cell,
        picture,
        outcome: outcome,
        prevention: paragraphsOf(prevention),
      },
    ];
  });
}

/** Turns the built index.html into one failure's page, which opens the gallery with only that failure. */
export const toFailurePage = (indexHtml: string, id: string): string =>
  indexHtml.replace(
    '<html lang="en">',
    `<html lang="en" data-chapter="${galleryId}" data-opens="${failurePageName(id)}">`,
  );
