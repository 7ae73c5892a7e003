/**
 * The failures of the gallery, each of which has a page of its own. A failure is three cells: `lock` tells its story
 * under a heading, `lock-run` shows it, and `lock-question` has two folded answers: what happens next, and what
 * prevents it.
 */
import { joined, type Cell } from "../notebook/notebook";
import { failureIn, failureName, galleryId } from "./numbered";

export interface Failure {
  readonly id: string;
  readonly title: string;
  /** Markdown, like the answers: what happened in reality, and then how things stand in the run. */
  readonly story: readonly string[];
  /** The id of the cell that shows the run. */
  readonly cell: string;
  /** The run up to the moment before it goes wrong, as SVG. */
  readonly picture: string;
  readonly wrong: string;
  /** Paragraphs: a change that prevents the failure, then further remarks. */
  readonly rescue: readonly string[];
}

const paragraphsOf = (text = ""): readonly string[] => text.split(/\n{2,}/).filter((one) => one.trim() !== "");

export function failuresIn(cells: readonly Cell[]): readonly Failure[] {
  const sourceOf = (id: string): string | undefined => cells.find((cell) => cell.id === id)?.source;
  return cells.flatMap(({ id, source }) => {
    const [, title, story] = /^### (.+)\n([^]*)/.exec(source) ?? [];
    const cell = `${id}-run`;
    if (title === undefined || sourceOf(cell) === undefined || failureIn(failureName(id)) === null) return [];
    const answers = (sourceOf(`${id}-question`) ?? "").matchAll(/<\/summary>([^]*?)<\/details>/g);
    const [wrong = "", rescue] = [...answers].map(([, text]) => text!.trim());
    const outputs = cells.find((one) => one.id === cell)!.outputs;
    const pictures = outputs.map((output) => ("data" in output ? joined(output.data["image/svg+xml"]) : ""));
    const picture = pictures.findLast(Boolean) ?? "";
    return [{ id, title, story: paragraphsOf(story?.trim()), cell, picture, wrong, rescue: paragraphsOf(rescue) }];
  });
}

/** The page of one failure: the gallery's, which opens with that failure alone. @param index the built index.html */
export const withFailure = (index: string, id: string): string =>
  index.replace('<html lang="en">', `<html lang="en" data-chapter="${galleryId}" data-opens="${failureName(id)}">`);
